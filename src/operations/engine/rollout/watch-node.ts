import type { Execution } from "../../execution/execution.ts";
import type { NodeView } from "../../execution/node-task.ts";
import { UnhealthyNodeError } from "../../execution/unhealthy-node.ts";
import { describeLate } from "../../rules/changed-nodes.ts";
import { baselineOf, openChangeOf } from "../../state/operation-record.ts";
import { watchChange } from "../../steps/verify-abilities.ts";
import { watchLeaders } from "../../steps/verify-leader.ts";
import { readFailureLog, waitUntilStable } from "../../steps/verify-node.ts";
import { readBoot } from "./baseline.ts";
import type { Achievement } from "./change-node.ts";

/**
 * Waits until a changed node is stable: again, or for the first time after an interruption. It changes no node.
 *
 * @param hasTask the rollout still has work for the node
 * @throws UnhealthyNodeError `node_failed`
 */
export async function watchNode(
  { node, reading, observation }: NodeView,
  hasTask: boolean,
  execution: Execution,
): Promise<Achievement> {
  const { journal, progress, cluster, intent, observer } = execution;
  const entry = journal.entry(node.name);
  const before = baselineOf(entry);
  const expectsKubernetes = observation.kubernetes.kind === "read" || !intent.consents.withoutLock;
  const expectedName = reading.kind === "read" ? reading.facts.kubernetesName : node.name;
  const kubernetesName = expectsKubernetes ? expectedName : undefined;
  const watch = { ...execution, node, before, kubernetesName, limits: cluster.operations };
  const probes = {
    findLosses: watchChange(node, before, execution),
    findNonLeaders: watchLeaders(node, openChangeOf(entry)?.before, execution),
  };

  try {
    await progress.step(undefined, "check", (detail) =>
      waitUntilStable(watch, (text) => detail(`${node.name}: ${text}`), probes),
    );
  } catch (error) {
    if (!(error instanceof UnhealthyNodeError)) throw error;
    const { symptoms, hint, limit } = error;
    const log = await readFailureLog(watch, symptoms);
    throw new UnhealthyNodeError(describeLate(node.name, symptoms[0]?.text), {
      code: "node_failed",
      hint,
      limit,
      log,
      node,
      symptoms,
    });
  } finally {
    observer.noteChange(node);
  }

  const { id: verifiedBoot, time } = await readBoot(node, execution);
  return () => {
    const hasRestarted = openChangeOf(entry) === undefined && (entry?.verifiedBoot ?? verifiedBoot) !== verifiedBoot;
    if (hasRestarted && verifiedBoot !== undefined) journal.noteRestart(node.name, time);
    journal.note(node.name, { verified: true, verifiedBoot });

    if (openChangeOf(entry) === undefined || before === undefined) return;
    journal.note(node.name, { phase: hasTask ? { kind: "pending" } : { kind: "stable", before } });
  };
}
