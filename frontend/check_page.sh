#!/usr/bin/env bash
# Lints and type-checks the page's JavaScript in feature folders, and runs the page's unit tests.
# --lint and --test select one half, and --test NAME.js the tests of one file. With --write, Biome first formats these files and applies its safe fixes.
set -euo pipefail
cd "$(dirname "$0")"

only=
if [[ ${1:-} == --lint || ${1:-} == --test ]]; then
  only=$1
  shift
fi

skip() {
  echo "$1" >&2
  [ "${CI:-}" != true ] || exit 1
  echo "Skipping them." >&2
  exit 0
}

if ! command -v npm >/dev/null || ! node -e 'process.exit(URL.canParse ? 0 : 1)' 2>/dev/null; then
  skip "The checks of the page need Node.js 18.17 or newer, and npm: apt-get install nodejs npm"
fi

if ! cmp -s package-lock.json node_modules/.installed; then
  npm ci --include=dev || skip "The checks of the page need the packages that npm could not install."
  cp package-lock.json node_modules/.installed
fi

if [[ $only != --test ]]; then
  node_modules/.bin/biome check --error-on-warnings "$@"
  node src/test/js/check-types.js
fi
if [[ $only != --lint ]]; then
  pattern='*'
  if [[ $only == --test && -n ${1:-} ]]; then
    name=${1%.js}
    pattern=*/${name%.test}.test.js
  fi
  mapfile -t files < <(find "$PWD/src/test/js" -name '*.test.js' -path "$pattern" | sort)
  if ((${#files[@]} == 0)); then
    echo "No test of the web UI is named $1. Give a file in frontend/src/test/js, such as outbox.test.js." >&2
    exit 1
  fi
  mkdir -p target/reports/test
  node --experimental-vm-modules --no-warnings --test --test-reporter=spec "${files[@]}" |
    tee target/reports/test/page-tests.txt | sed -u '/^ *✔/d'
fi
