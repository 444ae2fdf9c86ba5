# Grades every repository of an organization whose name begins with PREFIX. The hourly run skips
# each commit that this version of your repository has graded already.
#
# Put this file into .github/workflows/ of the instructor's own PRIVATE repository, the one that
# holds the whole kit, and never into a repository that a student can write to: whatever a
# student's workflow can reach, the student can read. README.md beside this file says more.
name: Grade the class

on:
  schedule:
    - cron: '17 * * * *'
  workflow_dispatch:
    inputs:
      only:
        description: One repository, without its owner; empty for all that have changed
        required: false
        default: ''

permissions:
  contents: read

concurrency:
  group: grade-the-class
  cancel-in-progress: false

env:
  # The students' organization, and what its repositories' names begin with.
  ORGANIZATION: my-course
  PREFIX: raft-

jobs:
  find:
    runs-on: ubuntu-24.04
    outputs:
      repositories: ${{ steps.list.outputs.repositories }}
    steps:
      - name: Find the repositories
        id: list
        env:
          GH_TOKEN: ${{ secrets.CLASSROOM_READ }}
          STATUS_TOKEN: ${{ secrets.CLASSROOM_STATUS }}
          ONLY: ${{ inputs.only }}
        run: |
          found="$(gh repo list "$ORGANIZATION" --limit 1000 --json name --jq '.[].name')"
          changed=()
          for name in $found; do
            [[ "$name" == "$PREFIX"* && ( -z "$ONLY" || "$name" == "$ONLY" ) ]] || continue
            # The status beside a graded commit names the version of the kit and the policy.
            if [ -z "$ONLY" ]; then
              if ! said="$(GH_TOKEN="$STATUS_TOKEN" gh api \
                "repos/$ORGANIZATION/$name/commits/HEAD/status" \
                --jq '.statuses[] | select(.context == "Flotilla") | .description')"; then
                echo "::warning::$name was skipped: it is empty, or its status cannot be read"
                continue
              fi
              [[ "$said" == *"(kit ${GITHUB_SHA:0:7})" ]] && continue
            fi
            changed+=("$name")
          done
          repositories="$(jq --null-input --compact-output '$ARGS.positional | sort' \
            --args "${changed[@]}")"
          echo "repositories=$repositories" >> "$GITHUB_OUTPUT"

  grade:
    needs: find
    if: needs.find.outputs.repositories != '[]'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      fail-fast: false
      max-parallel: 10
      matrix:
        # At most 256: for more, split the prefix, or grade the class with --shard.
        repository: ${{ fromJSON(needs.find.outputs.repositories) }}
    steps:
      - name: Take the kit
        uses: actions/checkout@v7
        with:
          path: kit
          persist-credentials: false

      - name: Download the pushes
        id: pushes
        # Students can set the dates of commits, so each lab is dated by the push that brought it.
        env:
          GH_TOKEN: ${{ secrets.CLASSROOM_READ }}
          REPOSITORY: ${{ matrix.repository }}
        run: |
          newest="$(bash kit/docs/examples/github-pushes.sh pushes "$ORGANIZATION/$REPOSITORY")"
          echo "commit=${newest##* }" >> "$GITHUB_OUTPUT"

      - uses: actions/setup-node@v7
        with:
          node-version: 26

      - name: Prepare the kit and the sandbox
        working-directory: kit
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends bubblewrap
          # AppArmor forbids user namespaces, which bwrap needs. Older images lack the setting.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 || true
          npm ci --ignore-scripts --no-audit --no-fund
          # This installs the languages of lab 12, if your policy gives it points.
          if [ -f policy.json ]; then
            node harness/cli/flotilla.js languages --packages --policy policy.json |
              xargs -r sudo apt-get install --yes --no-install-recommends
          fi

      - name: Grade
        id: flotilla
        # As root, so that student code can run as a user of its own. No secret is in reach of this
        # step, and nothing of the submission but its source files is used.
        env:
          REPOSITORY: ${{ matrix.repository }}
        run: |
          options=(--seconds 900)
          if [ -f kit/policy.json ]; then options+=(--policy kit/policy.json); fi
          sudo env "PATH=$PATH" "GITHUB_OUTPUT=$GITHUB_OUTPUT" \
            node kit/harness/cli/flotilla.js grade-one pushes \
            --format classroom --out result.json --name "$REPOSITORY" "${options[@]}"

      - name: Look for the result
        id: report
        # Even a grader that was killed leaves the points that it had found.
        if: always()
        run: if [ -f result.json ]; then echo 'exists=yes' >> "$GITHUB_OUTPUT"; fi

      - name: Show the result
        if: always() && steps.report.outputs.exists != ''
        run: jq --raw-output '.tests[] | .name, .message, .test_code | select(. != "")' result.json

      - name: Tell the student
        # The status names the version that graded the commit. Without that, the next run tries again.
        if: always() && steps.report.outputs.exists != ''
        env:
          GH_TOKEN: ${{ secrets.CLASSROOM_STATUS }}
          REPOSITORY: ${{ matrix.repository }}
          COMMIT: ${{ steps.pushes.outputs.commit }}
          OUTCOME: ${{ steps.flotilla.outcome }}
          LAST_OUTPUT: ${{ steps.flotilla.outputs.result }}
        run: |
          points="$(jq '[.tests[].score] | add // 0 | . * 100 | round / 100' result.json)"
          most="$(jq '.max_score' result.json)"
          state="$(jq --raw-output '{pass: "success", fail: "failure"}[.status] // "error"' result.json)"
          if [ "$most" != 0 ] && [ -z "$LAST_OUTPUT" ]; then
            description="$points of $most points so far. The grader was stopped, and will try again"
          elif [ "$most" != 0 ] && [ "$OUTCOME" != success ]; then
            description="$points of $most points, but grading did not finish (kit ${GITHUB_SHA:0:7})"
          elif [ "$most" != 0 ]; then
            description="$points of $most points (kit ${GITHUB_SHA:0:7})"
          elif [ "$OUTCOME" = success ]; then
            state=pending
            description="Your grade is not released yet (kit ${GITHUB_SHA:0:7})"
          else
            description='The grader failed, and will try again. This is not your fault'
          fi
          gh api --silent "repos/$ORGANIZATION/$REPOSITORY/statuses/$COMMIT" \
            -f state="$state" -f context='Flotilla' -f description="$description"

      - name: Keep the result
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.repository }}
          path: result.json
          if-no-files-found: ignore
