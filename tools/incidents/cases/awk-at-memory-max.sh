# shellcheck shell=bash
# Cause: The table of an awk job outgrows the MemoryMax of its service, while the machine has memory to spare.
# States: cgroup-memory-limit
# Curable: yes
# IOPS: 400

set_up() {
  job deduplicate MemoryMax=64M <<'END'
#!/bin/sh
dd if=/srv/orders.jsonl bs=1M count=90 iflag=direct status=none | mawk '!seen[$0]++' >/dev/null
END
}

run() {
  lock_programs /usr/bin/dd /usr/bin/mawk
  batch deduplicate 1
}
