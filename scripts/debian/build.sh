#!/usr/bin/env bash
# Makes a Debian package of a Parley that `make` has built: build.sh HOME VERSION PACKAGE.deb
set -euo pipefail
home=$1
version=$2
package=$3
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")

if ! command -v dpkg-deb >/dev/null; then
  echo "parley: no Debian package, as there is no dpkg-deb here" >&2
  exit 0
fi
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
chmod 755 "$root"
umask 022

share=$root/usr/share/parley
mkdir -p "$share/defaults" "$root"/{DEBIAN,etc/parley,etc/sudoers.d,usr/bin,usr/share/doc/parley,lib/systemd/system}
cp -r "$home/lib" "$home/scripts" "$share"
rm -rf "$share"/scripts/{container,debian,distribution,install_tools.sh,run_local.sh,start_host?.sh}
# parley setup and operators edit these files, so they must not be conffiles: dpkg would offer to replace them. postinst copies them.
cp "$home"/zk-conf/{zoo.cfg,parley.conf} "$here/sudoers" "$share/defaults"
cp -rH "$home/README.md" "$here/../../design" "$root/usr/share/doc/parley"
cp "$here/parley.service" "$root/lib/systemd/system"
install -D -m 644 "$here/completion.bash" "$root/usr/share/bash-completion/completions/parley"
install -D -m 644 "$here/completion.zsh" "$root/usr/share/zsh/vendor-completions/_parley"
ln -s ../share/parley/scripts/parley "$root/usr/bin/parley"
ln -s /etc/parley "$share/zk-conf"
ln -s /var/lib/parley "$share/data"
# The manual links to files in both folders.
ln -s ../../parley/{scripts,zk-conf} "$root/usr/share/doc/parley"
ln -s /var/cache/parley "$share/cache"
ln -s /var/cache/parley/public.conf "$root/etc/parley/public.conf"
chmod -R u=rwX,go=rX "$root"

cp "$here"/{preinst,postinst,prerm,postrm} "$root/DEBIAN"
chmod 755 "$root"/DEBIAN/*
cat >"$root/DEBIAN/control" <<END
Package: parley
Version: ${version/-SNAPSHOT/~snapshot}
Architecture: amd64
Section: net
Priority: optional
Maintainer: Parley <parley@localhost>
Installed-Size: $(du -sk "$root" | cut -f1)
Depends: openjdk-25-jre-headless | java-runtime-headless (>= 25) | java25-runtime-headless, util-linux, adduser, init-system-helpers
Recommends: ffmpeg, mount, restic, openssh-client
Suggests: bash-completion, sudo, iproute2, iputils-arping
Description: timeline service on three machines that keeps working whatever breaks
 Users, followers and posts: a small Twitter. Nothing that was acknowledged is
 lost, whichever process, machine or network interface fails.
END
# Jars are compressed already.
dpkg-deb -Zgzip -z1 --root-owner-group --build "$root" "$package" >/dev/null
echo "$package"
