# shellcheck shell=bash
# Cause: MemoryHigh is below the working set of xz, which swaps in its cgroup while the machine has free memory.
# States: cgroup-memory-limit
# Curable: yes
# IOPS: 400

set_up() {
  swap_partition 384
  job archive MemoryHigh=56M <<'END'
#!/bin/sh
exec 3>&1
perl -pe 'syswrite STDERR, "\n"; $| = 1' /srv/orders.jsonl 2>&3 | xz -9 -T1 >/var/tmp/orders.xz
END
}

run() {
  steady archive 8
}
