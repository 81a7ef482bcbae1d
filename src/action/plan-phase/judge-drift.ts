/**
 * Explains why nodes differ from Git, and decides what the nightly drift check reports. To notify only once per
 * incident, it omits differences that a user chose or already knows about, or that an automatic sync will fix.
 *
 * For example, talos-m01 didn't come back from an upgrade, and the owner was notified. That explains why talos-m01 is
 * unreachable and why the other nodes run the old version. It doesn't explain a sysctl that someone set on talos-m02,
 * or an unreachable talos-m03.
 *
 * A trial is an unmerged pull request that was applied to a node. A conflict is a difference that an automatic sync
 * doesn't overwrite, such as a trial or a manual change.
 */

import type { NodeConfigs } from "../../diff/digest-plan.ts";
import { type Comparison, compareStates } from "../../operations/on-merge/compare-states.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
import { findDeliveries } from "../../operations/rules/interrupted-change.ts";
import type { Conflict } from "../../operations/rules/last-applied.ts";
import { listUnsettled } from "../../operations/state/derive-progress.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { definitionOf } from "../../operations/table.ts";
import type { JournalContext } from "../../report/describe-journal.ts";
import { type Difference, type PendingOperation, pendingOperation, type SyncState } from "../../report/sync-state.ts";

export interface Explanations extends Pick<SyncState, "push" | "isAborted">, Pick<Comparison, "conflicts" | "changes"> {
  readonly operation?: PendingOperation;
  readonly failures?: Comparison["failures"];
  /** The nodes that differ only in the installer image of their configs. */
  readonly upgraded?: readonly string[];
  /** The unmerged pull requests that were applied to nodes, by number: `trial` if open, `abandoned` if closed. */
  readonly pulls: ReadonlyMap<number, "trial" | "abandoned">;
}

/** Compares the configs of a diff with the last applied state that is stored in the cluster. */
export function compareWithRecord(
  configs: readonly NodeConfigs[],
  state: SyncState,
  context: Omit<JournalContext, "isRunning">,
): Omit<Explanations, "pulls"> {
  const operation = pendingOperation(state, context);
  // Without `onMerge: sync`, the record of the nodes doesn't follow Git, so it can't tell drift from a pending merge.
  const areNodesStale = context.cluster.onMerge !== "sync";
  const applied = state.applied && areNodesStale ? { ...state.applied, nodes: {} } : state.applied;
  const { conflicts, failures, changes } = compareStates(
    { configs, deliveries: findDeliveries(operation?.record, configs) },
    applied,
  );
  return { ...state, operation, conflicts, failures, changes };
}

/** Lists the reasons for which these nodes differ. A node can have several. */
export function explainDifferences(nodes: readonly string[], explanations: Explanations): readonly Difference[] {
  const conflictsByNode = Map.groupBy(explanations.conflicts, ({ node }) => node);
  return nodes.flatMap((node) => {
    const conflicts = conflictsByNode.get(node) ?? [];
    const trials = conflicts.flatMap(({ trial }): readonly Difference[] => {
      const status = trial && explanations.pulls.get(trial.pullRequest);
      return status ? [{ node, status, trial }] : [];
    });

    // The trial of a pull request that has since been merged isn't in `pulls`, and so explains nothing.
    const areAllTrialsUnmerged = trials.length === conflicts.filter(({ trial }) => trial).length;
    const isOnlyTrial = explanations.changes.get(node) === "trial" && areAllTrialsUnmerged;
    return isOnlyTrial ? trials : [...trials, explainRest(node, conflicts, explanations)];
  });
}

/** Classifies a difference that no trial explains. `isNews` means that users should be notified. */
function explainRest(node: string, conflicts: readonly Conflict[], explanations: Explanations): Difference {
  const { push, isAborted } = explanations;
  const record = unfinishedOf(explanations);
  const appliesGit = record !== undefined && definitionOf(recordedCommand(record)).traits.setsParts !== undefined;
  const isPlanned = appliesGit && record.nodes.some(({ name }) => name === node);
  const isPlanApprovedByUser = isPlanned && ["command", "review"].includes(record?.approval?.kind ?? "");

  const isDrift = ({ cause, id }: Conflict) => {
    // A manual change is drift, unless the unfinished operation is going to overwrite it.
    if (cause === "by_hand") return !record?.overriddenManualChanges.includes(id);
    // So is a value that changed outside Git, such as a new secret, unless a user approved a plan that applies it.
    return cause === "not_from_git" && !isPlanApprovedByUser;
  };
  if (conflicts.some(isDrift)) return { node, status: "drifted", isNews: true };
  if (explanations.upgraded?.includes(node)) return { node, status: "upgraded", isNews: false };

  const syncsAutomatically = push?.state === "waits" && conflicts.length === 0;
  const isExplained = isPlanned || isAborted || push?.state === "failed" || syncsAutomatically;
  return { node, status: "behind", isNews: !isExplained };
}

/** Returns the unreachable nodes whose outage isn't explained by an unfinished operation. */
export function findUnexplainedOutages(nodes: readonly string[], explanations: Pick<Explanations, "operation">) {
  const record = unfinishedOf(explanations);
  const unsettled = record ? listUnsettled(record) : [];
  return nodes.filter((name) => !unsettled.includes(name));
}

function unfinishedOf({ operation }: Pick<Explanations, "operation">): OperationRecord | undefined {
  return operation?.state === "ended" ? undefined : operation?.record;
}
