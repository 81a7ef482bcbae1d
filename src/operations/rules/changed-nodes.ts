/** A change can fail late, so the nodes that were verified count again at each decision. */

import { findSymptoms } from "../../health/node-conditions.ts";
import { isSettled } from "../../health/node-state.ts";
import { isMissingAnswer, type Symptom } from "../../health/node-symptoms.ts";
import { isUnplannedBoot, openChangeOf, shortBootId } from "../state/operation-record.ts";
import { type Board, idleMembers, type Member } from "./board.ts";
import type { Decision, Wait } from "./rollout.ts";
import { waitOrPause } from "./wait-or-pause.ts";

/** Finds the verified nodes that are unhealthy now, each with its first symptom. */
export function findBroken(board: Board): ReadonlyMap<string, Symptom> {
  const broken = new Map<string, Symptom>();
  for (const [{ name }, symptoms] of findUnwell(board)) {
    const symptom = symptoms.find((candidate) => !isMissingAnswer(candidate));
    if (symptom !== undefined && !board.seen.failures.has(name)) broken.set(name, symptom);
  }
  return broken;
}

/** Names the first verified node that is unhealthy now. */
export function firstBroken(board: Board): string | undefined {
  const [name] = findBroken(board).keys();
  return name;
}

/** Finds the symptoms of each verified node that has any. An operation without the lock may do without Kubernetes. */
export function findUnwell(board: Board): ReadonlyMap<Member, readonly Symptom[]> {
  const { kubernetes } = board.seen.cluster;
  const doesWithout = kubernetes.kind !== "read" && board.plan.intent.consents.withoutLock;
  const expected = doesWithout ? undefined : kubernetes;

  const unwell = new Map<Member, readonly Symptom[]>();
  for (const member of listVerified(board)) {
    const symptoms = findSymptoms(member.observed, expected);
    if (symptoms.length > 0) unwell.set(member, symptoms);
  }
  return unwell;
}

/** Lists the idle nodes whose latest change was verified. */
function listVerified(board: Board): readonly Member[] {
  return idleMembers(board).filter(({ entry }) => entry.verified && openChangeOf(entry) === undefined);
}

/** Says that a node has failed after it was verified. */
export function describeLate(name: string, symptom: string | undefined): string {
  return `${name} has failed since it was changed: ${symptom}`;
}

/** Waits for each verified node that doesn't answer. It may just have been switched off. */
export function awaitSilent(board: Board): readonly Wait[] {
  return [...findUnwell(board)].map(([{ name, observed }, symptoms]) => {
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
export function findRestarted(board: Board): readonly Member[] {
  return listVerified(board).filter((member) => !board.plan.mayBeOff?.includes(member.name) && hasNewBoot(member));
}

function hasNewBoot({ entry, observed: { reading } }: Member): boolean {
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
export function blameRestart(board: Board, now: number): Decision | undefined {
  const { firstRestartAt } = board.journal;
  if (firstRestartAt === undefined) return undefined;

  const isLater = ({ observed: { reading } }: Member) =>
    reading.kind === "read" && Math.abs(reading.facts.bootTime - firstRestartAt) > togetherSeconds;
  const member = findRestarted(board).find((candidate) => candidate.entry.verified?.hasRestarted || isLater(candidate));
  if (member === undefined) return undefined;

  const { name, entry, observed } = member;
  if (!isSettled(observed.reading)) {
    // A revert needs a node that takes writes.
    const message = `${name} has rebooted by itself, and hasn't finished its boot`;
    return waitOrPause([{ obstacle: "no_answer", message }], board, now);
  }

  const text = `it has rebooted by itself${entry.verified?.hasRestarted ? " twice" : ", as an earlier node did"}`;
  const hint = "If the change makes nodes crash, revert its commit and run `sync`. Otherwise run `continue`.";
  const failure = { code: "node_failed", message: describeLate(name, text), hint, action: "watch" } as const;
  return { kind: "blame", nodes: [name], failure: { ...failure, symptoms: [{ kind: "crash", text }] } };
}
