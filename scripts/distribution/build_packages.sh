#!/usr/bin/env bash
# Packs a built Parley as PACKAGE.tar.gz and PACKAGE.deb. `make packages` and `make dist` call this.
#
#   build_packages.sh FOLDER VERSION PACKAGE
#
#   FOLDER   the folder that build_home.sh has filled. Its name must be parley
#   PACKAGE  the path of both packages, without the extension
#
# Relative paths start at the root of the checkout.
set -euo pipefail
cd "$(dirname "$0")/../.."

usage="usage: build_packages.sh FOLDER VERSION PACKAGE"
home=${1:?$usage}
version=${2:?$usage}
package=${3:?$usage}

# Everybody may read what is unpacked, whatever the umask of the build was. Cluster keys stay out.
tar -czf "$package.tar.gz" --owner=0 --group=0 --mode=u=rwX,go=rX \
  --transform "s|^parley|parley-$version|" \
  --exclude install_tools.sh --exclude scripts/debian --exclude 'cluster*.p12' -C "$(dirname "$home")" \
  parley/lib parley/scripts parley/zk-conf parley/design parley/README.md
echo "$package.tar.gz"

scripts/debian/build.sh "$home" "$version" "$package.deb"
