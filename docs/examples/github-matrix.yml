# Grades one lab over a GitHub Actions matrix. Copy this to .github/workflows/ of a private repository
# that holds the kit, your policy.json and the download. For a course folder, take github-course.yml.
#
# Commit the platform's zip as it is. Pack a folder first, because git leaves out clones, empty
# folders and whatever a student's .gitignore names:
#
#   tar -czf downloads/lab1.tgz --exclude node_modules -C ../lab1 .
#
# Push, start the workflow, and merge its results into your own, which have the earlier labs.
# RUN is the number that `gh run watch` shows:
#
#   gh workflow run github-matrix.yml -f lab=1 -f download=downloads/lab1.tgz -f roster=lab1.csv
#   gh run watch
#   gh run download RUN --name results --dir ../results-lab1
#   npm run grade -- merge ../results-lab1 --policy policy.json --out results
name: Grade the class
on:
  workflow_dispatch:
    inputs:
      lab: {description: 'The lab to grade, such as 1', required: true}
      download: {description: 'The zip, tgz or folder with the submissions', required: true}
      roster: {description: 'A roster with the submission times, if the download has none'}
      moodle: {description: 'The grading worksheet of Moodle, which has the submission times'}
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    strategy:
      # One part that fails must not stop the others.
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
          node harness/cli/flotilla.js languages --packages --policy policy.json |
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
          elif [[ "$DOWNLOAD" == *.zip ]]; then
            unzip -q "$DOWNLOAD" -d "$unpacked"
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
          LAB: ${{ inputs.lab }}
          DOWNLOAD: ${{ steps.download.outputs.path }}
          ROSTER: ${{ inputs.roster }}
          MOODLE: ${{ inputs.moodle }}
          SHARD: ${{ matrix.shard }}/${{ matrix.count }}
        run: |
          options=()
          if [ -n "$ROSTER" ]; then options+=(--roster "$ROSTER"); fi
          if [ -n "$MOODLE" ]; then options+=(--moodle "$MOODLE"); fi
          sudo "$(command -v node)" harness/cli/flotilla.js grade "$DOWNLOAD" --lab "$LAB" \
            --policy policy.json --out parts --shard "$SHARD" "${options[@]}"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: parts/journal-*.jsonl
  merge:
    needs: grade
    # Also when a part failed: merge says which one is missing.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: {node-version: 26, cache: npm}
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: {pattern: part-*, path: parts, merge-multiple: true}
      - run: node harness/cli/flotilla.js grade merge parts --out results
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: results
          path: results
