/** Records which nodes still have a change that failed. This record outlives the operation's journal. */

import pMap from "p-map";
import { sha256 } from "../../diff/digest-plan.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { bugOf, type Execution, type ExecutionResult } from "../execution/execution.ts";
import { retryKubernetes } from "../execution/poll.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import { type AffectedNode, type BadChange, hashState, listAffectedNodes, withoutNodes } from "../state/bad-changes.ts";
import { baselineOf, namesWithFault } from "../state/operation-record.ts";
import { pendingReboot } from "../state/pending-reboot.ts";
import type { OperationPlan } from "./planning/operation-spec.ts";

const concurrency = 8;

/**
 * Records the nodes that ended as `keeps-bad-change`, or whose revert only takes effect with a reboot. A successful
 * sync removes its nodes from the record instead. Never rejects.
 *
 * @returns `result`, with a note in its reason if the record couldn't be written
 */
export async function recordBadChanges(
  result: ExecutionResult,
  lock: ClusterLock,
  plan: OperationPlan,
  execution: Execution,
): Promise<ExecutionResult> {
  try {
    if (plan.command.name === "sync" && result.state === "succeeded") await forgetSynced(lock, plan, execution);
    else await addAffectedNodes(lock, execution);
    return result;
  } catch (error) {
    const note = "Failed to record which nodes still have the change, so `status` won't list them";
    const reason = result.reason && { ...result.reason, message: `${result.reason.message}. ${note}` };
    return { ...result, reason, bug: result.bug ?? bugOf(error, execution.signal) };
  }
}

/** Removes the synced nodes from the record. Doesn't retry, because reports already omit nodes that have changed. */
async function forgetSynced(lock: ClusterLock, plan: OperationPlan, execution: Execution): Promise<void> {
  const planned = new Set(plan.nodes.map(({ node }) => node.name));
  const { badChanges = [] } = await lock.read(execution);
  const awaitReboot = badChanges
    .flatMap(({ nodes }) => nodes.filter((node) => stillNeedsReboot(node, plan, execution)))
    .map(({ name }) => name);
  const synced = execution.journal
    .nodes()
    .filter(({ name }) => planned.has(name) && !awaitReboot.includes(name))
    .map(({ name }) => name);
  if (!listAffectedNodes(badChanges).some((name) => synced.includes(name))) return;

  await lock.saveBadChanges(withoutNodes(badChanges, synced), execution);
}

/** Checks whether a node's revert needed a reboot before the sync, and the sync hasn't applied that setting again. */
function stillNeedsReboot(node: AffectedNode, { observation }: OperationPlan, { journal }: Execution): boolean {
  const pending = pendingReboot(node, factsIn(observation, node.name));
  const applied = journal.entry(node.name)?.revertible?.before.keptUntilReboot;
  // The stored reason, which `findKeptChange` writes, is the only record of which kind of setting was kept.
  const hasReappliedSetting = pending?.reason === applied?.reason;
  return pending !== undefined && !hasReappliedSetting;
}

async function addAffectedNodes(lock: ClusterLock, execution: Execution): Promise<void> {
  const record = execution.journal.current();
  const awaitReboot = record.nodes.filter(({ phase }) => phase.kind === "reverting" && phase.before?.keptUntilReboot);
  const names = [...namesWithFault("keeps-bad-change", record), ...awaitReboot.map(({ name }) => name)];
  if (names.length === 0) return;

  const [failedOn = "another node"] = namesWithFault("failed", record);
  const change: BadChange = { operation: execution.id, failedOn, nodes: await readAffectedNodes(names, execution) };
  await retryKubernetes(async () => {
    const { badChanges = [] } = await lock.read(execution);
    await lock.saveBadChanges([...withoutNodes(badChanges, names), change], execution);
  }, execution);
}

function readAffectedNodes(
  names: readonly string[],
  { nodes, journal, ports, signal }: Execution,
): Promise<readonly AffectedNode[]> {
  return pMap(
    nodes.filter(({ name }) => names.includes(name)),
    async (node) => {
      const reading = await ports.liveNodes.read(node, { signal });
      const live = reading.kind === "read" ? reading.live : undefined;
      const kept = baselineOf(journal.entry(node.name))?.keptUntilReboot;
      // A reboot only helps if the previous config, whose hash is `kept.config`, is back on the node.
      const mayBeReverted = live === undefined || sha256(live.config) === kept?.config;
      const keptUntilReboot = mayBeReverted ? kept : undefined;
      return { name: node.name, nodeStateHash: live && hashState(live), keptUntilReboot };
    },
    { concurrency },
  );
}
