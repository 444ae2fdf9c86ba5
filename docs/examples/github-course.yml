# A course's lab over a GitHub Actions matrix. Copy this to .github/workflows/ of a private repository
# that holds the kit, the course folder (here raft26/) and the download. course.json has the secret of
# the hidden seeds, so students must never see that repository.
#
# Commit the platform's zip as it is. Pack a folder first, because git leaves out clones, empty
# folders and whatever a student's .gitignore names:
#
#   tar -czf raft26/downloads/lab1.tgz --exclude node_modules -C ../lab1 .
#
# Commit the whole course with `git add -A`, push, and start the workflow. Each part leaves its
# journal and the submissions as an artifact. Bring them into your own course folder, which has the
# rest of the semester. RUN is the number that `gh run watch` shows:
#
#   gh workflow run github-course.yml -f labs=1 -f download=raft26/downloads/lab1.tgz -f roster=lab1.csv
#   gh run watch
#   gh run download RUN --pattern 'part-*' --dir ../parts-lab1
#   npx flotilla course merge --course raft26 ../parts-lab1/*
name: Grade a lab of the course
on:
  workflow_dispatch:
    inputs:
      labs: {description: 'The labs to grade, such as 1 or 3-4', required: true}
      download: {description: 'The zip, tgz or folder with the submissions', required: true}
      roster: {description: 'A roster with the submission times, if the download has none'}
      moodle: {description: 'The grading worksheet of Moodle, which has the submission times'}
permissions:
  contents: read
env:
  COURSE: raft26
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    strategy:
      # One part that fails must not stop the others. The merge names the one that is missing.
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
        count: [4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: {node-version: 26, cache: npm}
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y bubblewrap
      # This step installs the languages of lab 12.
      - run: >-
          node harness/cli/flotilla.js languages --packages --policy "$COURSE/course.json" |
          xargs -r sudo apt-get install -y
      # AppArmor forbids user namespaces, which bwrap needs. Older images lack the setting.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
      - name: Unpack the download
        id: download
        env:
          DOWNLOAD: ${{ inputs.download }}
        run: |
          unpacked=$RUNNER_TEMP/download
          if [[ "$DOWNLOAD" == *.tgz ]]; then
            mkdir "$unpacked"
            tar -xzf "$DOWNLOAD" -C "$unpacked"
          elif git ls-files --stage -- "$DOWNLOAD" | grep -Eq '^160000|/\.gitignore"?$'; then
            echo "::error::$DOWNLOAD has a clone or a .gitignore, so git left files out: pack it"
            exit 2
          else
            unpacked=$DOWNLOAD
          fi
          echo "path=$unpacked" >> "$GITHUB_OUTPUT"
      # It runs as root, so that each submission gets users of its own.
      - name: Grade
        env:
          LABS: ${{ inputs.labs }}
          DOWNLOAD: ${{ steps.download.outputs.path }}
          ROSTER: ${{ inputs.roster }}
          MOODLE: ${{ inputs.moodle }}
          SHARD: ${{ matrix.shard }}/${{ matrix.count }}
        run: |
          options=()
          if [ -n "$ROSTER" ]; then options+=(--roster "$ROSTER"); fi
          if [ -n "$MOODLE" ]; then options+=(--moodle "$MOODLE"); fi
          sudo "$(command -v node)" harness/cli/flotilla.js course grade "$LABS" "$DOWNLOAD" \
            --course "$COURSE" --shard "$SHARD" "${options[@]}"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: |
            ${{ env.COURSE }}/results/journal-${{ matrix.shard }}-of-${{ matrix.count }}.jsonl
            ${{ env.COURSE }}/hand-ins/
