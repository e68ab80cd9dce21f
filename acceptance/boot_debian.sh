#!/usr/bin/env bash
# Boots the systemd of the Debian in ROOT, and returns when it has shut down: boot_debian.sh ROOT
# Run it with `ip netns exec`, which gives it a network and mounts of its own. SIGTERM to systemd-nspawn shuts it down.
set -euo pipefail

# Debian 13 needs cgroup v2, whichever version this machine uses.
mount -t cgroup2 none /sys/fs/cgroup
mount -t tmpfs none /run
parent=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)
group=$parent/parley-debian-$$
mkdir "$group"
trap 'find "$group" -depth -type d -delete' EXIT
(
  echo "$BASHPID" >"$group/cgroup.procs"
  exec systemd-nspawn --boot --directory "$1" --register=no --keep-unit --link-journal=no --resolv-conf=off --console=read-only
)
