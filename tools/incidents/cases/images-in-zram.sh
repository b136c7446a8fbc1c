# shellcheck shell=bash
# Cause: The only swap is zram, and the images that a cache pushes into it do not compress, so zram fills the memory.
# States: held-by-zram
# Curable: yes
# IOPS: 400

set_up() {
  zram 'zram-size = ram'
  job preload-images <<'END'
#!/usr/bin/python3 -S
import os
with open("/srv/thumbnails.pack", "rb", 0) as pack:
    cache = [pack.read(1 << 20) for _ in range(470)]
os._exit(0)
END
}

run() {
  lock_programs /usr/bin/python3
  batch preload-images 5
}
