/**
 * GitHub's rules for a workflow that calls another:
 * https://docs.github.com/actions/reference/workflows-and-actions/reusing-workflow-configurations
 */

/** A workflow's token permissions, such as `{ contents: "read" }`. */
export type Permissions = Readonly<Record<string, string>>;

/** A job that runs another workflow of the same repository. */
export interface WorkflowCall {
  readonly path: string;
  readonly permissions: Permissions;
}

interface Workflow {
  readonly path: string;
  readonly triggers: readonly string[];
  readonly permissions: Permissions;
  readonly call: WorkflowCall | undefined;
}

/** Joins permissions. `write` wins over `read`. */
export function widest(all: readonly Permissions[]): Permissions {
  const entries = all.flatMap((permissions) => Object.entries(permissions));
  return Object.fromEntries(["read", "write"].flatMap((level) => entries.filter(([, access]) => access === level)));
}

/**
 * Returns a message for each workflow call that GitHub would reject.
 *
 * For example, a user adds a job with `packages: read` to the called workflow. GitHub then starts none of the caller's
 * jobs, even if the new job would be skipped, so no job can report the failure.
 */
export function listBrokenCalls(workflows: readonly Workflow[]): readonly string[] {
  return workflows.flatMap(({ path, call }) => {
    const called = workflows.find((workflow) => workflow.path === call?.path);
    const reason = call && whyRefused(call, called);
    return reason ? `${path} can't start a sync, because ${call.path} ${reason}` : [];
  });
}

function whyRefused(call: WorkflowCall, called: Workflow | undefined): string | undefined {
  if (called === undefined) return "is missing or invalid";
  if (!called.triggers.includes("workflow_call")) return "has no workflow_call trigger";

  // Joining changes only the permissions that the caller doesn't grant, or grants as `read` where `write` is needed.
  const joined = Object.entries(widest([call.permissions, called.permissions]));
  const lacking = joined.find(([name, access]) => call.permissions[name] !== access);
  return lacking && `also needs the permission ${lacking.join(": ")}`;
}
