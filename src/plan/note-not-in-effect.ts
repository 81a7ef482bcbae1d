/** Detects configs that were applied to a node, but haven't taken effect. */
import pMap from "p-map";
import type { Redactor } from "../diff/redaction/create-redactor.ts";
import { describeMismatches } from "../health/effects/describe-mismatches.ts";
import type { Abortable } from "../health/probes.ts";
import { effectNames } from "../talos/changes/effect-table.ts";
import type { Compared } from "./open-revision.ts";
import type { PlanAccess } from "./plan-request.ts";

/** Adds a warning to each node whose active config isn't in effect. */
export async function noteNotInEffect(
  compared: readonly Compared[],
  { effects: nodes, liveNodes }: PlanAccess,
  redactor: Redactor,
  { signal }: Abortable,
): Promise<readonly Compared[]> {
  if (nodes === undefined) return compared;

  const note = async ({ diff, configs }: Compared): Promise<Compared> => {
    if (diff.kind !== "changed" && diff.kind !== "unchanged") return { diff, configs };

    const observed = { node: diff.node, reading: await nodes.observe(diff.node, { signal }) };
    const mismatches = await describeMismatches([observed], effectNames, { nodes, liveNodes, redactor, signal });
    const notes = mismatches.map(({ finding: { code, severity, message, evidence, hint } }) => ({
      code,
      severity,
      message: [message, ...evidence].join(". "),
      hint,
    }));
    return { diff: { ...diff, notes: [...diff.notes, ...notes] }, configs };
  };
  return pMap(compared, note, { concurrency: 8, signal });
}
