/** Maps a failed action to an obstacle (see obstacles.ts), and decides whether it counts against the change. */

import { quorumOf } from "../../health/etcd-members.ts";
import { isUnreachableSymptom, type Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { type Baseline, baselineOf, type NodeRecord, openChangeOf, waitingCode } from "../state/operation-record.ts";
import { type ObstacleName, obstacleOf, obstacles } from "./obstacles.ts";
import type { Failure } from "./rollout.ts";
import type { RolloutScope } from "./rollout-scope.ts";

/** Returns the key under which the journal stores a symptom, such as `service/etcd`. */
export function keyOf({ kind, name }: Symptom): string {
  return name === undefined ? kind : `${kind}/${name}`;
}

/** The obstacle for each kind of new symptom. Unlisted kinds other than `system` mean `node_broken`. */
const obstaclesByKind: Partial<Record<Symptom["kind"], ObstacleName>> = {
  ability: "ability_lost",
  check: "check_broken",
  crash: "nodes_crash",
  controller: "controller_failed",
  effect: "not_in_effect",
  "locked-out": "locked_out",
};

/**
 * Finds the obstacle behind the symptoms of a node that didn't become healthy after its change.
 *
 * A symptom only counts against the change if it isn't in the node's baseline. For example, the kubelet on m02 is down
 * after a new config. If the kubelet ran before, the obstacle is `node_broken`, which is blamed on the change. If the
 * kubelet was already down, the obstacle is `damaged`, which only pauses the operation.
 *
 * An unreachable node is `node_lost` while its change is unverified, and `no_answer` afterward.
 */
export function obstacleOfSymptoms(symptoms: readonly Symptom[], entry: NodeRecord | undefined): ObstacleName {
  const caused = symptoms.filter((symptom) => isCausedByChange(symptom, baselineOf(entry)));
  // `system` means that the node came back with the wrong Talos version or schematic.
  if (caused.some(({ kind }) => kind === "system")) return "rolled_back";

  const causedObstacles = caused.map(({ kind }) => obstaclesByKind[kind] ?? "node_broken");
  if (causedObstacles.includes("node_broken")) return "node_broken";
  if (causedObstacles[0] !== undefined) return causedObstacles[0];

  if (symptoms.some(({ kind }) => kind === "elsewhere")) return "broken_elsewhere";
  if (symptoms.some(({ kind }) => kind === "backing-off")) return "controller_backing_off";

  // `silent` means that the node itself is unreachable. After its verification, it may just have been switched off.
  if (openChangeOf(entry) !== undefined && symptoms.some(({ kind }) => kind === "silent")) return "node_lost";
  return symptoms.some(isUnreachableSymptom) ? "no_answer" : "damaged";
}

function isCausedByChange(symptom: Symptom, before: Baseline | undefined): boolean {
  const isUndecided = isUnreachableSymptom(symptom) || symptom.kind === "backing-off" || symptom.kind === "elsewhere";
  return !isUndecided && !before?.symptoms.includes(keyOf(symptom));
}

/**
 * Checks whether a failure is only a timeout that isn't blamed on the change, which pauses the operation.
 * A failed `undo` or `uncordon` never pauses. A `revert` only pauses if it asks to, by failing with `waitingCode`.
 */
export function isOnlyTimeout(failure: Failure, entry?: NodeRecord): boolean {
  if (failure.action === "undo" || failure.action === "uncordon") return false;
  if (failure.code === waitingCode) return true;
  if (failure.action === "revert") return false;

  const obstacle = failure.symptoms ? obstacleOfSymptoms(failure.symptoms, entry) : obstacleOf(failure);
  return obstacle !== undefined && obstacles[obstacle].meaning !== "harm";
}

/**
 * Checks whether a failure is no evidence against the change, so that the operation pauses instead of failing.
 *
 * This applies if a wait timed out, or if etcd lost its quorum because of other nodes. For example, m01 and m03 lose
 * power while m02 is being verified. m02 would then be unhealthy with any config.
 */
export function isTolerated(name: string, failure: Failure, { nodes, state }: RolloutScope): boolean {
  const entry = nodes.get(name)?.entry;
  if (isOnlyTimeout(failure, entry)) return true;
  if (failure.symptoms === undefined || failure.action === "revert") return false;
  return obstacleOfSymptoms(failure.symptoms, entry) === "node_broken" && othersTookQuorum(name, state.cluster);
}

function othersTookQuorum(name: string, { nodes }: ClusterObservation): boolean {
  const controlPlane = nodes.filter(({ node }) => node.role === "controlplane");
  const unreachable = controlPlane.filter(({ node, reading }) => node.name !== name && reading.kind === "problem");
  return controlPlane.length - unreachable.length < quorumOf(controlPlane.length);
}
