#!/usr/bin/env bash
# Ends the processes of this host and data folder, and no others. The frontend ends first, after it has finished its
# requests and committed its posts. Then the timeline service hands over the lead. The coordinator ends last.
# Each gets SIGTERM, and after 10 s SIGKILL. Returns when all are gone.
# Use this script also to stop release 0.4 or earlier. It kills their timeline service, whose tables SIGTERM can damage.
#
#   stop_zk_and_services.sh [--conf DIR] [--host N] [--data DIR]
#
# The options are those that the host was started with. Neither Java nor a configuration is needed,
# so you can stop a host even if they are broken.
set -euo pipefail
# shellcheck source=scripts/process.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/process.sh"
explain_if_asked "$@"

host=""
data=$home/data
while (($# > 0)); do
  case $1 in
    --conf | --host | --data) [[ -n ${2:-} ]] || die "$1 needs a value." 2 ;;
    *) die "unknown option $1; there are --conf DIR, --host N and --data DIR." 2 ;;
  esac
  case $1 in
    --host)
      [[ $2 =~ ^[0-9]{1,3}$ ]] || die "--host $2 is not a host's number; give the N of a server.N line." 2
      host=$((10#$2))
      ;;
    --data) data=$2 ;;
  esac
  shift 2
done

# Processes are recognised by the real path of their folder.
data=$(readlink -f -- "$data") || die "--data: there is no such folder." 2
if [[ -z $host ]]; then
  hosts=("$data"/host*/run)
  ((${#hosts[@]} == 1)) || die "$data has several hosts; say which one to stop: --host N." 2
  run=${hosts[0]}
else
  run=$data/host$host/run
fi
stop_hosts "$stop_order" "$run"
