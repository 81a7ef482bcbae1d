/** A node can fail after it was done. By then other nodes have the change too, so less can be undone. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { valuesAt } from "../../../diff/dangers/watched-value.ts";
import { runsSystem } from "../../../diff/install-record.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { minorsBetween } from "../../../health/gates/gate-versions.ts";
import type { ConsentName } from "../../../shared/consents.ts";
import type { Execution } from "../../execution/execution.ts";
import { factsOf, type NodeContext } from "../../execution/node-task.ts";
import { hasRebootedFor } from "../../state/operation-record.ts";

/** Once such a change is in use, undoing it is as dangerous as making it. */
const lastingRisks: readonly ConsentName[] = ["disks", "identity", "keys", "kubernetes-version"];
/** A node that has booted with such a change may have stored it, such as in the addresses of its pods. */
const risksAfterBoot: readonly ConsentName[] = ["control-plane", "network"];

/** Keeps the way back from a verified change in memory, if it will stay safe. */
export async function keepLateRevert(context: NodeContext, { journal, intent, waysBack }: Execution): Promise<void> {
  const { node, task, before } = context;
  const way = waysBack.get(node.name);
  const risks = hasRebootedFor(journal.entry(node.name)) ? [...lastingRisks, ...risksAfterBoot] : lastingRisks;
  const isLasting = intent.consents.allow?.some((name) => risks.includes(name));
  if (way?.task !== task || way.config === undefined || before?.config === undefined || isLasting) return;

  const to = await readOnce(context);
  if (to === undefined) return;

  const from = { ...to, version: factsOf(node, context.reading).version, config: way.config };
  const { steps = [] } = journal.entry(node.name) ?? {};
  waysBack.set(node.name, { ...way, late: { before, steps, from, to } });
}

/** Opens a verified change in the journal again, if it is still safe to undo. Either way, there is no second chance. */
export async function reopenChange(node: Node, execution: Execution): Promise<boolean> {
  const { journal, waysBack } = execution;
  const way = waysBack.get(node.name);
  if (way?.late === undefined) return false;

  const { from, to, before, steps } = way.late;
  waysBack.set(node.name, { ...way, late: undefined });
  if (mayUpgradeEtcd(node, from, to) || !isUntouched(to, await readOnce({ ...execution, node }))) return false;

  // The journal has dropped the baseline, and after a round also the steps.
  journal.note(node.name, { phase: { kind: "changing", before }, steps });
  return true;
}

async function readOnce({
  node,
  ports,
  signal,
}: Pick<NodeContext, "node" | "ports" | "signal">): Promise<LiveNode | undefined> {
  const reading = await ports.liveNodes.read(node, { signal });
  return reading.kind === "read" ? reading.live : undefined;
}

/**
 * Checks whether the change may have given the node another etcd version.
 *
 * When all members run a newer etcd, it converts its data, which the older one can't read.
 */
function mayUpgradeEtcd(node: Node, from: LiveNode, to: LiveNode): boolean {
  if (node.role !== "controlplane") return false;

  const imageOf = (live: LiveNode) => valuesAt(parseLiveConfig(node, live).config, "cluster.etcd.image")[0]?.text;
  return minorsBetween(from.version, to.version) !== 0 || imageOf(from) !== imageOf(to);
}

/** Checks that the node is still as the change left it. Someone may be repairing the node by hand. */
function isUntouched(afterChange: LiveNode, now: LiveNode | undefined): boolean {
  if (now === undefined || now.persistentConfig !== undefined) return false;
  return runsSystem(now, afterChange) && Buffer.compare(afterChange.config, now.config) === 0;
}
