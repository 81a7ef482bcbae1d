name: Nightly

on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  benchmarks:
    # A fork doesn't spend its minutes every night.
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run bench

  # The tests have only the first of these seeds.
  faults:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run fuzz -- 300 1
      - run: npm run fuzz -- --versions 45 1
      - run: npm run fuzz -- --merges 30 1
      - run: npm run fuzz -- --batches 20 1
      - run: npm run fuzz -- --untidy 50 1
      - run: npm run fuzz -- --storage 100 1
      - run: npm run fuzz -- --bad-changes 100 1
      - run: npm run fuzz -- --late-failures 100 1
      - run: npm run fuzz -- --fleets 6 1

  # CI always runs the property tests with the same seed.
  properties:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: git grep --files-with-matches --fixed-strings fc.assert -- '*.test.ts' | xargs npx vitest run
        env:
          PROPERTY_SEED: ${{ github.run_id }}

  interruptions:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # Each write has ten interruptions. A count that shares no factor with ten gives every shard all ten kinds.
        shard: [1/7, 2/7, 3/7, 4/7, 5/7, 6/7, 7/7]
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run interrupt -- . "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}

  outages:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run outages

  long-journeys:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - run: npm ci
      - run: npm run test:nightly

  talos-schema:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      issues: write
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      # The script needs no packages, so none runs in a job that can write.
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26

      - name: Compare our tables with Talos' newest release and its main branch
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          report="$RUNNER_TEMP/report.md"
          schema="$RUNNER_TEMP/config.schema.json"
          newest=$(gh release list --repo siderolabs/talos --exclude-drafts --exclude-pre-releases --json tagName --jq '.[].tagName' |
            grep -E '^v[0-9]+\.[0-9]+\.[0-9]+$' | sort --version-sort | tail -1)
          known=$(node --print 'require("./src/talos/releases.ts").newestTalos')
          if [ "$newest" != "$known" ]; then
            printf 'Talos %s is released, and our tables end at %s.\n\n' "$newest" "$known" >> "$report"
          fi
          for ref in "$newest" main; do
            curl --fail --silent --show-error --location --output "$schema" \
              "https://raw.githubusercontent.com/siderolabs/talos/$ref/pkg/machinery/config/schemas/config.schema.json"
            if missing=$(node scripts/compare-schema.ts "$schema"); then continue; fi
            # Without a list, the script itself has failed.
            test -n "$missing"
            printf 'Talos %s has these, and our table lacks them:\n\n~~~\n%s\n~~~\n\n' "$ref" "$missing" >> "$report"
          done

      - name: Open or update the issue
        env:
          GH_TOKEN: ${{ github.token }}
          TITLE: Our tables are behind Talos
        run: |
          report="$RUNNER_TEMP/report.md"
          test -s "$report" || exit 0
          echo 'Follow docs/contributing/talos-versions.md.' >> "$report"
          has_issues=$(gh api "repos/$GITHUB_REPOSITORY" --jq .has_issues)
          if [ "$has_issues" = false ]; then
            cat "$report" >> "$GITHUB_STEP_SUMMARY"
            echo "::warning::$TITLE. Issues are turned off, so the list is in the summary of this run"; exit 0
          fi
          number=$(gh issue list --author app/github-actions --limit 100 --json number,title --jq 'map(select(.title == env.TITLE))[0].number // empty')
          if [ -n "$number" ]; then
            gh issue edit "$number" --body-file "$report"
          else
            gh issue create --title "$TITLE" --body-file "$report"
          fi
