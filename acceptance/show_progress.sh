#!/usr/bin/env bash
# Reduces the output of Maven's tests to progress, warnings and errors: show_progress.sh class|module
set -euo pipefail

unit=$1
module=""
announced=""
ended=""

finish_module() {
  [[ -z $announced ]] || echo "$announced: finished in $SECONDS s"
  announced=""
}

while IFS= read -r line; do
  case $line in
    '[INFO] Building Parley'*) finish_module ;;
    '[INFO] BUILD '* | '[ERROR] BUILD '*)
      finish_module
      ended=yes
      [[ $line == '[INFO]'* ]] || echo "$line"
      ;;
    '[INFO] --- '*' @ parley-'*)
      module=${line##* @ parley-}
      module=${module%% *}
      ;;
    '[INFO] Running '*)
      if [[ $unit == module && -z $announced ]]; then
        announced=$module
        SECONDS=0
        echo "$module: testing"
      fi
      ;;
    '[INFO] Tests run: '* | '[WARNING] Tests run: '*) [[ $unit == module || $line != *' -- in '* ]] || echo "${line#* }" ;;
    # Maven's closing advice is about its own options. Before the end, a failed test quotes another Maven.
    '[ERROR] -> [Help '*) [[ -z $ended ]] || cat >/dev/null ;;
    '[INFO]'*) ;;
    *) printf '%s\n' "$line" ;;
  esac
done
