# shellcheck shell=sh disable=SC2154,SC3013,SC3045,SC3067 # The launcher sets the variables. dash knows -ef, -ot, -O and ulimit -t.
# The launcher sources this file to run a command in a resident JVM (package io.faultline.app.resident).
#
# A user has three slots on a host. A slot is a directory for one JVM, with these files:
#
#   busy       The launcher that uses the slot locks it.
#   alive      The script "supervise" locks it while the JVM lives.
#   pid, log   The JVM's process ID, and the messages of the JVM itself.
#   key        A digest of everything that the JVM has inherited and cannot change.
#   ready      It is empty unless the last command ended in good order.
#   arguments  The next command, as the class Request reads it.
#   requests   A named pipe. A line tells the JVM to read "arguments".
#   replies    A named pipe with the lines "accepted", "declined", "printed", "done STATUS" and "ended STATUS".
#   out, err   Named pipes for the command's output.

# Succeeds if the command only computes. Help asks the terminal for its abilities, and a stack trace would show the JVM's caller.
only_computes() {
  case ${1:-} in
    run | compare | curve | search | bisect | report | show | list | explain | explain-term | diff) ;;
    validate | reproduce | fit-device) ;;
    why | advise) [ -f "${2:-}" ] || return 1 ;;
    *) return 1 ;;
  esac
  for word; do
    case $word in
      - | @* | -[hV]* | -v*[hV]* | --help* | --version* | --verbose* | --verify* | --this-machine*) return 1 ;;
    esac
  done
}

# Fails if an option or a limit concerns the whole life of a JVM, as a log, a profiler and a limit on CPU time do.
can_share_jvm() {
  [ -z "${JAVA_TOOL_OPTIONS+set}${JDK_JAVA_OPTIONS+set}${_JAVA_OPTIONS+set}" ] && [ "$(ulimit -t)" = unlimited ] || return 1
  for option in ${FAULTLINE_JAVA_OPTS:-}; do
    case $option in
      -Dfaultline.resident.* | -Dfaultline.results=*) ;;
      -Dfaultline.* | -Dlogback.* | -Dconfig.* | -Dpicocli.* | -D*.encoding=*) return 1 ;;
      -D* | -ea | -Xm[nsx]* | -Xss* | -Xshare:auto | -XX:[+-]Use* | -XX:Tier* | -XX:MaxRAM* | -XX:ActiveProcessorCount=*) ;;
      *) return 1 ;;
    esac
  done
}

# Sets $slots to the common beginning of the slots' paths. Hosts and containers may share a home, but not their processes.
find_slots() {
  find_user_cache && command -v flock && command -v setsid && command -v bash || return 1
  read -r slots </proc/sys/kernel/hostname && slots=$cache/resident/$slots-$(stat -L -c %i /proc/self/ns/pid) || return 1
  [ -d "$slots-3" ] || (umask 077 && mkdir -p "$slots-1" "$slots-2" "$slots-3")
  [ -O "$cache" ] && [ -O "$cache/resident" ] && [ "$(stat -c %A "$cache/resident" | tr S -)" = drwx------ ]
} >/dev/null 2>&1

# Runs a program without the variables that a shell changes between two commands.
in_stable_environment() {
  env -u _ -u OLDPWD -u SHLVL -u COLUMNS -u LINES "$@"
}

# Prints what a new JVM would inherit. The inode tells a directory from an earlier one of the same name.
inheritance() {
  pwd -P
  stat -L -c '%d %i' . / /proc/self/ns/*
  stat -L -c '%n %i %s %y' "$java" "$jars"/*.jar
  in_stable_environment
  nice
  cat /proc/self/limits /proc/self/cgroup
  grep -E '^(Umask|[UG]id|Groups|Cap|NoNewPrivs|Seccomp|Cpus_allowed|Mems_allowed)' /proc/self/status
} 2>/dev/null

has_jvm() {
  ! flock -n -s "$slot/alive" true && read -r jvm <"$slot/pid"
} 2>/dev/null

has_key() {
  read -r slot_key <"$slot/key" && [ "$slot_key" = "$wanted_key" ]
} 2>/dev/null

# Sets $slot to the one with the wanted key, or else to an empty one, or else to the least recently used one.
choose_slot() {
  for slot in "$slots"-[123]; do
    if has_key; then return; fi
  done
  oldest_slot=$slot
  for slot in "$slots"-[123]; do
    flock -n -s "$slot/alive" true 2>/dev/null && return
    if [ "$slot/ready" -ot "$oldest_slot/ready" ]; then oldest_slot=$slot; fi
  done
  slot=$oldest_slot
}

stop_jvm() {
  has_jvm || return 0
  kill -TERM "$jvm" && kill -CONT "$jvm"
  flock -w 10 -s "$slot/alive" true || kill -KILL "$jvm"
} 2>/dev/null

# The launcher tunes the JVM for its first command, whose name is $1.
start_jvm() (
  first_command=$1
  flock -w 1 4 || exit
  set -- "$slot/requests" "$slot/replies" "$slot/out" "$slot/err"
  rm -f "$@" && mkfifo -m 600 "$@" && echo "$wanted_key" >"$slot/key" || exit
  in_stable_environment setsid -f bash -p "$home/tools/resident/supervise" "$slot" \
    sh "$self" --resident-jvm "$first_command" "$slot" "$launch/current" 3<>"$slot/replies"
) </dev/null >/dev/null 2>&1 4>"$slot/alive"

is_ready() {
  has_key && [ -s "$slot/ready" ] && has_jvm && read -r _ _ jvm_state _ <"/proc/$jvm/stat" && [ "$jvm_state" != T ]
}

# Succeeds if the JVM has accepted the command. Each pipe is first opened for writing too, so that opening it cannot block.
submit() {
  command exec 9>"$slot/busy" && flock -n 9 || return 1
  is_ready || { stop_jvm && start_jvm "$1"; } || return 1
  true >"$slot/ready" && printf '%s\0' $$ "$merged" "$terminal" "$screen" "$columns" "$@" >"$slot/arguments" || return 1
  command exec 5<>"$slot/out" && command exec 6<"$slot/out" &&
    command exec 5<>"$slot/err" && command exec 7<"$slot/err" &&
    command exec 5<>"$slot/replies" && command exec 8<"$slot/replies" &&
    command exec 5<>"$slot/requests" && [ -p "$slot/requests" ] && echo >&5 && read -r reply _ <&8 || return 1
  [ "$reply" != declined ] || echo >"$slot/ready"
  [ "$reply" = accepted ]
} 2>/dev/null

# Fails if the cache directory was deleted during the command. The slot may then have another command's JVM.
owns_slot() {
  [ "$slot/busy" -ef /proc/$$/fd/9 ]
}

# A signal ends the JVM, which then cleans up as any other does.
interrupt() {
  trap '' HUP INT TERM
  if owns_slot; then stop_jvm; fi
  timeout 1 tail -s 0.02 -f --pid="$out_copier" /dev/null # Its reader may have stopped reading.
  for copier in "$out_copier" "$err_copier"; do
    if read -r _ _ _ parent _ <"/proc/$copier/stat" && [ "$parent" = $$ ]; then kill "$copier"; fi
  done
  exit "$1"
} 2>/dev/null

# Copies the output, and exits with the command's status. Returns if the JVM gives the command back before any output.
relay() {
  true 2>/dev/null >"$slot/log"
  cat <&6 2>/dev/null 5>&- 7>&- 8>&- 9>&- &
  out_copier=$!
  cat <&7 >&2 2>/dev/null 5>&- 6>&- 8>&- 9>&- &
  err_copier=$!
  exec 6<&- 7<&-
  trap 'interrupt 129' HUP
  trap 'interrupt 130' INT
  trap 'interrupt 143' TERM
  printed=false lost=false
  while read -r reply exit_status <&8 && [ "$reply" = printed ]; do printed=true; done
  wait "$out_copier" 2>/dev/null || lost=$printed
  wait "$err_copier" 2>/dev/null
  trap - HUP INT TERM
  [ "$reply" != declined ] || return 0
  if [ "$reply" = 'done' ] && owns_slot; then echo 2>/dev/null >"$slot/ready"; fi
  [ ! -s "$slot/log" ] || cat "$slot/log" >&2
  if $lost; then # Main.execute does the same.
    if [ -p /proc/$$/fd/1 ] || [ -S /proc/$$/fd/1 ]; then exit 141; fi
    say 'cannot write to standard output'
    exit 1
  fi
  exit "${exit_status:-137}" # Without a reply, the supervisor was killed too.
}

# Runs the command and exits. Returns, with the caller's files as they were, if the command needs an ordinary JVM.
run_resident() {
  [ -e /proc/$$/fd/1 ] && [ -e /proc/$$/fd/2 ] && only_computes "$@" && can_share_jvm && find_slots || return 0
  wanted_key=$(inheritance | sha256sum) || return 0
  # Two streams into one file share a pipe, which keeps their order.
  merged=false
  if [ /proc/$$/fd/1 -ef /proc/$$/fd/2 ]; then merged=true; fi
  choose_slot
  { submit "$@" && relay; } 5</dev/null 6</dev/null 7</dev/null 8</dev/null 9</dev/null
}

stop_residents() {
  find_slots || return 0
  for slot in "$slots"-[123]; do stop_jvm; done
}
