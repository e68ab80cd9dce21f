#!/usr/bin/env bash
# Adds the built library to a Maven repository, with sources and Javadoc. `make dist` calls this.
#
#   maven_repository.sh VERSION FOLDER
set -euo pipefail

usage="usage: maven_repository.sh VERSION FOLDER"
version=${1:?$usage}
repository=$(readlink -m "${2:?$usage}")
cd "$(dirname "$0")/../.."

jdk=${JAVA_HOME:+$JAVA_HOME/bin/}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# add_pom ARTIFACT MODULE: begins the artifact's folder anew, and sets stem to the start of its files' paths.
add_pom() {
  local folder=$repository/parley/$1/$version
  rm -rf "$folder"
  mkdir -p "$folder"
  stem=$folder/$1-$version
  # A program's build cannot find a parent whose version is a property.
  sed "s|\${revision}|$version|" "$2/pom.xml" >"$stem.pom"
}

# add_module ARTIFACT MODULE SOURCE_FOLDER...
add_module() {
  local sources=$work/$1/sources pages=$work/$1/javadoc folder
  add_pom "$1" "$2"
  cp "$2/target/$1-$version.jar" "$stem.jar"

  mkdir -p "$sources"
  for folder in "${@:3}"; do
    cp -r "$2/$folder/." "$sources"
  done
  "${jdk}jar" -cf "$stem-sources.jar" -C "$sources" .

  # Only of handwritten code. The schemas among the sources document the generated classes.
  "${jdk}javadoc" -J-XX:TieredStopAtLevel=1 -quiet -Xdoclint:none -notimestamp -encoding UTF-8 -windowtitle "$1 $version" \
    -cp "$(printf '%s:' target/parley/lib/*.jar)" -sourcepath "$2/src/main/java" -subpackages parley -d "$pages"
  "${jdk}jar" -cf "$stem-javadoc.jar" -C "$pages" .
}

add_pom parley .
add_module parley-api proto/api src/main/java src/main/proto target/generated-sources/protobuf
add_module parley-library client/library src/main/java

# Version ranges and tools that look for updates read this list. The folder may also hold earlier releases.
for folder in "$repository"/parley/*; do
  mapfile -t versions < <(find "$folder" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' | sort -V)
  cat >"$folder/maven-metadata.xml" <<EOF
<?xml version="1.0" encoding="UTF-8"?>
<metadata>
  <groupId>parley</groupId>
  <artifactId>${folder##*/}</artifactId>
  <versioning>
    <latest>${versions[-1]}</latest>
    <release>${versions[-1]}</release>
    <versions>$(printf '<version>%s</version>' "${versions[@]}")</versions>
    <lastUpdated>$(date -u +%Y%m%d%H%M%S)</lastUpdated>
  </versioning>
</metadata>
EOF
done

for file in "$repository"/parley/*/{maven-metadata.xml,"$version"/*.{pom,jar}}; do
  sha1sum <"$file" | cut -d ' ' -f 1 >"$file.sha1"
done
echo "$2"
