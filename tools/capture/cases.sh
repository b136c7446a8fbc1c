# shellcheck shell=dash disable=SC2154
# What the guest of "check" does. It runs in ../record/timed/init, with the functions of ../record/advice/steps.sh.

tracing=/sys/kernel/tracing groups=/sys/fs/cgroup
# A background job would ignore SIGINT. Its own session lets a signal reach all its processes, as from a terminal.
detached='setsid /debian/env --default-signal'
debian='PATH=/debian /debian/dash'

# expect WHAT EXPECTED ACTUAL
expect() { [ "$2" = "$3" ] || fail "$case: $1: expected '$2', but got '$3'"; }
said() { grep -q -e "$1" log || fail "$case: expected '$1', but got '$(xargs <log)'"; }
fact() { sed -n "s|^# $1: ||p" text; }
growth() { echo $(($(fact "after.vmstat.$1") - $(fact "before.vmstat.$1"))); }
count() { grep -cF -e "$1" text; }
keep() { echo "FILE $case $(base64 -w 0 out)"; }

# Prints the number of different pages that were swapped in. A fault that waits may be retried.
pages() { /debian/awk '/: anon: / { n += !seen[substr($0, match($0, / mm=.* address=[^ ]*/), RLENGTH)]++ } /: shmem: / { n++ } END { print n + 0 }' text; }

pages_read() { /debian/awk '/: read: / { n += sub(/.* pages=/, "") ? $0 : 1 } END { print n + 0 }' text; }

# area ROW prints the fields that follow the priority.
area() { fact "area.$1" | cut -d ' ' -f 5-; }

in_server() (put $groups/server/cgroup.procs 0 && exec "$@")

# load_workload CGROUP PAGES [CGROUP-OF-THE-CHILD]
load_workload() {
  (put "$groups/$1/cgroup.procs" 0 && exec workload "$2" slots ${3:+"$groups/$3"}) <>/go >/ready &
  worker=$!
  read -r _ </ready || fail "$case: the workload did not start"
  # A page stays in the swap cache after an asynchronous write. The workload has locked all its other pages.
  usleep 20000
  echo 64M 2>/dev/null >"$groups/$1/memory.reclaim" || true
}
run_workload() { echo >/go; wait "$worker" || fail "$case: the workload failed"; }

launch() {
  rm -f out
  : >log
  # shellcheck disable=SC2086
  $detached $shell $script $limits "$@" 2>>log &
  capturer=$!
}

begin_capture() {
  launch "$@"
  until grep -q ^Capturing log; do
    [ -e "/proc/$capturer/exe" ] || said ^Capturing
    usleep 100000
  done
}

# ended STATUS
ended() {
  wait "$capturer"
  set -- "$1" $?
  expect "the status after '$(xargs <log)'" "$1" "$2"
}

# end_capture REASON [SIGNAL]
end_capture() {
  [ -z "${2:-}" ] || kill "-$2" "-$capturer"
  ended 0
  zcat out >text || fail "$case: the file is damaged"
  expect 'the first and last lines' "# faultline-capture: 2 # end: $1" "$(sed -n '1p; $p' text | xargs)"
}

# verify PAGES-OF-A-THREAD COUNTER compares a capture of the whole workload with what the kernel reports elsewhere.
verify() {
  expect 'lost events' 0 "$(fact lost-events)"
  expect pages $((4 * $1)) "$(pages)"
  said "Wrote $((4 * $1)) swap-ins"
  expect reads "$(growth "$2")" "$(pages_read)"
  expect returns "$(count ' shmem: ') $(count ' anon: ')" "$(count ' done:') $(count ' anon_done: ')"
  expect names '# a-1 [0]??b,random,sequential,tmpfs,' \
    "$(/debian/awk 'sub(/-[0-9]+ \[[0-9][0-9]+\].*/, "") && !seen[$0]++ { print substr($0, 2) }' text | sort | tr '\n' ,)"
  expect 'threads of the process' 3 "$(fact 'process\.[0-9]*' | grep -cx "$worker")"
  expect 'contents and kernel pointers' '0 0' "$(count secret) $(grep -Ec "=0xffff[0-9a-f]{12}" text)"
  expect 'wrong slots' '' "$(/debian/awk -v area="$(area 0 | sed 's/number=//; s/ .*//')" '
    function low(field,  n, i) {
      sub(/.*x/, "00000000", field)
      for (i = length(field) - 7; i <= length(field); i++) n = 16 * n + index("123456789abcdef", substr(field, i, 1))
      return n
    }
    NR == FNR { pagemap["address=" $1] = $2; next }
    / offset=/ { wanted[slot = substr($(NF - 1), 8) + 0]; if (slot != pagemap[$(NF - 3)] || $(NF - 2) != "area=" area) print }
    / pte=/ { wanted[slot = 2 ^ 23 - 1 - int(low($(NF - 1)) / 512)]; if (slot != pagemap[$(NF - 2)]) print }
    /: shmem: / { wanted[(low($NF) - 1) / 2]; if ($(NF - 1) != "page=" (page++)) print }
    /: read: / { read[low($NF)] }
    END { for (slot in wanted) if (!(slot in read)) print "slot " slot " was not read" }' slots text 2>&1 | head -n 1)"
}

# whole_workload COUNTER
whole_workload() {
  load_workload server 256
  begin_capture --cgroup server out
  run_workload
  end_capture signal INT
  verify 256 "$1"
  keep
}

case_drive() {
  whole_workload pswpin
  expect facts 'cgroup /server, 60, max' "$(fact target), $(fact /proc/sys/vm/swappiness), $(fact before.memory.max)"
  expect area "number=0 discard=none path=/dev/nvme device=$disk disk=$disk rotational=0 discards=1" "$(area 0)"
  expect memory "$(kib MemTotal) max never" "$(fact before.meminfo.MemTotal) $(fact smallest-memory-max) $(fact "$thp/enabled")"
  said 'faultline run out$'
}

to_zram() { swapoff /dev/nvme && zram zram0 lz4 8192 0 && swap zram0 5; }
from_zram() { swapoff /dev/zram0 && put /sys/block/zram0/reset 1 && swap nvme -1; }

case_zram() {
  to_zram
  whole_workload pswpin
  expect area 'number=0 discard=none path=/dev/zram0 device=zram0 disk=zram0 rotational=0 discards=1 compressor=lz4' "$(area 0)"
  from_zram
}

# large_folios PAGES-OF-A-THREAD PAGES-OF-A-FOLIO SETTING. The kernel reads no large folio once zswap has been enabled,
# so these cases come before those with zswap.
large_folios() {
  [ -e "$thp/$3" ] || { echo "record: this kernel has no $3" && return 1; }
  put "$thp/$3" always
  FOLIO_PAGES=$2 load_workload server "$1"
  begin_capture --cgroup server out
  run_workload
  end_capture signal INT
  put "$thp/$3" never
  expect facts 'always, ' "$(fact "$thp/$3"), $(fact folio-sizes)"
  echo "record: $(pages_read) pages were read, with $(grep -c "read: .* pages=$2$" text) large folios"
  expect reads "$(growth pswpin)" "$(pages_read)"
  keep
}

case_folios() {
  to_zram
  ! large_folios 512 16 hugepages-64kB/enabled || [ "$(count ' pages=16')" -ge 64 ] || fail 'folios: too few were read'
  from_zram
}

case_huge() {
  to_zram
  large_folios 1024 512 shmem_enabled
  from_zram
}

# Large folios go to a drive whole, and return as single pages.
case_split() {
  swapoff /dev/nvme && swap nvme -1
  ! large_folios 256 16 hugepages-64kB/enabled || verify 256 pswpin
}

# The first of three areas is removed, and the pages are on the second.
case_removed() {
  swapoff /dev/nvme && zram zram1 lz4 256 0 && swap zram1 1
  zram zram0 lz4 8192 0 && swap zram0 5
  swap nvme -1 once
  swapoff /dev/zram1
  whole_workload pswpin
  expect areas 'number=1 discard=none number=2 discard=once' "$(area '[01]' | cut -d ' ' -f 1,2 | xargs)"
  swapoff /dev/nvme
  from_zram
}

# expect_rotation STEP FLAG-AT-SWAPON NR-ROTATE-SWAP also checks that this count decides how the kernel reads ahead.
expect_rotation() {
  probes=$tracing/instances/slots
  echo 'p:slots/window swap_cluster_readahead' >>$tracing/kprobe_events && mkdir $probes
  put $probes/events/slots/window/filter 'comm == "random"'
  put $probes/events/slots/window/enable 1
  load_workload server 16
  begin_capture --cgroup server out
  run_workload
  end_capture signal INT
  if grep -q ' window: ' $probes/trace; then by=slot; else by=address; fi
  rmdir $probes && echo -:slots/window >>$tracing/kprobe_events
  set -- "$1" "rotational=$2 $3 $([ "$3" = 0 ] && echo address || echo slot)"
  expect "$1" "$2" "$(area 0 | grep -o 'rotational=.') $(fact nr-rotate-swap) $by"
  echo "record: $1: $2"
}

# The drive claims to rotate during swapon. A later change of the flag has no effect on the area, but misleads swapoff
# before Linux 6.19.
case_rotational() {
  flag=/sys/block/nvme/queue/rotational
  swapoff /dev/nvme && put $flag 1 && swap nvme -1 pages
  put $flag 0
  expect_rotation 'cleared after swapon' 1 1
  expect area 'number=0 discard=pages path=/dev/nvme device=nvme disk=nvme rotational=1 discards=1' "$(area 0)"
  swapoff /dev/nvme && swap nvme -1
  if [ "$(uname -r | awk -F . '{ print 100 * $1 + $2 }')" -ge 619 ]; then left=0; else left=1; fi
  expect_rotation 'swapoff with the cleared flag' 0 $left
  # The opposite mistake corrects the count.
  put $flag 1 && swapoff /dev/nvme && put $flag 0 && swap nvme -1
  expect_rotation 'swapoff with the flag set again' 0 0
}

# The swap area is a file, and tracefs is not mounted.
case_file() {
  swapoff /dev/nvme
  mke2fs -b 4096 /dev/nvme 4096 >/dev/null && files nvme
  dd if=/dev/zero of='/nvme/swap 1' bs=1M count=1 status=none && mkswap '/nvme/swap 1' && enact swapon '/nvme/swap 1' 3 none
  umount $tracing
  begin_capture --cgroup / --seconds 0.01 out
  end_capture time
  expect area 'type=file pages=255 used=0 priority=3' "$(fact area.0 | cut -d ' ' -f 1-4)"
  expect drive 'number=0 discard=none path=/nvme/swap\0401 device=nvme disk=nvme rotational=0 discards=1' "$(area 0)"
  swapoff '/nvme/swap 1' && umount /nvme && swap nvme -1
}

case_btrfs() {
  swapoff /dev/nvme
  load btrfs 2>/dev/null
  /debian/mkfs.btrfs -qf /dev/nvme >/dev/null && mkdir 'a b' && mount -t btrfs -o nodatacow /dev/nvme 'a b'
  dd if=/dev/zero of='a b/swap' bs=1M count=1 status=none && mkswap 'a b/swap' && enact swapon 'a b/swap' 3 both
  begin_capture --cgroup / --seconds 0.01 out
  end_capture time
  expect area 'number=0 discard=both path=/btrfs/a\040b/swap device=nvme disk=nvme rotational=0 discards=1' "$(area 0)"
  swapoff 'a b/swap' && umount 'a b' && swap nvme -1
}

# Uses a copy of the script with the edits $1, which stand for a kernel that differs from the script's assumptions.
edit_script() { script=/edited && sed "$1" /bin/capture >$script; }

case_layouts() {
  edit_script 's/prio=+24/prio=+32/; s/order=+64/order=+48/'
  to_zram
  offer "$thp/hugepages-64kB/enabled" always
  FOLIO_PAGES=16 load_workload server 16
  begin_capture --cgroup server out
  run_workload
  end_capture signal INT
  expect area 'path=/dev/zram0 device=zram0 disk=zram0 rotational=0 discards=1 compressor=lz4' "$(area 0)"
  [ ! -e "$thp/hugepages-64kB" ] || expect sizes 'unknown 0' "$(fact folio-sizes) $(grep -c 'read: .* pages=' text)"
  offer "$thp/hugepages-64kB/enabled" never
  from_zram
}

# Debian's kernels have the plain names. So the end of a name first stands for a suffix, and then other functions with
# real suffixes stand for a copy with other arguments, and for a piece.
case_suffixes() {
  edit_script 's/ shmem_swapin_folio/ shmem_swapin/; s/\[.\](isra/_folio|&/'
  load_workload server 16
  begin_capture --cgroup server out
  run_workload
  end_capture signal INT
  verify 16 pswpin
  edit_script 's/ shmem_swapin_folio/ finish_task_switch/'
  load_workload server 1
  begin_capture --cgroup server out
  run_workload
  kill $capturer && ended 2
  said '^capture: the arguments of finish_task_switch.isra.0 in this kernel differ'
  rm slots text
  piece=$(/debian/awk '{ split($3, name, "."); if (name[2] == "part") piece[name[1]]; else whole[name[1]] }
    END { for (base in piece) if (!(base in whole)) { print base; exit } }' /proc/kallsyms)
  edit_script "s/ shmem_swapin_folio/ $piece/"
  refused "cannot probe $piece;" --pid 1 out
}

case_markers() {
  workload markers || { echo 'record: this kernel has no guard regions' && return; }
  begin_capture --cgroup server out
  in_server workload markers
  end_capture signal INT
  [ "$(count ' anon: ')" -ge 16 ] || fail 'markers: there were no faults'
  said 'Wrote 0 swap-ins'
}

# The script sees 64 CPUs, even if the guest has one. That one must then also drain the buffer.
begin_64_cpus() { seq 0 63 | sed 's/^/cpu/' >/stat && mount --bind /stat /proc/stat && to_zram; }
end_64_cpus() { umount /proc/stat && from_zram; }

# Prints how often the events of "workload busy" skip a page.
gaps() {
  /debian/awk '/: anon: / { if (last in after && after[last] != $8) n++; after[last] = $8; last = $8 } END { print n + 0 }' text
}

# One thread swaps in 32,000 pages a second, during a capture with the default time and size. With other CPUs for
# draining, it swaps in 100,000 a second. On each CPU, it writes more than a buffer holds.
case_busy() {
  limits='' interval=$(($(nproc) == 1 ? 8000 : 2560)) rounds=80
  begin_64_cpus
  begin_capture --cgroup server out
  [ "$(cat $tracing/instances/faultline_*/buffer_total_size_kb)" -le $((1024 * $(nproc))) ] || fail 'busy: the buffers are too large'
  in_server workload busy $rounds $interval
  echo 'record: the thread has ended'
  ended 0
  zcat out >text
  said "Wrote $((256 * rounds)) swap-ins to out. 0 events were lost"
  expect gaps 0 "$(gaps)"
  echo "record: $((256 * rounds)) swap-ins took $(stat -c %s out) bytes"
  end_64_cpus
}

# The thread is busy before the capture, and too fast for draining.
case_flood() {
  begin_64_cpus
  in_server workload busy 1000000 1500 &
  begin_capture --cgroup server out
  [ "$(sort -n $tracing/instances/faultline_*/per_cpu/*/buffer_size_kb | tail -n 1)" -gt 512 ] || fail 'flood: no buffer is large'
  while grep -qs 1 $tracing/instances/faultline_*/tracing_on; do usleep 20000; done
  put $groups/server/cgroup.kill 1
  end_capture size
  said 'Wrote [1-9][0-9]\{3,\} swap-ins'
  expect gaps 0 "$(gaps)"
  echo "record: $(grep Wrote log)"
  end_64_cpus
}

# A signal or a kill arrives while the buffers are drained.
case_draining() {
  begin_64_cpus
  for signal in KILL INT; do
    begin_capture --cgroup server --max-size 16M out
    in_server workload busy 1000000 8000 &
    until grep -q 'read events: [1-9]' $tracing/instances/faultline_*/per_cpu/*/stats; do usleep 1000; done
    if [ $signal = INT ]; then kill -INT -$capturer; else kill -KILL $capturer; fi
    put $groups/server/cgroup.kill 1
    [ $signal = KILL ] || break
    ended 137 && usleep 300000
    expect 'tracing and files after the kill' '0 log' "$(cat $tracing/instances/faultline_*/tracing_on) $(ls -A)"
  done
  end_capture signal
  said 'Wrote [1-9][0-9]* swap-ins to out. 0 events'
  expect gaps 0 "$(gaps)"
  end_64_cpus
}

case_zswap() {
  put "$zswap/enabled" Y
  whole_workload zswpin
  put "$zswap/enabled" N
}

# The target reads from the drive, while a cgroup with a limit reads from zswap. An empty cgroup has a smaller limit.
case_neighbor() {
  load_workload server 256
  put "$zswap/enabled" Y
  mkdir $groups/limited $groups/empty && put $groups/limited/memory.max 5G && put $groups/empty/memory.max 1M
  mkfifo go
  (put $groups/limited/cgroup.procs 0 && exec workload 256 other-slots) <>go >/ready &
  neighbor=$!
  read -r _ </ready
  begin_capture --cgroup server out
  echo >go && run_workload && wait $neighbor
  end_capture signal INT
  put "$zswap/enabled" N
  verify 256 pswpin
  expect 'loads from zswap' '1024 0' "$(growth zswpin) $(($(fact after.memory.stat.zswpin) - $(fact before.memory.stat.zswpin)))"
  expect facts '1024 5368709120 0' "$(fact other-swap-ins) $(fact smallest-memory-max) $(fact before.memory.zswap.current)"
  keep
}

case_size() {
  load_workload server 256
  begin_capture --cgroup $groups/server/ --max-size 64K out
  [ "$(cat $tracing/instances/faultline_*/buffer_total_size_kb)" -le 64 ] || fail 'size: the buffers are too large'
  run_workload
  end_capture size
  said ' [1-9][0-9]* events were lost'
  said "$(fact lost-events) events were lost"
  [ "$(stat -c %s out)" -le 65536 ] || fail 'size: the file is too large'
  keep
}

# Only BusyBox is used, and the instance inherits options that change the format.
case_process() {
  shell='sh'
  for option in record-tgid latency-format hex stacktrace; do offer $tracing/options/$option 1; done
  load_workload server 32
  begin_capture --pid "$worker" out
  run_workload
  end_capture signal TERM
  verify 32 pswpin
  for option in record-tgid latency-format hex stacktrace; do offer $tracing/options/$option 0; done
}

# Each workload has another power of two as its size, so the sum shows which were included.
case_members() {
  load_workload server 1
  begin_capture --cgroup /server out
  put $groups/server2/cgroup.procs "$worker" && run_workload
  mkdir "$groups/server/a b"
  load_workload server2 2 && run_workload
  load_workload server2 4 && put "$groups/server/a b/cgroup.procs" "$worker" && run_workload
  load_workload server 8 && run_workload
  load_workload server2 64 'server/a b' && run_workload
  load_workload server 128 server2 && run_workload
  load_workload server2 1 server2 && run_workload
  end_capture signal HUP
  said 'left out (1 in all)'
  expect pages $((4 * 4 + 4 * 8 + 64 + 3 * 128)) "$(pages)"
}

case_concurrent() {
  load_workload server 16
  begin_capture --cgroup server first
  first=$capturer
  begin_capture --pid "$worker" --seconds 0.3 out
  echo | workload 4 other-slots >/dev/null
  end_capture time
  said 'had no swap-ins, and other processes had [1-9]'
  run_workload
  echo mine >first
  capturer=$first
  kill $capturer && ended 2
  expect 'a file that appeared meanwhile' mine "$(cat first)"
  zcat first.$capturer >text
  expect pages 64 "$(pages)"
}

case_killed() {
  begin_capture --cgroup server out
  kill -KILL $capturer && ended 137
  usleep 300000
  expect 'tracing after the kill' 0 "$(cat $tracing/instances/faultline_*/tracing_on)"
  expect files log "$(ls -A)"
  begin_capture --cgroup server --seconds 0.01 out
  end_capture time
  said ^Removed
}

case_interrupted() {
  for stage in instances events; do
    launch --cgroup server out
    until [ -d "$(echo $tracing/$stage/faultline_*)" ]; do usleep 5000; done
    kill -INT -$capturer && ended 130
    expect files log "$(ls -A)"
    expect tracing "$untouched" "$(tracing_state)"
  done
  # As with a closed terminal, SIGHUP arrives and messages cannot be written.
  # shellcheck disable=SC2086
  $detached $shell /bin/capture --cgroup server out 2>/ready &
  capturer=$!
  read -r _ </ready
  end_capture signal HUP
}

case_full() {
  mkdir small && mount -t tmpfs -o size=4k small small && echo >small/filler
  launch --cgroup server --seconds 0.01 small/out && ended 2
  said 'may be full'
  expect files filler "$(ls -A small)"
  umount small
}

# Prints the nanoseconds that tar needs for a tmpfs file of 4 MiB on a fresh swap area.
time_tar() {
  swapoff "/dev/$device" && swap "$device" -1
  mkdir -p files && mount -t tmpfs files files
  in_server dd if=/data of=files/file bs=1M status=none
  for _ in 1 2; do echo 64M 2>/dev/null >$groups/server/memory.reclaim; usleep 20000; done
  in_server workload time /debian/tar -cf /dev/zero files/file
  umount files
}

# Almost empty pages are the fastest to decompress, so this is the worst case.
time_faults() { in_server workload faults; }

# overhead SWAP DEVICE PROGRAM...
overhead() {
  medium=$1 device=$2
  shift 2
  for program; do "time_$program" >/dev/null && "time_$program" >"$program"; done
  begin_capture --cgroup server out
  for program; do
    alone=$(cat "$program") captured=$("time_$program")
    echo "record: $program on $medium took $((alone / 1000)) us alone, and $((captured / 1000)) us during a capture"
    [ $((captured - alone)) -le $((1024 * 900)) ] || fail 'overhead: a page costs more than the 0.9 us that --help states'
  done
  end_capture signal TERM
  said "Wrote $((1024 * $#)) swap-ins"
}

case_overhead() {
  cat /bin/busybox /bin/busybox /bin/busybox | dd of=/data bs=1M count=4 iflag=fullblock status=none
  overhead NVMe nvme tar
  to_zram && overhead zram zram0 tar faults && from_zram
  put "$zswap/enabled" Y && overhead zswap nvme tar faults && put "$zswap/enabled" N
}

# refused MESSAGE ARGUMENT...
refused() {
  message=$1
  shift
  launch "$@" && ended 2
  said "$message"
  expect 'lines and files' '1 log' "$(wc -l <log) $(ls -A)"
}

case_refusals() {
  refused usage out
  refused '--seconds must' --pid 1 --seconds 0 out
  refused '--max-size must' --pid 1 --max-size much out
  refused 'available memory' --pid 1 --max-size 1G out
  refused 'exists already' --pid 1 log
  refused 'cannot write' --pid 1 missing/out
  refused 'no process' --pid 99999 out
  refused 'no cgroup' --cgroup missing out
  mkdir /v1 && mount -t cgroup -o none,name=old old /v1
  refused 'cgroup v1' --cgroup /v1 out
  shell='/debian/setpriv --reuid 1 sh' && refused 'need root' --pid 1 out
  shell='linux32 sh' && refused 'only for x86_64' --pid 1 out
  shell='/debian/setarch --uname-2.6 sh' && refused 'only for Linux' --pid 1 out
  [ ! -e /proc/self/ns/pid ] || { shell='unshare -pf sh' && refused container --pid 1 out; }
  shell=$debian
  swapoff /dev/nvme
  refused 'no swap area' --pid 1 out
  swap nvme -1
}

# A lockdown cannot be undone, so this case must be the last.
case_lockdown() {
  mount -t securityfs security /sys/kernel/security 2>/dev/null
  [ -e /sys/kernel/security/lockdown ] || { echo 'record: this kernel has no lockdown' && return; }
  put /sys/kernel/security/lockdown confidentiality
  refused 'locked down' --pid 1 out
  untouched=$(tracing_state)
}

tracing_state() {
  cd $tracing && echo instances/* && cat kprobe_events trace_options trace_clock tracing_on instances/other/set_event
  awk '{ print ($NF + 0 > 1000 ? "the main buffer has its full size" : $0) }' buffer_size_kb
} 2>&1

start_x86() {
  disk=nvme
  if [ "$(nproc)" = 1 ]; then start 6 2; else start 0 2 "$(nproc)"; fi
  swap_on nvme nvme-pcie4
  put "$module/instant" 0
}

# The recorder's module and program are for x86-64, so a virtio drive and BusyBox take their places.
start_arm64() {
  disk=vda debian='PATH=/debian:/bin /debian/dash'
  # shellcheck disable=SC2317
  enact() { if [ "$4" = none ]; then workload swapon "$2" $(($3 < 0 ? 0 : 0x8000 | $3)); else swapon "-d$4" "$2"; fi; }
  load compression num_devices=2
  load virtio
  put $groups/cgroup.subtree_control +memory
  put /sys/block/vda/queue/rotational 0
  mv /dev/vda /dev/nvme && swap nvme -1
}

run_cases() {
  if [ "$(uname -m)" = aarch64 ]; then start_arm64; else start_x86; fi
  chmod 755 /
  mkfifo /go /ready
  mkdir $groups/server $groups/server2
  mount -t tracefs tracefs $tracing
  # Another user of tracing has a probe with a similar name.
  mkdir $tracing/instances/other
  put $tracing/kprobe_events 'p:other/read si_swapinfo'
  put $tracing/instances/other/events/other/enable 1
  untouched=$(tracing_state)
  for case; do
    shell=$debian script=/bin/capture limits='--seconds 100 --max-size 2M'
    mkdir "/$case"
    cd "/$case" || fail "cannot enter /$case"
    "case_$case"
    expect tracing "$untouched" "$(tracing_state)"
    expect 'temporary files' '' "$(find . -name '.?*')"
    echo "record: $case passed"
  done
}
