# The steps of start_zk_and_services.sh, which sources this file.
#
# A host has at most three processes, also while it starts. So the script's JVM (HostCommand) runs while a process is
# missing, holds the start lock, and ends before anything is started. It prints a plan. This shell follows the plan and waits.
# shellcheck shell=bash
# shellcheck source=scripts/process.sh
source "${BASH_SOURCE[0]%/*}/process.sh"

roles=(coordinator timeline-service frontend)
deaths_max=3 # A process that repairs its data ends once.
patience_seconds=60 # without progress
loading_seconds_max=300 # Later progress does not count, because systemd ends a start after ten minutes.
quiet_seconds=10 # A shorter start shows no progress.
needs_inspection=5 # see HostCommand
run="" # the host's run folder
address=""
plan=()
declare -A last_pids=() # by lock; the process may have ended
declare -A shown=() # by role: its line in the report
declare -A phases=() # by the answer of a loading process: seen, or shown
declare -A troubles=() # by role: why it does not serve, as a sentence

set_deadline() {
  look_at_clock
  deadline=$((now + 100 * $1))
}

is_late() {
  look_at_clock
  ((now > deadline))
}

# Tells whether the role $1 runs, and sets pid. It tries the last pid first, because searching all processes slows the start.
is_running() {
  local lock=$run/$1.lock
  pid=${last_pids[$lock]:-}
  [[ -n $pid ]] && { read -r -d '' _ <"/proc/$pid/cmdline"; } 2>/dev/null && return
  pid=$(pid_of "$lock")
  [[ -n $pid ]] && last_pids[$lock]=$pid
}

all_run() {
  local role
  for role in "${roles[@]}"; do
    is_running "$role" || return
  done
}

any_runs() {
  local role
  for role in "${roles[@]}"; do
    ! is_running "$role" || return 0
  done
  return 1
}

# Sends the request $2 to the liveness port of the role $1 (see LivenessServer), and sets answer and pid. Fails if the
# process has no port yet, ends meanwhile, or is silent until the deadline. An unknown request gets an empty answer.
ask() {
  local asked port socket status=0
  is_running "$1" && { read -r _ asked _ port <"$run/$1.info"; } 2>/dev/null || return
  [[ $asked == "$pid" && $port =~ ^[0-9]+$ ]] || return
  { exec {socket}<>"/dev/tcp/127.0.0.1/$port" || exec {socket}<>"/dev/tcp/::1/$port"; } 2>/dev/null || return
  look_at_clock
  answer=""
  {
    (printf %s "$2" >&"$socket") && IFS= read -r -t $((now < deadline ? (deadline - now) / 100 + 1 : 1)) -u "$socket" answer
  } 2>/dev/null || status=$?
  exec {socket}>&-
  ((status <= 128)) && is_running "$1" && [[ $asked == "$pid" ]]
}

# Reads the options just far enough to set conf, host and candidates, the run folders that they may name. Fails on
# options that HostCommand refuses.
find_candidates() {
  local data folder
  local -A given=()
  while (($# > 0)); do
    [[ $1 =~ ^--(conf|host|data)$ && -n ${2:-} && -z ${given[$1]:-} ]] || return
    given[$1]=$2
    shift 2
  done
  host=${given[--host]:-}
  [[ $host =~ ^[0-9]{0,3}$ ]] || return
  conf=$(readlink -f -- "${given[--conf]:-$home/zk-conf}") && data=$(readlink -f -- "${given[--data]:-$home/data}") || return
  for folder in "$data"/host*/run; do
    if [[ -w $folder/start.lock ]] && [[ -z $host || $folder == "$data/host$((10#$host))/run" ]]; then
      candidates+=("$folder")
    fi
  done
}

# Succeeds, and sets run and address, if the host's three processes run and its coordinator confirms the configuration.
# Otherwise takes the start lock, so that no process is restarted while HostCommand runs in its place.
confirm_running_or_lock() {
  local conf host candidates=() refused=() folder request=c complete
  find_candidates "$@" || return
  [[ -n $host ]] || request=a
  set_deadline 30
  while :; do
    complete=""
    for folder in "${!candidates[@]}"; do
      run=${candidates[folder]}
      take_start_lock "$run" 60 || give_up "$reason"
      [[ -n ${refused[folder]:-} ]] || ! all_run || complete=$folder
    done
    [[ -n $complete ]] && ! is_late || return
    release_start_locks # The coordinator may hang, and must then be replaced.
    run=${candidates[complete]}
    if ! ask coordinator "$request"; then
      sleep 0.1
    elif [[ ${answer#* } == "$conf" ]]; then
      address=${answer%% *}
      return 0
    else
      refused[complete]=yes
    fi
  done
}

# Runs the command $1 of HostCommand, sets plan, and returns the command's status.
read_plan() {
  local output status=0
  exec {output}>&1
  # The plan has its own descriptor, because options for Java may print to standard output.
  mapfile -d '' plan < <(exec "${small_jvm[@]}" parley.coordinator.app.HostCommand "$1" "$home" "${@:2}" </dev/null 3>&1 >&"$output")
  wait $! || status=$?
  exec {output}>&-
  return "$status"
}

# Sets plan, see HostStart. If the host cannot start, HostCommand says why, and this script exits with its status.
make_plan() {
  local status=0
  find_java
  read_plan plan "$@" || status=$?
  if ((status == needs_inspection)); then
    # This JVM holds users and follows in memory, so it is no small one.
    "$java" "${java_properties[@]}" "@$home/scripts/jvm/all.options" "@$home/scripts/jvm/command.options" \
      -Dparley.home="$home" -Djava.io.tmpdir="${TMPDIR:-/tmp}" "${java_options[@]}" -cp "$lib/*" \
      parley.timelineservice.sql.InspectionMain "$@" </dev/null || exit
    read_plan plan-inspected "$@" || exit
  elif ((status != 0)); then
    exit "$status"
  fi
  release_start_locks
  # See scripts/parley. An installation that cannot be written has no archives.
  { mkdir -p "${lib%/*}/cache" && : >>"${lib%/*}/cache/runs-hosts"; } 2>/dev/null || true
}

# Starts the processes of the plan that do not run. If one cannot be started, the others still are.
follow_plan() {
  local next=2 role length outcome
  run=${plan[0]}
  address=${plan[1]}
  take_start_lock "$run" 60 || give_up "$reason"
  for role in "${roles[@]}"; do
    length=${plan[next + 1]}
    if [[ -n ${plan[next]} ]]; then
      troubles[$role]=${plan[next]}
    else
      set_deadline 20
      outcome=busy
      while [[ $outcome == busy* ]] && ! is_late; do
        launch "$run/$role.lock" "${run%/run}/log/$role.out" - "${plan[@]:next+2:length}"
      done
      case $outcome in
        started* | running*) last_pids[$run/$role.lock]=${outcome#* } ;;
        *) troubles[$role]="the $role could not be started: ${outcome#* }" ;;
      esac
    fi
    next=$((next + 2 + length))
  done
  release_start_locks
}

# Prints why the last process of the role $1 that this script saw has ended. OutputFile.whyEnded does the same for logs.
why_ended() {
  local out=${run%/run}/log/$1.out ended=${last_pids[$run/$1.lock]:-} line words="" its=yes
  while IFS= read -r line || [[ -n $line ]]; do
    case $line in
      "-- process "*) [[ -z $ended || $line == "-- process $ended" ]] && its=yes words="" || its="" ;;
      "$1: "* | "Terminating due to "* | Error* | "#  SIG"* | "# There is insufficient"*) [[ -z $its ]] || words=$line ;;
    esac
  done < <(tail -c 8192 "$out" 2>/dev/null)
  if [[ -n $words ]]; then
    echo "Its last words: ${words%.}."
  elif (($(df --output=avail -k "${out%/*}" | tail -n 1) < 64)); then
    echo "Its disk is full."
  else
    echo "It was killed by signal 9, by somebody or by the kernel for want of memory."
  fi
}

# Notes a trouble if waiting for the role $1 is pointless. The other processes restart one that ends, unless none runs.
note_trouble() {
  local deaths=0 remedy="see ${run%/run}/log/$1.log."
  if is_running "$1"; then
    ! is_late || troubles[$1]="the $1 does not serve yet, and goes on trying; $remedy"
    return
  fi
  { read -r _ _ _ deaths _ <"$run/$1.life"; } 2>/dev/null || true # see RestartBackoff
  [[ $deaths =~ ^[0-9]+$ ]] || deaths=0
  if is_late || ((10#$deaths >= deaths_max)) || ! any_runs; then
    troubles[$1]="the $1 ends right after its start. $(why_ended "$1") For more $remedy"
  fi
}

# Renews the deadline if the answer of the role $1 names a new phase, and shows it. A process that crashes while it loads
# repeats its phases, which is no progress. $2: when the waiting began.
note_loading() {
  local seconds
  look_at_clock
  seconds=$(((now - $2) / 100))
  if [[ -z ${phases[$answer]:-} ]]; then
    phases[$answer]=seen
    ((seconds > loading_seconds_max)) || set_deadline "$patience_seconds"
  fi
  if [[ ${phases[$answer]} == seen ]] && ((seconds >= quiet_seconds)); then
    phases[$answer]=shown
    echo "after $seconds s, the $1 is $answer"
  fi
}

# Tells whether the role $1 serves, or says what it waits for. $2: when the waiting began.
has_started() {
  ask "$1" s || return
  case $answer in
    "" | starting) ;;
    loading:*) note_loading "$@" ;;
    *) return 0 ;;
  esac
  return 1
}

# Waits until each process says that it serves, or what it waits for, or until it has a trouble.
await_host() {
  local role begun
  set_deadline "$patience_seconds"
  begun=$now
  for role in "${roles[@]}"; do
    until has_started "$role" "$begun"; do
      [[ -z ${troubles[$role]:-} ]] || continue 2
      note_trouble "$role"
      sleep 0.1
    done
    printf -v "shown[$role]" '  %-16s  pid %-7d  %s' "$role" "$pid" "$answer"
  done
}

# Exits with the message $1, and with the status that says whether anything runs.
give_up() {
  ! any_runs || die "$1" 4
  die "$1"
}

report_host() {
  local folder=${run%/run} role lines=() sentences=()
  for role in "${roles[@]}"; do
    [[ -z ${shown[$role]:-} ]] || lines+=("${shown[$role]}")
    [[ -z ${troubles[$role]:-} ]] || sentences+=("${troubles[$role]}")
  done
  ((${#lines[@]} == 0)) || printf '%s\n' "host ${folder##*/host} ($address) runs:" "${lines[@]}" "  logs in $folder/log"
  ((${#sentences[@]} == 0)) || give_up "${sentences[*]}"
}
