#!/usr/bin/env bash
# An example for service.command: points a DNS name to the hosts that serve, in one atomic update (RFC 2136).
#   nsupdate_example.sh KEY_FILE SERVER NAME [PORT]
# zoo.cfg must name the hosts by their public IPv4 addresses. Otherwise copy this script, and translate them below.
set -euo pipefail
name=${3:?usage: nsupdate_example.sh KEY_FILE SERVER NAME [PORT]}
read -ra addresses <<<"${PARLEY_SERVING:?no host serves, so the records stay}"

# exec keeps this one process.
exec nsupdate -v -t 10 -k "$1" <<END
server $2 ${4:-53}
update delete $name A
$(for address in "${addresses[@]}"; do echo "update add $name 30 A $address"; done)
send
END
