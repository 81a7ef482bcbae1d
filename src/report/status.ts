/**
 * The statuses of a cluster, a sync or an operation, and whether each requires a user's action.
 *
 * Action is required only if the cluster is unhealthy, or won't converge on Git automatically. A user's own decision,
 * such as an abort, a lock or a trial (an unmerged pull request applied to nodes), is only displayed. The dashboard,
 * notice comments and notifications all take their first line from this table.
 */

import type { Notice } from "../operations/ports/notifier.ts";

interface Meaning {
  /** The text after the subject: "The sync of #3 *needs approval*". Empty if callers write their own text. */
  readonly phrase: string;
  /** The notification event. Undefined if the status is only displayed. */
  readonly event?: Notice["event"];
  /** The icon on the dashboard (default: ✋). */
  readonly sign?: string;
}

/** The keys are stored in hidden markers on the dashboard (see status-line.ts), which later jobs read back. */
const meanings = {
  unhealthy: { phrase: "", event: "failed" },
  failed: { phrase: "failed", event: "failed" },
  interrupted: { phrase: "was interrupted", event: "failed" },
  stuck: { phrase: "is paused", event: "paused" },
  refused: { phrase: "didn't start", event: "blocked" },
  blocked: { phrase: "is blocked", event: "blocked" },
  asks: { phrase: "needs approval", event: "blocked" },
  outdated: { phrase: "is out of date", event: "blocked" },
  "not-active": { phrase: "isn't fully active", event: "blocked" },
  /** The first commit after an abort has arrived while automatic sync is suspended. */
  suspended: { phrase: "is waiting for your command", event: "blocked" },
  warned: { phrase: "succeeded", event: "warning" },
  /** A problem that has a comment or a line of its own, such as a failed backup. */
  reported: { phrase: "", event: "failed" },
  /** A trial whose pull request was closed. */
  abandoned: { phrase: "was closed without merging", event: "warning" },
  /** A node has a change that no commit explains. */
  drifted: { phrase: "", event: "warning", sign: "🟡" },
  /** A node is missing a change from Git, or differs for an unknown reason. */
  behind: { phrase: "", event: "warning", sign: "🟡" },

  running: { phrase: "started", event: "started", sign: "⏳" },
  scheduled: { phrase: "is scheduled", event: "started", sign: "⏳" },
  waits: { phrase: "hasn't started yet", sign: "⏳" },
  trial: { phrase: "isn't merged", sign: "🧪" },
  /** A node runs what Git says. Only the installer image in its config is older, as after `upgrade`. */
  upgraded: { phrase: "", sign: "🟢" },
  /** A user stopped an operation. */
  ended: { phrase: "", sign: "🛑" },
  /** A user aborted a sync, so changes from Git remain unapplied. */
  aborted: { phrase: "was aborted", sign: "🛑" },
  /** Git has a change that has failed. Another line says whether action is required. */
  "failed-before": { phrase: "", sign: "⚠️" },
  locked: { phrase: "", sign: "🔒" },
  unknown: { phrase: "", sign: "⚪" },
  done: { phrase: "succeeded", event: "succeeded", sign: "🟢" },
} satisfies Record<string, Meaning>;

export type Status = keyof typeof meanings;

export const statuses: Readonly<Record<Status, Meaning>> = meanings;

/** Checks whether a notice or a status requires a user's action, rather than being informational. */
export function isActionRequired({ event }: Pick<Meaning, "event">): boolean {
  return event === "warning" || event === "failed" || event === "paused" || event === "blocked";
}

/** For each kind of difference from Git, the other statuses during which the difference requires no action. */
const excusedBy: Partial<Record<Status, readonly Status[]>> = {
  abandoned: ["running"],
  drifted: ["running"],
  behind: ["running", "waits", "aborted", "locked"],
};

export type Verdict<Item> =
  { readonly kind: "needs-you" | "unknown" | "decided"; readonly reason: Item } | { readonly kind: "fine" };

/** Decides from all of a cluster's statuses whether action is required, and picks the first item as the reason. */
export function judgeCluster<Item extends { readonly status: Status }>(items: readonly Item[]): Verdict<Item> {
  const find = (...wanted: readonly Status[]) => items.find(({ status }) => wanted.includes(status));
  const isExcused = (status: Status) => find(...(excusedBy[status] ?? [])) !== undefined;
  const actionItem = items.find(({ status }) => isActionRequired(statuses[status]) && !isExcused(status));
  if (actionItem) return { kind: "needs-you", reason: actionItem };

  const unknownItem = find("unknown");
  if (unknownItem) return { kind: "unknown", reason: unknownItem };

  const userDecision = find("aborted", "locked", "trial");
  return userDecision ? { kind: "decided", reason: userDecision } : { kind: "fine" };
}
