# The manifest of the bot's GitHub App. `talos-chatops setup --bot new` registers it; docs/reference/bot.md has the manual steps.
# Keep it in sync with src/shared/app-needs.ts. `talos-chatops doctor` compares your App with that list.
name: talos-chatops
description: Manages Talos Linux clusters from pull request comments and labels.
url: https://github.com/OWNER/talos-chatops
# Only its owner can install it.
public: false

default_permissions:
  # starts the workflow and reads its runs, jobs and environments
  actions: write
  # stores requests and approvals as check runs
  checks: write
  # reads the settings and each branch's push history
  contents: read
  # receives the reviews of an environment
  deployments: read
  # receives comments, replies on the dashboard, and reads who added a label
  issues: write
  # checks team membership for permission rules
  members: read
  # reads a person's repository role; every App needs it
  metadata: read
  # posts replies and removes command labels
  pull_requests: write

default_events:
  # a re-run was requested; the bot refuses it
  - check_run
  # a reviewer has approved or rejected a run
  - deployment_review
  # commands
  - issue_comment
  # labels that are commands
  - pull_request
  # a job was queued, needs a review, or ended
  - workflow_job
  # a run started or ended
  - workflow_run
