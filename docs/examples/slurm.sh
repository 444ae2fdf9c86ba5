#!/usr/bin/env bash
# A class over a Slurm array, and one job that merges when all parts are over:
#
#   id=$(sbatch --parsable docs/examples/slurm.sh --lab 1 --policy policy.json --roster roster.csv)
#   sbatch --array=1 --dependency=afterany:"$id" docs/examples/slurm.sh merge
#
# Further words are options of `grade`, or after "merge" those of `grade merge`. Run it in the kit's
# folder, on a file system that all machines see. A part that was killed goes on where it was: start
# the array again, as after each change. SUBMISSIONS, PARTS and RESULTS name the folders. With a late
# rule, the download or a roster must have the submission times.
#
# For a course, set COURSE to its folder. The words are then those of `course grade`, and all parts
# write into the course's own results/:
#
#   export COURSE=/shared/raft26
#   id=$(sbatch --parsable docs/examples/slurm.sh 1 /shared/lab1.zip --roster roster.csv)
#   sbatch --array=1 --dependency=afterany:"$id" docs/examples/slurm.sh merge
#SBATCH --job-name=flotilla
#SBATCH --array=1-8
#SBATCH --cpus-per-task=4
#SBATCH --mem=8G
#SBATCH --time=04:00:00
set -euo pipefail
submissions=${SUBMISSIONS:-submissions}
parts=${PARTS:-parts}
results=${RESULTS:-results}

if [ "${1:-}" = merge ]; then
  # Without --array=1 this job is an array of eight too, and only its first task merges.
  [ "${SLURM_ARRAY_TASK_ID:-1}" = "${SLURM_ARRAY_TASK_MIN:-1}" ] || exit 0
  [ -z "${COURSE:-}" ] || exec node harness/cli/flotilla.js course merge --course "$COURSE" "${@:2}"
  exec node harness/cli/flotilla.js grade merge "$parts" --out "$results" "${@:2}"
fi

read -ra options <<< "--jobs ${SLURM_CPUS_PER_TASK:-1} ${GRADE_OPTIONS:-}"
if [ -n "${COURSE:-}" ]; then
  exec node harness/cli/flotilla.js course grade --course "$COURSE" "${options[@]}" "$@"
fi
exec node harness/cli/flotilla.js grade "$submissions" --out "$parts" "${options[@]}" "$@"
