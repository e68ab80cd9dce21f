#!/usr/bin/env bash
# Prints the folder of a JDK: find_jdk.sh VERSION, such as 21. Without a version, prints the newest one that is installed.
# If micromamba is there, it installs a missing version in target/jdks. Otherwise the exit status is 3.
set -euo pipefail
cd "$(dirname "$0")/.."

wanted=${1:-}
own=$PWD/target/jdks

list_jdks() {
  local home javac
  javac=$(readlink -f "$(command -v javac)") || true
  for home in "${JAVA_HOME:-}" "${javac%/bin/javac}" /usr/lib/jvm/* "$own"/*/lib/jvm; do
    if [[ -x $home/bin/javac && -f $home/release ]]; then
      echo "$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release") $home"
    fi
  done
}

found=$(list_jdks | sort -n | sed -n "s/^${wanted:-[0-9]*} //p" | tail -n 1)
if [[ -n $found ]]; then
  echo "$found"
elif [[ -n $wanted ]] && command -v micromamba >/dev/null; then
  micromamba create -q -y -p "$own/$wanted" -c conda-forge "openjdk=$wanted" >&2
  echo "$own/$wanted/lib/jvm"
else
  echo "There is no JDK $wanted in /usr/lib/jvm or JAVA_HOME. Install it, or micromamba, which then downloads it." >&2
  exit 3
fi
