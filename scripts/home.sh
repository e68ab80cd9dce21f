# Sourced by the scripts that start and stop hosts.
# shellcheck shell=bash

die() {
  echo "parley: $1" >&2
  exit "${2:-1}"
}

# Java reads arguments and names of files by the locale, and so do the processes of a host.
export LC_ALL=C.UTF-8 2>/dev/null

# The folder above this one: a checkout, or an unpacked distribution.
home=$(cd "${BASH_SOURCE[0]%/*}/.." && pwd -P)

# If one of the arguments asks for help, prints the comment at the head of the calling script, and ends.
explain_if_asked() {
  local argument
  for argument in "$@"; do
    if [[ $argument == --help || $argument == -h ]]; then
      sed -n '2,${/^#/!q;s/^# \{0,1\}//;p}' "$0"
      exit
    fi
  done
}

# Every Java program reads three variables. They may hold options for another program. A second garbage collector or a
# debugger's port would keep Parley from starting. So Parley takes only the properties (-D...) from them, before its own
# options. PARLEY_JAVA_OPTIONS is for Parley alone: all its options count, and win.
# Sets java_properties and java_options to the options taken, and java_left_out to the others.
read_java_options() {
  local name word
  # Java would print that it has found them. So put them aside, also for the processes of a host.
  for name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    [[ -z ${!name:-} ]] || export PARLEY_JAVA_DEFAULTS="${PARLEY_JAVA_DEFAULTS:-} ${!name}"
    unset "$name"
  done
  java_properties=()
  java_options=()
  java_left_out=()
  [[ -n ${PARLEY_JAVA_DEFAULTS:-}${PARLEY_JAVA_OPTIONS:-} ]] || return 0
  while IFS= read -r word; do
    case $word in
      # These open a port, or load a class that Parley does not have.
      -Dcom.sun.management.* | -Djava.security.manager* | -Djava.system.class.loader=* | -Djava.util.logging.manager=*)
        java_left_out+=("$word") ;;
      -D*) java_properties+=("$word") ;;
      *) java_left_out+=("$word") ;;
    esac
  done < <(split_options "${PARLEY_JAVA_DEFAULTS:-}")
  while IFS= read -r word; do
    # Java accepts only one collector.
    [[ $word != -XX:+Use*GC ]] || java_options+=(-XX:-UseSerialGC -XX:-UseG1GC)
    java_options+=("$word")
  done < <(split_options "${PARLEY_JAVA_OPTIONS:-}")
}

# Prints options, one a line. Blanks separate them, except in quotes, as in Java's own variables.
split_options() {
  local text=${1//$'\n'/ }
  [[ -z ${text// /} ]] || xargs printf '%s\n' <<<"${text//\\/\\\\}" 2>/dev/null || true
}

# Names the options that read_java_options has left out, if there are any.
name_left_out() {
  ((${#java_left_out[@]} == 0)) \
    || echo "parley: Java's variables are for other programs, so this is left out: ${java_left_out[*]};" \
      "if it is for Parley, put it into PARLEY_JAVA_OPTIONS" >&2
}

read_java_options

# Sets java to the JVM's program, and lib to the folder with the jars. $1: the module that the caller runs.
find_program() {
  local jars
  [[ $home != *:* ]] || die "Java cannot use a folder whose path has a colon: $home; move Parley to another one"
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  command -v "$java" >/dev/null \
    || die "there is no $java; install a Java runtime, 25 or newer, or set JAVA_HOME"
  lib=$home/lib
  [[ -d $lib ]] || lib=$home/target/parley/lib
  jars=("$lib/parley-$1"-*.jar)
  [[ -e ${jars[0]} ]] || die "there are no jars in $lib; run make first"
  # Java would mix their classes.
  ((${#jars[@]} == 1)) || die "$lib has the jars of several releases; delete that folder, and unpack the release again"
}

# Sets archive_flags, with which a JVM starts from the archive of its classes, in half the time. They are empty if there is
# no archive. ClassArchive.java makes it, and derives its name ($archive) in the same way. $1: the folder of the archive.
find_archive() {
  java=$(readlink -f "$(command -v "$java")")
  archive=$(stat -L -c '%n %s %Y' "$java" "$lib"/*.jar | md5sum)
  archive=$1/${archive%% *}
  archive_flags=()
  [[ ! -e $archive.jsa ]] || archive_flags=(-XX:SharedArchiveFile="$archive.jsa")
}

# Ends with one line if a tool that hosts need is missing. BusyBox has tools of the same names, which lack some options.
check_tools() {
  local tool
  for tool in flock setpriv df; do
    "$tool" --version >/dev/null 2>&1 \
      || die "there is no complete $tool; install the packages util-linux and coreutils"
  done
}

# Sets small_jvm, the command for a short-lived JVM. If something is missing, says so in one line, and ends.
find_java() {
  local version
  find_program frontend
  version=$("$java" "${java_options[@]}" -version 2>&1) \
    || die "$java does not start${java_options:+ with PARLEY_JAVA_OPTIONS=$PARLEY_JAVA_OPTIONS}: ${version%%$'\n'*}"
  version=$(sed -n 's/.* version "\([0-9]*\).*/\1/p' <<<"$version")
  ((${version:-0} >= 25)) \
    || die "$java is of version ${version:-unknown}; Parley needs 25 or newer, see JAVA_HOME"

  find_archive "${lib%/*}/cache"
  # shellcheck disable=SC2034 # used by the calling script
  small_jvm=("$java" "${java_properties[@]}" "@$home/scripts/jvm/all.options" "@$home/scripts/jvm/command.options" \
    "${archive_flags[@]}" -Xmx64m "${java_options[@]}" -cp "$lib/*")
}
