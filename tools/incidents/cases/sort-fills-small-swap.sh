# shellcheck shell=bash
# Cause: A sort with a large buffer and an application together need more than the memory and the small swap.
# States: exhausted
# Curable: yes
# IOPS: 400

set_up() {
  swap_partition 64
  install_catalog 300
  job nightly-sort <<'END'
#!/bin/sh
dd if=/srv/orders.jsonl bs=1M count=210 iflag=direct status=none | LC_ALL=C sort -S 60% -T /var/tmp >/dev/null
END
}

run() {
  lock_programs /usr/bin/dd /usr/bin/sort
  daemon catalog
  batch nightly-sort 4
}
