#!/bin/bash
# A job-started hook for GitHub's runner, which ends every job that a fork has caused before its first step.
# Set ACTIONS_RUNNER_HOOK_JOB_STARTED to this file's path. A workflow's `env` doesn't reach a hook.
# Run `chmod a-x bin/Runner.PluginHost` before you start the runner.

# An event about a pull request or a run names the repository of its commit, which is null if the fork was deleted.
# A job only continues on a clear answer, so an event that can't be read counts as a fork's.
is_own=$(jq '
  .repository.id as $own
  | [(.pull_request | values | .head.repo.id), (.workflow_run | values | .head_repository.id)]
  | all(. != null and . == $own)' "$GITHUB_EVENT_PATH") || true

if [[ $is_own == true ]]; then
  # A job can keep this hook from starting, with a workflow name that is too long for an environment variable. Then no
  # step can start either, except the runner's plugins, such as actions/checkout@v1. So they are disabled until now.
  chmod -f u+x "$(dirname "$(readlink "/proc/$PPID/exe")")/Runner.PluginHost" || true
  exit 0
fi

# After a hook has failed, the runner still executes `if: always()` steps and the `pre` steps of actions:
# https://github.com/actions/runner/issues/2811. So the hook kills its parent, which is the process that runs the job.
# The runner then fails the job, with the parent's error output as the reason.
echo "This runner only accepts jobs that it can confirm don't come from a fork." >>"/proc/$PPID/fd/2" || true
kill -KILL "$PPID"
exit 1
