#!/usr/bin/env bash
# Runs the three hosts of zk-conf/local on this machine, in the foreground: Ctrl-C stops them all.
# `make run` builds first and calls this.
#
#   run_local.sh [--data DIR] [--empty]
#
#   --data DIR   where the hosts keep their data; default: data/local
#   --empty      begin without the users of the demo
set -euo pipefail
# shellcheck source=scripts/process.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/process.sh"
explain_if_asked "$@"

conf=$home/zk-conf/local
data=$home/data/local
patience_seconds=300
demo=yes

while (($# > 0)); do
  case $1 in
    --data)
      (($# >= 2)) || die "--data needs a folder" 2
      data=$2
      shift
      ;;
    --empty) demo="" ;;
    *) die "unknown option $1; there are --data DIR and --empty" 2 ;;
  esac
  shift
done

check_tools
mkdir -p "$data"
exec 8>>"$data/run_local.lock"
flock --nonblock 8 || die "these hosts run already, in another terminal: stop them there, or take another --data DIR"
# The commands below are the tenth process, one at a time. While this lock is held, no coordinator runs another (HelperProcess).
exec 7<"$data"
until flock --timeout 0.3 7; do :; done
# Whoever deletes this cluster's data wants to start over, even if its community was closed (see ClosedMarker).
compgen -G "$data/host*/timeline" >/dev/null || rm -f "$conf"/state/host*.closed
hosts=() # their numbers
runs=() # their run folders
servers="" # their addresses, joined by commas
page="" # of the first host
find_java
# Without a key, every user of this machine could act as a host. If this fails, the status below says so.
[[ -e $conf/cluster.p12 ]] || "$home/scripts/parley" certs --conf "$conf" >/dev/null || true
named=$(exec "${small_jvm[@]}" parley.coordinator.app.HostCommand hosts "$home" "$conf")
while read -r number address its_page; do
  hosts+=("$number")
  runs+=("$(readlink -f -- "$data")/host$number/run")
  servers+=${servers:+,}$address
  page=${page:-$its_page}
done <<<"$named"

# Waits until a frontend accepts posts.
wait_until_serving() {
  "$home/scripts/parley" wait --server "$servers" --timeout "$patience_seconds"
}

stop_all() {
  trap '' INT TERM HUP PIPE
  trap - EXIT
  { echo; echo "stopping"; } 2>/dev/null || true # the terminal, or a pipe's reader, may be gone
  stop_hosts "$stop_order" "${runs[@]}" >/dev/null
}

trap stop_all EXIT
# make passes a signal on, so it may come twice. A second exit would end stop_all before it has begun.
trap 'stop_all; exit 130' INT
trap 'stop_all; exit 143' TERM
trap 'stop_all; exit 129' HUP

failed=0
for host in "${hosts[@]}"; do
  status=0
  "$home/scripts/start_zk_and_services.sh" --conf "$conf" --host "$host" --data "$data" || status=$?
  # A busy machine starts three hosts slowly, so a host that is still trying is waited for below. The others do without a
  # host that cannot run, as long as they are a majority.
  ((status == 0 || status == 4 || (status == 1 && 2 * ++failed < ${#hosts[@]}))) || exit "$status"
done
wait_until_serving
# The cluster also works without the users of the demo.
sign_in=""
[[ -z $demo ]] || sign_in=$(exec "$home/scripts/parley" demo --with-group --server "$servers") || true
echo
"$home/scripts/parley" status --conf "$conf" --data "$data" || echo "(no primary serves yet)"
exec 7<&-
cat <<END

Parley runs${page:+: $page}${sign_in:+
$sign_in}

In another terminal:
  scripts/parley shell alice
  scripts/parley status --watch
  scripts/parley backup --conf ${conf#"$home"/} --data ${data#"$home"/} --host ${hosts[0]} FILE
Ctrl-C here stops all three hosts; their data stays in $data.
END
# Waits for a signal without a process such as sleep: nothing ever arrives in this pipe.
exec 7<> <(:)
while :; do
  read -r -t 1 -u 7 || true
done
