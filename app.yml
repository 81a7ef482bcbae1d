# The manifest of the bot's GitHub App. `talos-chatops setup --bot new` registers it; docs/reference/bot.md has the manual steps.
# Keep it in sync with src/shared/app-needs.ts. `talos-chatops doctor` compares your App with that list.
name: talos-chatops
description: Manages Talos Linux clusters from pull request comments and labels.
url: https://github.com/OWNER/talos-chatops
# Only its owner can install it.
public: false

default_permissions:
  # starts the workflow and reads its runs and jobs
  actions: write
  # reads the settings
  contents: read
  # reads comments, replies on the dashboard, and reads who added a label
  issues: write
  # checks team membership for permission rules; only in an organization
  members: read
  # reads a user's repository role; every App needs it
  metadata: read
  # posts replies and removes command labels
  pull_requests: write

# Only for an App with a webhook, which is optional. GitHub rejects a manifest that has events but no webhook URL.
default_events:
  # commands
  - issue_comment
  # command labels
  - pull_request
