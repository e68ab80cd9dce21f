#!/usr/bin/env bash
# Builds a release from the Git history into target/releases/NUMBER, unless it is there already.
# Without a number, builds the newest release. Prints that folder. Exits with status 3 if the history lacks the release's commit.
set -euo pipefail
cd "$(dirname "$0")/.."

releases=$(awk -F '[|` ]+' '$2 ~ /^[0-9.]+$/ && $3 ~ /^[0-9a-f]+$/ && length($3) >= 7 { print $2, $3 }' design/operators/releases.md)
number=${1:-$(awk 'END { print $1 }' <<<"$releases")}
commit=$(awk -v number="$number" '$1 == number "" { print $2 }' <<<"$releases")
if [ -z "$commit" ]; then
  echo "Release $number is not in the table of releases. Add it to design/operators/releases.md." >&2
  exit 2
fi

home=$PWD/target/releases/$number
# .ci/run builds a release in the background, and a test may need it meanwhile.
mkdir -p "${home%/*}"
exec 9>"$home.lock"
flock 9
if [ ! -e "$home/built-$commit" ]; then
  if ! git cat-file -e "$commit^{commit}" 2>/dev/null; then
    echo "Release $number ($commit) is not in the Git history of $PWD. Clone the whole repository." >&2
    exit 3
  fi
  rm -rf "$home"
  mkdir -p "$home"
  git archive "$commit" | tar -x -C "$home"
  # skipTests turns Error Prone off, and maven.test.skip the compilation of tests.
  (cd "$home" && MAVEN_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' \
    mvn -B -q package -Daether.connector.resumeDownloads=false -Daether.remoteRepositoryFilter.prefixes=false \
      -DskipTests -Dmaven.test.skip -Dspotless.check.skip -pl '!acceptance' >&2)
  # Release 1.5 needs this on Java 25, as its rollback notes say.
  find "$home" -name all.options -exec sed -i '$a -Dsun.misc.unsafe.memory.access=allow' {} +
  touch "$home/built-$commit"
fi
echo "$home"
