/**
 * The state machine of one node. `transition` makes every change to a node's entry in the journal.
 *
 * A good change goes `pending` → `changing` → `stable` → `done`. docs/internals/operations.md has the diagram.
 * - `pending`: the work hasn't begun.
 * - `handed-over`: the runner is on this node, so another run does the work.
 * - `changing`: the work has begun, and the node isn't verified. A lost runner leaves the node in this phase.
 * - `stable`: the node is verified, but the user's checks have yet to pass with its change.
 * - `done`, `unchanged`: the work is over, with or without a write.
 * - `failed`: the operation has stopped at this node. `continue` goes on as from `changing`.
 * - `reverting`: the change is being reverted. If it has harmed this node, the phase stays, so a resumed run stops too.
 * - `reverted`: the change is off again, because it has harmed another node.
 */

import { isComponent, mayHaveRebooted, wasTouched, withStep } from "./node-attempt.ts";
import type { WorkName, WriteStep } from "./operation.ts";
import {
  type Attempt,
  type Baseline,
  baselineOf,
  isUndoing,
  isUnplannedBoot,
  keptConfigs,
  type NodePhase,
  type NodeRecord,
  openChangeOf,
} from "./operation-record.ts";

export type NodeEvent =
  // The current work is over on all nodes, and this work is next.
  | { readonly kind: "advance"; readonly work: WorkName }
  // A rollout of this work starts or resumes. What was finished for another work doesn't count for it.
  | { readonly kind: "assign"; readonly work: WorkName }
  // A new operation takes over a change that an earlier one hasn't verified.
  | { readonly kind: "inherit"; readonly before: Baseline; readonly deferredBaseline?: Baseline }
  // A new run starts from the stored journal. `sentConfigs` leaves out a config that has never arrived.
  | {
      readonly kind: "resume";
      readonly afterStop: boolean;
      readonly sentConfigs: readonly string[];
      readonly boot?: string;
    }
  | { readonly kind: "hand-over" }
  | Begin
  // The maintenance window has closed before the node was disturbed. `earlier` is its entry before `begin`.
  | { readonly kind: "postpone"; readonly earlier: NodeRecord }
  | { readonly kind: "extend-baseline"; readonly before: Baseline }
  | Write
  // That step has ended without an error.
  | { readonly kind: "written"; readonly step: WriteStep }
  // An external service was unavailable, so that step hasn't taken the node down.
  | { readonly kind: "outage"; readonly step: WriteStep }
  | Complete
  // The node was found healthy, without running its task.
  | { readonly kind: "watched"; readonly boot: string | undefined; readonly hasTask: boolean }
  | { readonly kind: "checks-passed" }
  // A failed change has come off all nodes, so the node's deferred verification is due.
  | { readonly kind: "reopen" }
  | { readonly kind: "fail" }
  // The run was cancelled, or had an internal error, while it was working on the node.
  | { readonly kind: "interrupt" }
  // The node's change has failed on another node, and this operation can't revert it here.
  | { readonly kind: "fail-elsewhere" }
  | Revert
  // The verified change can't come off after all.
  | { readonly kind: "keep" }
  // The change is off the node, and nothing shows that it has harmed this node.
  | { readonly kind: "restored" };

/** The node's task starts. Without `before`, it finishes what an earlier run has begun, or has nothing to verify. */
interface Begin {
  readonly kind: "begin";
  readonly changeKind?: string;
  readonly before?: Baseline;
  readonly changedFields?: readonly string[];
}

/** A step is about to write. */
export interface Write {
  readonly kind: "write";
  readonly step: WriteStep;
  /** Unix milliseconds. */
  readonly at: number;
  /** Set for the first write of an attempt. It replaces an earlier attempt. */
  readonly first?: Pick<Attempt, "start" | "image" | "cordon">;
  /** The `shortHash` of the config that the step sends. */
  readonly sends?: string;
  /** If it sends that config in try mode: when Talos restores the previous one, in Unix milliseconds. */
  readonly revertsAt?: number;
}

/** The node's task has ended without an error. */
export interface Complete {
  readonly kind: "complete";
  readonly hasWorked: boolean;
  /** Undefined if there was nothing to verify, or the command accepts an unhealthy node. */
  readonly verified?: { readonly boot: string | undefined; readonly passedPodProbes: readonly string[] };
  readonly revertible?: NodeRecord["revertible"];
}

export type RevertCause = Extract<NodePhase, { kind: "reverting" }>["cause"];

/** The node starts to go back to `before`. */
interface Revert {
  readonly kind: "revert";
  readonly cause: RevertCause;
  readonly failure: string;
  readonly before: Baseline | undefined;
}

const unfinished = ["pending", "handed-over", "changing", "failed", "reverted"] as const;

/** The phases in which an event counts. In any other phase, the event changes nothing. */
const countsIn: Readonly<Record<NodeEvent["kind"], readonly NodePhase["kind"][] | "any">> = {
  advance: "any",
  assign: "any",
  inherit: ["pending"],
  resume: "any",
  "hand-over": unfinished,
  begin: unfinished,
  postpone: ["changing"],
  "extend-baseline": ["changing"],
  write: "any",
  written: ["changing"],
  outage: ["changing"],
  complete: unfinished,
  watched: "any",
  "checks-passed": ["stable"],
  reopen: "any",
  fail: "any",
  interrupt: "any",
  "fail-elsewhere": "any",
  revert: "any",
  keep: "any",
  // Talos can end try mode before we have begun a revert.
  restored: ["reverting", "changing"],
};

/** Creates the entry of a node that the operation hasn't touched. */
export function newEntry(name: string, work: WorkName): NodeRecord {
  return {
    name,
    phase: { kind: "pending", work },
    fault: "none",
    changedEarlier: false,
    sentConfigs: [],
    changedFields: [],
  };
}

/** Returns a node's entry after an event. It is pure, and never throws. */
export function transition(entry: NodeRecord, event: NodeEvent): NodeRecord {
  const phases = countsIn[event.kind];
  if (phases !== "any" && !phases.includes(entry.phase.kind)) return entry;

  const { work } = entry.phase;
  const open = openChangeOf(entry);
  switch (event.kind) {
    case "advance":
      return advance(entry, event.work);
    case "assign":
      return assign(entry, event.work);
    case "inherit":
      return {
        ...entry,
        phase: { work, kind: "changing", before: event.before },
        deferredBaseline: event.deferredBaseline,
      };
    case "resume":
      return resume({ ...entry, fault: "none", sentConfigs: event.sentConfigs }, event.afterStop, event.boot);
    case "hand-over":
      // The next run needs the baseline of an unverified change.
      return open?.before ? entry : { ...entry, phase: { work, kind: "handed-over" } };
    case "begin":
      return begin(entry, event);
    case "postpone":
      return {
        ...entry,
        phase: event.earlier.phase,
        changedFields: event.earlier.changedFields,
        verified: event.earlier.verified,
      };
    case "extend-baseline":
      return { ...entry, phase: { ...open, work, kind: "changing", before: event.before } };
    case "write":
      return write(entry, event);
    case "written":
      // Only the answer to `confirm` shows that Talos no longer restores the previous config.
      if (event.step !== "confirm") return entry;
      return { ...entry, phase: { ...open, work, kind: "changing", revertsAt: undefined } };
    case "outage":
      return withoutDisruption(entry, event.step);
    case "complete":
      return complete(entry, event);
    case "watched":
      return watched(entry, event.boot, event.hasTask);
    case "checks-passed":
      return { ...entry, phase: { work, kind: "done" } };
    case "reopen":
      return {
        ...entry,
        phase: { work, kind: "changing", before: entry.deferredBaseline },
        deferredBaseline: undefined,
      };
    case "fail":
      return fail(entry);
    case "interrupt":
      return { ...entry, fault: "failed" };
    case "fail-elsewhere":
      return { ...entry, fault: "keeps-bad-change" };
    case "revert":
      return revert(entry, event);
    case "keep":
      return { ...entry, revertible: undefined, phase: isUndoing(entry) ? { work, kind: "done" } : entry.phase };
    case "restored":
      return restored(entry);
  }
}

function advance(entry: NodeRecord, work: WorkName): NodeRecord {
  // A component builds on all earlier changes, so taking one of them off could break the version skew policy.
  const revertible = isComponent(work) ? undefined : entry.revertible;
  return {
    ...entry,
    phase: { work, kind: "pending" },
    attempt: undefined,
    changedEarlier: wasTouched(entry),
    revertible,
  };
}

/**
 * Switches the entry to another work, for which earlier work doesn't count.
 *
 * For example, a sync inherits an unverified m02, and finds it healthy. m02 is then `done`, but still needs its API server.
 * If m02 isn't verified yet, it keeps its baseline, and the new work verifies it.
 */
function assign(entry: NodeRecord, work: WorkName): NodeRecord {
  if (entry.phase.work === work) return entry;
  return openChangeOf(entry) ? { ...entry, phase: { ...entry.phase, work } } : advance(entry, work);
}

/**
 * A node that needed no change is looked at again.
 *
 * After a failure or an abort, a person has taken over. For example, Alice reboots m01 while she looks for the cause, and then runs
 * `continue`. Her reboot must not count as a crash, and what she breaks must not roll m01 back.
 */
function resume(entry: NodeRecord, afterStop: boolean, boot: string | undefined): NodeRecord {
  const { kind, work } = entry.phase;
  const resumed: NodeRecord = kind === "unchanged" ? { ...entry, phase: { work, kind: "pending" } } : entry;
  // No run has seen that reboot, so it may be a person's too.
  if (!afterStop) return isUnplannedBoot(entry, boot) ? { ...resumed, revertible: undefined } : resumed;

  const verified = entry.verified && { ...entry.verified, boot: undefined, hasRestarted: false };
  return { ...resumed, verified, revertible: undefined };
}

function begin(entry: NodeRecord, { changeKind, before, changedFields = [] }: Begin): NodeRecord {
  const phase = { work: entry.phase.work, kind: "changing", changeKind } as const;
  const verified = entry.verified && { ...entry.verified, boot: undefined };
  if (before === undefined) return { ...entry, verified, phase: { ...openChangeOf(entry), ...phase } };
  return { ...entry, verified, changedFields, revertible: undefined, phase: { ...phase, before } };
}

function write(entry: NodeRecord, { step, at, first, sends, revertsAt }: Write): NodeRecord {
  const { phase, attempt, sentConfigs } = entry;
  // A resumed sync can apply a config in the round that has upgraded the node. The upgrade stays if the config is reverted.
  const followsUpgrade = first !== undefined && first.image === undefined && attempt?.hasInstalled === true;
  return {
    ...entry,
    phase: revertsAt !== undefined && phase.kind === "changing" ? { ...phase, revertsAt } : phase,
    attempt: withStep(first ?? attempt, step, at),
    changedEarlier: entry.changedEarlier || followsUpgrade,
    sentConfigs: sends ? [...sentConfigs.filter((hash) => hash !== sends), sends].slice(-keptConfigs) : sentConfigs,
  };
}

/** Removes the reboot that a step has announced. Otherwise, any later reboot would look like a rollback of an upgrade. */
function withoutDisruption(entry: NodeRecord, step: WriteStep): NodeRecord {
  const { attempt } = entry;
  return attempt?.disruption?.by === step ? { ...entry, attempt: { ...attempt, disruption: undefined } } : entry;
}

function complete(entry: NodeRecord, { hasWorked, verified, revertible }: Complete): NodeRecord {
  const { work } = entry.phase;
  const before = baselineOf(entry);
  const phase = { work, kind: hasWorked ? "done" : "unchanged" } as const;
  if (before === undefined) return { ...entry, phase };
  if (verified === undefined) return { ...entry, phase, verified };

  const { hasRestarted = false, passedPodProbes: earlierKeys = [] } = entry.verified ?? {};
  const passedPodProbes = verified.passedPodProbes.length > 0 ? verified.passedPodProbes : earlierKeys;
  return {
    ...entry,
    revertible,
    phase: { work, kind: "stable", before },
    verified: { ...verified, hasRestarted, passedPodProbes },
  };
}

/** A healthy node may still lack its change, so a node with a task is pending again. */
function watched(entry: NodeRecord, boot: string | undefined, hasTask: boolean): NodeRecord {
  const { work } = entry.phase;
  const { hasRestarted = false, passedPodProbes = [] } = entry.verified ?? {};
  const verified = { boot, passedPodProbes, hasRestarted: hasRestarted || isUnplannedBoot(entry, boot) };

  const before = openChangeOf(entry)?.before;
  if (before === undefined) return { ...entry, verified };
  return { ...entry, verified, phase: hasTask ? { work, kind: "pending" } : { work, kind: "stable", before } };
}

/** Marks the node as failed. A finished change or a revert keeps its phase, so that `continue` doesn't repeat the change. */
function fail(entry: NodeRecord): NodeRecord {
  const { kind, work } = entry.phase;
  const isUnfinished = unfinished.some((candidate) => candidate === kind);
  return {
    ...entry,
    fault: "failed",
    phase: isUnfinished ? { ...openChangeOf(entry), work, kind: "failed" } : entry.phase,
  };
}

function revert(entry: NodeRecord, { cause, failure, before }: Revert): NodeRecord {
  const phase = { ...openChangeOf(entry), work: entry.phase.work, kind: "reverting", cause, failure, before } as const;
  // The change may be from an earlier work, and its revert may reboot the node only if the change has done so.
  const hasEarlierReboot = entry.revertible?.hasRebooted && !mayHaveRebooted(entry);
  const attempt = hasEarlierReboot ? withStep(entry.attempt, "reboot", 0) : entry.attempt;
  return { ...entry, phase, attempt, revertible: undefined };
}

/** After an inconclusive attempt, the change is tried again. But the node first has to pass with an earlier change that it has. */
function restored(entry: NodeRecord): NodeRecord {
  const { work } = entry.phase;
  if (isUndoing(entry)) return { ...entry, phase: { work, kind: "reverted" }, verified: undefined };

  const before = baselineOf(entry);
  if (before?.probeTargets?.hasOlderRegression) return { ...entry, phase: { work, kind: "changing", before } };

  const sentConfigs = entry.changedEarlier ? entry.sentConfigs : [];
  return { ...entry, phase: { work, kind: "pending" }, attempt: undefined, changedFields: [], sentConfigs };
}
