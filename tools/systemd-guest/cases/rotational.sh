# shellcheck shell=bash
# The advice for a capture clears the rotational flag of a swap file's drive and of a swap partition's drive.
# Its effect is in no setting, so this case has its own boots.

# rotation TITLE FLAG-AT-SWAPON NR-ROTATE-SWAP
rotation() {
  local area seen
  for area in /swapfile /dev/vdc1; do
    grep -q "^$area " /proc/swaps
    seen=$(flag_at_swapon $area)
    [ "$seen" = "$2" ]
  done
  seen=$(nr_rotate_swap)
  [ "$seen" = "$3" ]
  echo "ok: $1: nr_rotate_swap is $3"
}

flag_at_swapon() { dmesg | awk -v area="$1." '/ swap on / && index($0, area) { flag = !/ SS/ } END { print flag }'; }

nr_rotate_swap() (
  cd /sys/kernel/tracing || exit
  if [ ! -d events/check ]; then
    echo 'p:check/count swap_start n=@nr_rotate_swap:s32' >>kprobe_events
    echo 1 >events/check/enable
  fi
  cat /proc/swaps >/dev/null
  sed -n '$s/.* n=//p' trace
)

set_flags() { echo "$1" | tee /sys/block/vd[ac]/queue/rotational >/dev/null; }

swap_file() { fallocate -l 8M "$1" && chmod 600 "$1" && mkswap -q "$1"; }

# The machine has room for these pages, but their cgroup does not.
refuses_full_cgroup() {
  systemd-run --quiet --unit full -p MemoryMax=80M sh -c \
    'yes | head -c 90M >/dev/shm/pages; touch /run/filled; exec sleep 9999'
  until [ -e /run/filled ]; do systemctl is-active --quiet full.service; sleep 1; done
  if sh try.sh 2>refusal; then return 1; fi
  grep 'too many pages for the memory of the cgroup /system.slice/full.service' refusal
  rotation 'try is refused for a full cgroup' 1 2
  rm /dev/shm/pages
  systemctl stop full.service
}

first_boot() {
  sed -i '/ swap /d' /etc/fstab
  swapoff /dev/vdb
  # A partition table with one entry of 32 MiB.
  { head -c 450 /dev/zero && printf '\x82\0\0\0\0\x08\0\0\0\0\x01\0' && head -c 48 /dev/zero && printf '\x55\xaa'; } >/dev/vdc
  udevadm settle
  [ -e /dev/vdc1 ] || blockdev --rereadpt /dev/vdc
  mkswap -q /dev/vdc1
  swap_file /swapfile
  swapon /swapfile /dev/vdc1
  rotation 'the start' 1 2
  refuses_full_cgroup
  twice try
  rotation 'try, twice' 0 0
  twice undo
  rotation 'undo, twice' 1 2
  set_flags 0
  sh try.sh
  rotation 'try, with flags that were cleared after swapon' 0 0
  set_flags 1
  sh undo.sh
  rotation 'undo, with flags that were set after swapon' 1 2
  sh persist.sh
  # The control has only the udev rule.
  swap_file /control
  printf '%s none swap sw 0 0\n' /dev/vdc1 /swapfile /control >>/etc/fstab
  after_reboot second_boot
}

second_boot() {
  local late
  dmesg | grep ' swap on '
  late=$(flag_at_swapon /control)
  echo "ok: a swap file with only the udev rule saw the flag $late, which a race decides"
  rotation reboot 0 "$late"
  echo PASSED
  trap - EXIT
  poweroff -ff
}
