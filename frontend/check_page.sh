#!/usr/bin/env bash
# Lints and type-checks the page's JavaScript in feature folders, and runs the page's unit tests.
# --lint, --test and --exhaustive select the part of that make target, and --test NAME.js the tests of one file.
# Files named *.slow.test.js belong to --exhaustive.
# --run SCRIPT runs a script that loads the page's modules, for a test in Java.
# With --write, Biome first formats these files and applies its safe fixes.
set -euo pipefail
cd "$(dirname "$0")"

only=
if [[ ${1:-} == --lint || ${1:-} == --test || ${1:-} == --exhaustive || ${1:-} == --run ]]; then
  only=$1
  shift
fi

skip() {
  echo "$1" >&2
  [ "${CI:-}" != true ] || exit 1
  echo "Skipping them." >&2
  exit 0
}

if ! command -v npm >/dev/null || ! node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null; then
  skip "The checks of the page need Node.js 26 or newer, with npm: see nodejs.org."
fi

if ! cmp -s package-lock.json node_modules/.installed; then
  npm ci --include=dev --no-audit --no-fund --prefer-offline >/dev/null || skip "The checks of the page need the packages that npm could not install."
  cp package-lock.json node_modules/.installed
fi

node=(node --experimental-vm-modules --no-warnings)
[[ $only != --run ]] || exec "${node[@]}" "$@"

if [[ -z $only || $only == --lint ]]; then
  node_modules/.bin/biome check --error-on-warnings "$@"
  node src/test/js/check-types.js
fi
if [[ $only != --lint ]]; then
  suite=test
  selection=()
  slow='*.slow.test.js'
  if [[ $only == --test && -n ${1:-} ]]; then
    name=${1%.js}
    selection=(-path "*/${name%.test}.test.js")
  elif [[ $only == --test ]]; then
    selection=(! -path "$slow")
  elif [[ $only == --exhaustive ]]; then
    selection=(-path "$slow")
    suite=exhaustive
  fi
  mapfile -t files < <(find "$PWD/src/test/js" -name '*.test.js' "${selection[@]}" | sort)
  if ((${#files[@]} == 0)); then
    echo "No test of the web UI is named $1. Give a file in frontend/src/test/js, such as outbox.test.js." >&2
    exit 1
  fi
  mkdir -p "target/reports/$suite"
  echo "web UI: testing"
  # Node would leave one core idle.
  "${node[@]}" --test --test-concurrency="$(nproc)" --test-reporter=spec "${files[@]}" |
    tee "target/reports/$suite/page-tests.txt" | sed -u -e '/^ *✔/d' -e '/^ℹ /d'
  echo "web UI: finished in $SECONDS s"
fi
