#!/usr/bin/env bash
# Starts this host: coordinator (with its ZooKeeper peer), timeline-service and frontend, in the
# background. Returns when all three serve, or say what they wait for. A host that starts
# alone waits for the others. You can call this at any time: it starts only processes that do not run.
# While a large host loads its data, this shows each phase. It stops waiting after a minute without progress.
#
#   start_zk_and_services.sh [--conf DIR] [--host N] [--data DIR]
#
#   --conf DIR   folder with zoo.cfg and parley.conf; default: zk-conf
#   --host N     the N of this host's server.N line; default: by this machine's addresses
#   --data DIR   where hosts keep their data, each in DIR/hostN; default: data
#
# A host runs as the owner of its data folder, also when root starts it. Options for Java are in PARLEY_JAVA_OPTIONS.
#
# Exit status: 0 done, 1 nothing runs, 2 wrong usage, 4 not all processes serve yet, and those that run keep trying.
set -euo pipefail
# shellcheck source=scripts/host_start.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/host_start.sh"
explain_if_asked "$@"

# Becomes the owner of the data folder. Files of root would later keep that user from starting the host.
become_owner() {
  local data=$home/data conf=$home/zk-conf i owner become words groups=--clear-groups
  local ports=(--inh-caps +net_bind_service --ambient-caps +net_bind_service)
  for ((i = 1; i < $#; i++)); do
    [[ ${!i} != --data ]] || data=${*:i+1:1}
    [[ ${!i} != --conf ]] || conf=${*:i+1:1}
  done
  owner=$(stat -L -c %u -- "$data" 2>/dev/null) || return 0 # it will be made
  ((owner != 0)) || return 0
  # The host writes its ClosedMarker here, and logs a warning if it cannot.
  { [[ -f $conf/zoo.cfg ]] && mkdir -m 755 -- "$conf/state" && chown -h "$owner" -- "$conf/state"; } 2>/dev/null || true
  # A key that root has created or copied here is for the host.
  find -H "$conf" -maxdepth 1 -name cluster.p12 -type f -user 0 -links 1 -exec chown -h "$owner" {} + 2>/dev/null || true
  ! getent passwd "$owner" >/dev/null || groups=--init-groups
  become=(setpriv --reuid "$owner" --regid "$(stat -L -c %g -- "$data")" "$groups")
  # Keep the right to open ports below 1024, which the service has, too. Root of a container may lack it, and other rights.
  if ! "${become[@]}" "${ports[@]}" true 2>/dev/null; then
    ports=()
    words=$("${become[@]}" true 2>&1) || die "start this as user $owner, who owns $data; root may not become that user here ($words)"
  fi
  exec "${become[@]}" "${ports[@]}" -- "$0" "$@"
}

check_tools
((EUID != 0)) || become_owner "$@"
find_program frontend
name_left_out
if ! confirm_running_or_lock "$@"; then
  make_plan "$@"
  follow_plan
fi
await_host
report_host
