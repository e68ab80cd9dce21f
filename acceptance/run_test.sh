#!/usr/bin/env bash
# Builds what one test needs, and runs it, whatever its module and tag. `make test ONLY=NAME` calls this.
#
#   run_test.sh NAME MAVEN...
#
#   NAME    Class, package.Class, Class#method or file.js
#   MAVEN   the command that runs Maven
set -euo pipefail
cd "$(dirname "$0")/.."

name=${1#"$PWD"/}
name=${name#./}
maven=("${@:2}")
if [[ $name == *.js ]]; then
  scripts/install_tools.sh test
  exec frontend/check_page.sh --test "$name"
fi

class=${name%%#*}
method=${name:${#class}}
class=${class%.java}
mapfile -t files < <(find ./{*,*/*}/src/test/java -path "*/${class//.//}.java" \( -name '*Test.java' -o -name '*IT.java' \))
if ((${#files[@]} == 0)); then
  echo "No test class is named $class. Give a class whose name ends in Test or IT, such as PortsTest or PortsTest#method." >&2
  exit 1
fi

modules=""
unit_tests=""
cluster_tests=""
for file in "${files[@]}"; do
  module=${file#./}
  modules+=,${module%%/src/*}
  class=${file#*/src/test/java/}
  if [[ $class == *IT.java ]]; then
    cluster_tests+=,$class$method
  else
    unit_tests+=,$class$method
    [[ -z $method ]] || unit_tests+=",${class%.java}\$*$method" # nested classes
  fi
done

for target in operations system; do
  if grep -q "@Tag(\"$target\")" "${files[@]}"; then
    tools=$target
  fi
done
scripts/install_tools.sh "${tools:-build}"
[[ $unit_tests != *KeycloakTest* ]] || make --no-print-directory target/keycloak
[[ $unit_tests != *GeneratedClientTest* ]] || make --no-print-directory target/openapi-generator-cli.jar

# An empty selection would run all tests. The caller fails if none has run.
options=(-pl "${modules#,}" -am -Dtest="none$unit_tests" -Dit.test="none$cluster_tests"
  -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false)
# Some modules have no logger, which SLF4J would say in three lines.
options+=(-Dslf4j.internal.verbosity=ERROR)
if [[ $modules == *acceptance* ]]; then
  # These tests run or compare the packaged jars.
  make --no-print-directory build
  exec "${maven[@]}" verify -Pcompiled "${options[@]}"
fi
exec "${maven[@]}" test -Denforcer.skip "${options[@]}"
