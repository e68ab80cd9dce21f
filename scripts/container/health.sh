#!/usr/bin/env bash
# The container's health check: exits with 0 if the host's three processes serve, and otherwise prints why not. Starts no JVM.
set -euo pipefail
# shellcheck source=scripts/host_start.sh
source "${BASH_SOURCE[0]%/*}/../host_start.sh"

run=$(readlink -e "$home"/data/host*/run) || die "the host has never started; see the container's log"
set_deadline 15
for role in "${roles[@]}"; do
  ask "$role" s || die "the $role does not answer; see the container's log, and ${run%/run}/log/$role.log"
  [[ $answer == serving ]] || die "the $role is $answer"
done
