#!/usr/bin/env bash
# Installs the package of this build on a minimal Debian in FOLDER/installed: empty_debian.sh FOLDER SUITE [PACKAGE,...]
# FOLDER/base keeps the system without Parley for the next run. Needs root, debootstrap and access to Debian's packages.
set -euo pipefail
home=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/..
mkdir -p "$1"
cd "$1"

if [[ ! -d base ]]; then
  rm -rf unfinished
  unshare --mount debootstrap --variant=minbase ${3:+"--include=$3"} "$2" unfinished
  mv unfinished base
fi
rm -rf installed home
cp -a base installed
mkdir home
cp -r "$home"/{target/parley/lib,scripts,zk-conf,README.md} home
"$home/scripts/debian/build.sh" home 1 installed/root/parley.deb

SECONDS=0
unshare --mount-proc=/proc --root installed --wd /root env -u JAVA_HOME DEBIAN_FRONTEND=noninteractive \
  sh -c 'apt update && apt install -y ./parley.deb && apt clean'
echo "apt took $SECONDS s"
