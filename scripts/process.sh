#!/usr/bin/env bash
# Starts and ends the processes of one host. No other program does. This one first takes the host's start lock, and then
# reads everything again. So two callers that want the same process never start two copies. The services run this file.
# The start and stop scripts source it, so that they wait in their own shell and add no process.
#
#   process.sh start LOCK OUT HUNG HEALER JAVA OPTION... -cp CLASSPATH MAIN ARGUMENT...
#       starts the process that holds LOCK as long as it lives, unless it runs. OUT gets its output.
#       HUNG: the pid of a copy to kill first, or -.
#       HEALER: the lock of the process that asks, or -. If that process has ended, nothing is started.
#       Prints one of: started PID, running PID, withdrawn, busy REASON, failed REASON.
#       It waits for other processes for less than a second. After "busy", the caller tries again.
#   process.sh stop RUN_FOLDER NAME...
#       ends the named processes, one after the other: SIGTERM, and after 10 s SIGKILL. Returns when they have ended.
#       A timeline service of release 0.4 or earlier gets only SIGKILL.
#
# A process is recognised by its session and by the argument that names its lock, not by a pid in a file. All times are of
# the machine's uptime. The wall clock may jump, and counted turns would take longer on a busy machine.
set -euo pipefail
# shellcheck source=scripts/home.sh
source "${BASH_SOURCE[0]%/*}/home.sh"

turn=0.02
# shellcheck disable=SC2034 # used by the scripts that source this one
stop_order="frontend timeline-service coordinator"
# Names the process whose output follows in a common file (see OutputFile), closes the files of the caller, and becomes that
# process. It thus keeps the start lock until pid_of can find it, and a stop script cannot miss it.
# shellcheck disable=SC2016 # expands where it runs
tell='echo "-- process $$"; for fd in /proc/$$/fd/*; do fd=${fd##*/}; ((fd < 3)) || exec {fd}>&-; done; exec "$@"'
# Marks the processes that are safe to stop with SIGTERM. The installed files cannot tell: an upgrade replaces them first.
orderly_stop=-Dparley.stop=orderly
start_locks=() # the file descriptors of the start locks that this shell holds

# Sets now, in hundredths of a second.
look_at_clock() {
  read -r now _ </proc/uptime
  now=$((10#${now/./}))
}

# Takes the start lock of the run folder $1. Fails if it stays taken for $2 seconds, and sets reason.
take_start_lock() {
  local descriptor now until
  { exec {descriptor}>>"$1/start.lock"; } 2>/dev/null || die "$1/start.lock cannot be written"
  look_at_clock
  until=$((now + 100 * $2))
  until flock --timeout 0.3 "$descriptor"; do
    look_at_clock
    if ((now >= until)); then
      exec {descriptor}>&-
      reason="another start or stop of this host does not end ($1/start.lock)"
      return 1
    fi
  done
  start_locks+=("$descriptor")
  # After Ctrl-Z this shell would keep the lock, and no process of the host could be restarted.
  trap '' TSTP
}

release_start_locks() {
  local descriptor
  for descriptor in "${start_locks[@]}"; do
    exec {descriptor}>&-
  done
  start_locks=()
  trap - TSTP
}

# Prints the pid of the process that holds a lock. A process that a JVM is just starting has the JVM's command line for a
# moment, but not its session.
pid_of() {
  local file pid stat fields
  # shellcheck disable=SC2062 # a pattern for names of files
  for file in $(printf -- '-Dparley.lock=%s\n' "$1" \
      | LC_ALL=C grep -lszxF -f - /proc/[0-9]*/cmdline || true); do
    pid=${file#/proc/}
    pid=${pid%/cmdline}
    { read -r stat <"/proc/$pid/stat"; } 2>/dev/null || continue
    # shellcheck disable=SC2206 # words wanted: state, parent, group, session, ...
    fields=(${stat##*) })
    if [[ ${fields[3]} == "$pid" ]]; then
      echo "$pid"
    fi
  done
}

# Tells whether a lock is free. The kernel clears the command line first, and frees the lock with the last thread's end.
is_free() {
  [[ ! -e $1 ]] || flock --nonblock "$1" true
}

# Keeps a file of 64 MB for an operator whose disk is full, and who can then delete it. A start creates it again when 2 GB
# are free.
keep_reserve() {
  # An earlier release may have left an empty file. --posix also works on file systems that reserve no room.
  [[ -s $1 ]] || (($(df --output=avail -k "${1%/*}" | tail -n 1) < 2 * 1024 * 1024)) \
    || fallocate --posix --length 64M "$1" 2>/dev/null || rm -f "$1"
}

# launch LOCK OUT HUNG JAVA OPTION... -cp CLASSPATH MAIN ARGUMENT...
# Starts a process unless it runs, and sets outcome to the line that "start" prints. The caller holds the start lock.
launch() {
  local lock=$1 out=$2 hung=$3 java=$4 pid child now until options=()
  shift 4
  while [[ $1 != -cp ]]; do
    options+=("$1")
    shift
  done
  keep_reserve "${lock%/run/*}.reserve"
  look_at_clock
  until=$((now + 30))
  while :; do
    pid=$(pid_of "$lock")
    if [[ -n $pid && $pid != "$hung" ]]; then
      outcome="running $pid"
      return
    elif [[ -n $pid ]]; then
      kill -KILL "$pid" 2>/dev/null || true
    elif is_free "$lock"; then
      break
    fi
    look_at_clock
    if ((now >= until)); then
      outcome="busy $lock is still held by a process that should have ended"
      return
    fi
    sleep "$turn"
  done

  # Append, so that the owner can empty the file when it has grown. The disk may be full.
  { : >>"$out"; } 2>/dev/null || out=/dev/null
  # If each copy dies at once, no owner empties it.
  [[ -z $(find "$out" -size +1024k) ]] || : >"$out"
  cd /
  # With fewer malloc arenas, a JVM with many threads takes a third less memory.
  MALLOC_ARENA_MAX=2 setsid bash -c "$tell" bash flock --nonblock --no-fork "$lock" \
    "$java" "-Dparley.lock=$lock" "$orderly_stop" "${java_properties[@]}" "${options[@]}" "${java_options[@]}" "$@" \
    </dev/null >>"$out" 2>&1 &
  child=$!
  disown # Otherwise this shell would report the death of the process.
  look_at_clock
  until=$((now + 1000))
  while ((now < until)); do
    if [[ /proc/$child/exe -ef $java ]]; then # so it holds its lock
      outcome="started $child"
      return
    fi
    kill -0 "$child" 2>/dev/null || break
    sleep "$turn"
    look_at_clock
  done
  outcome="failed ended at once: $(tail -n 1 "$out")"
}

start() {
  local healer=$4 outcome reason
  if ! take_start_lock "${1%/*}" 0; then
    outcome="busy $reason"
  elif [[ $healer != - && -z $(pid_of "$healer") ]]; then
    outcome=withdrawn
  else
    launch "${@:1:3}" "${@:5}"
  fi
  echo "$outcome"
}

# Tells whether a process still holds one of the given locks.
any_left() {
  local lock
  for lock in "$@"; do
    # The lock first: to look at it costs a tenth of a look at all processes.
    is_free "$lock" && [[ -z $(pid_of "$lock") ]] || return 0
  done
  return 1
}

# send_signal SIGNAL NAME PID
# On SIGTERM, a timeline service of release 0.4 or earlier runs H2's exit hook, which can store half a transaction.
# SIGKILL skips the hook, and loses nothing that was acknowledged.
send_signal() {
  if [[ $2 == timeline-service ]] && ! grep -qszxF -- "$orderly_stop" "/proc/$3/cmdline"; then
    kill -KILL "$3"
  else
    kill -"$1" "$3"
  fi
}

# stop_hosts NAMES RUN_FOLDER...
# Ends the processes with the first of the names on all given hosts together, then those with the next name.
stop_hosts() {
  local names=$1 run name lock pid signal now until reason runs=() locks ended=()
  shift
  for run in "$@"; do
    [[ -d $run ]] || continue
    take_start_lock "$run" 60 || die "$reason"
    runs+=("$run")
  done
  for name in $names; do
    locks=("${runs[@]/%//$name.lock}")
    for signal in TERM KILL; do
      for lock in "${locks[@]}"; do
        for pid in $(pid_of "$lock"); do
          if send_signal "$signal" "$name" "$pid" 2>/dev/null && [[ $signal == TERM ]]; then
            ended+=("$name (pid $pid)")
            kill -CONT "$pid" 2>/dev/null || true # what is stopped hears nothing
          fi
        done
      done
      look_at_clock
      until=$((now + 1000))
      while ((now < until)); do
        any_left "${locks[@]}" || break 2
        sleep "$turn"
        look_at_clock
      done
    done
  done
  for name in $names; do
    ! any_left "${runs[@]/%//$name.lock}" || die "still running after SIGKILL; see ps for ${runs[*]}"
  done
  release_start_locks
  if ((${#ended[@]} == 0)); then
    echo "nothing ran"
  else
    printf 'ended %s\n' "${ended[@]}"
  fi
}

if [[ ${BASH_SOURCE[0]} == "$0" ]]; then
  case ${1:-} in
    start) "$@" ;;
    stop) stop_hosts "${*:3}" "$2" ;;
    *) die "process.sh is called by the other scripts and by the services" ;;
  esac
fi
