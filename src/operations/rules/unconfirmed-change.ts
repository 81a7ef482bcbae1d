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
