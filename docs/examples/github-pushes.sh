#!/usr/bin/env bash
# Downloads the pushes to repositories on GitHub into a folder that the kit grades:
#
#   docs/examples/github-pushes.sh pushes/ my-course/raft-ada my-course/raft-ben
#   npm run grade -- pushes/ --lab 1 --policy policy.json
#
# Each push to the default branch that changes skeleton/ becomes an archive. Its name has the time
# at which GitHub received the push, which no student can set. A forced push hides no earlier one.
# Run it again on the same folder to add new pushes. It prints each repository's newest commit.
#
# It needs git and gh. classroom/README.md says more.
set -euo pipefail
if [ $# -lt 2 ]; then
  echo 'usage: github-pushes.sh FOLDER OWNER/REPOSITORY...' >&2
  exit 2
fi
mkdir -p "$1"
folder=$(cd "$1" && pwd)
shift
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
clone=$work/clone
skeleton=':(glob,icase)**/skeleton/**'

signed_in_git() {
  git -c credential.helper= -c credential.helper='!gh auth git-credential' "$@"
}

# Prints the time and the commit of each push, the oldest first. Deleting the branch is no push.
list_pushes() {
  local repository=$1 branch=$2
  gh api --method GET --paginate "repos/$repository/activity" \
    -f ref="refs/heads/$branch" -f direction=asc -f per_page=100 \
    --jq '.[] | select(.activity_type != "branch_deletion") | "\(.timestamp) \(.after)"'
}

# A clone lacks the commits that a forced push replaced, but GitHub still hands them out.
fetch_commit() {
  git -C "$clone" cat-file -e "$1" 2> /dev/null || signed_in_git -C "$clone" fetch -q origin "$1"
}

# Writes an archive of the commit, unless its files equal those of the push before.
write_archive() {
  local archive=$1 before=$2 commit=$3 paths=$skeleton
  if git -C "$clone" diff --quiet "$empty_tree" "$commit" -- "$skeleton"; then paths=.; fi
  if git -C "$clone" diff --quiet "$before" "$commit" -- "$paths"; then return; fi
  git -C "$clone" -c core.autocrlf=false archive -o "$work/push.tgz" "$commit" -- "$paths"
  mv "$work/push.tgz" "$archive"
}

download() {
  local repository=$1 name=${1#*/} facts address branch head pushes time commit before
  facts=$(gh api "repos/$repository" --jq '"\(.clone_url) \(.default_branch)"')
  address=${facts% *}
  branch=${facts##* }
  rm -rf "$clone"
  signed_in_git clone -q --bare "$address" "$clone"
  if ! head=$(git -C "$clone" rev-parse -q --verify "refs/heads/$branch"); then
    echo "$repository: nothing was pushed yet" >&2
    return
  fi
  # A student's .gitattributes must not change what the archives hold.
  mkdir -p "$clone/info"
  echo '* -export-ignore -export-subst -text -ident -filter -working-tree-encoding' \
    > "$clone/info/attributes"

  pushes=$(list_pushes "$repository" "$branch")
  # The list may lack a template's first commit, or a push of a moment ago.
  if [[ $pushes != *"$head"* ]]; then
    pushes+=$'\n'"$(gh api "repos/$repository" --jq .pushed_at) $head"
  fi

  empty_tree=$(git -C "$clone" hash-object -t tree --stdin < /dev/null)
  before=$empty_tree
  while read -r time commit <&3; do
    if [ -z "$commit" ]; then continue; fi
    if ! fetch_commit "$commit"; then
      # This fails too if the connection was lost, and then ends the download.
      signed_in_git -C "$clone" ls-remote -q origin > /dev/null
      echo "$repository: GitHub no longer has the commit that was pushed at $time" >&2
      continue
    fi
    write_archive "$folder/${name}_pushed_${time//:/-}.tgz" "$before" "$commit"
    before=$commit
  done 3<<< "$pushes"
  echo "$repository $before"
}

failed=0
for repository in "$@"; do
  # Bash ignores `set -e` inside a condition, so the subshell runs by itself.
  set +e
  (set -e; download "$repository")
  status=$?
  set -e
  if [ "$status" != 0 ]; then
    echo "$repository: the download failed, so run this again" >&2
    failed=1
  fi
done
exit "$failed"
