#!/usr/bin/env bash
# Installs the tools that the chosen experiments need, and runs the experiments. `make evaluation` calls this.
#
#   run_evaluation.sh [NAME=VALUE...] -- COMMAND...
#
#   NAME=VALUE  a variable of design/evaluation.md, which becomes an option: CELLS=kill-* becomes --cells 'kill-*'.
#               These are arguments, because bash would count up an environment variable named SECONDS
#   COMMAND     the command that runs EvaluationMain
set -euo pipefail
cd "$(dirname "$0")/.."

usage="usage: run_evaluation.sh [NAME=VALUE...] -- COMMAND..."
experiments=pages # of the default experiments, only this one needs tools of its own
options=()
while [[ ${1?$usage} != -- ]]; do
  name=${1%%=*}
  value=${1#*=}
  if [[ $name == COLD ]]; then
    options+=(--cold)
  else
    options+=("--${name,,}" "$value")
  fi
  [[ $name != EXPERIMENTS ]] || experiments=$value
  shift
done
shift

scripts/install_tools.sh plots
if [[ $experiments == *reading* || $experiments == *pages* || $experiments == *wrk* ]]; then
  scripts/install_tools.sh evaluation
fi
for experiment in opening online faults; do
  [[ $experiments != *$experiment* ]] || scripts/install_tools.sh "$experiment"
done

exec "$@" "${options[@]}"
