# shellcheck shell=bash
# A higher memory.max for a service, and a swap file on a machine that has no swap. That comes without readahead.

set_up() {
  sed -i '/ swap /d' /etc/fstab
  swapoff /dev/vdb
  printf '%s\n' '[Service]' 'ExecStart=/image/sleep 9999' MemoryMax=64M >/etc/systemd/system/api.service
  systemctl daemon-reload
}

start() {
  systemctl start api.service
}

restart() {
  systemctl restart api.service
}

observe() {
  cgroup api /system.slice/api.service
  systemctl show -p MemoryMax api.service | tr '=' ' '
}

changes() {
  printf '%s\n' 'api/memory.max 128M' 'MemoryMax 134217728' 'swapfile 232M' 'vm/page-cluster 0'
}
