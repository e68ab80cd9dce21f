#!/usr/bin/env bash
# Locks and prepares the volume, and then runs the container's command.
set -euo pipefail
# shellcheck source=scripts/home.sh
source "${BASH_SOURCE[0]%/*}/../home.sh"

volume=/var/lib/parley
[[ -w $volume ]] || die "user $EUID cannot write to $volume; use a named volume, or give the mounted folder to that user"

# Containers cannot see each other's processes, so a restore would take a running host for stopped.
exec {lock}>>"$volume/container.lock"
flock --nonblock "$lock" || die "another container uses this volume; stop it first, or run the command in it with podman exec or docker exec"

mkdir -p "$volume"/{zk-conf,data,cache}
for file in zoo.cfg parley.conf; do
  [[ -e $volume/zk-conf/$file ]] || install -m 0600 "$home/defaults/$file" "$volume/zk-conf"
done
exec "$@"
