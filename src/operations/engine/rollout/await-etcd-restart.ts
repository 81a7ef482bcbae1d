/** Keeps a revert that restarts an etcd member from costing the quorum. */

import { restartsEtcd } from "../../../diff/forecast-etcd-restart.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { changesNetwork } from "../../../diff/network-changes.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { gateEtcdLoss } from "../../../health/gates/gate-etcd-loss.ts";
import type { ClusterObservation, ObservedNode } from "../../../health/observation.ts";
import { requirePassed } from "../../execution/await-gates.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeContext } from "../../execution/node-task.ts";
import { pollCluster } from "../../execution/poll-cluster.ts";
import { toGateResult } from "../../rules/evaluate-gates.ts";
import { isUndoing } from "../../state/operation-record.ts";
import { compareWithLive } from "./forecast-revert.ts";

/**
 * Returns once the previous config can be activated without etcd losing its quorum.
 *
 * For example, m01 is down when a new etcd flag has to be reverted on m02. The previous config is only staged on m02,
 * which also stops Talos from restoring it when try mode ends. A network change never waits, as it may cut the node off.
 * @throws UserError `waiting` if the quorum still depends on the node after `seconds`
 */
export async function awaitEtcdRestart(
  context: NodeContext,
  { live, config, seconds }: { readonly live: LiveNode; readonly config: Uint8Array; readonly seconds: number },
  execution: Execution,
): Promise<void> {
  const { node, task, ports, signal } = context;
  if (node.role !== "controlplane") return;

  const { documents, desired } = compareWithLive(node, live, config);
  if (changesNetwork(documents) || !restartsEtcd(documents, { ...live, role: node.role, desired })) return;

  // Without a quorum, there is none to lose, and the revert may be what brings it back.
  const findErrors = ({ nodes }: ClusterObservation): readonly GateFinding[] =>
    gateEtcdLoss(
      nodes.map((one) => (one.node.name === node.name ? one : asLostIfReverting(one, execution))),
      task.intent,
      execution.intent,
    ).filter((finding) => finding.code === "etcd_quorum" && finding.node === node.name);
  const observe = () => execution.observer.around([node]);
  let errors = findErrors(await observe());
  if (errors.length === 0) return;

  await context.write({ step: "revert", config }, async (detail) => {
    detail("to its previous config, on disk only");
    await ports.nodeControl.apply(node, { config, mode: "staged" }, { signal });
  });
  await context.step("check", async (detail) => {
    const attempt = async (observation: ClusterObservation) => {
      errors = findErrors(observation);
      if (errors[0]) detail(`waiting: ${errors[0].message}`);
      return errors.length === 0 ? true : undefined;
    };
    if (seconds > 0) await pollCluster(attempt, execution, { seconds, observe });
    requirePassed(toGateResult(errors));
  });
}

/** A failed node's member can look healthy just before its own revert restarts it, so it only counts afterward. */
function asLostIfReverting(observed: ObservedNode, { journal, underWay }: Execution): ObservedNode {
  const { node } = observed;
  const entry = journal.entry(node.name);
  if (!underWay.has(node.name) || entry?.phase.kind !== "reverting" || isUndoing(entry)) return observed;
  return { node, reading: { kind: "problem", problem: { kind: "unreachable", message: "is being rolled back" } } };
}
