#!/usr/bin/env bash
# A class in eight parts by GNU parallel, four at a time, and merged:
#
#   docs/examples/parallel.sh submissions/ results/ --lab 1 --policy policy.json --roster roster.csv
#
# What follows the two folders are options of `grade`. Start it again whenever something has changed:
# every part looks at its students, and grades only what is new. With a late rule, the download or
# a roster must have the submission times.
#
# With --sshloginfile <file>, or --sshlogin <machine>, the parts go to other machines. These need
# Node.js, rsync, the kit and the submissions, at the same paths as here. Journals come back.
set -euo pipefail
submissions=${1:?name the folder of submissions}
results=${2:-results}
shift $(($# < 2 ? $# : 2))
parts=${PARTS:-parts}
count=${SHARDS:-8}
kit=$(cd "$(dirname "$0")/../.." && pwd)

machines=() # for parallel
grade=()    # for every part
merge=()    # for the reports of the class
while [ $# -gt 0 ]; do
  case $1 in --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;; esac
  case $1 in
    --sshloginfile | --sshlogin) machines+=("$1" "${2:?$1 needs a value}"); shift ;;
    --policy | --moodle) grade+=("$1" "${2:?$1 needs a value}"); merge+=("$1" "$2"); shift ;;
    --format | --canvas | --canvas-column | --moodle-lab | --compare)
      merge+=("$1" "${2:?$1 needs a value}"); shift ;;
    *) grade+=("$1") ;;
  esac
  shift
done

mkdir -p "$parts"
parts=$(cd "$parts" && pwd)
for journal in "$parts"/journal-*-of-*.jsonl; do
  [ -e "$journal" ] && [ "${journal##*-of-}" != "$count.jsonl" ] || continue
  echo "$journal is of a class in another number of parts: set SHARDS as before, or PARTS to a" \
    "new folder" >&2
  exit 2
done
if [ ${#machines[@]} -gt 0 ]; then
  # A part may run on another machine than last time, and must know what is graded already.
  for part in $(seq "$count"); do touch "$parts/journal-$part-of-$count.jsonl"; done
  journal="$parts/journal-{}-of-$count.jsonl"
  machines+=(--workdir "$PWD" --transferfile "$journal" --return "$journal")
fi

# A part that fails must not keep the others from being merged: `merge` says what is missing.
failed=0
parallel --quote --jobs "${JOBS:-4}" --line-buffer --tag ${machines[@]+"${machines[@]}"} \
  node "$kit/harness/cli/flotilla.js" grade "$submissions" --out "$parts" \
  --shard "{}/$count" --jobs 1 ${grade[@]+"${grade[@]}"} \
  ::: $(seq "$count") || failed=1
node "$kit/harness/cli/flotilla.js" grade merge "$parts" --out "$results" \
  ${merge[@]+"${merge[@]}"} || exit
[ "$failed" = 0 ] || echo 'Not every part came to its end: see above, and start this again' >&2
exit "$failed"
