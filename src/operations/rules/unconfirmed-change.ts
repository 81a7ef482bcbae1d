/**
 * Keeps a change that fails late from costing a second node.
 *
 * For example, a routing rule takes a node offline a minute after it was applied. By then, w1 is verified, and w2 has
 * the rule in try mode. w2 must lose the rule while it is still reachable, without waiting to find out why w1 is gone.
 */

import type { OperationSettings } from "../../desired/cluster/cluster.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import type { Symptom } from "../../health/node-symptoms.ts";
import type { KubernetesReading, ObservedNode } from "../../health/observation.ts";
import { hasSentConfig, mayHaveRebooted } from "../state/node-attempt.ts";
import type { NodeRecord } from "../state/operation-record.ts";
import { revertsWithoutReboot } from "./affected-nodes.ts";
import { isReachable, isRevertOf, type RolloutJournal, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";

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
 * Returns how long a verified node may have a symptom before an unconfirmed change is undone.
 *
 * A call needs up to 12 seconds to fail over from an endpoint that the next change interrupts. A controller manager or
 * scheduler exits whenever it can't renew its Lease, such as while another node's API server restarts.
 * See Kubernetes v1.34.1, cmd/kube-scheduler/app/server.go (`OnStoppedLeading`).
 */
export function graceSecondsOf({ kind, name }: Symptom): number {
  return kind === "static-pod" && name !== "kube-apiserver" ? 60 : 15;
}

/**
 * Lists the verified nodes whose network change has to be undone, because the first node with that change is offline.
 *
 * Each of them has had the change for less time, and couldn't be rolled back once it has dropped off too. Only the first
 * node of a role counts: if an earlier one still works, the failure probably has another cause.
 */
export function listEndangered({ nodes, plan, state }: RolloutScope): readonly RolloutNode[] {
  if (state.failures.size === 0 || !plan.settings.autoRevert) return [];

  const changed = [...nodes.values()].filter(({ task, entry }) => task?.networkChange && entry.revertible);
  return [...Map.groupBy(changed, ({ observed }) => observed.node.role).values()].flatMap(([first, ...later]) => {
    if (first === undefined || isReachable(first) || plan.mayBeOff?.includes(first.name)) return [];
    // These nodes are rolled back at the same time, which must not restart several API servers.
    const isSafe = ({ task, entry }: RolloutNode) => revertsWithoutReboot(entry) && !task?.intent.restartsApiServer;
    return later.filter((node) => isSafe(node) && isReachable(node) && !state.failures.has(node.name));
  });
}
