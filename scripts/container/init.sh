#!/usr/bin/env bash
# The container's init process: starts the host, reaps orphans, and stops the host on SIGTERM.
set -euo pipefail
# shellcheck source=scripts/home.sh
source "${BASH_SOURCE[0]%/*}/../home.sh"

# The default zoo.cfg has only example addresses.
is_configured() {
  ! grep -qs '^server\.1=192\.0\.2\.' "$home/zk-conf/zoo.cfg"
}

# While one process of the host runs, it restarts the others. While an operator's command runs, such as parley setup, the
# host may be stopped on purpose.
is_alone() {
  local process
  for process in /proc/[0-9]*; do
    [[ $process == /proc/1 || $process == "/proc/$$" ]] || return 1
  done
}

stop() {
  local starter
  trap '' TERM INT
  for starter in $(jobs -pr); do
    kill "$starter" || true # It may just have ended.
  done
  "$home/scripts/stop_zk_and_services.sh"
  exit 0
}

trap stop TERM INT
is_configured || echo "This host waits for its configuration. To start a community, run parley setup in this container."
# Reading this empty pipe pauses without a child process.
exec {pause}<> <(:)
while :; do
  if is_alone && is_configured; then
    # In the background, so that SIGTERM need not wait. The script prints its own errors, and the loop retries.
    "$home/scripts/start_zk_and_services.sh" &
    wait $! || read -r -t 4 -u "$pause" || true
  fi
  read -r -t 1 -u "$pause" || true
done
