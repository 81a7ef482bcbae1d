# Shows how each push and pull request changes the rendered machine configs. It doesn't require secrets, a self-hosted runner or settings.
# For a pull request from a fork, the diff is in the job summary.
name: Talos config diff

on:
  # Only changes to these files trigger a diff.
  pull_request:
    paths: ["**"]
  push:
    paths: ["**"]

env:
  # talos-chatops setup keeps this file up to date. It preserves your runners, paths, secrets, steps and jobs.
  # To maintain the file yourself, remove this variable.
  TALOS_CHATOPS_WORKFLOW_VERSION: 5

permissions: {}

# A push to a pull request's branch cancels the outdated diff. Other events can come from anyone, and cancel nothing.
concurrency:
  group: talos-config-diff-${{ github.event.action == 'synchronize' && github.event.pull_request.head.repo.id == github.event.repository.id && github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  diff:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      pull-requests: write
      checks: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # main
