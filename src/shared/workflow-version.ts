/**
 * The version of the workflows that `setup` writes.
 *
 * Increment this number whenever the action needs a different job, trigger, permission or input, because Renovate and
 * Dependabot update only the action's pin. Many users automerge those updates, so `requireCurrentWorkflow` then has to
 * accept the version of the last release too. test/fixtures/released-workflows has the workflows that must keep working.
 */
export const workflowVersion = 5;

/** The `env` variable that holds a workflow's version. A workflow without this variable is maintained manually. */
export const versionVariable = "TALOS_CHATOPS_WORKFLOW_VERSION";
