/** A change can fail late, so the nodes that were verified count again at each decision. */

import { findSymptoms } from "../../health/node-conditions.ts";
import { isSettled } from "../../health/node-state.ts";
import { isMissingAnswer, type Symptom } from "../../health/node-symptoms.ts";
import { isUnplannedBoot, openChangeOf, shortBootId } from "../state/operation-record.ts";
import type { Decision, Wait } from "./rollout.ts";
import { idleNodes, type RolloutNode, type RolloutScope } from "./rollout-scope.ts";
import { waitOrPause } from "./wait-or-pause.ts";

/** Finds the verified nodes that are unhealthy now, each with its first symptom. */
export function findBroken(scope: RolloutScope): ReadonlyMap<string, Symptom> {
  const broken = new Map<string, Symptom>();
  for (const [{ name }, symptoms] of findDegraded(scope)) {
    const symptom = symptoms.find((candidate) => !isMissingAnswer(candidate));
    if (symptom !== undefined && !scope.state.failures.has(name)) broken.set(name, symptom);
  }
  return broken;
}

/** Names the first verified node that is unhealthy now. */
export function firstBroken(scope: RolloutScope): string | undefined {
  const [name] = findBroken(scope).keys();
  return name;
}

/** Finds the symptoms of each verified node that has any. An operation without the lock may do without Kubernetes. */
export function findDegraded(scope: RolloutScope): ReadonlyMap<RolloutNode, readonly Symptom[]> {
  const { kubernetes } = scope.state.cluster;
  const doesWithout = kubernetes.kind !== "read" && scope.plan.intent.consents.withoutLock;
  const expected = doesWithout ? undefined : kubernetes;

  const unsteady = new Map<RolloutNode, readonly Symptom[]>();
  for (const node of listVerified(scope)) {
    const symptoms = findSymptoms(node.observed, expected);
    if (symptoms.length > 0) unsteady.set(node, symptoms);
  }
  return unsteady;
}

/** Lists the idle nodes whose latest change was verified. */
function listVerified(scope: RolloutScope): readonly RolloutNode[] {
  return idleNodes(scope).filter(({ entry }) => entry.verified && openChangeOf(entry) === undefined);
}

/** Says that a node has failed after it was verified. */
export function describeLate(name: string, symptom: string | undefined): string {
  return `${name} became unhealthy after the change: ${symptom}`;
}

/** Waits for each verified node that doesn't answer. It may just have been switched off. */
export function awaitSilent(scope: RolloutScope): readonly Wait[] {
  return [...findDegraded(scope)].map(([{ name, observed }, symptoms]) => {
    const isWorker = observed.node.role === "worker";
    const leaveOut = isWorker ? ` If it is off on purpose, run \`<command> --exclude ${name}\`.` : "";
    return {
      obstacle: "no_answer",
      message: `Cannot check ${name}, which was changed: ${symptoms[0]?.text}`,
      hint: `Check the node's console. If the change is the cause, revert its commit and run \`sync\`.${leaveOut}`,
    };
  });
}

/** Finds the verified nodes that have rebooted by themselves since. */
export function findRestarted(scope: RolloutScope): readonly RolloutNode[] {
  return listVerified(scope).filter((node) => !scope.plan.mayBeOff?.includes(node.name) && hasNewBoot(node));
}

function hasNewBoot({ entry, observed: { reading } }: RolloutNode): boolean {
  const boot = reading.kind === "read" ? shortBootId(reading.facts) : undefined;
  return isUnplannedBoot(entry, boot);
}

/** Nodes that boot this close to each other have lost power together. Two changed nodes would crash further apart. */
const togetherSeconds = 60;

/**
 * Blames the change if verified nodes reboot by themselves a second time.
 *
 * For example, m01 reboots ten minutes after its upgrade. A person may have done that, so m01 is only verified again.
 * If m01 reboots once more, or the upgraded m02 reboots later, the new Talos probably crashes. But if m01 and m02 boot
 * within a minute of each other, that counts once, as a power cut.
 */
export function blameRestart(scope: RolloutScope, now: number): Decision | undefined {
  const { firstUnplannedBootAt } = scope.journal;
  if (firstUnplannedBootAt === undefined) return undefined;

  const isLater = ({ observed: { reading } }: RolloutNode) =>
    reading.kind === "read" && Math.abs(reading.facts.bootTime - firstUnplannedBootAt) > togetherSeconds;
  const node = findRestarted(scope).find((candidate) => candidate.entry.verified?.hasRestarted || isLater(candidate));
  if (node === undefined) return undefined;

  const { name, entry, observed } = node;
  if (!isSettled(observed.reading)) {
    // A revert needs a node that takes writes.
    const message = `${name} rebooted unexpectedly and is still booting`;
    return waitOrPause([{ obstacle: "no_answer", message }], scope, now);
  }

  const text = `it rebooted unexpectedly${entry.verified?.hasRestarted ? " twice" : ", as an earlier node did"}`;
  const hint = "If the change makes nodes crash, revert its commit and run `sync`. Otherwise run `continue`.";
  const failure = { code: "node_failed", message: describeLate(name, text), hint, action: "watch" } as const;
  return { kind: "blame", nodes: [name], failure: { ...failure, symptoms: [{ kind: "crash", text }] } };
}
