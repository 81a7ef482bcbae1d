/**
 * Decides which of a node's mismatches (differences between its config and what it runs) count against a change.
 *
 * Before the change, `toBaseline` records the existing mismatches. Their causes can contain secrets, so the journal
 * stores hashes. After the change, `findBlockingMismatches` compares the node with that baseline.
 */
import { sha256 } from "../../diff/digest-plan.ts";
import type { ExpectedEffects } from "../../diff/effects.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import { type EffectName, effectNames, effectTable } from "../../talos/changes/effect-table.ts";
import type { Symptom } from "../node-symptoms.ts";
import type { effectBaselineSchema } from "./effect-baseline-schema.ts";
import type { Mismatch } from "./mismatch.ts";

export type EffectBaseline = Stored<typeof effectBaselineSchema>;

/** Limits the journal's size. Any further preexisting causes are attributed to the change. */
const maxKnownCauses = 100;

// The stored list `knownCauses` has two kinds of entry. A hash excuses one cause. The name of a controller, such as
// `k8s.KubeletSpecController`, excuses all of its failures, and can't be mistaken for a hash.
const hashOf = (cause: string) => sha256(cause).slice(0, 8);
const excusesCause = ({ knownCauses }: EffectBaseline, cause: string) => knownCauses.includes(hashOf(cause));
const excusesController = ({ knownCauses }: EffectBaseline, name: string) => knownCauses.includes(name);

/**
 * Records the expected effects of a change, and the mismatches that existed before it.
 * @param toleratesFailingControllers records them by name, so that they may keep failing for any cause
 */
export function toBaseline(
  expected: ExpectedEffects,
  mismatches: readonly Mismatch[],
  toleratesFailingControllers: boolean,
): EffectBaseline {
  const preexisting = mismatches.flatMap(({ controller, causes, earlierCauses = [] }) =>
    toleratesFailingControllers && controller ? [controller] : [...causes, ...earlierCauses].map(hashOf),
  );
  return {
    names: expected.names,
    knownCauses: [...new Set([...expected.tolerated, ...preexisting])].slice(0, maxKnownCauses),
    brokeBoot: breaksBoot(mismatches) || undefined,
  };
}

/**
 * Lists what keeps a change from being done: new mismatches, and failing controllers that the change depends on.
 *
 * For example, a config has named a missing link for months. The baseline knows that mismatch, so it doesn't count. But
 * an old failure of the kubelet's controller does count against a new kubelet flag, which can't take effect without it.
 *
 * A mismatch in the state `past`, such as the last start of the kubelet, counts only if it differs from `earlier`. The
 * kubelet has then started again during the stabilization time.
 * @param earlier the mismatches at the start of the stabilization time. Undefined before that time, when nothing can
 * have happened again yet.
 */
export function findBlockingMismatches(
  mismatches: readonly Mismatch[],
  baseline: EffectBaseline,
  earlier?: readonly Mismatch[],
): readonly Symptom[] {
  const hasRecurred = (one: Mismatch) => earlier !== undefined && !earlier.some((other) => isSameEvent(one, other));
  const isOngoing = (mismatch: Mismatch) => mismatch.state.kind !== "past" || hasRecurred(mismatch);
  const attributed = mismatches.filter((mismatch) => countsAgainstChange(mismatch, baseline));
  if (!attributed.some(isOngoing)) return [];

  // The past failure of a controller that the change depends on doesn't block alone, but is listed as the likely cause.
  return attributed.filter((mismatch) => isOngoing(mismatch) || stopsAny(baseline.names, mismatch)).map(toSymptom);
}

function countsAgainstChange(mismatch: Mismatch, baseline: EffectBaseline): boolean {
  const { controller = "", causes, state } = mismatch;
  // This comes first, because the baseline can't excuse a controller that the change depends on.
  if (stopsAny(baseline.names, mismatch)) return true;
  if (excusesController(baseline, controller)) return false;

  // A controller in backoff hasn't tried the new config yet, so its known error says nothing about that config.
  if (state.kind === "backing-off") return true;
  return causes.some((cause) => !excusesCause(baseline, cause));
}

/** Checks whether the mismatch is the failure of a controller that one of the named effects depends on. */
export function stopsAny(names: readonly EffectName[], { controller = "" }: Mismatch): boolean {
  return names.some((name) => effectTable[name].stoppedBy?.test(controller));
}

/** Checks whether a stopped controller would keep Kubernetes from starting at the next boot. */
export function breaksBoot(mismatches: readonly Mismatch[]): boolean {
  const needed = effectNames.filter((name) => effectTable[name].isNeededToBoot);
  return mismatches.some((mismatch) => mismatch.state.kind !== "past" && stopsAny(needed, mismatch));
}

function isSameEvent(one: Mismatch, other: Mismatch): boolean {
  const describe = ({ text, detail, state }: Mismatch) => JSON.stringify([text, detail, state]);
  return describe(one) === describe(other);
}

function toSymptom({ text, detail, controller, state }: Mismatch): Symptom {
  if (controller === undefined) return { kind: "effect", text, detail };
  return { kind: state.kind === "backing-off" ? "backing-off" : "controller", text, detail };
}
