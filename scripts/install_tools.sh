#!/usr/bin/env bash
# Checks that this machine has the tools to build Parley. With the argument test, system, operations, model, faults, plots, evaluation, online or opening, also checks
# the tools of that make target or experiment. For root it installs missing packages, and says so. It tells other users what to type. Tests
# that lack a tool are skipped, but with CI=true this script fails. `make` calls this.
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
  command -v "$1" >/dev/null || [[ $1 == *.so && -e $1 ]] || missing+=("$2")
}

if [[ -n ${JAVA_HOME:-} && ! -x $JAVA_HOME/bin/javac ]]; then
  say "there is no $JAVA_HOME/bin/javac; set JAVA_HOME to a JDK, 25 or newer, or unset it"
  exit 1
fi
need "${JAVA_HOME:+$JAVA_HOME/bin/}javac" openjdk-25-jdk-headless
mvn=${MVN:-mvn}
if ! command -v "${mvn%% *}" >/dev/null; then
  say "there is no ${mvn%% *}; install Maven 3.10 or newer from maven.apache.org, because Debian's is too old"
  exit 1
fi
indispensable=${#missing[@]}
target=${1:-build}
ci=false
[[ ${CI:-} != true ]] || ci=true
# Ubuntu lacks some packages, and one unknown name would keep all others from being installed.
need_on_debian() {
  if $ci || [[ $(. /etc/os-release 2>/dev/null && echo "$ID") == debian ]]; then
    need "$@"
  fi
}

# Debian starts these servers when it installs them, but tests run their own copies.
stop_servers=
need_server() {
  command -v "$1" >/dev/null && return
  missing+=("$2")
  stop_servers+=" && invoke-rc.d $2 stop && update-rc.d $2 disable"
}

if [[ $target == system || $target == operations ]]; then
  need /usr/bin/ffmpeg ffmpeg
fi
if [[ $target == system || $target == operations || $target == faults ]] && { $ci || [[ $(id -u) == 0 ]]; }; then
  need ip iproute2
  need iptables iptables
  need arping iputils-arping
  compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' >/dev/null || missing+=(libfaketime)
  need_on_debian /usr/bin/chromium chromium
  need_on_debian /usr/bin/chromium-headless-shell chromium-headless-shell
  need_on_debian /usr/bin/chromedriver chromium-driver
  need /usr/bin/openssl openssl
  [[ $target == faults ]] || need /usr/bin/oathtool oathtool
  [[ $target == faults ]] || need restic restic
  [[ -d /usr/lib/python3/dist-packages/requests ]] || missing+=(python3-requests)
  if [[ $target == system ]]; then
    need git git
    need /usr/bin/curl curl
    need vdirsyncer vdirsyncer
    need /usr/bin/zsh zsh
    need /usr/bin/strace strace
    # This package also starts a server, which does not belong on a developer's machine.
    ! $ci || need promtool prometheus
  elif [[ $target == operations ]]; then
    need git git
    need_on_debian dpkg-deb dpkg
    need_on_debian deb-systemd-helper init-system-helpers
    need toot toot
    need nsupdate bind9-dnsutils
    need sudo sudo
    need /usr/bin/curl curl
    need_server /usr/bin/prometheus-alertmanager prometheus-alertmanager
    need_server /usr/sbin/haproxy haproxy
    need_server /usr/sbin/nginx nginx
    ! $ci || need named bind9 # It starts a server too.
    [[ -d /usr/lib/python3/dist-packages/mastodon ]] || missing+=(python3-mastodon)
    need_on_debian pebble-challtestsrv pebble
    need_on_debian debootstrap debootstrap
    need_on_debian systemd-nspawn systemd-container
    need_on_debian podman podman
    need_on_debian crun crun
    need_on_debian /usr/bin/firefox-esr firefox-esr
    need_on_debian /usr/bin/WebKitWebDriver webkit2gtk-driver
    need_on_debian "/usr/lib/$(uname -m)-linux-gnu/gstreamer-1.0/libgstlibav.so" gstreamer1.0-libav # WebKit's H.264 and AAC
    need xvfb-run xvfb
    need xauth xauth
  fi
fi
# Plots need fonts, which the Java of Debian 13 only recommends.
if [[ $target == test || $target == plots ]] && [[ -e /etc/debian_version ]]; then
  compgen -G '/usr/lib/*/libharfbuzz.so.0' >/dev/null || missing+=(libharfbuzz0b)
  compgen -G '/usr/lib/*/libfontconfig.so.1' >/dev/null || missing+=(libfontconfig1)
fi
if [[ $target == opening ]]; then
  need_on_debian /usr/bin/chromium chromium
  need openssl openssl
fi
[[ $target != online ]] || need openssl openssl
if [[ $target == model ]]; then
  need spin spin
  need gcc gcc
  [[ -e /usr/include/stdio.h ]] || missing+=(libc6-dev)
  indispensable=${#missing[@]}
fi
if [[ $target == evaluation ]]; then
  need wrk wrk
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || missing+=(postgresql)
fi
! $ci || indispensable=${#missing[@]}
((${#missing[@]} > 0)) || exit 0

install="apt-get update && apt-get install -y --no-install-recommends ${missing[*]}$stop_servers"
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
exit $((indispensable > 0))
