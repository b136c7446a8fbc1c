# shellcheck shell=dash disable=SC2154
# What the guest of "try" does. It runs in ../timed/init, together with one file from workloads/.
# That file sets "program" and defines two functions: "machine" sets up swap, and "serve" runs forever. "serve" prints a
# line after each unit of work, which is about 20 major faults at first.

# swap_on NAME MODEL adds a drive of 256 MiB with the figures of one of Faultline's models, and swaps to it.
swap_on() {
  case $2 in
    nvme-pcie4) drive "$1" 0 none 128 1280 '1048576 65536 1023 1023 320 0 flash 64 1000 45000 12500 714 645 550 594 0' ;;
    sata-ssd) drive "$1" 0 mq-deadline 128 1280 '1048576 65536 32 32 320 0 flash 8 7300 77000 28000 10204 11364 7314 7728 0' ;;
    cloud-disk) drive "$1" 0 none 128 1280 '1048576 65536 64 64 320 0 flash 64 4000 600000 900000 333333 333333 32768 32768 0' ;;
    sd-card) drive "$1" 0 mq-deadline 128 1280 '1048576 65536 64 1 320 0 flash 1 45000 667000 2000000 666667 2000000 45511 136533 0' ;;
  esac
  swap "$1" -1
}

kib() {
  awk -v key="$1:" '$1 == key { print $2 }' /proc/meminfo
}

# Sets the machine up, with 40 MiB of free memory.
set_up() {
  mkdir -p /tmp
  start 6 1
  machine
  pages=$((($(kib MemFree) - 40960) / 4))
  total=$(($(kib MemTotal) / 4 - pages))
  put "$module/take" $pages
  put "$module/total" $total
  put "$vm/min_free_kbytes" 1024
}

# Starts the workload, and lets it do $1 units of work. The drive takes no time while the workload fills its memory.
warm_up() {
  put "$module/instant" 1
  : >/units
  (put /proc/self/oom_score_adj 0 && serve) >>/units &
  worker=$!
  until [ -s /units ]; do pause; done
  put "$module/instant" 0
  work "$1"
}

stop() {
  kill -KILL "$worker"
  wait "$worker" 2>/dev/null
}

pause() {
  [ -e "/proc/$worker/exe" ] || fail "the workload has ended: $(dmesg | tail -n 90)"
  sleep 0.03
}

now() {
  awk '/^now at/ { print $3; exit }' /proc/timer_list
}

# Waits for at least $1 units of work, and sets "nanos" to the time per unit.
work() {
  first=$(wc -l </units) began=$(now) units=0
  while [ $units -lt "$1" ]; do
    pause
    units=$(($(wc -l </units) - first))
  done
  nanos=$((($(now) - began) / units))
}

copy_files() {
  # Files that cannot be read are left out.
  head -n 100000 /proc/uptime /proc/vmstat /proc/pressure/memory /proc/stat "/proc/$worker/stat" \
    /sys/fs/cgroup/*/memory.[!r]* /sys/fs/cgroup/*/cgroup.procs /sys/fs/cgroup/cgroup.controllers \
    "/proc/$worker/status" "/proc/$worker/statm" "/proc/$worker/comm" "/proc/$worker/cgroup" "/proc/$worker/io" \
    "/proc/$worker/schedstat" "/proc/$worker/oom_score_adj" "/proc/$worker/smaps" "/proc/$worker/smaps_rollup" \
    /proc/meminfo /proc/swaps /proc/mounts /proc/diskstats /proc/zoneinfo /proc/cpuinfo /proc/self/mountinfo \
    /proc/self/cgroup /proc/self/smaps /proc/sys/kernel/osrelease /proc/sys/vm/[!s]* /proc/sys/vm/swappiness \
    /sys/block/*/queue/rotational /sys/block/*/queue/scheduler /sys/block/*/queue/read_ahead_kb /sys/block/*/dev \
    /sys/block/*/size /sys/block/*/stat /sys/block/zram*/comp_algorithm /sys/block/zram*/disksize \
    /sys/block/zram*/mm_stat "$zswap"/* /sys/kernel/mm/lru_gen/* /sys/kernel/mm/swap/* \
    /sys/kernel/mm/transparent_hugepage/enabled >"/$1" 2>/dev/null
}

# Prints two copies of /proc and /sys that are at least a second and 300 units of work apart.
observe() {
  set_up
  warm_up 100
  copy_files before
  first=$(wc -l </units)
  sleep 1
  until [ $(($(wc -l </units) - first)) -ge 300 ]; do pause; done
  copy_files after
  stop
  for copy in before after; do
    gzip <"/$copy" | base64 | sed "s/^/COPY $copy /"
  done
}

settings() {
  grep -s . /proc/sys/vm/[!s]* /proc/sys/vm/swappiness "$zswap"/* /sys/kernel/mm/lru_gen/* /sys/kernel/mm/swap/*
  awk '{ print $1, $3, $5 }' /proc/swaps
  grep -H '[1-9]' /sys/block/zram*/disksize 2>/dev/null
}

# measure NAME UNITS prints the time per unit of work. The counters so far follow, with the pages that each device has
# read and written.
measure() {
  work "$2"
  echo "TIME $1 $nanos units $(wc -l </units) $(awk '/^(pgmajfault|zswpin|zswpout) / { printf "%s ", $0 }
    NF > 10 && $6 { printf "%s %d %d ", $3, $6 / 8, $10 / 8 }' /proc/vmstat /proc/diskstats)"
}

# Measures the workload before /apply, in three windows after it, and after a restart, which leaves no page in the old
# swap area. A workload slows down in its first few hundred units, while the order of its pages on the drive decays.
# The workload is stopped before /undo, which does not empty a zram device while memory is short.
compare() {
  set_up
  settings >/settings
  warm_up 300
  measure warming 200
  measure before 200
  PATH=/usr/sbin:/bin /usr/sbin/dash /apply
  settings | diff /settings - | sed -n 's/^+\([^+]\)/CHANGED \1/p'
  measure first 100
  measure settling 200
  measure settled 200
  stop
  warm_up 200
  measure restarted 200
  stop
  PATH=/usr/sbin:/bin /usr/sbin/dash /undo
  if settings | diff /settings -; then echo "UNDO complete"; else echo "UNDO incomplete"; fi
}
