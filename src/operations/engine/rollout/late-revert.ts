/** Reverts a node that fails after it was done. By then other nodes have the change too, so less can be undone. */
import type { Node } from "../../../cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { valuesAt } from "../../../diff/dangers/watched-value.ts";
import { isSameSystem } from "../../../diff/install-record.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { minorsBetween } from "../../../health/gates/gate-versions.ts";
import type { ConsentName } from "../../../shared/consents.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { factsOf, type NodeContext } from "../../execution/node-task.ts";
import { revertNode, shouldRevert } from "./revert-node.ts";

/** Once such a change is in use, undoing it on one node is as dangerous as making it. */
const lastingRisks: readonly ConsentName[] = [
  "control-plane",
  "disks",
  "identity",
  "keys",
  "kubernetes-version",
  "network",
];

/**
 * Keeps the way back from a verified change in memory, if it will stay safe.
 *
 * @param previous the config before it
 */
export async function keepLateRevert(context: NodeContext, previous: Uint8Array, execution: Execution): Promise<void> {
  const { node, task, before } = context;
  const { journal, intent, lateReverts } = execution;
  const afterChange = await readOnce(context);
  if (afterChange === undefined || intent.consents.allow?.some((name) => lastingRisks.includes(name))) return;

  const { version } = factsOf(node, context.reading);
  const { steps = [] } = journal.entry(node.name) ?? {};

  lateReverts.set(node.name, async (failure) => {
    if (mayUpgradeEtcd(node, { ...afterChange, version, config: previous }, afterChange)) return failure;
    if (!isUntouched(afterChange, await readOnce(context))) return failure;
    if (!(await shouldRevert(context, failure.symptoms, execution))) return failure;

    // The journal has dropped the baseline, and after a round also the steps.
    journal.note(node.name, { before, steps, verified: false });
    const revert = { task, failure: failure.message, previous, log: failure.log };
    const { message, code, hint, log } = await revertNode(revert, execution);
    return new UserError(message, { code, hint, log, cause: failure });
  });
}

async function readOnce({ node, ports, signal }: NodeContext): Promise<LiveNode | undefined> {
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
  return isSameSystem(afterChange, now) && Buffer.compare(afterChange.config, now.config) === 0;
}
