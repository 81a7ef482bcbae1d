/** Marks the workers in a live diff that a sync would skip. */

import type { OptionalWorkers } from "../desired/cluster/optional-workers.ts";
import type { NodeDiff } from "./node-diff.ts";

/** The code of the note on a worker that a sync may skip. */
export const absentCode = "node_absent";

/** The code of the note with the next step for a node in maintenance mode. */
export const unconfiguredCode = "node_unconfigured";

/** Adds a note to a worker that is excluded, may be off, or is new and waits for its first config. */
export function noteAbsent(diff: NodeDiff, { excluded, mayBeOff }: OptionalWorkers, { isNew = false } = {}): NodeDiff {
  if (diff.kind === "invalid" || diff.node.role !== "worker") return diff;

  const { name } = diff.node;
  const problem = diff.kind === "unreachable" ? diff.problem.kind : undefined;
  const withNote = (message: string): NodeDiff => ({
    ...diff,
    notes: [...diff.notes, { code: absentCode, severity: "info", message }],
  });

  if (excluded.includes(name)) return withNote("Sync skips this worker: it is in `operations.exclude`");
  if (isNew) return withNote("Sync skips this worker until it has joined the cluster");
  const isUnreachable = problem === "unreachable" || problem === "timeout";
  if (!isUnreachable || !mayBeOff.includes(name)) return diff;
  return withNote("Sync skips this worker while it is offline: it is in `operations.mayBeOff`");
}
