/** A node can fail after it was done. By then other nodes have the change too, so less can be undone. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { valuesAt } from "../../../diff/dangers/watched-value.ts";
import { runsSystem } from "../../../diff/install-record.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import type { ConsentName } from "../../../shared/consents.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { minorsBetween } from "../../../talos/images/talos-version.ts";
import type { Execution } from "../../execution/execution.ts";
import type { WaitContext } from "../../execution/node-task.ts";
import { isOwnConfig } from "../../rules/own-config.ts";
import { bootedSystem, parseBootedSystem } from "../../state/booted-system.ts";
import { mayHaveRebooted } from "../../state/node-attempt.ts";
import { type NodeRecord, shortHash } from "../../state/operation-record.ts";
import { withReconnect } from "../resume.ts";
import { readLive } from "./baseline.ts";
import { findPreviousConfig } from "./previous-config.ts";
import type { Restoration } from "./restore-node.ts";

/** Once such a change is in use, undoing it is as dangerous as making it. */
const lastingRisks: readonly ConsentName[] = ["disks", "identity", "keys", "kubernetes-version"];
/** A node that has booted with such a change may have stored it, such as in the addresses of its pods. */
const risksAfterBoot: readonly ConsentName[] = ["control-plane", "network"];

/** Describes a change that has just been verified, if it will stay safe to take off. */
export async function readRevertible(context: WaitContext, execution: Execution): Promise<NodeRecord["revertible"]> {
  const { node, before } = context;
  const entry = execution.journal.entry(node.name);
  const risks = mayHaveRebooted(entry) ? [...lastingRisks, ...risksAfterBoot] : lastingRisks;
  const isLasting = execution.intent.consents.allow?.some((name) => risks.includes(name));
  // The plan doesn't cover the revert of a change that another operation has made.
  if (!entry?.attempt?.hasChanged || before?.config === undefined || isLasting) return undefined;

  const live = await readPatiently(node, execution);
  if (live === undefined) return undefined;

  const config = findPreviousConfig(node.name, live, execution) ?? live.config;
  if (mayUpgradeEtcd(node, { ...live, version: parseBootedSystem(before.system).version, config }, live))
    return undefined;

  const { image, system, symptoms, passedChecks, keptUntilReboot } = before;
  const small = { config: shortHash(before.config), image, system, symptoms, passedChecks, keptUntilReboot };
  return { before: small, system: bootedSystem(live), hasRebooted: mayHaveRebooted(entry) };
}

/**
 * Starts the revert of a verified change in the journal, if that is still possible. There is no second chance.
 *
 * It isn't possible if a person has touched the node, maybe to repair it, or if this run has nothing to put back.
 */
export async function beginLateRevert(
  node: Node,
  { cause, failure }: Pick<Restoration, "cause" | "failure">,
  execution: Execution,
): Promise<boolean> {
  const { journal, previousStates } = execution;
  const entry = journal.entry(node.name);
  const before = previousStates.get(node.name)?.before ?? entry?.revertible?.before;
  const canRestore = (live: LiveNode) =>
    !runsSystem(live, parseBootedSystem(before?.system)) ||
    findPreviousConfig(node.name, live, execution) !== undefined;

  const live = await readPatiently(node, execution);
  const isPossible = live !== undefined && isUntouched(live, entry) && canRestore(live);
  journal.note(node.name, isPossible ? { kind: "revert", cause, failure, before } : { kind: "keep" });
  return isPossible;
}

/** Checks that the node is still as the change has left it. */
function isUntouched(live: LiveNode, entry: NodeRecord | undefined): boolean {
  const { revertible, sentConfigs = [] } = entry ?? {};
  if (revertible === undefined || live.persistentConfig !== undefined) return false;

  const latest = sentConfigs.at(-1) ?? revertible.before.config;
  return runsSystem(live, parseBootedSystem(revertible.system)) && isOwnConfig(live.config, [], latest);
}

/** A node that can't be read keeps its change for good, so a lost connection must not decide that. */
function readPatiently(node: Node, execution: Execution): Promise<LiveNode | undefined> {
  return withReconnect(() => readLive({ ...execution, node }), execution).catch(ignoreUserError);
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
