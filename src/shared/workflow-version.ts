/**
 * The version of the workflows that `setup` writes.
 *
 * Renovate and Dependabot move the action's pin, but leave the jobs as they are.
 * So raise this number whenever the action needs another job, trigger, permission or input than before.
 * The action must still work with the number before it: copy those workflows to test/fixtures/previous-workflows.
 */
export const workflowVersion = 5;

/** The variable under a workflow's `env` that holds its version. Without it, the owner maintains the workflow. */
export const versionVariable = "TALOS_CHATOPS_WORKFLOW_VERSION";
