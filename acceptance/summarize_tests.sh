#!/usr/bin/env bash
# Prints the failures, the total and the five slowest classes of a suite, such as test or system. Fails if no test has run.
set -euo pipefail
cd "$(dirname "$0")/.."
shopt -s nullglob

LC_ALL=C awk '
  function attribute(name) {
    match($0, " " name "=\"[^\"]*")
    return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
  }
  BEGIN { print "" }
  FILENAME ~ /txt$/ && $1 == "ℹ" && $2 == "tests" { all += $3 }
  FILENAME ~ /txt$/ && $1 == "ℹ" && ($2 == "fail" || $2 == "cancelled") && $3 > 0 {
    failed += $3
    printf "FAILED web UI (%d): see %s\n", $3, FILENAME
  }
  FILENAME ~ /txt$/ && $1 == "ℹ" && $2 == "skipped" { skipped += $3 }
  /^<testsuite / {
    class = attribute("name")
    time = attribute("time")
    gsub(/,/, "", time)
    seconds[class] += time
  }
  /^  <testcase / { all++; test = attribute("name") }
  /^    <(failure|error)[ >]/ {
    failed++
    printf "FAILED %s#%s: see %s\n", class, test, FILENAME
  }
  # The reason is that of the annotation Sampled.
  /^    <skipped message="outside the sample/ { all--; next }
  /^    <skipped/ { skipped++ }
  END {
    if (!all) { print "No test has run."; exit 1 }
    printf "%d passed, %d failed, %d skipped\n", all - failed - skipped, failed, skipped
    for (rank = 1; rank <= 5; rank++) {
      slowest = ""
      for (class in seconds) if (slowest == "" || seconds[class] > seconds[slowest]) slowest = class
      if (slowest == "") break
      printf "%-8s %6.1f s  %s\n", rank == 1 ? "slowest:" : "", seconds[slowest], slowest
      delete seconds[slowest]
    }
  }
' /dev/null ./{*,*/*}/target/reports/"$1"/{TEST-*.xml,page-tests*.txt}
