#!/usr/bin/env bash
# ZooKeeper's own shell on Parley's ensemble: scripts/zkCli.sh [--conf DIR] [COMMAND ARGUMENT...]
#
#   scripts/zkCli.sh get /parley/epoch
#   scripts/zkCli.sh ls -R /parley --conf /etc/parley
#
#   --conf DIR   folder with zoo.cfg, anywhere before a lone --; default: zk-conf, or the hosts of
#                make run while zk-conf/zoo.cfg has only its example addresses
#
# With a command, standard output has only the answer. Without one it is interactive: try help, quit.
# Exit status: 0 done, 1 failed or no answer, 2 wrong configuration, 127 unknown command.
set -euo pipefail

# shellcheck source=scripts/home.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/home.sh"

conf=()
words=()
while (($# > 0)) && [[ $1 != -- ]]; do
  [[ $1 != --conf=* ]] || set -- --conf "${1#*=}" "${@:2}"
  if [[ $1 == --conf ]]; then
    [[ -n ${2:-} ]] || die "--conf needs a folder with a zoo.cfg in it" 2
    conf=(--conf "$2")
    shift
  else
    words+=("$1")
  fi
  shift
done
explain_if_asked "${words[0]:-}"

find_java
exec "${small_jvm[@]}" -Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider -Dlogback.configurationFile=zkCli-logback.xml -Dzookeeper.sasl.client=false \
  -Dparley.home="$home" parley.coordinator.zookeeper.ZooKeeperShell "${conf[@]}" "${words[@]}" "$@"
