name: CI

on:
  push:
    branches: [main]
  pull_request:
  # A release runs all of this on its own commit.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # Together, these are all of .ci/run.
  stages:
    name: ${{ matrix.stages }}
    runs-on: ubuntu-24.04
    # The runners of a private repository have only two cores, and a slow runner must not fail.
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stages:
          - check docs:build
          - test
          - test:real
          - test:journeys --shard=1/4
          - test:journeys --shard=2/4
          - test:journeys --shard=3/4
          - test:journeys --shard=4/4
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          # A release trusts this job's check of dist/, so it restores nothing from other runs.
          package-manager-cache: false
      # `npm run test:real` installs its programs with micromamba, and runs kubelets in a user namespace.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        if: matrix.stages == 'test:real'
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
        if: matrix.stages == 'test:real'
      - env:
          STAGES: ${{ matrix.stages }}
        run: xargs bash .ci/run <<< "$STAGES"

  # The one check for a branch rule to require. GitHub would count a skipped job as passed.
  checks-and-tests:
    needs: stages
    if: always()
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - env:
          RESULT: ${{ needs.stages.result }}
        run: test "$RESULT" = success
