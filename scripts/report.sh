#!/usr/bin/env bash
# Collects in one file what helps to find a fault on this host: logs, settings, the cluster's status,
# the stack of each thread, versions. No texts of posts, no passwords, no keys are in it.
#
#   parley report [--conf DIR] [--host N] [--data DIR] [--to FILE]
#
#   --conf DIR   folder with zoo.cfg and parley.conf; default: zk-conf
#   --host N     only this host, where several share the data folder
#   --data DIR   where hosts keep their data, each in DIR/hostN; default: data
#   --to FILE    default: parley-report-HOSTNAME-TIME.tar.gz, here, or in the data folder if this one is not writable
#
# It also works on a host where nothing runs.
set -euo pipefail
# shellcheck source=scripts/home.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/home.sh"
explain_if_asked "$@"

conf=$home/zk-conf
data=$home/data
host='*'
to=""
while (($# > 0)); do
  [[ $1 == --conf || $1 == --host || $1 == --data || $1 == --to ]] \
    || die "unknown option $1; there are --conf DIR, --host N, --data DIR and --to FILE." 2
  [[ -n ${2:-} ]] || die "$1 needs a value." 2
  declare "${1#--}=$2"
  shift 2
done
if [[ -z $to ]]; then
  to=parley-report-$(hostname)-$(date +%Y%m%d-%H%M%S).tar.gz
  [[ -w . ]] || to=$data/$to
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
report=$work/parley-report
mkdir "$report"

# Makes each process of a host print what its threads do. The text goes into the process's .out file, which is a log.
ask_threads() {
  local run=$1 info pid asked=() file turn
  for info in "$run"/*.info; do
    [[ -r $info ]] || continue
    read -r _ pid _ <"$info" || continue
    if grep -qszxF -- "-Dparley.lock=${info%.info}.lock" "/proc/$pid/cmdline"; then
      file=${run%/run}/log/$(basename "$info" .info).out
      asked+=("$file" "$(grep -c 'JNI global ref' "$file" || true)")
      kill -QUIT "$pid" || true
    fi
  done
  # A hung process does not answer. That is an answer, too.
  for ((turn = 0; turn < 50 && ${#asked[@]} > 0; turn++)); do
    if (($(grep -c 'JNI global ref' "${asked[0]}" || true) > asked[1])); then
      asked=("${asked[@]:2}")
    else
      sleep 0.1
    fi
  done
}

for folder in "$data"/host$host; do
  [[ -d $folder ]] || continue
  ask_threads "$(readlink -f "$folder")/run"
  mkdir "$report/${folder##*/}"
  cp -r "$folder/log" "$report/${folder##*/}/" || true
  # The report of a crashed JVM describes its registers, which may hold a user's text.
  sed -i 's/ string: .*/ string: (left out)/' "$report/${folder##*/}"/log/*.crash 2>/dev/null || true
  cp "$folder"/run/*.life "$report/${folder##*/}/" 2>/dev/null || true
  ls -lnR "$folder" >"$report/${folder##*/}/files.txt" || true
done
for file in zoo.cfg parley.conf; do
  [[ ! -r $conf/$file ]] \
    || sed -E 's/^(\s*[^#!=:[:space:]]*(password|secret|key|command|destination)[^=:[:space:]]*\s*[=:[:space:]]).*/\1 (left out)/I' \
      "$conf/$file" >"$report/$file"
done
{
  "$home/scripts/parley" --version || true
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -version || true
  uname -a
  cat /etc/os-release 2>/dev/null || true
  uptime || true
  free -m || true
  df -h "$data" || true
} >"$report/machine.txt" 2>&1
"$home/scripts/parley" status --conf "$conf" --data "$data" >"$report/status.txt" 2>&1 || true
"$home/scripts/parley" status --conf "$conf" --data "$data" --json >"$report/status.json" 2>&1 || true

[[ ! -f $to ]] || chmod 600 "$to"
(umask 077 && tar -czf "$to" -C "$work" parley-report)
echo "$to"
