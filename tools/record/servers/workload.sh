# shellcheck shell=sh disable=SC2154
# Reads the table of workloads for "record", and puts their programs and data into the guest's directory "root".

positive='[1-9][0-9]{0,6}'

# check WHAT VALUE REGEX
check() { printf '%s' "$2" | grep -qzxE "$3" || fail "$1 cannot be '$2'; it must match $3"; }

# choose WHAT VALUE CHOICE...
choose() { check "$1" "$2" "$(shift 2 && echo "$*" | tr ' ' '|')"; }

# Checks WORKLOAD[,KEY=VALUE]..., and prints it once for each workload that it stands for.
expand_workload() {
  check 'a workload' "$1" '[a-z-]+(,[a-z-]+=[a-z0-9-]+)*'
  names=$(awk '!/^#/ && $1 != "defaults" { print $1 }' "$here/workloads")
  # shellcheck disable=SC2086
  choose 'a workload' "${1%%,*}" all $names
  changes=${1#"${1%%,*}"}
  for pair in $(echo "$changes" | tr , ' '); do
    key=${pair%=*} value=${pair#*=}
    case $key in
      size | data | clients | lookups | history) check "$key" "$value" "$positive" ;;
      swap) check "$key" "$value" "$positive"; [ "$value" -le 256 ] || fail 'swap can be at most 256' ;;
      limit) check "$key" "$value" "none|$positive" ;;
      pause) check "$key" "$value" '0|[1-9][0-9]?' ;;
      zswap) check "$key" "$value" "off|$positive" ;;
      page-cluster) check "$key" "$value" '[0-8]' ;;
      drive) choose "$key" "$value" nvme-pcie4 sata-ssd cloud-disk sd-card ;;
      spread) choose "$key" "$value" 0 1 2 ;;
      discard) choose "$key" "$value" none once pages ;;
      sequential) ;; # the program checks it
      *) fail "cannot set $key; $here/workloads lists the keys" ;;
    esac
  done
  [ "${1%%,*}" = all ] || names=${1%%,*}
  for name in $names; do echo "$name$changes"; done
}

# Prints the settings of WORKLOAD[,KEY=VALUE]... as assignments, of which the last for a key counts.
settings_of() {
  echo "$(sed -nE "s/^(defaults|${1%%,*}) +//p" "$here/workloads") workload=$1" | tr ',\n' '  ' |
    sed 's/page-cluster/page_cluster/g; s/zswap=/zswap_max=/g'
}

# install_data NAME FILE... provides /data/NAME. The program's make_data fills it, unless it is cached for these files.
install_data() {
  target=$root/data/$1
  [ ! -e "$target" ] || return 0
  cached=$cache/servers-$1-$(shift && cat "$here/programs/$program.sh" "$@" | cksum | cut -d ' ' -f 1).tar
  mkdir -p "$target" "$cache"
  if [ -f "$cached" ]; then
    tar -C "$target" -xf "$cached"
  else
    echo "  making the data $1" >&2
    (cd "$target" && make_data)
    tar -C "$target" -cf "$cached.$$" .
    mv "$cached.$$" "$cached"
  fi
}

# It is called in a subshell.
install_workload() {
  eval "$(settings_of "$1")"
  [ "$history" -ge "$clients" ] || fail "history must be at least the number of clients"
  # shellcheck source=/dev/null
  . "$here/programs/$program.sh"
  install_program
}
