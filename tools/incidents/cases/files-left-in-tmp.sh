# shellcheck shell=bash
# Cause: Forgotten files in /tmp and /dev/shm, which are tmpfs, leave no room for a modest report.
# States: held-by-tmpfs
# Curable: yes
# IOPS: 400

set_up() {
  job report <<'END'
#!/bin/sh
exec sqlite3 :memory: "ATTACH 'file:/srv/shop.db?mode=ro' AS shop" \
  'CREATE TABLE recent AS SELECT * FROM shop.orders LIMIT 32000' 'SELECT count(*) FROM recent'
END
}

run() {
  lock_programs /usr/bin/sqlite3
  dd if=/srv/orders.jsonl of=/tmp/orders.jsonl bs=4M count=50 iflag=direct status=none
  tar -c -b 2048 -f /dev/shm/backup.tar -C /srv shop.db
  batch report 1
}
