/**
 * Decides what the nightly comparison has to report. One incident is one alarm, so it leaves out what a reported
 * failure or a sync that starts by itself explains, and nothing else.
 *
 * Say that an upgrade has lost talos-m01, and its owner was told. That explains why talos-m01 is silent, and why the
 * other nodes have the old version. It explains neither a sysctl that someone has set on talos-m02, nor a silent talos-m03.
 */

import { recordedCommand } from "../../operations/continue-operation.ts";
import type { Conflict } from "../../operations/rules/last-applied.ts";
import { definitionOf } from "../../operations/table.ts";
import { listUnsettled, type PendingOperation, type PendingPush } from "../../report/sync-state.ts";

/** Nodes, by name. */
export interface Deviations {
  /** They don't run what Git says. */
  readonly differing: readonly string[];
  /** They don't answer, and the settings don't excuse that. */
  readonly silent: readonly string[];
}

export interface Explanations {
  readonly push?: PendingPush;
  readonly operation?: PendingOperation;
  /** The differences that no sync removes by itself. */
  readonly conflicts: readonly Conflict[];
}

/** Returns the deviations that are news. */
export function findUnexplained(
  { differing, silent }: Deviations,
  { push, operation, conflicts }: Explanations,
): Deviations {
  const record = operation?.state === "ended" ? undefined : operation?.record;
  const unsettled = record ? listUnsettled(record) : [];
  const appliesGit = record && definitionOf(recordedCommand(record)).traits.setsParts;
  const planned = appliesGit ? record.nodes.map(({ name }) => name) : [];

  const isExplained = (name: string) => {
    const causes = conflicts.flatMap(({ node, cause }) => (node === name ? cause : []));
    if (causes.includes("by_hand")) return false;
    // A command on a pull request applies values that the default branch doesn't have.
    if (causes.includes("not_from_git")) return planned.includes(name) && record?.approval?.kind === "command";
    return planned.includes(name) || push?.state === "failed" || (push?.state === "waits" && causes.length === 0);
  };
  return {
    differing: differing.filter((name) => !isExplained(name)),
    silent: silent.filter((name) => !unsettled.includes(name)),
  };
}
