# Runs the public tests in a student's own repository, on every push.
#
# Put this file into .github/workflows/ of the template repository, beside the handout. It is for
# practice: students can edit it and the tests, so what it reports is no grade. It holds nothing
# that they may not see. Grades come from grade-classroom.yml.
name: Practice

on: push

permissions:
  contents: read

jobs:
  practice:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci --ignore-scripts --no-audit --no-fund
      # This tests every lab that is released, so it fails until all of them are written.
      - run: npx flotilla test --plain
