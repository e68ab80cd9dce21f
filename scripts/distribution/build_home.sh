#!/usr/bin/env bash
# Builds a runnable Parley in a folder. `make build`, `make product` and `make dist` call this.
# Maven runs only if a file has changed since the same target, or `make build`, last ran it.
#
#   build_home.sh FOLDER TARGET MAVEN... -- [OPTION...]
#
#   FOLDER  the folder whose lib Maven fills: target/parley
#   TARGET  the make target, which names the file that records this build
#   MAVEN   the command that runs Maven
#   OPTION  further options and goals for Maven
set -euo pipefail
cd "$(dirname "$0")/../.."

usage="usage: build_home.sh FOLDER TARGET MAVEN... -- [OPTION...]"
home=${1:?$usage}
stamp=target/${2:?$usage}.stamp
shift 2
maven=()
while [[ ${1?$usage} != -- ]]; do
  maven+=("$1")
  shift
done
shift

mapfile -t modules < <(sed -n 's|^ *<module>\(.*\)</module>|\1|p' pom.xml)
poms=(pom.xml "${modules[@]/%//pom.xml}")

# Hashes the JDK's path, and the names, sizes and times of the files in some folders, which may be missing.
digest() {
  {
    echo "${JAVA_HOME:-}"
    find "$@" -type f -printf '%p %s %T@\n' 2>/dev/null | sort || true
  } | md5sum
}

output_digest() {
  local module outputs=("$home/lib" target/acceptance)
  for module in "${modules[@]}"; do
    outputs+=("$module"/target/*classes "$module"/target/*.jar)
  done
  digest "${outputs[@]}"
}

scripts/install_tools.sh
[ -d "$home" ] || echo 'Building; the first time this downloads libraries and takes some minutes.'
mkdir -p target

# The lock makes a build in another terminal wait.
exec 9>target/build.lock
flock 9

# Maven would add the new version of a library, and leave the old one on the class path.
for pom in "${poms[@]}"; do
  [ ! "$pom" -nt "$home/lib" ] || rm -rf "$home/lib" target/acceptance/lib
done

input="${maven[*]} $(digest "${poms[@]}" .mvn "${modules[@]/%//src}")"
if ! grep -qsxF "$input $(output_digest)" target/build.stamp "$stamp"; then
  # A process that outlives Maven must not inherit the lock.
  "${maven[@]}" package -T 2 -DskipTests "$@" 9>&- | scripts/distribution/shorten_maven_output.sh
  echo "$input $(output_digest)" >"$stamp"
fi

# The copy omits these build scripts, and what hosts that have run in this checkout have written.
rm -rf "$home"/{scripts,zk-conf,design}
cp -r scripts zk-conf design README.md "$home"
rm -rf "$home"/{scripts/distribution,zk-conf/state,zk-conf/public.conf,zk-conf/local/{state,public.conf,cluster.p12}}
