/** Maps error codes to the documentation that explains them. */
import { ownerPlaceholder, publisher } from "../shared/publisher.ts";

export interface HelpEntry {
  readonly title: string;
  /** The path relative to `docs/`, including an anchor. */
  readonly path: string;
}

/** The headings of docs/troubleshooting.md, and the codes that each explains. */
export const symptoms: Readonly<Record<string, readonly string[]>> = {
  "A node didn't come back": ["node_timeout", "node_rolled_back", "rollback_failed"],
  "The drain is stuck": ["drain_blocked"],
  "A check never passes": ["job_failed"],
  "The operation is paused": ["waiting"],
  "The runner died": ["runner_lost", "interrupted", "next_run_missing"],
  "Nothing happens after my comment": ["request_expired", "request_unknown", "workflow_outdated"],
  "The API is down": ["kubernetes_unreachable", "kubernetes_failed", "unreachable", "timeout"],
  "A change was rolled back": ["canary_failed", "canary_not_reverted"],
  "The cluster is locked": ["lock_held"],
  "The certificate has expired": ["credential_invalid"],
  "My command was refused": [
    "gate_refused",
    "permission_denied",
    "approval_missing",
    "plan_changed",
    "branch_outdated",
  ],
};

/** Finds the troubleshooting entry for an error code. Undefined if the code has no entry. */
export function findSymptom(code: string): HelpEntry | undefined {
  const title = Object.keys(symptoms).find((symptom) => symptoms[symptom]?.includes(code));
  const anchor = title?.toLowerCase().replaceAll("'", "").replaceAll(" ", "-");
  return title === undefined ? undefined : { title, path: `troubleshooting.md#${anchor}` };
}

/** Finds the best entry for any code: its guide, its symptom, or else its row among the error codes. */
export function findHelp(code: string): HelpEntry {
  if (code === "key_in_use") return { title: "Rotate keys", path: "guides/rotate-keys.md" };
  return findSymptom(code) ?? { title: "Error codes", path: `reference/errors.md#${encodeURIComponent(code)}` };
}

/** Returns the terminal's `help:` line for a code, if any. An unpublished build prints a file path instead of a URL. */
export function helpLine(code: string): readonly string[] {
  const folder = publisher.startsWith(`${ownerPlaceholder}/`) ? "" : `https://github.com/${publisher}/blob/HEAD/`;
  const entry = findSymptom(code);
  return entry === undefined ? [] : [`help: ${folder}docs/${entry.path}`];
}
