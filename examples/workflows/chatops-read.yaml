# Answers read-only commands on pull requests, such as `/talos diff`, `/talos render <node>` and `/talos help`.
# The action checks permissions. People without access get no reply.
name: Talos read commands

on:
  issue_comment:
    types: [created]

permissions: {}

jobs:
  answer:
    # Unrelated comments don't start a runner. The action parses the comment itself.
    if: github.event.issue.pull_request && contains(github.event.comment.body, '/talos ')
    runs-on: talos # a runner label, or the name of a scale set
    timeout-minutes: 15
    permissions:
      contents: read
      pull-requests: write
      checks: write
      # To list snapshots that are artifacts.
      actions: read
      # To log in to a secret store with `accessType: github`.
      id-token: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          talosconfig: ${{ secrets.TALOSCONFIG }}
          team-token: ${{ secrets.TEAM_TOKEN }}
        env:
          AKEYLESS_ACCESS_ID: ${{ secrets.AKEYLESS_ACCESS_ID }}
          AKEYLESS_ACCESS_KEY: ${{ secrets.AKEYLESS_ACCESS_KEY }}
          OP_CONNECT_TOKEN: ${{ secrets.OP_CONNECT_TOKEN }}
          OP_SERVICE_ACCOUNT_TOKEN: ${{ secrets.OP_SERVICE_ACCOUNT_TOKEN }}
          SOPS_AGE_KEY: ${{ secrets.SOPS_AGE_KEY }}
          S3_ACCESS_KEY_ID: ${{ secrets.S3_ACCESS_KEY_ID }}
          S3_SECRET_ACCESS_KEY: ${{ secrets.S3_SECRET_ACCESS_KEY }}

  # Tells the pull request if no runner takes the job within two minutes. Remove it if you can't use hosted runners.
  watch:
    if: github.event.issue.pull_request && contains(github.event.comment.body, '/talos ')
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    continue-on-error: true
    permissions:
      actions: read
      pull-requests: write
    steps:
      - uses: OWNER/talos-chatops@0000000000000000000000000000000000000000 # talos-chatops setup fills this in
        with:
          phase: watch
