/** Rechecks the verified nodes at every decision, because a change can fail after its verification. */

import type { Node } from "../../desired/cluster/cluster.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import { isSettled } from "../../health/node-state.ts";
import { isUnreachableSymptom, type Symptom } from "../../health/node-symptoms.ts";
import type { ObservedNode } from "../../health/observation.ts";
import { revertHint } from "../../health/repair.ts";
import { isUnplannedBoot, isVerified, shortBootId } from "../state/operation-record.ts";
import type { Decision, Wait } from "./rollout.ts";
import { idleNodes, isReachable, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";
import { waitOrPause } from "./wait-or-pause.ts";

/** Narrows `findDegraded` to the *broken* nodes: they aren't merely unreachable, and have no recorded failure yet. */
export function findBroken(scope: RolloutScope): ReadonlyMap<string, Symptom> {
  const broken = new Map<string, Symptom>();
  for (const [{ name }, symptoms] of findDegraded(scope)) {
    const symptom = symptoms.find((candidate) => !isUnreachableSymptom(candidate));
    if (symptom !== undefined && !scope.state.failures.has(name)) broken.set(name, symptom);
  }
  return broken;
}

/** Returns the name of the first broken node. */
export function firstBroken(scope: RolloutScope): string | undefined {
  const [name] = findBroken(scope).keys();
  return name;
}

/** Returns the symptoms of each verified node that has any. With `--without-lock`, an API outage isn't a symptom. */
export function findDegraded(scope: RolloutScope): ReadonlyMap<RolloutNode, readonly Symptom[]> {
  const { kubernetes } = scope.state.cluster;
  const ignoresKubernetes = kubernetes.kind !== "read" && scope.plan.intent.consents.withoutLock;
  const kubernetesToCheck = ignoresKubernetes ? undefined : kubernetes;

  const degraded = new Map<RolloutNode, readonly Symptom[]>();
  for (const node of listVerified(scope)) {
    const symptoms = findSymptoms(node.observed, kubernetesToCheck);
    if (symptoms.length > 0) degraded.set(node, symptoms);
  }
  return degraded;
}

/** Lists the idle nodes whose latest change was verified. */
function listVerified(scope: RolloutScope): readonly RolloutNode[] {
  return idleNodes(scope).filter(({ entry }) => isVerified(entry));
}

/** Builds the message for a node that failed after its verification. */
export function describeLateFailure(name: string, symptom: string | undefined): string {
  return `${name} became unhealthy after the change: ${symptom}`;
}

/** Returns a wait for each unreachable verified node, which may just be powered off. Rule out `findBroken` first. */
export function waitsForUnreachable(scope: RolloutScope): readonly Wait[] {
  return [...findDegraded(scope)].map(([{ name, observed }, symptoms]) => ({
    obstacle: "no_answer",
    message: `Cannot check ${name}, which was changed: ${symptoms[0]?.text}`,
    hint: unreachableHint(observed.node),
  }));
}

/** Returns the next steps for a verified node that is unreachable. A sync is refused until the node is back. */
export function unreachableHint({ name, role }: Node): string {
  const leaveOut = role === "worker" ? ` If it is off on purpose, run \`<command> --exclude ${name}\`.` : "";
  return `Check the console of ${name}, and bring the node back online. ${revertHint}${leaveOut}`;
}

/** Finds the nodes that rebooted unexpectedly after their verification, except for those in `mayBeOff`. */
export function findRestarted(scope: RolloutScope): readonly RolloutNode[] {
  return listVerified(scope).filter((node) => !scope.plan.mayBeOff?.includes(node.name) && hasNewBoot(node));
}

function hasNewBoot({ entry, observed: { reading } }: RolloutNode): boolean {
  const boot = reading.kind === "read" ? shortBootId(reading.facts) : undefined;
  return isUnplannedBoot(entry, boot);
}

/** Boots within this time count as one power outage. Crashes caused by a change would be further apart. */
const samePowerOutageSeconds = 60;

/**
 * Blames the change for the second unexpected reboot among the verified nodes.
 *
 * For example, m01 reboots ten minutes after its upgrade. A user may have rebooted it, so m01 is only verified again.
 * If m01 reboots once more, or the upgraded m02 reboots later, the new Talos probably crashes. But if m01 and m02 boot
 * within a minute of each other, the two boots count as one power outage. So do all boots after `shutdown-cluster`.
 */
export function blameRestart(scope: RolloutScope, now: number): Decision | undefined {
  const { firstUnplannedBootAt } = scope.journal;
  if (firstUnplannedBootAt === undefined) return undefined;

  const isSeparateReboot = ({ observed: { reading } }: RolloutNode) =>
    reading.kind === "read" &&
    Math.abs(reading.facts.bootTime - firstUnplannedBootAt) > samePowerOutageSeconds &&
    !wasClusterOff(scope);
  const node = findRestarted(scope).find(
    (candidate) => candidate.entry.verified?.hasRestarted || isSeparateReboot(candidate),
  );
  if (node === undefined) return undefined;

  const { name, entry, observed } = node;
  if (!isSettled(observed.reading)) {
    // Wait for the boot to finish, because the node must accept writes for the revert.
    const message = `${name} rebooted unexpectedly and is still booting`;
    return waitOrPause([{ obstacle: "no_answer", message }], scope, now);
  }

  const text = `it rebooted unexpectedly${entry.verified?.hasRestarted ? " twice" : ", as an earlier node did"}`;
  const hint = `${revertHint} Otherwise run \`continue\`.`;
  // The action `watch` marks a failure after verification, for which `canRevert` has its own rule.
  const failure = { code: "node_failed", message: describeLateFailure(name, text), hint, action: "watch" } as const;
  return { kind: "blame", nodes: [name], failure: { ...failure, symptoms: [{ kind: "crash", text }] } };
}

/** Checks whether every node has booted between the last run and this one. A user may power them on one by one. */
function wasClusterOff(scope: RolloutScope): boolean {
  const { journal, state } = scope;
  const { startedAt = state.startedAt } = journal;
  const hasBooted = ({ reading }: ObservedNode) => {
    const bootedAt = reading.kind === "read" ? reading.facts.bootTime * 1000 : undefined;
    return bootedAt === undefined || (startedAt < bootedAt && bootedAt < state.startedAt);
  };
  // A verified node may also have booted for its change.
  const hasStayedUp = (node: RolloutNode) =>
    isReachable(node) && !hasNewBoot(node) && !node.entry.verified?.hasRestarted;
  return state.cluster.nodes.every(hasBooted) && !listVerified(scope).some(hasStayedUp);
}
