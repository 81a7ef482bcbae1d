/** Judges the storage as a whole, for `health`, for notices, and to see whether a change has made it worse. */

import type { HealthCheck } from "../../desired/cluster/cluster.ts";
import { shortLines } from "../../shared/plain-text.ts";
import type { Availability } from "../assess-availability.ts";
import type { GateFinding } from "../gate.ts";
import { type Cause, type CheckFailure, maxEvidence, toFailure } from "../gates/check-failure.ts";
import type { ClusterObservation } from "../observation.ts";
import type { StorageSystem } from "../operators/operator.ts";
import type { Staleness, StorageFault } from "../operators/storage-state.ts";
import { withoutAccepted } from "./accepted-holds.ts";
import { askStorage } from "./ask-storage.ts";
import { describeHolds, type HoldSummary } from "./describe-holds.ts";
import { storageNameOf } from "./read-storage.ts";
import type { Storage, SystemReading } from "./system-reading.ts";

/** Asks about each node on its own. Empty while Kubernetes is unreachable, which has its own finding. */
export function surveyStorage(storage: Storage, observation: ClusterObservation): readonly HoldSummary[] {
  if (observation.kubernetes.kind !== "read") return [];

  const holds = observation.nodes.map((observed) => {
    const answer = askStorage(storage, [{ node: storageNameOf(observed, observation) }]);
    return [observed.node.name, answer.holds] as const;
  });
  return describeHolds(new Map(holds));
}

/** Reports the nodes that the storage can't spare as errors, and its other faults as one finding for each system. */
export function gateStorageHealth(storage: Storage, observation: ClusterObservation): readonly GateFinding[] {
  const held = surveyStorage(storage, observation);
  const shown = new Set(held.flatMap(({ evidence }) => evidence));

  const degraded = storage.flatMap((reading): readonly GateFinding[] => {
    if (reading.kind !== "read") return [];

    const { outage, faults } = reading.state;
    const others = faults.filter(({ text }) => !shown.has(text));
    if (outage === undefined && others.length === 0) return [];

    const message = outage ?? `${reading.system.name} isn't fully healthy`;
    const evidence = others.map(({ text }) => text);
    const severity = outage === undefined ? "warning" : "error";
    return [{ code: "storage_degraded", severity, message, evidence, hint: others[0]?.hint }];
  });

  const errors = held.map(({ code, message, evidence, hint }) => ({ code, message, evidence, hint }));
  return [...errors.map((error) => ({ ...error, severity: "error" as const })), ...degraded].map((finding) => ({
    ...finding,
    evidence: shortLines(finding.evidence, maxEvidence),
  }));
}

/** Finds storage that is down although the nodes work, so that a notice doesn't call such a cluster available. */
export function findStorageOutage(storage: Storage): Availability | undefined {
  const [outage] = storage.flatMap((reading) => (reading.kind === "read" ? (reading.state.outage ?? []) : []));
  if (outage !== undefined) return { kind: "lacks-storage", outage };
  return storage.some(({ kind }) => kind === "unreadable") ? { kind: "unknown" } : undefined;
}

/**
 * Describes each system's faults as the failure of a built-in check, so that they share the baseline of the user's
 * checks. Such a failure only counts if it is worse than that baseline.
 */
export function listStorageFailures(
  storage: Storage,
  acceptedIds: readonly string[] = [],
): readonly (CheckFailure & { readonly system: StorageSystem })[] {
  return storage.flatMap((reading) => {
    const failure = toFailure(builtInCheckOf(reading.system), listCauses(reading, acceptedIds));
    return failure === undefined ? [] : { ...failure, system: reading.system };
  });
}

function builtInCheckOf({ name }: StorageSystem): HealthCheck {
  return { description: `${name} stays healthy`, apiVersion: "", kind: name, expr: "built-in check" };
}

function listCauses(reading: SystemReading, acceptedIds: readonly string[]): readonly Cause[] {
  if (reading.kind === "unreadable") {
    // Like a status that is overdue, this must not block a change that may repair the storage's operator.
    const { message: text, hint = "" } = reading.problem;
    return [staleCause({ id: "unreadable", text, hint, isOverdue: true })];
  }

  const { volumes } = reading.state;
  const faults = withoutAccepted(reading.state.faults, reading.system, acceptedIds);
  const stale = new Map(volumes.flatMap(({ staleness }) => staleness).map((one) => [one.id, one]));
  return [...[...stale.values()].map(staleCause), ...faults.map(faultCause)];
}

function staleCause(staleness: Staleness): Cause {
  const { id, text, hint, isOverdue } = staleness;
  return { kind: "error", text, hint, keys: isOverdue ? [id] : [], ids: [id], staleness };
}

/** A fault of two copies has the keys 0 and 1, so that a third copy adds a key, and a recovery doesn't. */
function faultCause({ id, count = 1, text, hint, isRecovering, isOutage }: StorageFault): Cause {
  const keys = Array.from({ length: Math.min(count, 10) }, (_, index) => `${id} ${index}`);
  return { kind: "false", text, hint, keys, ids: keys, recoversSlowly: isRecovering, isOutage };
}
