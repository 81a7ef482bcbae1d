/** A change that failed on one node may be right for the others. A sync that leaves the change in place accepts it. */

import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { describeBadChanges } from "../../state/bad-changes.ts";
import type { ExecutablePlan, LockReading } from "../planning/executable-plan.ts";

const hint =
  "The repository also contains that change. After this sync, `status` and `health` no longer report the node.";

/** Warns about nodes that still have a failed change and that the sync leaves unchanged. Never blocks the sync. */
export function gateBadChanges({ prepared }: ExecutablePlan, lock: LockReading): readonly GateFinding[] {
  if (prepared.command.name !== "sync" || lock.kind === "unreadable" || lock.badChanges === undefined) return [];

  const idle = new Set(prepared.nodes.filter(({ unchanged }) => unchanged).map(({ node }) => node.name));
  const nodes = new Map(prepared.configs.filter(({ name }) => idle.has(name)).map(({ name, live }) => [name, live]));
  return describeBadChanges(lock.badChanges, nodes, prepared.observation)
    .map(asWarning)
    .map((finding) => (finding.code === "node_keeps_bad_change" ? { ...finding, hint } : finding));
}
