# shellcheck shell=dash disable=SC2154
# What the guest of "record" does. It runs in ../../record/timed/init, and takes its drives from ../../record/advice/steps.sh.

# The settings of a case, with their defaults.
disk=nvme rotational=0 discard=none priority=-1 # the swap area: nvme, sata or cloud
cluster=3 vma=true                              # vm.page-cluster and vma_ra_enabled
removed=''                                      # a drive whose area is turned on first, and off again before the workload
zram_pages=''                                   # the size of a zram device that fills before the drive
other_zswap=N                                   # Y enables zswap for the neighbor only
folio='' huge=never                             # the KiB of an anonymous folio, and the option of tmpfs
limit=max                                       # memory.max of the captured cgroup

groups=/sys/fs/cgroup group=captured vma_file=/sys/kernel/mm/swap/vma_ra_enabled

# start_machine CPUS. The drives share their storage, so only one of them may hold pages.
start_machine() {
  if [ "$1" = 1 ]; then start 6 1; else start 0 1 "$1"; fi
  mount -o remount,favordynmods $groups     # otherwise joining a cgroup waits for an RCU grace period
  put /proc/sys/kernel/randomize_va_space 0 # so that QEMU translates each program only once
  mkdir -p /tmp /dev/shm
  for model in nvme-pcie4 sata-ssd cloud-disk; do swap_on "${model%-*}" $model && swapoff "/dev/${model%-*}"; done
}

# These replace the calling subshell with a command. BusyBox's shell would prefer its own programs to Debian's.
inside() { put "$groups/$group/cgroup.procs" 0 && put /proc/self/oom_score_adj 0 && exec "$@"; }
debian_shell() { PATH=/usr/sbin:/usr/bin:/bin exec /usr/bin/dash "$@"; }

# Sets "worker" to a new directory for stopwatch.c.
add_worker() {
  workers=$((workers + 1))
  worker=/tmp/workers/$group$workers
  mkdir -p "$worker" && mkfifo "$worker/in" "$worker/out"
}

# ask REQUEST WORKER...
ask() { stopwatch "$@" >/tmp/times || status=unanswered; }

launch() {
  inside "$@" <>"$worker/in" 1<>"$worker/out" &
  ask ready "$worker"
}

# A store holds $RECORDS strings of 1000 bytes. For the request "COUNT WIDTH SEED", it reads COUNT ranges of WIDTH
# consecutive records at random places, and prints a line.
add_store_worker() {
  add_worker
  echo 0 1 1 >"$worker/ready"
  echo "$1 $2 $((seed * 1000003 + workers * 7919))" >"$worker/warm-up"
  echo "$1 $2 $((seed * 2000003 + workers * 7919))" >"$worker/work"
}

# store lua|tcl|awk RECORDS COUNT WIDTH
store() {
  export RECORDS="$2"
  add_store_worker "$3" "$4"
  case $1 in
    lua) launch /usr/bin/lua5.4 /stores/store.lua ;;
    tcl) launch /usr/bin/tclsh8.6 /stores/store.tcl ;;
    awk) launch /usr/bin/mawk -W interactive -f /stores/store.awk ;;
  esac
}

# forks bash|ruby CHILDREN RECORDS COUNT WIDTH must be the first step of its workload.
forks() {
  export RECORDS="$3"
  for _ in $(seq "$2"); do add_store_worker "$4" "$5"; done
  case $1 in
    bash) inside /usr/bin/bash /stores/store.bash /tmp/workers/* ;;
    ruby) inside /usr/bin/ruby --disable-all /stores/store.rb /tmp/workers/* ;;
  esac &
  ask ready /tmp/workers/*
}

# reader wc|git FILES KIB reads files in tmpfs. wc uses read(), and Git maps them.
reader() {
  add_worker
  dd if=/text of=/tmp/text bs="$3k" count="$2" status=none
  (inside /usr/bin/split -b "$3k" /tmp/text /dev/shm/)
  case $1 in
    wc) end='\0' && set -- /usr/bin/wc -l --files0-from=- ;;
    git) end='\n' && set -- /usr/bin/git hash-object --stdin-paths ;;
  esac
  printf "%s$end" /dev/null >"$worker/ready"
  printf "%s$end" /dev/shm/* | tee "$worker/warm-up" >"$worker/work"
  launch "$@"
}

# neighbor STEP... runs a step in a cgroup that is not captured.
neighbor() { group=neighbor && "$@"; group=captured; }

set_machine_up() {
  dmesg -c >/dev/null
  mount -t ramfs tmp /tmp
  mount -t tmpfs -o huge=$huge shm /dev/shm
  mkdir $groups/captured $groups/neighbor
  put $groups/captured/memory.max $limit
  put "$module/readahead" '4 0 0' # as after a boot
  put "$vm/page-cluster" $cluster
  put $vma_file $vma
  for write in 0 1; do spread $disk $write $((2 * seed + write)) "$(sed -n "s/^$disk-[^ ]* 1 $write //p" /latencies)"; done
  put /sys/block/$disk/queue/rotational $rotational
  [ -z "$removed" ] || swap "$removed" -1
  swap $disk $priority $discard
  [ -z "$zram_pages" ] || { zram zram0 lz4 "$zram_pages" 0 && swap zram0 100; }
  [ -z "$removed" ] || swapoff "/dev/$removed"
  [ $other_zswap = N ] || { put "$zswap/enabled" Y && put $groups/captured/memory.zswap.max 0; }
  [ -z "$folio" ] || folio_size "$folio" always
}

# A page stays in the swap cache after an asynchronous write, hence the second round. The write fails when nothing is left.
push_out() {
  for _ in 1 2; do
    for each in captured neighbor; do echo 1G 2>/dev/null >$groups/$each/memory.reclaim; done
    usleep 5000
  done
}

# Only the kernel's log has an area's discard policy, and whether swapon took it for an SSD.
swap_settings() {
  cat "$vm/page-cluster" $vma_file /sys/block/*/queue/rotational
  dmesg | /usr/bin/awk 'sub(/.* Adding [0-9]+k swap on /, "") { flags[$1] = $NF }
    FILENAME == "/proc/swaps" { print $1, $3, $5, flags[$1 "."] }' - /proc/swaps | sort
}

# run_commands early|late|undo
run_commands() {
  while IFS= read -r line; do
    (debian_shell -c "$line" </dev/null) || status=command-failed
  done <"/commands/$name.$change.$1"
}

start_capture() {
  mkfifo /tmp/said
  debian_shell /capture --cgroup captured --seconds 100 --max-size 8M /tmp/capture >/tmp/said 2>&1 &
  capturer=$!
  exec 6</tmp/said
  while read -r line <&6 || fail 'the capture did not begin'; do
    echo "$line"
    case $line in Capturing*) break ;; esac
  done
  usleep 5000 # until the script sleeps
}

finish_capture() {
  kill "$capturer"
  cat <&6
  wait "$capturer" || fail 'the capture failed'
  echo "FILE $name $(base64 -w 0 /tmp/capture)"
}

stop_workload() {
  put "$module/instant" 1
  for each in captured neighbor; do
    put $groups/$each/cgroup.kill 1
    until rmdir $groups/$each 2>/dev/null; do usleep 2000; done
  done
  umount /dev/shm
}

reset_machine() {
  umount -l /tmp
  for each in $disk zram0; do swapoff "/dev/$each" 2>/dev/null; done
  put /sys/block/$disk/queue/rotational 0
  [ -z "$zram_pages" ] || put /sys/block/zram0/reset 1
  [ $other_zswap = N ] || put "$zswap/enabled" N
  [ -z "$folio" ] || folio_size "$folio" never
}

print_row() {
  /usr/bin/awk -v trial="$name,$change,$seed,$(uname -r),$status" '
    FILENAME ~ /before/ { growth[$1] -= $2 }
    FILENAME ~ /after/ { growth[$1] += $2 }
    /workers.neighbor/ { neighbor += $2 }
    /workers.captured/ { parts = parts (sum ? " " : "") $2; sum += $2; if ($2 > wall) wall = $2 }
    END { OFS = ","; print "ROW " trial, sum, wall, parts, neighbor, growth["pswpin"], growth["pswpout"], growth["zswpin"] }
  ' /tmp/times /tmp/before /tmp/after
}

# trial NAME CHANGE SEED 'SETTINGS | WORKLOAD' starts from an empty swap area, and leaves nothing behind. It is called in a subshell.
trial() {
  name=$1 change=$2 seed=$3 status=ok workers=0
  echo "record: $name, $change, seed $seed"
  eval "${4%|*}"
  set_machine_up
  original=$(swap_settings)
  run_commands early
  eval "${4#*|}"
  [ "$limit" != max ] || push_out
  put "$module/instant" 0
  [ "$limit" = max ] || ask warm-up /tmp/workers/*
  run_commands late
  [ "$change" != capture ] || start_capture
  cat /proc/vmstat >/tmp/before
  ask work /tmp/workers/*
  cat /proc/vmstat >/tmp/after
  [ "$change" != capture ] || finish_capture
  stop_workload
  run_commands undo
  [ $status != ok ] || [ "$(swap_settings)" = "$original" ] || status=not-undone
  print_row
  reset_machine
}
