/** Decides which of a node's mismatches count against a change. */
import { sha256 } from "../../diff/digest-plan.ts";
import { type EvidenceName, type ExpectedEffects, evidenceTable } from "../../diff/evidence.ts";
import type { Symptom } from "../node-symptoms.ts";
import type { Mismatch } from "./mismatch.ts";

/** What a change has to achieve on a node. The journal stores it. */
export interface EffectBaseline {
  readonly evidence: readonly EvidenceName[];
  /** Hashes of the causes that the node had before, and names of controllers that may fail for any cause. */
  readonly known: readonly string[];
}

/** Keeps the journal small. A node with more causes than this has the others blamed on the change. */
const maxKnown = 100;

const hashOf = (cause: string) => sha256(cause).slice(0, 8);

/**
 * Records what the change is expected to do, and what was wrong before it.
 * @param upgrades the node gets another Talos with the change, which can word its errors differently
 */
export function toBaseline(
  expected: ExpectedEffects,
  mismatches: readonly Mismatch[],
  upgrades: boolean,
): EffectBaseline {
  const known = mismatches.flatMap(({ controller, causes, earlierCauses = [] }) =>
    upgrades && controller ? [controller] : [...causes, ...earlierCauses].map(hashOf),
  );
  return { evidence: expected.evidence, known: [...new Set([...expected.excused, ...known])].slice(0, maxKnown) };
}

/**
 * Lists the mismatches that keep a change from being done: the new ones, and the controllers that the change depends on.
 * @param earlier the mismatches at the start of the stabilization time
 */
export function judgeMismatches(
  mismatches: readonly Mismatch[],
  baseline: EffectBaseline,
  earlier = mismatches,
): readonly Symptom[] {
  const isOver = (one: Mismatch) => one.state.kind === "past" && earlier.some((other) => isSameEvent(one, other));
  const blamed = mismatches.filter((mismatch) => isBlamed(mismatch, baseline));
  const open = blamed.filter((mismatch) => !isOver(mismatch));
  if (open.length === 0) return [];

  // A controller that is in the middle of a retry may still be the cause.
  const retrying = blamed.filter((mismatch) => isOver(mismatch) && mismatch.controller !== undefined);
  return [...open, ...retrying].map(toSymptom);
}

function isBlamed({ controller = "", causes, state }: Mismatch, { evidence, known }: EffectBaseline): boolean {
  if (state.kind === "backing-off") return true;

  const stopsChange = evidence.some((name) => evidenceTable[name].stoppedBy?.test(controller));
  const isKnown = known.includes(controller) || causes.every((cause) => known.includes(hashOf(cause)));
  return stopsChange || !isKnown;
}

function isSameEvent(one: Mismatch, other: Mismatch): boolean {
  return one.text === other.text && JSON.stringify(one.state) === JSON.stringify(other.state);
}

function toSymptom({ text, detail, controller, state }: Mismatch): Symptom {
  if (controller === undefined) return { kind: "effect", text, detail };
  return { kind: state.kind === "backing-off" ? "backing-off" : "controller", text, detail };
}
