#!/usr/bin/env bash
# Freezes the interfaces and the stored data of the last release, for the tests named Released*.
# First add the release to the table in design/operators/releases.md. Files that are frozen already never change.
# Stored data stays for every release, and interfaces only for the last one.
# The release runs briefly on the ports of make run.
set -euo pipefail
cd "$(dirname "$0")/.."

home=$(acceptance/build_release.sh)
number=${home##*/}
api=$PWD/acceptance/src/test/resources/released/$number
data=$PWD/timeline-service/src/test/resources/released/$number
conf=$home/zk-conf/local
jdk=${JAVA_HOME:+$JAVA_HOME/bin/}
work=$(mktemp -d)
started=()

clean_up() {
  for host in "${started[@]}"; do
    "$home/scripts/stop_zk_and_services.sh" --conf "$conf" --data "$work/running" --host "$host"
  done
  rm -rf "$work"
}
trap clean_up EXIT

# tool MODULE CLASS ARGUMENT...: compiles a class of today's tests against the release, and runs it there.
tool() {
  local tests=$1/src/test class=$2
  local path="$work/classes:$tests/resources:$home/target/parley/lib/*:$work/lib/*"
  "${jdk}javac" -proc:none -encoding UTF-8 -d "$work/classes" -cp "$path" -sourcepath "$tests/java" "$tests/java/${class//.//}.java"
  "${jdk}java" -cp "$path" "$class" "${@:3}"
}

freeze_library() {
  mvn -B -q -N dependency:copy -Dartifact=org.javassist:javassist:3.30.2-GA -DoutputDirectory="$work/lib"
  tool acceptance parley.released.SignatureJar "$work/library.jar"
  mv "$work/library.jar" "$api"
}

freeze_data() {
  tool timeline-service parley.timelineservice.store.ReleasedData "$work"
  # Unlike backup, recover needs no running hosts, which would add commands of their own. Both write the same format.
  mkdir "$work/recovered"
  cp -r "$work/host2" "$work/recovered"
  "$home/scripts/parley" recover --conf "$conf" --data "$work/recovered" --host 2 --yes "$work/backup" >/dev/null
  mv "$work/timeline.txt" "$work/sql.txt" "$data"
  (cd "$work" && "${jdk}jar" -cMf "$data/data.zip" host1 host2 host3 backup)
}

freeze_outcomes() {
  (cd "$work" && "${jdk}jar" -xf "$data/data.zip" backup)
  tool timeline-service parley.timelineservice.store.ReleasedLog "$work/backup" "$data"
}

freeze_metrics() {
  for host in 1 2 3; do
    started+=("$host")
    "$home/scripts/start_zk_and_services.sh" --conf "$conf" --data "$work/running" --host "$host"
  done
  "$home/scripts/parley" wait --all --timeout 120 --server 127.0.0.1,127.0.0.2,127.0.0.3
  # The answer lacks the metrics of a process that was too slow.
  for _ in {1..60}; do
    curl -fsS --noproxy '*' http://127.0.0.1:8055/metrics >"$work/metrics"
    if grep -q '^parley_epoch' "$work/metrics" && grep -q '^# TYPE parley_batch_' "$work/metrics" &&
      ! grep -q '^parley_up{.*} 0' "$work/metrics"; then
      awk '$2 == "TYPE" { print $3 }' "$work/metrics" | LC_ALL=C sort -u >"$api/metrics.txt"
      return
    fi
    sleep 1
  done
  echo "Host 1 of release $number did not report all of its metrics in a minute. Try again." >&2
  return 1
}

mkdir -p "$api" "$data"
[ -e "$api/grpc.txt" ] || tool acceptance parley.released.PublicApi "$home" "$api"
[ -e "$api/library.jar" ] || freeze_library
[ -e "$data/parley.conf" ] || grep '^[a-z]' "$home/zk-conf/parley.conf" >"$data/parley.conf"
[ -e "$data/data.zip" ] || freeze_data
[ -e "$data/outcomes.txt" ] || freeze_outcomes
[ -e "$api/metrics.txt" ] || freeze_metrics
find "${api%/*}" -mindepth 1 -maxdepth 1 ! -name "$number" -exec rm -r {} +
echo "Release $number is frozen. Commit ${api%/*} and $data."
