/** Decides what the checks mean for an operation that takes over from an unfinished one. */

import type { Cluster } from "../../../desired/cluster/cluster.ts";
import { normaliseDocument } from "../../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { canonicalText } from "../../../diff/compare-trees.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import { runsSystem } from "../../../diff/install-record.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { parseImageReference } from "../../../talos/images/image-reference.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import { parseBootedSystem } from "../../execution/node-task.ts";
import {
  baselineOf,
  hasStarted,
  isSameHash,
  type NodeRecord,
  type OperationRecord,
  shortHash,
} from "../../state/operation-record.ts";
import { changedNodes } from "./compare-digests.ts";
import type { ExecutablePlan } from "./executable-plan.ts";

/**
 * Returns the `knownFailures` of the unfinished operation, if its last changes may have broken a check.
 *
 * For example, a sysctl on m01 makes Ceph unhealthy, and the sync pauses. A new sync would find Ceph unhealthy at its
 * start, take that for an old problem, and give the sysctl to m02. With the inherited failures, Ceph counts as worse.
 *
 * A change with a reboot can't spread in that way, because it waits for every failing check. So after such a change,
 * the failures are inherited only if a check has `onFailure: revert`, which needs them to blame the change.
 */
export function inheritFailures(
  found: OperationRecord | undefined,
  { checks }: Cluster,
): readonly string[] | undefined {
  const suspects = found?.nodes.filter(baselineOf) ?? [];
  const canBlame = checks.some(({ onFailure }) => onFailure === "revert");
  return suspects.some((entry) => canBlame || !hasStarted(entry, "cordon")) ? found?.knownFailures : undefined;
}

/**
 * Names the nodes on which the plan takes back the change of the unfinished operation. They don't wait for the checks.
 *
 * For example, a sync has changed m01 and m02. Ceph has been unhealthy since m02, and may stay so until the change is
 * gone.
 * - m02 is a suspect, because the checks have never passed with its change. Any other config without a reboot counts,
 *   because it may be the fix. Work with a reboot counts only if m02 gets back its old config or its old Talos.
 * - m01 counts only if it gets back its old config without a reboot.
 */
export function findUndone(
  { intent, prepared }: ExecutablePlan,
  found: OperationRecord | undefined,
): readonly string[] {
  if (intent.repairs === undefined || found === undefined || prepared.taskKinds?.includes("kubernetes")) return [];

  const changed = changedNodes(found.nodes);
  const entries = new Map(found.nodes.map((entry) => [entry.name, entry]));
  const getsOldConfig = matchOldConfigs(prepared, found);

  const isUndo = (planned: NodeIntent) => {
    const { name } = planned.node;
    const part = `desired/${name}`;
    // The unfinished operation may have been the undo itself.
    if (isSameHash(found.digestParts[part], prepared.digest.parts[part])) return found.undone?.includes(name) === true;

    const isSuspect = baselineOf(entries.get(name)) !== undefined;
    if (!planned.disrupts) return isSuspect || (changed.has(name) && getsOldConfig(name));
    return isSuspect && (planned.target?.image ? getsOldTalos(planned, entries.get(name)) : getsOldConfig(name));
  };
  return intent.nodes.filter(isUndo).map(({ node }) => node.name);
}

/** Checks whether the plan gives a node back the Talos that its unverified change has replaced, or else the config. */
export function takesBack(entry: NodeRecord, { intent, prepared }: ExecutablePlan, found: OperationRecord): boolean {
  const planned = intent.nodes.find(({ node }) => node.name === entry.name);
  const reading = prepared.observation.nodes.find(({ node }) => node.name === entry.name)?.reading;
  if (planned === undefined || reading?.kind !== "read") return false;

  const runsOldTalos = runsSystem(reading.facts, parseBootedSystem(baselineOf(entry)?.system));
  if (runsOldTalos) return matchOldConfigs(prepared, found)(entry.name);
  return prepared.command.name === "rollback" || getsOldTalos(planned, entry);
}

/** Returns a check for the nodes whose desired config is one that the unfinished operation has replaced. */
function matchOldConfigs(prepared: ExecutablePlan["prepared"], found: OperationRecord): (name: string) => boolean {
  const configs = new Map(prepared.configs.map(({ name, desired }) => [name, desired?.config]));
  return (name) => {
    const config = configs.get(name);
    return config !== undefined && found.oldConfigs?.includes(hashConfig(name, config)) === true;
  };
}

function getsOldTalos({ target }: NodeIntent, entry: NodeRecord | undefined): boolean {
  const { version, schematicId } = parseBootedSystem(baselineOf(entry)?.system);
  return (
    parseImageReference(target?.image ?? "")?.tag === version && (target?.schematicId ?? schematicId) === schematicId
  );
}

/** The journal keeps this many old configs, and so stays small. Taking back more of them needs consent. */
const maxOldConfigs = 200;

/** Hashes the configs that the unfinished operation has replaced, and those that the plan replaces. */
export function listOldConfigs({ intent, prepared }: ExecutablePlan, found: OperationRecord | undefined): string[] {
  const lives = new Map(prepared.configs.map(({ name, live }) => [name, live]));
  const own = intent.nodes.slice(0, maxOldConfigs).flatMap(({ node }) => {
    const live = intent.repairs === undefined ? undefined : lives.get(node.name);
    return live === undefined ? [] : [hashConfig(node.name, parseLiveConfig(node, live).config)];
  });
  return [...new Set([...(found?.oldConfigs ?? []), ...own])].slice(0, maxOldConfigs);
}

/**
 * Hashes what a config means, because another tool may have written the old one.
 *
 * It covers all secrets at once, as the hash of a live config does. So it confirms no guess at one of them.
 */
function hashConfig(name: string, { documents }: MachineConfig): string {
  const texts = documents.map((document) => canonicalText(normaliseDocument(document)));
  return shortHash(sha256([name, ...texts.sort()].join("\n")));
}
