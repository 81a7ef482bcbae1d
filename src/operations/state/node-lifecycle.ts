/**
 * The state machine of one node. `transition` makes every change to a node's entry in the journal.
 *
 * A phase belongs to a *work*: a command, a round of a sync, or a part of a Kubernetes upgrade.
 * A successful change goes `pending` → `changing` → `stable` → `done`. docs/internals/operations.md has the diagram.
 * - `pending`: the work hasn't begun.
 * - `handed-over`: the runner is on this node, so another run does the work.
 * - `changing`: the work has begun, and the node isn't verified. An interrupted run leaves the node in this phase.
 * - `stable`: the node is verified, but the user's checks haven't passed since the change.
 * - `done`, `unchanged`: the work is finished, with or without a write.
 * - `failed`: the operation stopped at this node. `continue` treats this phase like `changing`.
 * - `reverting`: the change is being reverted. If it broke this node, the phase stays, so a resumed run stops too.
 * - `reverted`: the change was reverted because it broke another node.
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
  undoesNetwork,
} from "./operation-record.ts";

export type NodeEvent =
  // All nodes have finished the current work, and `work` is next.
  | { readonly kind: "advance"; readonly work: WorkName }
  // A rollout of `work` starts or resumes. A node that has finished a different work becomes pending again.
  | { readonly kind: "assign"; readonly work: WorkName }
  // A new operation takes over a change that an earlier one hasn't verified.
  | { readonly kind: "inherit"; readonly before: Baseline; readonly deferredBaseline?: Baseline }
  // A new run starts from the stored journal. `sentConfigs` leaves out a config that has never arrived.
  | {
      readonly kind: "resume";
      /** The previous run failed or was aborted. */
      readonly afterStop: boolean;
      readonly sentConfigs: readonly string[];
      /** The node's current `shortBootId`, if it could be read. */
      readonly boot?: string;
    }
  | { readonly kind: "hand-over" }
  | Begin
  // The maintenance window closed before the node was disrupted. `earlier` is the node's entry before `begin`.
  | { readonly kind: "postpone"; readonly earlier: NodeRecord }
  | { readonly kind: "extend-baseline"; readonly before: Baseline }
  | Write
  // The step succeeded.
  | { readonly kind: "written"; readonly step: WriteStep }
  // The step didn't take the node down, because an external service was unavailable.
  | { readonly kind: "outage"; readonly step: WriteStep }
  | Complete
  // The node was found healthy, without running its task.
  | { readonly kind: "watched"; readonly boot: string | undefined; readonly hasTask: boolean }
  | { readonly kind: "checks-passed" }
  // A failed change has been reverted on all nodes, so the node's deferred verification is due.
  | { readonly kind: "reopen" }
  | { readonly kind: "fail" }
  // The run was cancelled, or had an internal error, while it was working on the node.
  | { readonly kind: "interrupt" }
  // The node's change has failed on another node, and this operation can't revert it here.
  | { readonly kind: "fail-elsewhere" }
  | Revert
  // The node that is being reverted has saved the config to restore.
  | { readonly kind: "revert-saved" }
  // The verified change can't be reverted after all.
  | { readonly kind: "keep" }
  // The change was reverted, and there is no evidence that it broke this node.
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
  /** For a config in try mode: when Talos restores the previous config, in Unix milliseconds. */
  readonly revertsAt?: number;
}

/** The node's task has ended without an error. */
export interface Complete {
  readonly kind: "complete";
  /** False if the node already had the change, and the current work never wrote to it. */
  readonly hasWorked: boolean;
  /** Undefined if there was nothing to verify, or the command accepts an unhealthy node. */
  readonly verified?: { readonly boot: string | undefined; readonly passedPodProbes: readonly string[] };
  readonly revertible?: NodeRecord["revertible"];
}

export type RevertCause = Extract<NodePhase, { kind: "reverting" }>["cause"];

/** A revert to the baseline `before` starts. */
interface Revert {
  readonly kind: "revert";
  readonly cause: RevertCause;
  readonly failure: string;
  readonly before: Baseline | undefined;
  /** Once it is set, it stays until the revert ends. */
  readonly withNetwork?: boolean;
}

const unfinishedPhases = ["pending", "handed-over", "changing", "failed", "reverted"] as const;

/** The phases in which each event applies. In any other phase, the event is ignored. */
const validPhasesByEvent: Readonly<Record<NodeEvent["kind"], readonly NodePhase["kind"][] | "any">> = {
  advance: "any",
  assign: "any",
  inherit: ["pending"],
  resume: "any",
  "hand-over": unfinishedPhases,
  begin: unfinishedPhases,
  postpone: ["changing"],
  "extend-baseline": ["changing"],
  write: "any",
  written: ["changing"],
  outage: ["changing"],
  complete: unfinishedPhases,
  watched: "any",
  "checks-passed": ["stable"],
  reopen: "any",
  fail: "any",
  interrupt: "any",
  "fail-elsewhere": "any",
  revert: "any",
  "revert-saved": ["reverting"],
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
  const phases = validPhasesByEvent[event.kind];
  if (phases !== "any" && !phases.includes(entry.phase.kind)) return entry;

  const { work } = entry.phase;
  const openChange = openChangeOf(entry);
  switch (event.kind) {
    case "advance":
      // An undo can begin between the end of a rollout and this event.
      return isUndoing(entry) ? entry : advance(entry, event.work);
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
      return openChange?.before ? entry : { ...entry, phase: { work, kind: "handed-over" } };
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
      return { ...entry, phase: { ...openChange, work, kind: "changing", before: event.before } };
    case "write":
      return write(entry, event);
    case "written":
      // Only a successful `confirm` proves that the try mode timer was canceled.
      // See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
      if (event.step !== "confirm") return entry;
      return { ...entry, phase: { ...openChange, work, kind: "changing", revertsAt: undefined } };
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
    case "revert-saved":
      return revertSaved(entry);
    case "keep":
      return { ...entry, revertible: undefined, phase: isUndoing(entry) ? { work, kind: "done" } : entry.phase };
    case "restored":
      return restored(entry);
  }
}

function advance(entry: NodeRecord, work: WorkName): NodeRecord {
  // A component upgrade builds on all earlier changes, so reverting those could violate the version skew policy.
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
 * Switches the entry to another work, and resets a finished node to `pending`.
 *
 * For example, a sync inherits an unverified m02, and finds it healthy. m02 is then `done`, but still needs its API
 * server upgraded. If m02 isn't verified yet, it keeps its baseline, and the new work verifies it.
 */
function assign(entry: NodeRecord, work: WorkName): NodeRecord {
  if (entry.phase.work === work) return entry;
  return openChangeOf(entry) ? { ...entry, phase: { ...entry.phase, work } } : advance(entry, work);
}

/**
 * Prepares an entry for a resumed run. An `unchanged` node becomes `pending`, so that it is checked again.
 *
 * After a failure or an abort, the boot ID and `revertible` are cleared, because a user may have intervened. For
 * example, Alice reboots m01 while she investigates, and then runs `continue`. Her reboot must not count as a crash,
 * and a problem that she caused must not trigger a revert of m01.
 */
function resume(entry: NodeRecord, afterStop: boolean, boot: string | undefined): NodeRecord {
  const { kind, work } = entry.phase;
  const resumed: NodeRecord = kind === "unchanged" ? { ...entry, phase: { work, kind: "pending" } } : entry;
  // A reboot between two runs may have been manual, so the node is no longer reverted automatically.
  if (!afterStop) return isUnplannedBoot(entry, boot) ? { ...resumed, revertible: undefined } : resumed;

  const verified = entry.verified && { ...entry.verified, boot: undefined, hasRestarted: false };
  return { ...resumed, verified, revertible: undefined };
}

function begin(entry: NodeRecord, { changeKind, before, changedFields = [] }: Begin): NodeRecord {
  const phase = { work: entry.phase.work, kind: "changing", changeKind } as const;
  // Forget the verified boot ID, so that a reboot for this change doesn't count as unexpected.
  const verified = entry.verified && { ...entry.verified, boot: undefined };
  if (before === undefined) return { ...entry, verified, phase: { ...openChangeOf(entry), ...phase } };
  return { ...entry, verified, changedFields, revertible: undefined, phase: { ...phase, before } };
}

function write(entry: NodeRecord, { step, at, first, sends, revertsAt }: Write): NodeRecord {
  const { phase, attempt, sentConfigs } = entry;
  // A resumed sync can apply a config in the round that has upgraded the node. The new attempt replaces the record of
  // the upgrade, so `changedEarlier` has to remember it: the upgrade stays even if the config is reverted.
  const startsAttemptWithoutInstall = first !== undefined && first.image === undefined;
  const followsUpgrade = startsAttemptWithoutInstall && attempt?.hasInstalled === true;
  return {
    ...entry,
    phase: revertsAt !== undefined && phase.kind === "changing" ? { ...phase, revertsAt } : phase,
    attempt: withStep(first ?? attempt, step, at),
    changedEarlier: entry.changedEarlier || followsUpgrade,
    sentConfigs: sends ? [...sentConfigs.filter((hash) => hash !== sends), sends].slice(-keptConfigs) : sentConfigs,
  };
}

/** Removes the recorded reboot of a step that had no effect. Otherwise, a later reboot would look like a rollback. */
function withoutDisruption(entry: NodeRecord, step: WriteStep): NodeRecord {
  const { attempt } = entry;
  return attempt?.disruption?.by === step ? { ...entry, attempt: { ...attempt, disruption: undefined } } : entry;
}

/** Ends the node's task. A verified change becomes `stable`, and any other work is finished at once. */
function complete(entry: NodeRecord, { hasWorked, verified, revertible }: Complete): NodeRecord {
  const { work } = entry.phase;
  const before = baselineOf(entry);
  const phase = { work, kind: hasWorked ? "done" : "unchanged" } as const;
  if (before === undefined) return { ...entry, phase };
  // The change wasn't verified, so an earlier verification no longer holds.
  if (verified === undefined) return { ...entry, phase, verified: undefined };

  const { hasRestarted = false, passedPodProbes: earlierKeys = [] } = entry.verified ?? {};
  const passedPodProbes = verified.passedPodProbes.length > 0 ? verified.passedPodProbes : earlierKeys;
  return {
    ...entry,
    revertible,
    phase: { work, kind: "stable", before },
    verified: { ...verified, hasRestarted, passedPodProbes },
  };
}

/** Marks the node as verified. An open change with a task returns to `pending`, because it may not be applied yet. */
function watched(entry: NodeRecord, boot: string | undefined, hasTask: boolean): NodeRecord {
  const { work } = entry.phase;
  const { hasRestarted = false, passedPodProbes = [] } = entry.verified ?? {};
  const verified = { boot, passedPodProbes, hasRestarted: hasRestarted || isUnplannedBoot(entry, boot) };

  const before = openChangeOf(entry)?.before;
  if (before === undefined) return { ...entry, verified };
  return { ...entry, verified, phase: hasTask ? { work, kind: "pending" } : { work, kind: "stable", before } };
}

/**
 * Marks the node as failed.
 * A finished change or a revert keeps its phase, so that `continue` doesn't repeat the change.
 */
function fail(entry: NodeRecord): NodeRecord {
  const { kind, work } = entry.phase;
  const isUnfinished = unfinishedPhases.some((candidate) => candidate === kind);
  return {
    ...entry,
    fault: "failed",
    phase: isUnfinished ? { ...openChangeOf(entry), work, kind: "failed" } : entry.phase,
  };
}

function revert(entry: NodeRecord, event: Revert): NodeRecord {
  const { work } = entry.phase;
  const { cause, failure, before } = event;
  const withNetwork = event.withNetwork || undoesNetwork(entry) || undefined;
  const phase = { ...openChangeOf(entry), work, kind: "reverting", cause, failure, before, withNetwork } as const;
  // Record the reboot of a change from an earlier round, because a revert may only reboot if the change did.
  const hasEarlierReboot = cause !== "other-node" && entry.revertible?.hasRebooted && !mayHaveRebooted(entry);
  // The time of that reboot is unknown. With 0, its boot timeout has long expired.
  const attempt = hasEarlierReboot ? withStep(entry.attempt, "reboot", 0) : entry.attempt;
  return { ...entry, phase, attempt, revertible: undefined };
}

function revertSaved(entry: NodeRecord): NodeRecord {
  const { phase } = entry;
  if (phase.kind !== "reverting" || !phase.withNetwork) return entry;
  return { ...entry, phase: { ...phase, hasSavedNetwork: true } };
}

/**
 * Ends a revert. After an inconclusive attempt, the node becomes `pending`, so that the change is retried.
 * The node stays `changing` if it must first pass verification for an earlier change.
 */
function restored(entry: NodeRecord): NodeRecord {
  const { work } = entry.phase;
  if (isUndoing(entry)) return { ...entry, phase: { work, kind: "reverted" }, verified: undefined };

  const before = baselineOf(entry);
  if (before?.probeTargets?.hasOlderRegression) return { ...entry, phase: { work, kind: "changing", before } };

  const sentConfigs = entry.changedEarlier ? entry.sentConfigs : [];
  return { ...entry, phase: { work, kind: "pending" }, attempt: undefined, changedFields: [], sentConfigs };
}
