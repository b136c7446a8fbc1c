# shellcheck shell=bash
# Cause: The data of Redis is larger than the memory, so requests wait for the slow swap drive.
# States: swapping
# Curable: yes
# IOPS: 60

set_up() {
  swap_partition 384
  install_redis
  install_redis_client 0
}

run() {
  start_redis 500
  steady storefront 4 redis
}
