# Part of releases: prints the table. Reads the runs.csv of each kernel, behind a line "#recording DIRECTORY".

BEGIN {
  row("swapoff, VMA", "own-vma-pc3-swapoff", "windows")
  row("swapoff, VMA", "own-vma-pc3-swapoff", "swap_ra_hit")
  row("swapoff, disk", "own-cluster_hdd-pc3-swapoff", "windows")
  row("swapoff, disk, page-cluster 5", "own-cluster_hdd-pc5-swapoff-pc5", "windows")
  row("sequential reader, VMA", "s-vma-pc3-seq-r-cold", "pgmajfault")
  row("sequential reader, VMA", "s-vma-pc3-seq-r-cold", "pgscan_direct")
  row("sequential reader, VMA", "s-vma-pc3-seq-r-cold", "pgscan_anon")
  row("sequential reader, disk", "s-cluster_hdd-pc3-seq-r-cold", "pgmajfault")
  row("sequential reader, disk", "s-cluster_hdd-pc3-seq-r-cold", "extents")
  row("sequential reader, two disks", "s-cluster_hdd-pc3-seq-r-2areas-cold", "pgmajfault")
  row("reader of every second page, disk", "s-cluster_hdd-pc3-str2-r-hot", "pgmajfault")
  row("reader of every second page, disk", "s-cluster_hdd-pc3-str2-r-hot", "extents")
  row("random reader, disk", "s-cluster_hdd-pc3-rnd-r-cold", "pgmajfault")
  row("random reader, SSD, classic LRU", "s-cluster_ssd-pc3-rnd-r-classic-cold", "extents")
  row("random writer, VMA", "s-vma-pc3-rnd-w-cold", "KiB on swap")
  row("random writer, VMA", "s-vma-pc3-rnd-w-cold", "workingset_activate_anon")
  row("random writer, two passes, disk", "own-cluster_hdd-pc3-rnd-w-2pass", "pswpin")
  row("sequential reader, zswap with shrinker", "own-cluster_hdd-pc3-seq-r-zstd20shr", "zswpwb")
  row("sequential and random reader, disk", "s-cluster_hdd-pc3-p1s1r-r-cold", "pgmajfault")
  row("sequential and random reader, VMA", "s-vma-pc3-p1s1r-r-cold", "pgmajfault")
}

function row(title, job, what) {
  titles[++rows] = title
  jobs[rows] = job
  counted[rows] = what
  is_counter[rows] = what !~ /^(windows|extents|KiB on swap)$/
}

# Splits a line into cells, without their quotes; returns how many they are.
function read_cells(line,    pieces, n, i) {
  n = split(line, pieces, "\"")
  line = ""
  for (i = 1; i <= n; i++) {
    if (i % 2) gsub(separator, SUBSEP, pieces[i])
    line = line pieces[i]
  }
  return split(line, cells, SUBSEP)
}

function cell(name) {
  return (kernels, name) in columns ? cells[columns[kernels, name]] : ""
}

function figure(what) {
  # A window of one task has one page that was asked for, so this needs no probes.
  if (what == "windows") return cell("d_pswpin") == "" || cell("d_swap_ra") == "" ? "" : cell("d_pswpin") - cell("d_swap_ra")
  if (what == "extents") return match(cell("layout_a0"), /extents=[0-9]+/) ? substr(cell("layout_a0"), RSTART + 8, RLENGTH - 8) : ""
  return cell(what == "KiB on swap" ? "swap_used_kb_a_1" : "d_" what)
}

sub(/^#recording /, "") {
  directories[++kernels] = $0
  separator = ""
  next
}

/^[,; \t]*$/ { next }

separator == "" {
  separator = match($0, /[,;\t]/) ? substr($0, RSTART, 1) : ","
  for (c = read_cells($0); c > 0; c--) columns[kernels, cells[c]] = c
  next
}

{
  read_cells($0)
  if (match(cell("kernel"), /^[0-9.]+(-rc[0-9]+)?/)) releases[kernels] = substr(cell("kernel"), 1, RLENGTH)
  if (cell("status") != "ok") next
  run = cell("run_id")
  gsub(/^.*\/|-rep[0-9]+$/, "", run)
  for (r = 1; r <= rows; r++) {
    if (jobs[r] != run || figure(counted[r]) == "") continue
    value = figure(counted[r]) + 0
    if (!((r, kernels) in least) || value < least[r, kernels]) least[r, kernels] = value
    if (!((r, kernels) in most) || value > most[r, kernels]) most[r, kernels] = value
  }
}

END {
  for (k = 1; k <= kernels; k++) {
    if (!(k in releases)) {
      print "releases: " directories[k] "/runs.csv has no run of a kernel: name directories that record left" >"/dev/stderr"
      exit 2
    }
    head = head " " releases[k] " |"
    rule = rule "---:|"
  }
  print "| run | counted |" head
  print "|---|---|" rule
  for (r = 1; r <= rows; r++) {
    printf "|%s | %s |", titles[r] == titles[r - 1] ? "" : " " titles[r], is_counter[r] ? "`" counted[r] "`" : counted[r]
    for (k = 1; k <= kernels; k++) {
      if (!((r, k) in least)) printf " - |"
      else if (least[r, k] == most[r, k]) printf " %d |", least[r, k]
      else printf " %d to %d |", least[r, k], most[r, k]
    }
    print ""
  }
}
