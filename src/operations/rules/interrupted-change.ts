/**
 * Distinguishes an unfinished operation's own changes on a node from later manual changes.
 *
 * For example, a run is interrupted while it raises a sysctl from 10 to 20, and m01 now has 10. If the config never
 * arrived, or try mode expired, the operation continues. But if m01 has saved a config since, a user restored the 10.
 */

import type { NodeConfigs } from "../../diff/digest-plan.ts";
import type { LiveNode } from "../../diff/live-nodes.ts";
import type { ClusterObservation, NodeFacts } from "../../health/observation.ts";
import { parseBootedSystem } from "../state/booted-system.ts";
import { hasSentConfig, mayHaveRebooted, wasTouched } from "../state/node-attempt.ts";
import { isDone, type NodeRecord, type OperationRecord } from "../state/operation-record.ts";
import { isOwnConfig } from "./own-config.ts";

/**
 * How to interpret a node's value that differs from the operation's target:
 * - `own`: the value is attributed to the operation, such as an intermediate version or a reverted one.
 * - `arrived`: the node did receive the target, so the value is a later manual change.
 * - `unknown`: the target may never have arrived, or the operation may have reverted it.
 */
export type Delivery = "own" | "arrived" | "unknown";

/** The deliveries by name, for each node that the operation wrote to. `system` is the Talos version and schematic. */
export type Deliveries = ReadonlyMap<string, Readonly<Record<"config" | "system", Delivery>>>;

/** Compares a journal with the live nodes, to find out which nodes have received the operation's change. */
export function findDeliveries(
  journal: OperationRecord | undefined,
  configs: readonly NodeConfigs[],
  observation?: ClusterObservation,
): Deliveries {
  const deliveries = configs.flatMap(({ name, live }) => {
    const entry = journal?.nodes.find((node) => node.name === name);
    if (!journal || !live || !entry || !wasTouched(entry)) return [];

    const reading = observation?.nodes.find(({ node }) => node.name === name)?.reading;
    const lastSave = reading?.kind === "read" ? reading.facts.lastSave : undefined;
    const delivery = {
      config: configDeliveryOf(entry, { ...live, lastSave }, journal),
      system: systemDeliveryOf(entry, live, journal),
    };
    return [[name, delivery] as const];
  });
  return new Map(deliveries);
}

/** Checks whether the node received the operation's latest config, and a user has replaced that config since. */
export function wasReplacedManually(
  entry: NodeRecord,
  live: LiveNode & Pick<NodeFacts, "lastSave">,
  journal: OperationRecord,
): boolean {
  const withLatestConfigOnly = { ...entry, sentConfigs: entry.sentConfigs.slice(-1) };
  return hasSentConfig(entry) && configDeliveryOf(withLatestConfigOnly, live, journal) === "arrived";
}

/** Returns a node's `sentConfigs` for a resumed run, without the last config if it was recorded but never arrived. */
export function listArrived(
  { name, phase, sentConfigs }: NodeRecord,
  configs: readonly NodeConfigs[],
): NodeRecord["sentConfigs"] {
  const live = configs.find((node) => node.name === name)?.live;
  if (phase.kind !== "changing" || live === undefined) return sentConfigs;
  return hasOneOf(sentConfigs.slice(-1), live) ? sentConfigs : sentConfigs.slice(0, -1);
}

/** Checks whether the node's active config, or the config on its disk, has one of the hashes. */
function hasOneOf(hashes: readonly string[], { config, persistentConfig = config }: LiveNode): boolean {
  return isOwnConfig(config, hashes) || isOwnConfig(persistentConfig, hashes);
}

function configDeliveryOf(
  entry: NodeRecord,
  { lastSave, ...live }: LiveNode & Pick<NodeFacts, "lastSave">,
  journal: OperationRecord,
): Delivery {
  const { sentConfigs, phase } = entry;
  const isUnfinished = phase.kind === "changing" || mayBeReverted(entry, journal);
  // During a change or a revert, the node can have any config that we sent. Afterward, only the latest is ours.
  if (hasOneOf(isUnfinished ? sentConfigs : sentConfigs.slice(-1), live)) return "own";

  const wasSent = sentConfigs.length > 0 || hasSentConfig(entry);
  if (!wasSent || mayBeReverted(entry, journal)) return "unknown";
  if (!isUnfinished) return "arrived";

  // Try mode saves nothing, so its expiry can't explain a newly saved config that isn't ours.
  const hasSavedSinceStart = lastSave !== undefined && lastSave !== entry.attempt?.start?.lastSave;
  return hasSavedSinceStart ? "arrived" : "unknown";
}

/**
 * Returns the delivery of a Talos upgrade.
 * If an unfinished node runs its old system, Talos may have rolled it back. That is a failure, and not a manual change.
 */
function systemDeliveryOf(entry: NodeRecord, { version, schematicId }: LiveNode, journal: OperationRecord): Delivery {
  if (mayBeReverted(entry, journal)) return "own";

  const old = parseBootedSystem(entry.attempt?.start?.system);
  const runsOldSystem = old.version === version && old.schematicId === schematicId;
  const wasUpgraded = isDone(entry) && entry.attempt?.image !== undefined && mayHaveRebooted(entry);
  if (wasUpgraded && runsOldSystem) return "arrived";

  // `attempt` only covers the current round. If no remaining round installs Talos, all upgrades are complete.
  const areUpgradesOver = journal.rounds?.every(({ kind }) => kind === "config" || kind === "kubernetes");
  return areUpgradesOver ? "arrived" : "own";
}

/** Checks whether the operation itself may have reverted its change. */
function mayBeReverted(entry: NodeRecord, { carryover }: OperationRecord): boolean {
  const { kind } = entry.phase;
  return (
    kind === "failed" ||
    kind === "reverting" ||
    (!isDone(entry) && carryover.inconclusiveAttempts.some(({ node }) => node === entry.name))
  );
}
