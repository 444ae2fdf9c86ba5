# Runs every test once a week: the labs and the versions of Node.js by .ci/run, and the kit's own
# tests with FULL_SIZE=1. Those come in pieces, because a job may take six hours at most.
name: Weekly

on:
  schedule:
    - cron: '17 3 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  everything:
    name: ${{ matrix.command }}
    runs-on: ubuntu-latest
    timeout-minutes: 300
    container:
      # .ci/programs installs Debian's packages.
      image: node:24-bookworm
      # The sandbox makes namespaces, and tests leave processes that the first one must reap.
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/run
          - .ci/full-size 1 6
          - .ci/full-size 2 6
          - .ci/full-size 3 6
          - .ci/full-size 4 6
          - .ci/full-size 5 6
          - .ci/full-size 6 6
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false, fetch-depth: 0}
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory '*'
      - run: .ci/programs
      - run: npm ci
      - run: ${{ matrix.command }}
