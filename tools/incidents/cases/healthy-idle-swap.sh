# shellcheck shell=bash
# Cause: Nothing is wrong. An idle application is in swap, and Redis serves its requests from memory.
# States: healthy
# Curable: -
# IOPS: 400

set_up() {
  swap_partition 384
  install_catalog 240
  install_redis
  install_redis_client 0.01
}

run() {
  daemon catalog
  # This stands for a peak long ago, and saves the minutes in which its pressure would fade.
  echo 230M >/sys/fs/cgroup/system.slice/catalog.service/memory.reclaim
  start_redis 260
  steady storefront 4 redis
}
