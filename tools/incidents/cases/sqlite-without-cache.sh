# shellcheck shell=bash
# Cause: An idle application on a machine without swap leaves too little page cache for a database.
# States: cache-thrashing
# Curable: yes
# IOPS: 150

set_up() {
  install_catalog 310
  job lookups <<'END'
#!/bin/sh
yes 'SELECT length(body) FROM orders WHERE id = (SELECT abs(random()) % 40000 + 1);' |
  stdbuf -oL sqlite3 -readonly -mmap 268435456 /srv/shop.db
END
}

run() {
  daemon catalog
  steady lookups 16
}
