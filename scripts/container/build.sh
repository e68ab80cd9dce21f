#!/usr/bin/env bash
# Builds the container image localhost/parley with Podman.
#
#   build.sh parley-VERSION.tar.gz [BASE]
#
#   BASE   an image of Debian 13 or newer. By default, debootstrap creates a current Debian 13, which requires root.
set -euo pipefail
# shellcheck source=scripts/home.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../home.sh"
explain_if_asked "$@"

archive=${1:-}
base=${2:-}
[[ -f $archive ]] || die "'$archive' is not a file; pass the tar.gz that make dist builds" 2
command -v podman >/dev/null || die "podman is missing; install the package podman"

# /tmp may be too small, or forbid the device files that debootstrap creates.
work=$(mktemp -d -p /var/tmp)
trap 'rm -rf --one-file-system "$work"' EXIT
mkdir "$work/context"
tar -xpzf "$archive" --strip-components=1 -C "$work/context"

if [[ -z $base ]]; then
  ((EUID == 0)) || die "only root can create the base image; use sudo, or pass a Debian image as BASE"
  command -v debootstrap >/dev/null || die "debootstrap is missing; install it, or pass a Debian image as BASE"
  base=localhost/parley-base
  umask 022
  unshare --mount debootstrap --variant=minbase trixie "$work/base"
  # debootstrap omits the security suite, which has Java's updates.
  sed -i 'p; s| trixie |-security trixie-security |' "$work/base/etc/apt/sources.list"
  tar -c --numeric-owner --exclude '*.deb' --exclude './var/lib/apt/lists/*' -C "$work/base" . | podman import - "$base"
fi

# The OCI format would drop the health check.
podman build --format docker --network host --layers=false --build-arg "BASE=$base" --tag localhost/parley \
  --file "$work/context/scripts/container/Containerfile" "$work/context"
