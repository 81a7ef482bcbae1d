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
          node-version: 24
      - run: npm ci
      - run: npm run bench

  # CI leaves out the journeys that repeat others. See test/support/all-cases.ts.
  all-cases:
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1/4, 2/4, 3/4, 4/4]
    env:
      ALL_CASES: "1"
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
      - run: npm ci
      - run: npm run test:journeys -- --shard="$SHARD"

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
          node-version: 24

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
          echo 'Follow "Add a Talos version" in CONTRIBUTING.md.' >> "$report"
          number=$(gh issue list --author app/github-actions --limit 100 --json number,title --jq 'map(select(.title == env.TITLE))[0].number // empty')
          if [ -n "$number" ]; then
            gh issue edit "$number" --body-file "$report"
          else
            gh issue create --title "$TITLE" --body-file "$report"
          fi

  real-talos:
    name: Talos ${{ matrix.talos }}, shard ${{ matrix.shard }}
    if: github.event_name == 'workflow_dispatch' || !github.event.repository.fork
    runs-on: ubuntu-24.04
    # The whole suite takes hours, and GitHub ends a job after six. So each shard gets a cluster of its own.
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        # The oldest and the newest Talos that we support. Before 1.13, an upgrade uses another API.
        talos: [v1.11.6, v1.14.0]
        shard: [1/4, 2/4, 3/4, 4/4]
        include:
          - { talos: v1.11.6, upgrade: v1.12.11 }
          - { talos: v1.14.0, upgrade: v1.14.1 }
    env:
      TALOS: ${{ matrix.talos }}
      UPGRADE: ${{ matrix.upgrade }}
      SHARD: ${{ matrix.shard }}
      # One talosctl creates both clusters, because that of Talos 1.11 lacks `cluster create qemu`.
      TALOSCTL: v1.14.0
      # Every Talos in the matrix must support it.
      KUBERNETES: 1.34.3
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
      - run: npm ci

      - name: Install QEMU and talosctl
        working-directory: ${{ runner.temp }}
        run: |
          # Without KVM, talosctl emulates the machines, and the suite wouldn't end in time.
          test -e /dev/kvm
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends qemu-system-x86 qemu-utils ovmf ipxe-qemu
          release="https://github.com/siderolabs/talos/releases/download/$TALOSCTL"
          curl --fail --silent --show-error --location --remote-name-all "$release/talosctl-linux-amd64" "$release/sha256sum.txt"
          sha256sum --check --ignore-missing sha256sum.txt
          sudo install talosctl-linux-amd64 /usr/local/bin/talosctl

      - name: Create the cluster
        working-directory: ${{ runner.temp }}
        shell: bash
        run: |
          # The suite needs an extension that has a service.
          extensions='customization: { systemExtensions: { officialExtensions: [siderolabs/qemu-guest-agent] } }'
          schematic=$(curl --fail --silent --show-error --data-binary "$extensions" https://factory.talos.dev/schematics | jq --raw-output .id)
          sudo talosctl cluster create qemu --name throwaway --state "$PWD/state" \
            --talos-version "$TALOS" --kubernetes-version "$KUBERNETES" --schematic-id "$schematic" \
            --controlplanes 3 --workers 1 --talosconfig-destination "$PWD/talosconfig"
          sudo chown "$USER" talosconfig

      - name: Run the suite
        run: npm run test:talos -- --talosconfig "$RUNNER_TEMP/talosconfig" --upgrade-to "$UPGRADE" --shard "$SHARD"

      - name: Show the end of each console
        if: failure()
        working-directory: ${{ runner.temp }}
        run: sudo find state -name 'throwaway-*.log' -exec tail --verbose --lines 300 {} +
