# shellcheck shell=bash
# Cause: Nothing is wrong. A backup reads each file once, so the page cache is large and little memory is free.
# States: healthy
# Curable: -
# IOPS: 200

set_up() {
  swap_partition 384
  install_catalog 120
  job backup <<'END'
#!/bin/sh
exec 3>&1
tar -c -b 128 --checkpoint=16 -C /srv . 2>&3 | cksum
END
}

run() {
  daemon catalog
  steady backup 8
}
