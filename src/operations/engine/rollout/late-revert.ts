/**
 * Handles *late reverts*, of nodes that were already verified. Other nodes may have the change by then, so fewer
 * changes are safe to revert.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { valuesAt } from "../../../diff/dangers/watched-value.ts";
import { runsSystem } from "../../../diff/install-record.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { minorsBetween } from "../../../talos/images/talos-version.ts";
import type { Execution } from "../../execution/execution.ts";
import type { WaitContext } from "../../execution/node-task.ts";
import { lastingRisks, risksAfterBoot } from "../../rules/can-revert.ts";
import { isOwnConfig } from "../../rules/own-config.ts";
import { bootedSystem, parseBootedSystem } from "../../state/booted-system.ts";
import { mayHaveRebooted } from "../../state/node-attempt.ts";
import { type NodeRecord, shortHash } from "../../state/operation-record.ts";
import { withReconnect } from "../reconnect.ts";
import { readLive } from "./baseline.ts";
import { findPreviousConfig } from "./previous-config.ts";
import type { Restoration } from "./restore-node.ts";

/** Returns the data for reverting a newly verified change later, or undefined if a late revert wouldn't be safe. */
export async function readRevertible(context: WaitContext, execution: Execution): Promise<NodeRecord["revertible"]> {
  const { node, before } = context;
  const entry = execution.journal.entry(node.name);
  // The plan doesn't cover the revert of a change that another operation has made.
  if (!entry?.attempt?.hasChanged || before?.config === undefined) return undefined;

  // A dangerous change can't run without its consent, so the consents show which risks the change may have.
  const risks = mayHaveRebooted(entry) ? [...lastingRisks, ...risksAfterBoot] : lastingRisks;
  if (execution.intent.consents.allow?.some((name) => risks.includes(name))) return undefined;

  const live = await readLiveWithReconnect(node, execution);
  if (live === undefined) return undefined;

  // If the previous config is lost, only the Talos versions can be compared.
  const config = findPreviousConfig(node.name, live, execution) ?? live.config;
  const previous = { ...live, version: parseBootedSystem(before.system).version, config };
  if (mayUpgradeEtcd(node, previous, live)) return undefined;

  const { image, system, symptoms, passedChecks, keptUntilReboot } = before;
  const shortBaseline = { config: shortHash(before.config), image, system, symptoms, passedChecks, keptUntilReboot };
  return { before: shortBaseline, system: bootedSystem(live), hasRebooted: mayHaveRebooted(entry) };
}

/**
 * Records the start of a late revert in the journal, and returns whether the revert is possible.
 *
 * A revert is impossible if the node is unreachable or was changed manually, perhaps as a repair, or if only its config
 * has changed and the previous one is lost. The node then keeps the change, and the revert is never attempted again.
 */
export async function beginLateRevert(
  node: Node,
  { cause, failure }: Pick<Restoration, "cause" | "failure">,
  execution: Execution,
): Promise<boolean> {
  const { journal, previousStates } = execution;
  const entry = journal.entry(node.name);
  // Prefer the complete baseline in memory to the shortened one that `readRevertible` made for the journal.
  const before = previousStates.get(node.name)?.before ?? entry?.revertible?.before;
  // An upgrade can be rolled back even without the previous config.
  const canRestore = (live: LiveNode) =>
    !runsSystem(live, parseBootedSystem(before?.system)) ||
    findPreviousConfig(node.name, live, execution) !== undefined;

  const live = await readLiveWithReconnect(node, execution);
  const isPossible = live !== undefined && isUntouched(live, entry) && canRestore(live);
  journal.note(node.name, isPossible ? { kind: "revert", cause, failure, before } : { kind: "keep" });
  return isPossible;
}

/** Checks that the node's config and Talos system haven't changed since verification. */
function isUntouched(live: LiveNode, entry: NodeRecord | undefined): boolean {
  const { revertible, sentConfigs = [] } = entry ?? {};
  const hasStagedOrTryConfig = live.persistentConfig !== undefined;
  if (revertible === undefined || hasStagedOrTryConfig) return false;

  const verifiedHash = sentConfigs.at(-1) ?? revertible.before.config;
  return runsSystem(live, parseBootedSystem(revertible.system)) && isOwnConfig(live.config, [], verifiedHash);
}

/**
 * Reads a node's configs, or returns undefined if the node is unreachable.
 * Retries after a lost connection, because an unreadable node permanently loses its chance of a revert.
 */
function readLiveWithReconnect(node: Node, execution: Execution): Promise<LiveNode | undefined> {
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
