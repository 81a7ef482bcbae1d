# Runs `npm run test:talos` in QEMU. This workflow has never run, so it starts only by hand.
name: Real Talos

on:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: real-talos

jobs:
  real-talos:
    name: Talos ${{ matrix.talos }}, shard ${{ matrix.shard }}
    runs-on: ubuntu-24.04
    # The whole suite takes hours, and GitHub ends a job after six. So each shard gets a cluster of its own.
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        # From the oldest Talos that we support, and to the newest. Before 1.13, an upgrade uses another API.
        talos: [v1.11.6, v1.14.9]
        shard: [1/4, 2/4, 3/4, 4/4]
        include:
          - { talos: v1.11.6, upgrade: v1.12.11 }
          - { talos: v1.14.9, upgrade: v1.15.0 }
    env:
      TALOS: ${{ matrix.talos }}
      UPGRADE: ${{ matrix.upgrade }}
      SHARD: ${{ matrix.shard }}
      # One talosctl creates both clusters, because that of Talos 1.11 lacks `cluster create qemu`.
      TALOSCTL: v1.15.0
      # Every Talos in the matrix must support it.
      KUBERNETES: 1.34.3
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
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
