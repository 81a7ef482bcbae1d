/**
 * Keeps a change that fails late from costing a second node.
 *
 * For example, a routing rule takes a node offline a minute after it was applied. By then, w1 is verified, and w2 has
 * the rule in try mode. w2 must lose the rule while it is still reachable, without waiting to find out why w1 is gone.
 */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { KubernetesReading, ObservedNode } from "../../health/observation.ts";
import { hasSentConfig, mayHaveRebooted } from "../state/node-attempt.ts";
import { isVerified, type NodeRecord, type OperationRecord, revertsWithoutReboot } from "../state/operation-record.ts";
import { isRevertOf, type RolloutJournal } from "./rollout-scope.ts";

/**
 * Checks for an *unconfirmed change*: a config that the node hasn't passed verification with, and that can be undone
 * without a reboot. It may be in try mode, active or staged.
 *
 * A repair or a revert doesn't count, because the node's previous config is the faulty one.
 */
export function hasUnconfirmedChange(
  entry: NodeRecord | undefined,
  journal: RolloutJournal,
  { autoRevert }: OperationSettings,
): boolean {
  if (entry?.phase.kind !== "changing" || !hasSentConfig(entry) || mayHaveRebooted(entry)) return false;

  const { before, revertsAt } = entry.phase;
  const wasHealthy = before?.config !== undefined && before.symptoms.length === 0;
  const isInTryMode = revertsAt !== undefined;
  return wasHealthy && !isRevertOf(entry.name, journal) && (isInTryMode || autoRevert);
}

/** Returns what is wrong with a verified node. An API outage says nothing about it, as the next node may cause one. */
export function findLateSymptom(observed: ObservedNode, kubernetes: KubernetesReading): Symptom | undefined {
  return findSymptoms(observed, kubernetes.kind === "read" ? kubernetes : undefined)[0];
}

/**
 * How long a verified node may be unhealthy before a change is undone on other nodes.
 * A call needs up to 12 seconds to fail over from an endpoint that the next change interrupts.
 */
export const graceSeconds = 15;

/**
 * Returns the grace period for a symptom. A controller manager or scheduler gets longer, because it exits whenever it
 * can't renew its Lease, such as while another node's API server restarts.
 * See Kubernetes v1.34.1, cmd/kube-scheduler/app/server.go (`OnStoppedLeading`).
 */
export function graceSecondsOf({ kind, name }: Symptom): number {
  return kind === "static-pod" && name !== "kube-apiserver" ? 60 : graceSeconds;
}

/**
 * Maps each node that shows whether a network change lasts to the *endangered* nodes, which have confirmed that change
 * since. They have had it for less time, and couldn't be rolled back once they have dropped off too.
 *
 * Only the first node of each role counts. If an earlier one still works, the failure probably has another cause.
 * A reboot can start a fault's delay over, so the first node that hasn't rebooted since counts too.
 * @param busy the names of the nodes with a running action, which can't start another
 */
export function findEndangered(
  { networkChangedNodes = [], nodes: entries }: Pick<OperationRecord, "networkChangedNodes" | "nodes">,
  nodes: readonly Node[],
  { autoRevert }: OperationSettings,
  busy: Pick<ReadonlySet<string>, "has">,
): ReadonlyMap<Node, readonly Node[]> {
  if (!autoRevert || networkChangedNodes.length < 2) return new Map();

  const byName = new Map(nodes.map((node) => [node.name, node]));
  const changed = networkChangedNodes.flatMap((name) => byName.get(name) ?? []);
  const records = new Map(entries.map((entry) => [entry.name, entry]));
  const whose = (test: (entry: NodeRecord) => boolean) => (node: Node) => {
    const entry = records.get(node.name);
    return entry !== undefined && test(entry);
  };

  const firstOfRoles = [...Map.groupBy(changed, ({ role }) => role).values()].flatMap((peers) => [
    ...peers.slice(0, 1).filter(whose(mustBeOnline)),
    ...peers.filter(whose((entry) => mustBeOnline(entry) && !entry.revertible?.hasRebooted)).slice(0, 1),
  ]);
  const canUndo = whose((entry) => isVerified(entry) && revertsWithoutReboot(entry) && !busy.has(entry.name));
  const after = (first: Node) => changed.slice(changed.indexOf(first) + 1).filter(canUndo);
  return new Map(firstOfRoles.map((first) => [first, after(first)] as const).filter(([, later]) => later.length > 0));
}

/** A node's work in a later round, such as an image pull or a drain, only takes it offline with its reboot. */
export function mustBeOnline(entry: NodeRecord): boolean {
  return isVerified(entry) || (entry.phase.kind === "changing" && !mayHaveRebooted(entry));
}
