# Publishes the site and, inside it, the zip of the students' copy (docs/site.md), and nothing else.
# Copy this to .github/workflows/ of the PRIVATE repository that holds the kit, and choose Settings,
# Pages, Source: GitHub Actions.
#
# Pages for a private repository needs a paid or an education plan. Without one, do not make the kit
# public: run `flotilla site` into a clone of another, public repository, and push that.
name: Publish the labs
on:
  push: {branches: [main]}
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: pages
env:
  # For a course, write `--course raft26`, and commit its student-kit.zip after each release.
  # Add `--open-on labs` to open on the labs instead of the cluster.
  OPTIONS: --labs 1-7
jobs:
  publish:
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: {node-version: 26, cache: npm}
      - run: npm ci
      - run: |
          read -ra options <<< "$OPTIONS"
          node harness/cli/flotilla.js site "$RUNNER_TEMP/site" "${options[@]}"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
      - id: deploy
        uses: actions/deploy-pages@v5
