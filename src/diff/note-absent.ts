/** Notes in a live diff which workers a sync does without. */

import type { OptionalWorkers } from "../desired/cluster/optional-workers.ts";
import type { NodeDiff } from "./node-diff.ts";

/** The code of the note on a worker that a sync may leave out. */
export const absentCode = "node_absent";

/** Adds a note to a worker that is excluded, may be off, or waits for its first config. */
export function noteAbsent(diff: NodeDiff, { excluded, mayBeOff }: OptionalWorkers): NodeDiff {
  if (diff.kind === "invalid" || diff.node.role !== "worker") return diff;

  const { name } = diff.node;
  const problem = diff.kind === "unreachable" ? diff.problem.kind : undefined;
  const noted = (message: string): NodeDiff => ({
    ...diff,
    notes: [...diff.notes, { code: absentCode, severity: "info", message }],
  });

  if (excluded.includes(name)) return noted("A sync leaves this worker out: it is in `operations.exclude`");
  if (problem === "maintenance") return noted("A sync leaves a new worker out until `join` has added it");
  const isSilent = problem === "unreachable" || problem === "timeout";
  if (!isSilent || !mayBeOff.includes(name)) return diff;
  return noted("A sync leaves this worker out while it is off: it is in `operations.mayBeOff`");
}
