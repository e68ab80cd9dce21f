#!/usr/bin/env bash
# Adds a pointer for each moved page to a packaged copy of the manual: add_moved_pages.sh DESIGN_FOLDER
# Settings, alert rules and messages of earlier releases name the old paths, and an upgrade keeps the operator's files.
# A symbolic link would break the page's relative links.
set -euo pipefail
cd "$1"

point() {
  if [ ! -f "operators/$2" ]; then
    echo "parley: the manual has no operators/$2; give $1 a new target in $0" >&2
    exit 1
  fi
  echo "This page is now [operators/$2](operators/$2)." >"$1"
}

for page in {administration,availability,backups,email,https,monitoring,one-machine,upgrading}.md; do
  point "$page" "$page"
done
point operations.md README.md
point search.md storage.md
