/** Says where each node starts: that is all that tells a first run from `continue` and a takeover. */

import { findSymptoms } from "../../health/node-conditions.ts";
import { baselineOf, isSameHash, type NodeRecord, type OperationRecord } from "../state/operation-record.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import { findAccepted } from "./planning/plan-repair.ts";

type Start = Pick<OperationRecord, "nodes" | "knownFailures" | "firstRestartAt">;

/** Goes on where the journal has stopped. A node that needed no change is looked at again. */
export function resumeNodes({ intent }: ExecutablePlan, record: OperationRecord): Start {
  // After a failure, the person who resumes has looked at the nodes that rebooted.
  const forgets = record.state === "failed";
  const forgotten = forgets ? { verifiedBoot: undefined, restarted: undefined } : {};
  const entries = new Map(intent.nodes.map(({ node: { name } }) => [name, pending(name)]));
  for (const entry of record.nodes) {
    const phase = entry.phase.kind === "unchanged" ? pending(entry.name).phase : entry.phase;
    entries.set(entry.name, { ...entry, phase, ...forgotten });
  }
  return {
    nodes: [...entries.values()],
    knownFailures: record.knownFailures,
    firstRestartAt: forgets ? undefined : record.firstRestartAt,
  };
}

/**
 * Starts a new operation. It inherits each change that an unfinished one hasn't seen through, even outside its plan.
 */
export function inheritNodes(plan: ExecutablePlan, found: OperationRecord | undefined): Start {
  const entries = new Map(plan.intent.nodes.map(({ node: { name } }) => [name, pending(name)]));
  const accepted = findAccepted(plan);
  const watchable = findWatchable(plan);

  for (const entry of found?.nodes ?? []) {
    const { name } = entry;
    const before = baselineOf(entry);
    if (before === undefined || accepted.includes(name) || !(entries.has(name) || watchable.has(name))) continue;

    const probes = found && isReplacedInSteps(name, plan, found) ? { abilities: undefined, mustLead: undefined } : {};
    entries.set(name, { name, phase: { kind: "changing", before: { ...before, ...probes } } });
  }
  return { nodes: [...entries.values()], knownFailures: plan.knownFailures };
}

/** Checks whether a node gets another state in several steps. The last one may be the fix, so the first can't be probed. */
function isReplacedInSteps(name: string, { passes = [], prepared }: ExecutablePlan, found: OperationRecord): boolean {
  const own = passes.filter(({ tasks }) =>
    tasks.some(({ intent, unchanged }) => intent.node.name === name && !unchanged),
  );
  const part = `desired/${name}`;
  const takesSteps = own.length > 1 || own[0]?.isKubernetes === true;
  return takesSteps && !isSameHash(found.digestParts[part], prepared.digest.parts[part]);
}

/** Names the nodes that a rollout can verify without a task for them. The gates deal with those that are unhealthy. */
function findWatchable({ passes, prepared: { observation } }: ExecutablePlan): ReadonlySet<string> {
  const healthy = observation.nodes.filter((observed) => findSymptoms(observed, observation.kubernetes).length === 0);
  return new Set(passes === undefined ? [] : healthy.map(({ node }) => node.name));
}

function pending(name: string): NodeRecord {
  return { name, phase: { kind: "pending" } };
}
