#!/usr/bin/env bash
# Checks that this machine has the tools to build Parley. With the argument test, also checks the tools of some tests. These
# cut networks, set clocks, or use browsers and apps made by others. For root it installs missing packages, and says so. It
# tells other users what to type. `make` calls this.
set -euo pipefail

say() {
  echo "parley: $1" >&2
}

if [[ $PWD == *:* ]]; then
  say "Java cannot use a folder whose path has a colon: $PWD; move Parley to another one"
  exit 1
fi

missing=() # by their Debian names
need() {
  command -v "$1" >/dev/null || missing+=("$2")
}

if [[ -n ${JAVA_HOME:-} && ! -x $JAVA_HOME/bin/javac ]]; then
  say "there is no $JAVA_HOME/bin/javac; set JAVA_HOME to a JDK, 17 or newer, or unset it"
  exit 1
fi
need "${JAVA_HOME:+$JAVA_HOME/bin/}javac" default-jdk-headless
mvn=${MVN:-mvn}
need "${mvn%% *}" maven
indispensable=${#missing[@]}
if [[ ${1:-} == test && $(id -u) == 0 ]]; then
  need ip iproute2
  need iptables iptables
  compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' >/dev/null || missing+=(libfaketime)
  need toot toot
  [[ -d /usr/lib/python3/dist-packages/mastodon ]] || missing+=(python3-mastodon)
  # Ubuntu lacks some of these packages, and one unknown name would keep all others from being installed.
  if [[ $(. /etc/os-release 2>/dev/null && echo "$ID") == debian ]]; then
    need chromium chromium
    need chromedriver chromium-driver
    need pebble-challtestsrv pebble
  fi
fi
((${#missing[@]} > 0)) || exit 0

install="apt-get update && apt-get install -y --no-install-recommends ${missing[*]}"
if ! command -v apt-get >/dev/null; then
  say "missing here, by their Debian names: ${missing[*]}"
elif [[ $(id -u) == 0 ]]; then
  say "installing what is missing here: ${missing[*]}"
  DEBIAN_FRONTEND=noninteractive eval "$install" && exit
  say "could not install ${missing[*]}"
else
  become='su - -c'
  ! command -v sudo >/dev/null || become='sudo sh -c'
  say "missing here: ${missing[*]}; type: $become '$install'"
fi
# Tests that lack a tool are left out, and say so.
exit $((indispensable > 0))
