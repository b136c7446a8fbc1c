# shellcheck shell=dash disable=SC2154,SC2034,SC3045
# What the guest of "record" does. It runs in ../timed/init, and takes its drives from ../advice/steps.sh.
# The settings of a workload are variables. A file in programs/ defines these functions:
#
#   install_program   On the host, copies the program and its data into the guest.
#   start_server      Starts the server in the cgroup, and loads the data of the lookups.
#   run_client N      For each number on its input, does so many lookups with their pauses, and prints "done".
#   write_data        Creates the data of the sequential part.
#   before_trial      Optional. Runs when the swap layout is complete.
#   run_sequential    Does the sequential part.
#   after_trial       Optional. By its end, "threads" and "thread_name" must say who did the sequential part.
#   stop_server       Optional. The remaining processes are killed afterwards.

group=/sys/fs/cgroup/server
outside=/sys/fs/cgroup/clients
patience=120 # seconds of the guest's time

start_machine() {
  start 0 1 4
  mount -o remount,favordynmods /sys/fs/cgroup # otherwise joining a cgroup waits for an RCU grace period
  put /proc/sys/kernel/randomize_va_space 0    # so that QEMU translates each program only once
  chmod 755 /
  mkdir -p /tmp /dev/shm /etc
  printf 'root:x:0:0::/:/bin/sh\nnobody:x:65534:65534::/:/bin/sh\n' >/etc/passwd
  while IFS='=' read -r file value; do put "$file" "$value"; done </writes
}

# These replace the calling subshell with a command in the cgroup.
inside() { put "$group/cgroup.procs" 0 && put /proc/self/oom_score_adj 0 && exec "$@"; }
inside_as_nobody() { inside /usr/bin/setpriv --reuid 65534 --regid 65534 --clear-groups "$@"; }

before_trial() { :; }
after_trial() { :; }
stop_server() { :; }

# await TEXT reads its input up to a line that contains the text, and leaves that in "line".
await() {
  local last=''
  while read -r -t "$patience" line; do
    case $line in *"$1"*) return ;; esac
    last=$line
  done
  fail "$workload did not print '$1'; its last line was '$last'"
}

# find_threads NAME sets "threads" to the cgroup's threads of that name.
find_threads() {
  thread_name=$1 threads=''
  while read -r thread; do
    read -r name <"/proc/$thread/comm"
    [ "$name" != "$1" ] || threads="${threads:+$threads }$thread"
  done <"$group/cgroup.threads"
  [ -n "$threads" ] || fail "$workload has no thread $1"
}

start_clients() {
  mkfifo /tmp/finished
  exec 5<>/tmp/finished
  for client in $(seq "$clients"); do
    mkfifo "/tmp/orders$client"
    (
      put "$outside/cgroup.procs" 0
      (run_client "$client")
      echo "it exited with status $?"
    ) <>"/tmp/orders$client" >&5 2>&1 &
  done
}

# look_up COUNT returns when each client has done so many lookups.
look_up() {
  for orders in /tmp/orders*; do echo "$1" >"$orders"; done
  for orders in /tmp/orders*; do
    read -r -t "$patience" line <&5
    [ "$line" = 'done' ] || fail "a client of $workload failed: ${line:-no answer}; $(grep -w oom_kill "$group/memory.events")"
  done
}

open_area() {
  [ -e "/dev/$drive" ] || { swap_on "$drive" "$drive" && swapoff "/dev/$drive"; }
  for write in 0 1; do
    spread "$drive" "$write" $((2 * seed + write)) "$(sed -n "s/^$drive $spread $write //p" /latencies)"
  done
  swap "$drive" -1 "$discard" $((swap * 1024))
}

# The last lookups bring the clients' and the server's own working memory back.
make_fresh_layout() {
  look_up 5
  write_data
  echo 1G 2>/dev/null >"$group/memory.reclaim" # fails when nothing is left
  usleep 20000
  put "$module/instant" 0
  look_up 10
}

make_used_layout() {
  put "$module/instant" 0
  look_up $((history / clients))
  look_up $((history / clients)) &
  local lookups_job=$!
  usleep 2000
  write_data
  wait "$lookups_job"
}

start_capture() {
  mkfifo /tmp/capturing
  PATH=/usr/bin:/bin /usr/bin/dash /capture --cgroup "$group" --seconds "$patience" --max-size 16M /tmp/capture >/tmp/capturing 2>&1 &
  capture_job=$!
  exec 6</tmp/capturing
  await Capturing <&6
  usleep 1000 # until the script sleeps
}

finish_capture() {
  kill "$capture_job"
  said=$(cat <&6)
  wait "$capture_job" || fail "the capture failed: $said"
  echo "CAPTURE $number"
  base64 /tmp/capture
  echo CAPTURED
}

has_mode() { case +$mode+ in *"+$1+"*) ;; *) return 1 ;; esac; }

# The sequential part starts 1 to 2 ms after the lookups, depending on the seed.
measure_trial() {
  cat /proc/vmstat >/tmp/before
  if ! has_mode alone; then
    { client now >/tmp/lookups && look_up "$lookups" && client now >>/tmp/lookups; } &
    lookups_job=$!
    usleep $((1000 + seed * 617 % 1000))
  fi
  client now >/tmp/sequential
  run_sequential || fail "the sequential part of $workload failed"
  client now >>/tmp/sequential
  has_mode alone || wait "$lookups_job"
  cat /proc/vmstat >/tmp/after
}

print_row() {
  touch /tmp/lookups
  awk -v number="$number" -v threads="$threads,$thread_name" '
    FILENAME ~ /sequential/ { s[FNR] = $1 }
    FILENAME ~ /lookups/ { l[FNR] = $1 }
    FILENAME ~ /before/ { change[$1] -= $2 }
    FILENAME ~ /after/ { change[$1] += $2 }
    END {
      printf "ROW %d %.3f,%s", number, (s[2] - s[1]) / 1000, l[2] ? sprintf("%.3f", (l[2] - l[1]) / 1000) : ""
      n = split("pgmajfault pswpin pswpout swap_ra swap_ra_hit", names)
      for (i = 1; i <= n; i++) printf ",%d", change[names[i]]
      printf ",%s,%.6f,%s\n", threads, s[1] / 1000000, change["zswpin"]
    }' /tmp/sequential /tmp/lookups /tmp/before /tmp/after
}

# trial NUMBER starts from an empty swap area, and leaves nothing behind. It is called in a subshell.
trial() {
  number=$1
  # shellcheck source=/dev/null
  . "/programs/$program.sh"
  put "$module/instant" 1
  put "$module/readahead" '4 0 0' # as after a boot
  put "$vm/page-cluster" "$page_cluster"
  open_area
  mount -t ramfs -o mode=1777 tmp /tmp
  mount -t tmpfs shm /dev/shm
  mkdir "$group" "$outside"
  [ "$limit" = none ] || put "$group/memory.max" "${limit}M"
  [ "$zswap_max" = off ] || { put "$zswap/enabled" Y && put "$group/memory.zswap.max" "${zswap_max}M"; }
  start_server || fail "cannot start $program"
  start_clients
  if [ "$limit" = none ]; then make_fresh_layout; else make_used_layout; fi
  before_trial

  read -r mode <"/modes/$number" # only now, so that the mode cannot affect the layout
  ! has_mode no-readahead || put "$vm/page-cluster" 0
  ! has_mode hot || put "$module/readahead" "$((1 << page_cluster)) $((1 << page_cluster)) 0"
  ! has_mode capture || start_capture
  measure_trial
  ! has_mode capture || finish_capture
  grep -qx 'oom_kill 0' "$group/memory.events" || fail "a process of $workload was OOM-killed: raise its limit"
  after_trial
  print_row
  echo "record: $workload, $mode, seed $seed"
  [ ! -e "/modes/$((number + 1))" ] || clean_up
}

clean_up() {
  put "$module/instant" 1
  put "$group/memory.max" max
  put "$outside/cgroup.kill" 1
  stop_server
  put "$group/cgroup.kill" 1
  for each in "$group" "$outside"; do
    until rmdir "$each" 2>/dev/null; do usleep 10000; done
  done
  umount -l /tmp /dev/shm
  swapoff "/dev/$drive"
  [ "$zswap_max" = off ] || put "$zswap/enabled" N
}
