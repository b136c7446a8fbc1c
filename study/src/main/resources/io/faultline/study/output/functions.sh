# shellcheck shell=sh disable=SC2154
# The functions of the commands that advise prints. Each step includes those that it calls, without the comments above them.
# A step runs with "set -eu". It sets "id", which tells the files of one recommendation from those of another.

fail() {
  printf 'faultline: %s\n' "$*" >&2
  exit 1
}

# Runs a command as root or, if "user" is set, as that user.
as_owner() {
  ${user:+setpriv --reuid "$user" --regid "$group" --init-groups env "XDG_RUNTIME_DIR=/run/user/$user"} "$@"
}

# for_user UID COMMAND...
for_user() {
  user=$1
  group=$(id -g "$1")
  shift
  "$@"
  user=
}

home_of() {
  getent passwd "$1" | cut -d: -f6
}

# A directory that did not exist gets a marker, so that the undo step can remove it.
make_directory() {
  [ ! -d "$1" ] || return 0
  make_directory "${1%/*}"
  as_owner mkdir "$1"
  as_owner touch "$1/.faultline"
}

remove_directory() {
  [ -e "$1/.faultline" ] && [ "$(command ls -A "$1")" = .faultline ] || return 0
  as_owner rm -f "$1/.faultline"
  as_owner rmdir "$1"
  remove_directory "${1%/*}"
}

# write_file FILE LINE... keeps what an earlier recommendation has written there.
write_file() {
  file=$1
  shift
  make_directory "${file%/*}"
  printf '%s\n' "# faultline $id" "$@" | as_owner tee "$file.new" >/dev/null
  if [ -e "$file" ] && ! grep -qx "# faultline $id" "$file"; then
    as_owner mv -f "$file" "$file.before-$id"
  fi
  as_owner mv -f "$file.new" "$file"
}

remove_file() {
  if grep -sqx "# faultline $id" "$1".before-*; then
    fail "A later recommendation has replaced $1. Undo that one first."
  fi
  if grep -sqx "# faultline $id" "$1"; then as_owner rm -f "$1"; fi
  if [ -e "$1.new" ]; then as_owner rm -f "$1.new"; fi
  if [ -e "$1.before-$id" ]; then as_owner mv -f "$1.before-$id" "$1"; fi
  remove_directory "${1%/*}"
}

# A trial saves what an earlier one has set, so trials can be undone only in reverse order.
begin_trial() {
  mkdir -p /run/faultline
  grep -sqx "$id" /run/faultline/trials || echo "$id" >>/run/faultline/trials
}

need_no_later_trial() {
  ! grep -sqx "$id" /run/faultline/trials || [ "$(tail -n 1 /run/faultline/trials)" = "$id" ] ||
    fail 'Another recommendation was tried after this one. Undo that one first.'
}

end_trial() {
  [ ! -e /run/faultline/trials ] || sed -i "/$id/d" /run/faultline/trials
  [ -s /run/faultline/trials ] || rm -f /run/faultline/trials
  rmdir /run/faultline 2>/dev/null || true
}

# remember NAME LINE adds to a record that lasts until the next reboot.
remember() {
  mkdir -p /run/faultline
  printf '%s\n' "$2" >>"/run/faultline/$id-$1"
}

forget() {
  rm -f "/run/faultline/$id-$1"
}

# save_value NAME FILE. Some files list all values, with the current one in brackets.
save_value() {
  [ ! -s "/run/faultline/$id-$1" ] || return 0
  value=$(sed 's/.*\[\(.*\)].*/\1/' "$2")
  remember "$1" "$value"
}

restore_value() {
  if [ -s "/run/faultline/$id-$1" ] && [ -e "$2" ]; then cat "/run/faultline/$id-$1" >"$2"; fi
  forget "$1"
}

need_file() {
  [ -w "$1" ] || fail "$1 is missing or read-only, so this recommendation does not fit here."
}

# Prints a share of MemTotal in KiB.
share_of_memory() {
  awk -v share="$1" '$1 == "MemTotal:" { printf "%.0f", $2 * share }' /proc/meminfo
}

# Prints the line of an area in /proc/swaps, and fails if there is none.
swap_line() {
  name=$1 awk '{ area = $1; gsub(/\\040/, " ", area) } area == ENVIRON["name"] { print; found = 1 }
    END { exit !found }' /proc/swaps
}

is_swap() {
  swap_line "$1" >/dev/null
}

need_swap() {
  is_swap "$1" || fail "$1 is not in /proc/swaps, so this recommendation does not fit here."
}

# other_areas zram|drive lists the areas that this recommendation has not added, the highest priority first.
other_areas() {
  awk -v kind="$1" -v id="$id" -v own="$(cat "/run/faultline/$id-zram" 2>/dev/null)" '
    NR > 1 && $1 != own && index($1, id) == 0 && ($1 ~ /zram[0-9]+$/) == (kind == "zram")' /proc/swaps | sort -k5,5nr
}

# The one guard of every command that takes memory away. It has two forms:
#   need_room REMEDY KIB [swapped]          so much memory is taken, or comes back from swap
#   need_room REMEDY 0 CGROUP FILE LIMIT    a limit is lowered to so many KiB
# swapoff charges each page to its cgroup, so free memory elsewhere does not prevent a kill there. What a cgroup holds
# is its usage less the caches that reclaim can drop. If the kernel does not count its swap, all pages may be its own.
# Only memory.high may rely on free swap, because the kernel kills if reclaim does not meet a new memory.max quickly.
need_room() {
  # Pages must fit into half of the available memory, and into 90 % of the limit of their cgroup.
  full=$(
    case $# in
      3) find /sys/fs/cgroup -name memory.stat 2>/dev/null || true ;;
      5) printf '%s\n' "/sys/fs/cgroup$3/memory.stat" ;;
    esac | awk -v kib="$2" -v lowered="${4-}" -v limit="${5-0}" '
      function get(file, key, value,  line, word) {
        while ((getline line <file) > 0) {
          split(line, word)
          if (key == "" && line ~ /^[0-9]+$/) value = line
          if (word[1] == key || word[1] == "total_" key) value = word[2]
        }
        close(file)
        return value + 0
      }
      function own(name, absent) { return get(group "memory." name, "", absent) }
      function stat(key, absent) { return get(group "memory.stat", key, absent) }
      function least(a, b) { return a < b ? a : b }
      BEGIN { none = 2 ^ 70; if (2 * kib > get("/proc/meminfo", "MemAvailable:", 0)) print "the machine" }
      {
        group = substr($0, 1, length($0) - length("memory.stat"))
        held = own("current", own("usage_in_bytes", 0))
        held -= stat("active_file", 0) + stat("inactive_file", 0) + stat("slab_reclaimable", 0)
        swapped = own("swap.current", stat("swap", 1024 * kib))
        room = own("max", own("limit_in_bytes", none))
        back = least(swapped, 1024 * kib)
        if (lowered != "" && 1024 * limit >= get(group lowered, "", none)) next
        if (lowered == "memory.swap.max") back = swapped - 1024 * limit
        if (lowered == "memory.max" || lowered == "memory.high") room = 1024 * limit
        else if (back <= 0) next
        spare = least(1024 * get("/proc/meminfo", "SwapFree:", 0), own("swap.max", none) - swapped)
        if (lowered == "memory.high" && spare > 0) room += spare
        if (held + back > 0.9 * room) { sub(".*fs.cgroup", "", group); print "the cgroup " group }
      }'
  ) || fail 'Cannot tell whether the pages fit.'
  [ -z "$full" ] ||
    fail "There are too many pages for the memory of $(printf '%s\n' "$full" | head -n 1), so this could stall or kill programs. $1"
}

# need_room_for LINES REMEDY takes lines of /proc/swaps.
need_room_for() {
  need_room "$2" "$(printf '%s\n' "$1" | awk '{ used += $4 } END { printf "%.0f", used }')" swapped
}

need_swap_on_drive() {
  grep -v -e '^Filename' -e 'zram[0-9]* ' /proc/swaps | grep -q . ||
    fail 'This recommendation needs swap on a drive, but there is none.'
}

need_no_zram() {
  [ -z "$(other_areas zram)" ] ||
    fail 'This recommendation is for a machine without swap on zram. Run faultline advise here.'
}

# Prints the directory in /proc of each running kubelet.
running_kubelets() {
  grep -sl kubelet /proc/[0-9]*/cmdline | while read -r file; do
    tr '\0' '\n' <"$file" | awk -v process="${file%/*}" '{ sub(".*/", "") } NR == 1 { program = $0 }
      $0 == "kubelet" && (NR == 1 || NR == 2 && program == "hyperkube") { print process }'
  done 2>/dev/null
}

# kubelet_option PROCESS NAME prints the last value of an option. A boolean option does not take the next word.
kubelet_option() {
  tr '\0' '\n' <"$1/cmdline" | awk -F= -v name="--$2" '
    follows { value = $0; follows = 0; next }
    { key = $1; gsub("_", "-", key) }
    key == name && NF > 1 { value = substr($0, length(name) + 2) }
    key == name && NF == 1 { value = "true"; follows = (name != "--fail-swap-on") }
    END { print value }'
}

# kubelet_path PROCESS NAME resolves the value of an option as the kubelet does, which may run in a container.
kubelet_path() {
  value=$(kubelet_option "$1" "$2")
  case $value in
    /*) printf '%s\n' "$1/root$value" ;;
    ?*) printf '%s\n' "$1/cwd/$value" ;;
  esac
}

# Prints "false" if a YAML or JSON file plainly sets failSwapOn to false, nothing if it lacks the key, and otherwise "true".
fail_swap_on() {
  awk '
    { gsub(/[\t\r]/, " ") }
    /^ *(#|$)/ { next }
    /^---/ { ended = lines; next }
    ++lines == 1 { json = /^ *[{]/; indent = $0; sub(/[^ ].*/, "", indent) }
    json { text = text $0 }
    json == 0 { sub(/ #.*/, "") }
    { count += gsub("failSwapOn", "&") }
    ended == 0 && $0 ~ ("^" indent "\"?failSwapOn\"? *: +(false|False|FALSE) *$") { off = 1 }
    END {
      sub(/[{]/, ",", text)
      while (gsub(/[{][^{}]*[}]/, "", text)) continue
      if (json) off = (text ~ /, *"failSwapOn" *: *false *[,}]/)
      if (count) print (count == 1 && off ? "false" : "true")
    }' "$1" 2>/dev/null || echo true
}

# kubelet_settings PROCESS prints the values of failSwapOn, the one that wins last: the default, the file, the drop-ins
# in the order of a directory walk, and the command line.
kubelet_settings() {
  echo true
  file=$(kubelet_path "$1" config)
  [ -z "$file" ] || fail_swap_on "$file"
  directory=$(kubelet_path "$1" config-dir)
  if [ -n "$directory" ]; then
    files=$(find "$directory" -name '*.conf') || { files='' && echo true; }
    printf '%s\n' "$files" | tr / '\1' | LC_ALL=C sort | tr '\1' / | while read -r file; do
      [ -z "$file" ] || fail_swap_on "$file"
    done
  fi
  kubelet_option "$1" fail-swap-on
}

# A kubelet that is not running has no command line, so the files of kubeadm and Amazon EKS decide.
kubelet_accepts_swap() {
  processes=$(running_kubelets)
  for process in $processes; do
    kubelet_settings "$process" | grep . | tail -n 1 | grep -Eqix 'false|f|0' || return 1
  done
  [ -z "$processes" ] || return 0
  accepts=yes
  [ ! -L /etc/systemd/system/multi-user.target.wants/kubelet.service ] || accepts=no
  for file in /var/lib/kubelet/config.yaml /etc/kubernetes/kubelet/config.json; do
    [ -e "$file" ] || continue
    [ "$(fail_swap_on "$file")" = false ] || return 1
    accepts=yes
  done
  [ "$accepts" = yes ]
}

# Active swap is no excuse, because it may have been turned on after the kubelet started, and only until the next reboot.
need_kubelet_to_accept_swap() {
  kubelet_accepts_swap ||
    fail 'The kubelet may not start while swap is on. Set failSwapOn: false first, and check that no drop-in or --fail-swap-on overrides it.'
}

warn_of_reload() {
  [ -e /dev/nvidiactl ] || return 0
  echo 'faultline: Warning: This step reloads systemd, which can take NVIDIA GPUs from running containers until they are restarted.' >&2
  echo 'Press Ctrl-C within 15 seconds to stop.' >&2
  sleep 15
}

# A busy systemd can time out, which must not count as an empty answer. Assign the output, so that a failure ends the step.
ask_systemd() {
  manager "$@" || fail 'systemd has not answered. Repeat this step.'
}

# Prints the unit that has the options of a swap area, if there is one. A filtered list-unit-files would fail if nothing matches.
swap_unit() {
  units=$(ask_systemd list-unit-files --no-legend --full) || exit
  for unit in $(printf '%s\n' "$units" | awk '$1 ~ /\.swap$/ { print $1 }'); do
    what=$(ask_systemd show --value -p What "$unit") || exit
    if [ "$(readlink -f "$what")" = "$1" ]; then
      printf '%s\n' "$unit"
      return
    fi
  done
}

# turn_off_others zram|drive. Without the drop-in, the start of any service could turn an area on again.
turn_off_others() {
  other_areas "$1" | while read -r area _ _ _ priority; do
    area=$(printf '%s' "$area" | sed 's/\\040/ /g')
    unit=$(swap_unit "$area")
    remember areas "${unit:-none} $priority $area"
    if [ -n "$unit" ]; then
      write_file "/run/systemd/system/$unit.d/zz-faultline-$id.trial.conf" '[Unit]' 'ConditionPathExists=!/'
      systemctl daemon-reload
    fi
    turn_off "$area" 'Use step 2 and reboot instead.'
  done
}

# Removes the drop-ins that keep other areas off, and notes their units for turn_on_others.
release_others() {
  for hold in /run/systemd/system/*.swap.d/"zz-faultline-$id.trial.conf" /etc/systemd/system/*.swap.d/"zz-faultline-$id.conf"; do
    [ -e "$hold" ] || continue
    remember areas "$(basename "${hold%/*}" .d)"
    remove_file "$hold"
  done
}

# when_idle VALUE FILE writes to a control file of zram. udev opens a device for a moment after swapoff.
when_idle() {
  tries=0
  until echo "$1" 2>/dev/null >"$2"; do
    [ $((tries += 1)) -le 30 ] || fail "Cannot write to $2, because the device is busy."
    sleep 1
  done
}

# zram-generator resets a device that is swapped off, so its unit has to set it up again. That reset fails if udev has the
# device open. A unit that only step 2 had configured is gone by now.
turn_on_others() {
  [ -s "/run/faultline/$id-areas" ] || return 0
  while read -r unit priority area; do
    if [ "$unit" != none ]; then
      if [ -n "$area" ] && systemctl is-failed --quiet "systemd-zram-setup@${area##*/}.service" 2>/dev/null; then
        when_idle 1 "/sys/block/${area##*/}/reset"
      fi
      fragment=$(ask_systemd show --value -p FragmentPath "$unit")
      [ -z "$fragment" ] || systemctl start "$unit"
    elif ! is_swap "$area"; then
      swapon --priority "$((priority < 0 ? -1 : priority))" "$area"
    fi
  done <"/run/faultline/$id-areas"
  forget areas
}

# turn_off AREA [REMEDY] has the only swapoff.
turn_off() {
  is_swap "$1" || return 0
  need_room_for "$(swap_line "$1")" "${2-Reboot instead, and then repeat this step.}"
  swapoff "$1"
}

# set_rotational 0|1 DISK AREA OPTION... turns an area off and on again, because only swapon reads the drive's flag.
# Before 68f78bf55b24 in Linux 6.19, swapoff reads the flag again to decide whether to lower nr_rotate_swap, so the flag
# first gets back the value that swapon saw. No file of the kernel has that value, so a mark in /run tells.
set_rotational() {
  wanted=$1 flag=/sys/block/$2/queue/rotational area=$3
  shift 3
  mark=/run/faultline-ssd$(printf '%s' "$area" | tr / -)
  if [ -e "$mark" ]; then seen=0; else seen=1; fi
  [ "$seen" != "$wanted" ] || return 0
  # Ctrl-C stops swapoff, but nothing may stop this step between swapoff and swapon.
  trap : HUP INT TERM
  before=$(cat "$flag")
  echo "$seen" >"$flag"
  (turn_off "$area" 'Stop the workload and repeat this step, or change the flag with a udev rule and a reboot.') || true
  trap '' HUP INT TERM PIPE
  if is_swap "$area"; then
    echo "$before" >"$flag"
    fail "$area was not turned off, so it keeps its flag."
  fi
  written=yes
  echo "$wanted" >"$flag" || written=no
  swapon "$@" "$area" || fail "$area is off, because swapon has failed. Turn it on yourself."
  [ "$written" = yes ] || fail "Cannot write to $flag."
  if [ "$wanted" = 0 ]; then touch "$mark"; else rm -f "$mark"; fi
  trap - HUP INT TERM PIPE
}

# need_no_small_cgroup MIB
need_no_small_cgroup() {
  find /sys/fs/cgroup '(' -name memory.max -o -name memory.limit_in_bytes ')' -exec cat {} + 2>/dev/null |
    awk -v mib="$1" '$1 != "max" && $1 < mib * 1048576 { small = 1 } END { exit small }' ||
    fail "A cgroup has a limit below $1 MiB, and a kernel bug could OOM-kill it after this change. Ask for new advice."
}

# need_linux_before MAJOR MINOR
need_linux_before() {
  awk -F '[^0-9]' -v major="$1" -v minor="$2" '{ exit (1000 * $1 + $2 >= 1000 * major + minor) }' /proc/sys/kernel/osrelease ||
    fail "Since Linux $1.$2, this change can get a cgroup OOM-killed. Run faultline advise on this machine."
}

# add_zram COMPRESSOR SIZE LIMIT, with shares of memory. The device gets a number that nothing else uses.
add_zram() {
  if [ ! -s "/run/faultline/$id-zram" ]; then
    [ -d /sys/class/zram-control ] || modprobe zram
    number=$(cat /sys/class/zram-control/hot_add)
    remember zram "/dev/zram$number"
  fi
  zram=$(cat "/run/faultline/$id-zram")
  block=/sys/block/${zram##*/}
  if [ "$(cat "$block/disksize")" = 0 ]; then
    grep -qw "$1" "$block/comp_algorithm" || fail "The zram of this kernel lacks $1."
    echo "$1" >"$block/comp_algorithm"
    echo "$(share_of_memory "$3")K" >"$block/mem_limit"
    echo "$(share_of_memory "$2")K" >"$block/disksize"
  fi
  if ! is_swap "$zram"; then
    mkswap "$zram" >/dev/null
    swapon --priority 32767 "$zram"
  fi
}

remove_zram() {
  [ -s "/run/faultline/$id-zram" ] || return 0
  zram=$(cat "/run/faultline/$id-zram")
  turn_off "$zram"
  [ ! -d "/sys/block/${zram##*/}" ] || when_idle "${zram#/dev/zram}" /sys/class/zram-control/hot_remove
  forget zram
}

need_no_zram_service() {
  units=$(ask_systemd list-unit-files --no-legend --full)
  if printf '%s\n' "$units" | awk '$2 == "enabled" { print $1 }' | grep zram; then
    fail 'That service manages zram. Disable it without stopping it, then repeat this step.'
  fi
}

need_zram_generator() {
  if grep "^/dev/$1 " /proc/mounts; then
    fail "$1 holds a file system. Run faultline advise with --this-machine."
  fi
  [ -e /lib/systemd/system-generators/zram-generator ] ||
    fail 'Install zram-generator (Debian: systemd-zram-generator), then repeat this step.'
}

is_encrypted() {
  lsblk --inverse --output TYPE "$1" 2>/dev/null | grep -q crypt
}

need_same_encryption() {
  other_areas drive | while read -r area _; do
    ! is_encrypted "$area" || is_encrypted "$(df -P /var/ | awk 'NR == 2 { print $1 }')" ||
      fail "$area is encrypted, but a swap file below /var would not be."
  done
}

need_units_for_others() {
  other_areas drive | while read -r area _; do
    unit=$(swap_unit "$area")
    [ -n "$unit" ] || fail "Neither fstab nor a unit turns on $area. Disable what does, then repeat this step."
  done
}

# add_swap_file SHARE. On Btrfs, a subvolume with an active swap file cannot be snapshotted, so the file gets its own.
add_swap_file() {
  directory=/var/faultline.$id
  if is_swap "$directory/swapfile"; then return 0; fi
  remove_swap_file
  kib=$(share_of_memory "$1")
  df -Pk /var/ | awk -v kib="$kib" 'NR == 2 { exit ($4 - kib < $2 / 10) }' ||
    fail "A swap file of $((kib / 1024)) MiB would leave less than a tenth of its file system free."
  if [ "$(stat -f -c %T /var/)" = btrfs ]; then
    btrfs subvolume create "$directory" >/dev/null
    chattr +C "$directory"
  else
    mkdir "$directory"
  fi
  if ! (umask 077 && fallocate --length "${kib}K" "$directory/swapfile" &&
    mkswap "$directory/swapfile" >/dev/null && swapon "$directory/swapfile"); then
    remove_swap_file
    fail 'This file system does not accept the swap file. On Btrfs, it needs the data profile "single".'
  fi
}

remove_swap_file() {
  directory=/var/faultline.$id
  turn_off "$directory/swapfile"
  rm -f "$directory/swapfile"
  [ ! -d "$directory" ] || rmdir "$directory" 2>/dev/null || btrfs subvolume delete "$directory"
}

# A swap unit is named after its path (systemd.swap(5)).
use_swap_file_at_boot() {
  write_file "/etc/systemd/system/var-faultline.$id-swapfile.swap" '[Swap]' "What=/var/faultline.$id/swapfile"
  write_file "/etc/systemd/system/swap.target.d/zz-faultline-$id.conf" '[Unit]' "Wants=var-faultline.$id-swapfile.swap"
}

skip_swap_file_at_boot() {
  remove_file "/etc/systemd/system/swap.target.d/zz-faultline-$id.conf"
  remove_file "/etc/systemd/system/var-faultline.$id-swapfile.swap"
}

# A boot skips the other areas on drives only if the swap file is active. systemd has this link for each active unit.
skip_others_at_boot() {
  units=$(ask_systemd list-dependencies --plain --full swap.target)
  printf '%s\n' "$units" | grep -o '[^ ]*\.swap$' | grep -v -e zram -e "$id" |
    while read -r unit; do
      write_file "/etc/systemd/system/$unit.d/zz-faultline-$id.conf" '[Unit]' \
        "After=var-faultline.$id-swapfile.swap" \
        'ConditionPathIsSymbolicLink=!'"/run/systemd/units/invocation:var-faultline.$id-swapfile.swap"
    done
}

# Runs systemctl if systemd is running. That of a user runs only while that user is logged in.
manager() {
  [ -e "/run${user:+/user/$user}/systemd/private" ] || return 0
  as_owner systemctl ${user:+--user} "$@"
}

# need_unit CGROUP
need_unit() {
  [ -e /sys/fs/cgroup/cgroup.controllers ] || fail 'This recommendation needs cgroup v2.'
  [ "$(manager show --value -p LoadState "${1##*/}")" = loaded ] ||
    fail "The unit ${1##*/} is not loaded. Start it, or name the right cgroup with advise --cgroup."
  cgroup=$(manager show --value -p ControlGroup "${1##*/}")
  [ "${cgroup:-$1}" = "$1" ] || fail "The unit is in $cgroup, not in $1. Name it with advise --cgroup."
}

# update_cgroup CGROUP PROPERTY FILE. A reload does not write the files of a running unit.
update_cgroup() {
  [ -e "/sys/fs/cgroup$1/$3" ] || return 0
  value=$(manager show --value -p "$2" "${1##*/}")
  printf '%s\n' "$value" | sed s/infinity/max/ >"/sys/fs/cgroup$1/$3"
}

# need_last_word UNIT PROPERTY fails if another drop-in outranks that of this recommendation.
need_last_word() {
  other=$(manager cat "$1" 2>/dev/null | LC_ALL=C awk -v key="^ *$2 *=" -v own="zz-faultline-$2.trial.conf" '
    $1 == "#" && $2 ~ /^[/]/ { file = name = $2; sub(".*/", "", name) } $0 ~ key && name > own { print file }')
  [ -z "$other" ] || fail "$other also sets $2, and takes precedence."
}

# need_less_protection CGROUP KIB allows for rounding.
need_less_protection() {
  [ ! -e "/sys/fs/cgroup$1/memory.low" ] ||
    awk -v kib="$2" '{ exit ($1 == "max" || $1 / 1024 > 1.01 * kib) }' "/sys/fs/cgroup$1/memory.low" ||
    fail "This would lower the memory.low of $1. Ask for advice on a snapshot of this machine."
}

# need_container docker|podman ID
need_container() {
  [ "$("$1" container inspect --format '{{.State.Running}}' "$2")" = true ] ||
    fail "The container $2 is not running. Take a new snapshot."
}

# need_lasting_podman_update OPTION
need_lasting_podman_update() {
  podman --version | awk '{ split($3, part, "."); version = 1000 * part[1] + part[2] } END { exit (version < 5001) }' ||
    fail "Podman before 5.1 forgets an update when the container restarts. Create the container again with $1."
}

# keep NAME COMMAND... records a value that has to outlast a reboot, because its change does.
keep() {
  record=/var/lib/faultline/$id-$1
  shift
  [ ! -e "$record" ] || return 0
  value=$("$@")
  write_file "$record" "$value"
}

# give_back NAME OPTION COMMAND... runs the command with the option set to the first word of that value.
give_back() {
  record=/var/lib/faultline/$id-$1
  option=$2
  shift 2
  [ ! -e "$record" ] || "$@" "$option=$(awk 'NR == 2 { print $1 }' "$record")" >/dev/null
  remove_file "$record"
}
