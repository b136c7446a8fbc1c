# shellcheck shell=sh disable=SC2154
# Downloads and unpacks Debian packages without root, and without changing apt's own sources or lists.
# The script that reads this file has a temporary directory "work", and defines "fail".

export LC_ALL=C # what apt prints is read
settings=$work/apt.conf
printf 'Dir::Cache "%s"; Dir::Cache::pkgcache "pkgcache.bin";\n' "$work" >"$settings"

# read_suite SUITE [ARCHITECTURE] makes a suite apt's only source.
read_suite() {
  label=Debian
  [ "${1%-security}" = "$1" ] || label=Debian-Security
  # shellcheck disable=SC2016
  mirror=$(apt-get indextargets --format '$(REPO_URI)' "Label: $label" | head -n 1)
  [ -n "$mirror" ] || fail "apt knows no $label mirror: add one to its sources, and run apt-get update"
  mkdir -p "$work/lists/partial" "$work/none"
  printf 'deb [arch=%s target=Packages signed-by=%s] %s %s main\n' \
    "${2:-amd64}" /usr/share/keyrings/debian-archive-keyring.gpg "$mirror" "$1" >"$work/sources.list"
  # Proxies and the like stay in force; the hooks of an update are for the machine's own lists.
  cat >>"$settings" <<END
Dir::Etc::SourceList "$work/sources.list";
Dir::Etc::SourceParts "$work/none";
Dir::State::Lists "$work/lists";
Dir::State::status "/dev/null";
APT::Architecture "${2:-amd64}";
#clear APT::Update;
END
  apt-get -c "$settings" -q --error-on=any update >"$work/log" 2>&1 || {
    grep -E '^E:|NO_PUBKEY' "$work/log" >&2 || true
    fail "apt-get cannot read $1: is it a Debian suite, and does debian-archive-keyring have its key?"
  }
}

# unpack DIRECTORY PACKAGE...
unpack() {
  into=$1
  shift
  (cd "$work" && apt-get -c "$settings" -q download "$@" >log 2>&1) || {
    cat "$work/log" >&2
    fail "apt-get cannot download $*: run apt-get update and try again"
  }
  for file in "$work"/*.deb; do
    dpkg-deb -x "$file" "$into" || fail "cannot unpack ${file##*/}"
    rm "$file"
  done
}
