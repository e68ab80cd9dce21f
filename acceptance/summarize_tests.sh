#!/usr/bin/env bash
# Prints one line that totals the reports of a suite, such as test or system. Fails if there is no test in them.
set -euo pipefail
cd "$(dirname "$0")/.."
shopt -s nullglob

awk '
  FILENAME ~ /txt$/ && $1 == "ℹ" && $2 == "tests" { all += $3 }
  FILENAME ~ /txt$/ && $1 == "ℹ" && ($2 == "fail" || $2 == "cancelled") { failed += $3 }
  FILENAME ~ /txt$/ && $1 == "ℹ" && $2 == "skipped" { skipped += $3 }
  /^  <testcase / { all++ }
  /^    <(failure|error)[ >]/ { failed++ }
  /^    <skipped/ { skipped++ }
  END {
    if (!all) { print "No test has run."; exit 1 }
    printf "%d passed, %d failed, %d skipped\n", all - failed - skipped, failed, skipped
  }
' /dev/null ./*/target/reports/"$1"/{TEST-*.xml,page-tests*.txt}
