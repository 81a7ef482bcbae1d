/** Maps a failed action to an obstacle (see obstacles.ts), and decides whether to revert the change. */

import { quorumOf } from "../../health/etcd-members.ts";
import { isUnreachableSymptom, type Symptom } from "../../health/node-symptoms.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { hasSentConfig, mayHaveRebooted } from "../state/node-attempt.ts";
import { type Baseline, baselineOf, type NodeRecord, openChangeOf, waitingCode } from "../state/operation-record.ts";
import { type ObstacleName, obstacleOf, obstacles } from "./obstacles.ts";
import type { Failure } from "./rollout.ts";
import { isReachable, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";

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

/**
 * Checks whether a failed node is reverted. It has to be unhealthy, and a failed revert is never repeated.
 *
 * As a rule, a revert needs `autoRevert`, a failure that isn't tolerated, and a plan that covers the revert. For
 * example, m02 is reverted if its kubelet exits with a new config. The exceptions are commented below.
 */
export function canRevert(node: RolloutNode, failure: Failure, scope: RolloutScope): boolean {
  const { name, entry } = node;
  const { plan } = scope;
  if (failure.symptoms === undefined || failure.action === "revert" || failure.action === "undo") return false;
  if (revertRebootsRunner(node, scope)) return false;
  // Resume a revert that was interrupted by a lost connection.
  if (entry.phase.kind === "reverting") return true;

  const mayRevert = plan.settings.autoRevert && !isTolerated(name, failure, scope);
  // `watch` rechecks a node outside its task, so the journal says whether a revert is still safe. See late-revert.ts.
  if (failure.action === "watch") return mayRevert && canRevertLate(node, scope);
  if (!plansRevert(node) || baselineOf(entry)?.config === undefined) return false;

  // Talos would restore the old config anyway, so `mayRevert` doesn't matter.
  const isInTryMode = openChangeOf(entry)?.revertsAt !== undefined;
  if (isInTryMode) return true;

  const obstacle = obstacleOfSymptoms(failure.symptoms, entry);
  // Talos has already rolled back the upgrade. Only a config that came with the upgrade is left to revert.
  if (obstacle === "rolled_back") return mayRevert && hasSentConfig(entry);
  // A node that hasn't come back can't be told to revert.
  return mayRevert && obstacle !== "node_lost";
}

/** Checks whether a revert could reboot the runner's node, because an earlier run rebooted it for the change. */
export function revertRebootsRunner({ name, entry }: RolloutNode, { plan }: RolloutScope): boolean {
  return name === plan.runnerNode && (mayHaveRebooted(entry) || entry.revertible?.hasRebooted === true);
}

/** Checks whether a verified node can be reverted. It must not reboot while another node is down for its change. */
function canRevertLate({ name, entry: { revertible } }: RolloutNode, { nodes }: RolloutScope): boolean {
  if (revertible === undefined) return false;

  const isDown = (other: RolloutNode) =>
    openChangeOf(other.entry) && other.entry.attempt?.disruption && !isReachable(other);
  return !revertible.hasRebooted || ![...nodes.values()].some((other) => other.name !== name && isDown(other));
}

/** Checks whether the approved plan covers a revert of the node in this run. */
function plansRevert({ entry, task, takesRunnerDown }: RolloutNode): boolean {
  if (!task?.revertible || takesRunnerDown) return false;

  const isFromAnotherOperation = task.unchanged && !entry.attempt?.hasChanged;
  return !isFromAnotherOperation;
}
