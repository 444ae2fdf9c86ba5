#!/usr/bin/env bash
# Downloads the pushes to repositories on GitHub into a folder that the kit grades:
#
#   docs/examples/github-pushes.sh pushes/ my-course/raft-ada my-course/raft-ben
#   npm run grade -- pushes/ --lab 1 --policy policy.json
#
# Each push to the default branch that changes skeleton/ becomes an archive. Its name has the time
# at which GitHub received the push, which no student can set. A forced push hides no earlier one.
# Run it again on the same folder to add new pushes. It prints each repository's newest commit.
# A push whose files are lost becomes an empty file, so that the grader can report it.
# If the time of a push is only an estimate, a hidden file beside its archive says so.
# Set PUSHES_BRANCH to download another branch, such as a former default branch.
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

# GitHub lists a push under the name that its branch had at the time.
report_former_branch() {
  local repository=$1 branch=$2 first
  first=$(gh api --method GET "repos/$repository/activity" -f direction=asc -f per_page=1 \
    --jq '.[0].ref // ""')
  if [[ $first == refs/heads/* && $first != "refs/heads/$branch" ]]; then
    echo "$repository: the first push went to ${first#refs/heads/}, but only $branch was" \
      'downloaded. If that branch counts too, run this again with PUSHES_BRANCH set to it' >&2
  fi
}

# A clone lacks the commits that a forced push replaced, but GitHub still hands them out.
fetch_commit() {
  git -C "$clone" cat-file -e "$1" 2> /dev/null ||
    LC_ALL=C signed_in_git -C "$clone" fetch -q origin "$1" 2> "$work/fetch-error"
}

# Only these answers mean that the commit is gone. Any other error may be the network's.
is_commit_gone() {
  grep -Eq "not our ref|unadvertised object|(find|no such) remote ref" "$work/fetch-error"
}

# An archive from an earlier download stays as it is.
mark_as_lost() {
  touch "$1"
}

archive_name() {
  local repository=$1 time=$2
  echo "${repository#*/}_pushed_${time//:/-}.tgz"
}

mark_as_estimated() {
  local repository=$1 time=$2 commit=$3
  echo "$commit" > "$folder/.$(archive_name "$repository" "$time").estimated"
  echo "$repository: GitHub lists no push of the newest commit. It is dated $time, the time of" \
    'the last push to any branch, but it may have been earlier' >&2
}

unmark_listed_commits() {
  local repository=$1 pushes=$2 mark
  for mark in "$folder/.${repository#*/}"_pushed_*.estimated; do
    if [[ -f $mark && $pushes == *"$(< "$mark")"* ]]; then rm "$mark"; fi
  done
}

# With --worktree-attributes, git ignores invalid names outside the given paths.
pack() {
  git -C "$clone" -c core.autocrlf=false archive --worktree-attributes --format=tgz "$1" -- "$2"
}

have_same_files() {
  git -C "$clone" diff --quiet "$1" "$2" -- "$3" 2> /dev/null
}

# Writes an archive of a push, unless its files equal those of the commit $archived.
download_push() {
  local repository=$1 time=$2 commit=$3 paths=$skeleton archive
  archive=$folder/$(archive_name "$repository" "$time")
  if ! fetch_commit "$commit"; then
    if is_commit_gone; then
      echo "$repository: GitHub no longer has the commit that was pushed at $time" >&2
    else
      cat "$work/fetch-error" >&2
      echo "$repository: the push of $time could not be fetched" >&2
      is_complete=false
    fi
    mark_as_lost "$archive"
    archived=$empty_tree
    return
  fi
  newest=$commit
  if have_same_files "$empty_tree" "$commit" "$skeleton"; then paths=.; fi
  if have_same_files "$empty_tree" "$commit" . || have_same_files "$archived" "$commit" "$paths"
  then
    # An earlier download may have marked this push as lost.
    if [ ! -s "$archive" ]; then rm -f "$archive"; fi
  elif pack "$commit" "$paths" > "$work/push.tgz"; then
    mv "$work/push.tgz" "$archive"
    archived=$commit
  elif pack "$commit" "$paths" > /dev/null 2>&1; then
    # The commit is sound, so the disk is at fault.
    return 1
  else
    echo "$repository: git cannot pack the files that were pushed at $time" >&2
    mark_as_lost "$archive"
  fi
}

download() {
  local repository=$1 facts address branch head pushes time commit estimate=
  facts=$(gh api "repos/$repository" --jq '"\(.clone_url) \(.default_branch)"')
  address=${facts% *}
  branch=${PUSHES_BRANCH:-${facts##* }}
  rm -rf "$clone"
  signed_in_git clone -q --bare "$address" "$clone"
  head=$(git -C "$clone" rev-parse -q --verify "refs/heads/$branch") || head=
  # A student's .gitattributes must not change what the archives hold.
  mkdir -p "$clone/info"
  echo '* -export-ignore -export-subst -text -ident -filter -working-tree-encoding' \
    > "$clone/info/attributes"

  pushes=$(list_pushes "$repository" "$branch")
  unmark_listed_commits "$repository" "$pushes"
  # The list may lack a template's first commit, or a push of a moment ago.
  if [[ $pushes != *"$head"* ]]; then
    estimate=$(gh api "repos/$repository" --jq .pushed_at)
    pushes+=$'\n'"$estimate $head"
  fi
  report_former_branch "$repository" "$branch"
  if [ -z "$pushes" ]; then
    echo "$repository: nothing was pushed yet" >&2
    return
  fi

  empty_tree=$(git -C "$clone" hash-object -t tree --stdin < /dev/null)
  archived=$empty_tree
  newest=$head
  is_complete=true
  while read -r time commit <&3; do
    # A commit of zeros means that the branch was deleted.
    if [[ $commit == *[!0]* ]]; then download_push "$repository" "$time" "$commit"; fi
  done 3<<< "$pushes"
  if [ -n "$estimate" ] && [ "$archived" = "$head" ]; then
    mark_as_estimated "$repository" "$estimate" "$head"
  fi
  if [ "$is_complete" = false ]; then return 1; fi
  echo "$repository $newest"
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
