#!/usr/bin/env bash
# Reduces Maven's output, on standard input, to a line for each module, warnings and errors.
# It drops two harmless warnings: without tests, their jars are empty, and a new jar replaces the old one.
exec sed -u \
  -e 's|.*Building Parley: \(.*\) [0-9][^ ]* *\(\[.*\]\)|\2 \1|' \
  -e '/\[INFO\]/d' \
  -e '/JAR will be empty/d' \
  -e '/WARNING\] Overwriting /d'
