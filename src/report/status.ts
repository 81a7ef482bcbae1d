/**
 * What a cluster, a sync or an operation can be, and whether that needs a person.
 *
 * A person is needed exactly if the cluster is unhealthy, or won't get to Git without one. What the owner has decided,
 * such as a trial, an abort or a lock, is only shown. The dashboard, the comments that call a person and the phone
 * messages all take their first line from this table.
 */

import type { Notice } from "../operations/ports/notifier.ts";

interface Meaning {
  /** Follows the subject: "The sync of #3 *needs approval*". Empty if each line has words of its own. */
  readonly phrase: string;
  /** What is sent about it. Undefined if it is only shown. */
  readonly event?: Notice["event"];
  /** Default: a raised hand. */
  readonly sign?: string;
}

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
  /** The first commit after an abort. */
  suspended: { phrase: "is waiting for your command", event: "blocked" },
  warned: { phrase: "succeeded", event: "warning" },
  /** A problem that has a comment or a line of its own, such as a failed backup. */
  reported: { phrase: "", event: "failed" },
  /** A trial whose pull request was closed. */
  abandoned: { phrase: "was closed without merging", event: "warning" },
  /** A node has a change that no commit explains. */
  drifted: { phrase: "", event: "warning", sign: "🟡" },
  /** A node lacks a change of Git, or nobody knows why it differs. */
  behind: { phrase: "", event: "warning", sign: "🟡" },

  running: { phrase: "started", event: "started", sign: "⏳" },
  scheduled: { phrase: "is scheduled", event: "started", sign: "⏳" },
  waits: { phrase: "hasn't started yet", sign: "⏳" },
  trial: { phrase: "isn't merged", sign: "🧪" },
  /** A node runs what Git says. Only the installer image in its config is older, as after `upgrade`. */
  upgraded: { phrase: "", sign: "🟢" },
  /** A person has stopped an operation. */
  ended: { phrase: "", sign: "🛑" },
  /** A person has stopped the nodes on their way to Git. */
  aborted: { phrase: "was aborted", sign: "🛑" },
  locked: { phrase: "", sign: "🔒" },
  unknown: { phrase: "", sign: "⚪" },
  done: { phrase: "succeeded", event: "succeeded", sign: "🟢" },
} satisfies Record<string, Meaning>;

export type Status = keyof typeof meanings;

export const statuses: Readonly<Record<Status, Meaning>> = meanings;

/** Checks whether a notice or a status is a call for a person, and not only news. */
export function needsPerson({ event }: Pick<Meaning, "event">): boolean {
  return event === "warning" || event === "failed" || event === "paused" || event === "blocked";
}

/** A difference from Git needs nobody while one of these deals with it. */
const answers: Partial<Record<Status, readonly Status[]>> = {
  abandoned: ["running"],
  drifted: ["running"],
  behind: ["running", "waits", "aborted", "locked"],
};

export type Verdict<Item> =
  | { readonly kind: "needs-you" | "unknown" | "decided"; readonly reason: Item }
  | { readonly kind: "fine" };

/** Decides from everything that is known of a cluster whether it needs a person, and picks the first reason. */
export function judgeCluster<Item extends { readonly status: Status }>(items: readonly Item[]): Verdict<Item> {
  const find = (...wanted: readonly Status[]) => items.find(({ status }) => wanted.includes(status));
  const need = items.find(({ status }) => needsPerson(statuses[status]) && !find(...(answers[status] ?? [])));
  if (need) return { kind: "needs-you", reason: need };

  const doubt = find("unknown");
  if (doubt) return { kind: "unknown", reason: doubt };

  const decision = find("aborted", "locked", "trial");
  return decision ? { kind: "decided", reason: decision } : { kind: "fine" };
}
