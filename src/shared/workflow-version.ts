/**
 * The version of the workflows that `setup` writes.
 *
 * Increment this number whenever the action needs a different job, trigger, permission or input, because Renovate and
 * Dependabot update only the action's pin. The action must still work with the previous version, so copy those
 * workflows to test/fixtures/previous-workflows.
 */
export const workflowVersion = 5;

/** The `env` variable that holds a workflow's version. A workflow without this variable is maintained manually. */
export const versionVariable = "TALOS_CHATOPS_WORKFLOW_VERSION";
