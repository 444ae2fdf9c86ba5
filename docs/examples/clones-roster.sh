#!/usr/bin/env bash
# Writes a roster for a folder of clones: when GitHub first received the files of each lab.
#
#   docs/examples/clones-roster.sh submissions/ > roster.csv
#   npm run grade -- submissions/ --roster roster.csv --policy policy.json
#
# Students can set the dates of commits, so these are never used. A clone that is not from GitHub
# gets no times. A clone has only the newest files: to count a punctual push that a late one has
# replaced, grade the folder of github-pushes.sh instead. classroom/README.md says more.
set -euo pipefail
if [ $# != 1 ] || [ ! -d "$1" ]; then
  echo 'usage: clones-roster.sh FOLDER-OF-CLONES > roster.csv' >&2
  exit 2
fi
clones=$1
examples=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/pushes"

for clone in "$clones"/*/; do
  name=$(basename "$clone")
  address=$(git config --file "$clone/.git/config" remote.origin.url) || address=
  repository=${address##*"${GH_HOST:-github.com}"[:/]}
  if [ "$repository" = "$address" ]; then
    echo "$name is no clone from GitHub" >&2
    continue
  fi
  repository=${repository%/}
  repository=${repository%.git}
  bash "$examples/github-pushes.sh" "$work/new" "$repository" > /dev/null
  # The folder of a clone may have another name than its repository.
  for archive in "$work"/new/*.tgz; do
    if [ -e "$archive" ]; then mv "$archive" "$work/pushes/${name}_pushed_${archive##*_}"; fi
  done
done
node "$examples/../../harness/cli/flotilla.js" hand-in-times "$clones" "$work/pushes"
