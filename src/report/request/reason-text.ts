import { retryHint } from "../../chatops/refusals.ts";
import { gateTable } from "../../health/gate-codes/gate-table.ts";
import type { ErrorCode } from "../../shared/errors.ts";

export interface ReasonText {
  /** A phrase that follows a colon. */
  readonly text: string;
  readonly next: string;
  /** Repeating the command is enough to fix it. */
  readonly again?: true;
}

/** Reported by GitHub, not by one of our errors. */
type RunCode = "run_deleted";

const plan = "See the plan comment for details.";
const answer = "See the reply on the pull request for details.";
const gate = "Fix the errors in the plan, then comment `<command>`.";
const log = "See the workflow run's log for details.";
const settings = "Fix the settings on the default branch, then comment `<command>`.";

const reasons: Readonly<Partial<Record<ErrorCode | RunCode, ReasonText>>> = {
  canary_failed: { text: "a node failed with the change and was reverted", next: answer },
  canary_not_reverted: { text: "a node failed with the change and hasn't recovered", next: answer },
  approval_missing: {
    text: "the required approval is missing",
    next: "Comment `<command>`, and ask a second person to approve it.",
  },
  approval_unavailable: { text: "nobody can approve it", next: answer },
  cancelled: { text: "it was cancelled", next: "Comment `/talos continue` to resume." },
  cluster_unknown: { text: "unknown cluster", next: answer },
  command_invalid: { text: "invalid command", next: answer },
  comment_changed: { text: "the comment was edited or deleted", next: retryHint, again: true },
  config_invalid: { text: "a machine config is invalid", next: plan },
  config_rejected: { text: "a node rejected the config", next: "Fix the config, then comment `<command>`." },
  confirmation_missing: { text: "--confirm with the node's name is missing", next: answer },
  credential_invalid: { text: "the runner's credential is invalid", next: log },
  drain_blocked: { text: "a node's drain is blocked", next: answer },
  fork_refused: { text: "a fork can't change the cluster", next: "Push the change to a branch of this repository." },
  gate_refused: { text: "a built-in check blocks the operation", next: gate },
  github_failed: { text: "GitHub's API failed", next: retryHint, again: true },
  head_moved: {
    text: "the pull request has new commits",
    next: "Review the new commits, then comment the command again.",
    again: true,
  },
  job_failed: { text: "a Kubernetes Job failed", next: "Fix the cause, then resume with `/talos continue`." },
  kubernetes_failed: { text: "a Kubernetes API call failed", next: log },
  kubernetes_unreachable: { text: "the runner can't reach the Kubernetes API", next: log },
  lock_held: {
    text: "the cluster is locked",
    next: "Check `/talos status`. To release the lock, use `/talos unlock`.",
  },
  node_busy: { text: "a node is busy", next: retryHint, again: true },
  node_failed: { text: "a node failed", next: "Check the node, then resume with `/talos continue`." },
  rollback_failed: { text: "a node's other boot entry didn't start", next: answer },
  node_rolled_back: {
    text: "a node came back with its old version",
    next: "Check the node's console and logs before trying again.",
  },
  node_timeout: {
    text: "a step on a node timed out",
    next: "Check the node, then resume with `/talos continue`.",
  },
  node_unknown: { text: "unknown node", next: answer },
  nothing_to_continue: { text: "there is nothing to continue", next: "Check the nodes with `/talos status`." },
  operation_refused: { text: "it would harm the cluster", next: plan },
  operation_unsupported: { text: "this version doesn't support the operation", next: answer },
  permission_denied: { text: "permission denied", next: "Use `/talos whoami` to see what you can run." },
  plan_unseen: { text: "its plan wasn't visible in full", next: answer },
  plan_changed: {
    text: "the approved plan is out of date",
    next: "Review the new plan, then comment `<command>`.",
    again: true,
  },
  ref_refused: { text: "the workflow did not run on the default branch", next: "Let the bot start the workflow." },
  request_expired: { text: "the request expired", next: retryHint, again: true },
  request_unknown: { text: "the run does not belong to the request", next: "Let the bot start the workflow." },
  rerun_refused: { text: "re-runs aren't allowed", next: retryHint, again: true },
  run_deleted: { text: "its workflow run was deleted", next: retryHint, again: true },
  secret_missing: { text: "a referenced secret is missing", next: plan },
  secret_store_failed: { text: "the secret store cannot be read", next: log },
  secret_store_unreachable: { text: "the secret store cannot be reached", next: log },
  settings_invalid: { text: "the settings are invalid", next: settings },
  settings_missing: { text: "the default branch has no settings", next: settings },
  snapshot_invalid: { text: "the etcd snapshot is incomplete", next: log },
  snapshot_refused: { text: "the etcd snapshot can't be stored there", next: answer },
  talosconfig_invalid: { text: "the runner's talosconfig is invalid", next: log },
  template_invalid: { text: "a template is invalid", next: plan },
  timeout: { text: "a step timed out", next: log },
  unreachable: { text: "the runner can't reach the nodes", next: log },
  workflow_outdated: { text: "the workflow doesn't fit this version of talos-chatops", next: answer },
};

const byCode = new Map<string, ReasonText>([
  ...[...gateTable].map(([code, { text }]) => [code, { text, next: gate }] as const),
  ...Object.entries(reasons),
]);

/** Explains a reason code, and names the next step. A newer action can report a code that this bot doesn't know. */
export function reasonText(code: string | undefined): ReasonText {
  if (code === undefined) return { text: "the run reported no reason", next: log };
  return byCode.get(code) ?? { text: `reason ${code}`, next: log };
}
