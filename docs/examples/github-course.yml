# A course's lab over a GitHub Actions matrix. Copy this to .github/workflows/ of a private repository
# that holds the kit, the course folder (here raft26/) and the download. course.json has the secret of
# the hidden seeds, so students must never see that repository.
#
# Each part leaves its journal and the hand-ins as an artifact. Bring them into your own course folder,
# which has the rest of the term:
#
#   gh workflow run github-course.yml -f labs=1 -f download=raft26/downloads/lab1.zip
#   gh run watch
#   gh run download --pattern 'part-*' --dir parts-lab1
#   npx flotilla course merge parts-lab1/*
name: Grade a lab of the course
on:
  workflow_dispatch:
    inputs:
      labs: {description: 'The labs to grade, such as 1 or 3-4', required: true}
      download: {description: 'The zip or the folder with the submissions', required: true}
permissions:
  contents: read
env:
  COURSE: raft26
jobs:
  grade:
    runs-on: ubuntu-latest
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
        with: {node-version: 24, cache: npm}
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y bubblewrap
      # This step installs the languages of lab 12.
      - run: >-
          node harness/cli/flotilla.js languages --packages --policy "$COURSE/course.json" |
          xargs -r sudo apt-get install -y
      # AppArmor forbids user namespaces, which bwrap needs. Older images lack the setting.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
      # It runs as root, so that each submission gets users of its own.
      - env:
          LABS: ${{ inputs.labs }}
          DOWNLOAD: ${{ inputs.download }}
        run: >-
          sudo "$(command -v node)" harness/cli/flotilla.js course grade "$LABS" "$DOWNLOAD"
          --course "$COURSE" --shard ${{ matrix.shard }}/${{ matrix.count }} --require-sandbox
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: |
            ${{ env.COURSE }}/results/journal-${{ matrix.shard }}-of-${{ matrix.count }}.jsonl
            ${{ env.COURSE }}/hand-ins/
