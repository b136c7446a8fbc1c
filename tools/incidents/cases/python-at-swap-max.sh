# shellcheck shell=bash
# Cause: MemorySwapMax keeps an export at its MemoryMax from moving its finished rows to the free swap.
# States: cgroup-swap-limit
# Curable: yes
# IOPS: 1500

set_up() {
  swap_partition 384
  job export MemoryMax=150M MemorySwapMax=16M <<'END'
#!/usr/bin/python3 -S
import itertools, os
with open("/srv/orders.jsonl", "rb", 1 << 20) as orders:
    rows = [line[8:] for line in itertools.islice(orders, 50000)]
with open("/dev/null", "wb") as upload:
    upload.writelines(rows)
os._exit(0)
END
}

run() {
  batch export 2
}
