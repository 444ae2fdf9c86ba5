# A class over a GitHub Actions matrix: copy it to .github/workflows/ of a private repository that
# holds the kit, with the submissions in submissions/. Add --lab, --policy and --roster to the step that
# grades. Each run grades the whole class, because no journal is kept from the last one. For a course
# folder, take github-course.yml.
name: Grade the class
on: workflow_dispatch
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-latest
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
        with: {node-version: 24, cache: npm}
      - run: npm ci
      - run: sudo apt-get update && sudo apt-get install -y bubblewrap
      # This step installs the languages of lab 12. Give it the same --policy as the step that grades.
      - run: >-
          node harness/cli/flotilla.js languages --packages |
          xargs -r sudo apt-get install -y
      # AppArmor forbids user namespaces, which bwrap needs. Older images lack the setting.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
      # As root, so that each submission gets users of its own.
      - run: >-
          sudo "$(command -v node)" harness/cli/flotilla.js grade submissions --out parts
          --shard ${{ matrix.shard }}/${{ matrix.count }} --require-sandbox
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: parts/journal-*.jsonl
  merge:
    needs: grade
    # Also when a part failed: merge says which one is missing.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: {node-version: 24, cache: npm}
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: {pattern: part-*, path: parts, merge-multiple: true}
      - run: node harness/cli/flotilla.js grade merge parts --out results
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: results
          path: results
