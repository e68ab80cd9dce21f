#!/usr/bin/env bash
# Prints one line that totals the reports of all modules, and those of the page's tests.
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
  END { printf "%d passed, %d failed, %d skipped\n", all - failed - skipped, failed, skipped }
' /dev/null ./*/target/{surefire,failsafe}-reports/TEST-*.xml ./*/target/page-tests.txt
