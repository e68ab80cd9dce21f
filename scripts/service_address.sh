#!/bin/bash
# Manages service.address on this machine, as root: service_address.sh probe|hold|release [ADDRESS]
#   probe    asks the network whether another machine has the address
#   hold     adds or renews the address for six seconds, announces it, and probes
#   release  removes the address, if this script has added it
# Prints "free ADDRESS", "answered ADDRESS" or "released ADDRESS". Otherwise prints the reason, and exits with status 1.
# Without ADDRESS, reads /etc/parley/parley.conf. The sudo rule allows only that form, so the service cannot choose the address.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C

readonly LIFETIME_S=6 # HolderRule.LIFETIME_MS
readonly ARP_WAIT_S=0.2
readonly NET_ADMIN_AND_RAW=$((1 << 12 | 1 << 13))

die() {
  echo "$1" >&2
  exit 1
}

action=${1:-}
[[ $action =~ ^(probe|hold|release)$ ]] || die "usage: service_address.sh probe|hold|release [ADDRESS]"
address=${2:-$(sed -nE 's/^\s*service\.address\s*=\s*([0-9.]*).*/\1/p' /etc/parley/parley.conf)}
[[ $address =~ ^[0-9]{1,3}(\.[0-9]{1,3}){3}$ ]] || die "'$address' is not an IPv4 address; set service.address in parley.conf"
command -v ip >/dev/null || die "ip is missing; install iproute2"
[[ $(</proc/self/status) =~ CapEff:.([0-9a-f]+) ]] && (((16#${BASH_REMATCH[1]} & NET_ADMIN_AND_RAW) == NET_ADMIN_AND_RAW)) \
  || die "CAP_NET_ADMIN or CAP_NET_RAW is missing; grant both to this machine or container"

present=$(ip -o -4 address show to "$address/32")
# Some providers' DHCP leases are dynamic /32 addresses too, but last longer.
[[ -z $present || ($present =~ "/32 scope global dynamic ".*"valid_lft "([0-9]+)sec && ${BASH_REMATCH[1]} -le $LIFETIME_S) ]] \
  || die "this machine has the address for another purpose; choose an unused one"

if [[ $action == release ]]; then
  read -r _ device _ <<<"$present"
  [[ -z $device ]] || ip address delete "$address/32" dev "$device"
  echo "released $address"
  exit
fi

command -v arping >/dev/null || die "arping is missing; install iputils-arping"
# Finds the smallest subnet without a gateway, whether the kernel or a DHCP client has added its route. Tunnels have no ARP.
subnet=/0
device=
while read -r prefix word candidate rest; do
  if [[ $word == dev && $prefix == */* && $rest != *linkdown* ]] && ((${prefix#*/} > ${subnet#*/})) \
    && [[ $(ip -o link show dev "$candidate") != *NOARP* ]]; then
    subnet=$prefix
    device=$candidate
  fi
done <<<"$(ip -o -4 route show match "$address")"
[[ -n $device ]] \
  || die "it is in no subnet of a connected interface; choose an address in the hosts' subnet, or use service.command"
[[ ${subnet%/*} != "$address" && -z $(ip -4 route show table local type broadcast "$address") ]] \
  || die "it is the network or broadcast address of $subnet; choose another one"

# arping's own timeout is in whole seconds. Its exit status does not tell an answer from an error, but its output does.
send_arp() {
  timeout --foreground --signal INT "$ARP_WAIT_S" arping "$1" -c 1 -I "$device" "$address" 2>&1 || true
}

if [[ $action == hold ]]; then
  # With /32, the kernel never chooses it as the source of a connection to another machine.
  ip address replace "$address/32" dev "$device" valid_lft "$LIFETIME_S" preferred_lft "$LIFETIME_S"
  send_arp -U >/dev/null &
fi
replies=$(send_arp -D)
wait
# A second interface of this machine may answer too.
if [[ $replies =~ \[([0-9A-F:]+)\] && $(ip -o link) != *"${BASH_REMATCH[1],,}"* ]]; then
  echo "answered $address"
elif [[ $action == hold || $replies == *"Sent 1 probes"* ]]; then
  echo "free $address"
else
  die "arping (of iputils-arping) sent no probe on $device: ${replies%%$'\n'*}"
fi
