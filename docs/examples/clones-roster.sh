#!/usr/bin/env bash
# Writes a roster for a folder of clones, one a student: when the files of each lab last changed.
#
#   docs/examples/clones-roster.sh submissions/ > roster.csv
#   npm run grade -- submissions/ --roster roster.csv --policy policy.json
#
# For clones that you made: a .git folder that somebody handed in can run programs of theirs.
# The times are those of commits, which a student can set. README.md in classroom/ says more.
set -euo pipefail

clones="${1:?name the folder with the clones}"
labs="$(cd "$(dirname "$0")/../../labs" && pwd)"

header='file'
for lab in "$labs"/[0-9]*/; do
  name="$(basename "$lab")"
  header="$header,submitted_at_${name%%-*}"
done
echo "$header"

for clone in "$clones"/*/; do
  [ -e "$clone/.git" ] || { echo "no clone: $clone" >&2; continue; }
  # Nobody has pushed to it yet.
  git -C "$clone" rev-parse --quiet --verify HEAD > /dev/null ||
    { echo "no commit: $clone" >&2; continue; }
  name="$(basename "$clone")"
  row="\"${name//\"/\"\"}\""
  for lab in "$labs"/[0-9]*/; do
    files=()
    # Windows and macOS take Log.ts for log.ts.
    while read -r file; do files+=(":(glob,icase)**/$file"); done \
      < <(sed -n "s/.*file: '\([^']*\)'.*/\1/p" "$lab/lab.ts")
    # An elective's folder may hold helpers, or a program in another language.
    folder="$(sed -n "s/.*elective: '\([^']*\)'.*/\1/p" "$lab/lab.ts")"
    if [ -n "$folder" ]; then files+=(":(glob,icase)**/skeleton/$folder/**"); fi
    row="$row,$(git -C "$clone" log -1 --format=%cI -- "${files[@]}")"
  done
  echo "$row"
done
