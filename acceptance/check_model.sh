#!/usr/bin/env bash
# Searches the models of design/model with Spin, once for each line of scopes.txt. An argument selects the lines that
# contain this word. Counterexamples stay in target/model.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
models=${self%/*/*}/design/model
results=${self%/*/*}/target/model

# Takes one line of scopes.txt.
search() {
  local expected=$2 model=$3 switch=$4 optimization=-O0 report states
  shift 4
  local scope="$model $switch $*"
  local folder=$results/${scope// /-}
  local constants=("-DSWITCH=$switch" "${@/#/-D}")
  rm -rf "$folder"
  mkdir -p "$folder"
  cd "$folder"
  cp "$models/$model.pml" .
  spin -a "${constants[@]}" "$model.pml"
  [[ $expected == fails ]] || optimization=-O2
  # COLLAPSE compresses states without loss. A search that reaches the limit of depth or memory proves nothing.
  gcc -w $optimization -DSAFETY -DNOREDUCE -DCOLLAPSE -DMEMLIM=6000 -o pan pan.c
  report=$(./pan -E -n -w24 -m2000000)
  rm pan pan.*
  states=$(awk '/states, stored/ { printf "%d", $1 }' <<<"$report")
  if [[ $expected == holds && $report == *'errors: 0'* && $report != *'not completed'* && $report != *'too small'* ]]; then
    echo "holds in all $states states: $scope"
  elif [[ $expected == fails && $report == *'assertion violated'* && $report != *'invalid array index'* ]]; then
    echo "has a counterexample, as it must: $scope"
  else
    printf '%s\n' "$report" "FAILED: scopes.txt says that this $expected: $scope" \
      "To see a counterexample: cd $folder && spin -t -p ${constants[*]} $model.pml" >&2
    return 1
  fi
}

if [[ ${1-} == --search ]]; then
  search "${@:2}"
  exit
fi
scopes=$(sed 's/ *#.*//' "$models/scopes.txt" | grep -F -w -e "${1:-holds}" -e "${1:-fails}") || {
  echo "parley: no line of design/model/scopes.txt has the word '${1-}'" >&2
  exit 2
}
xargs -L 1 -P 2 "$self" --search <<<"$scopes"
