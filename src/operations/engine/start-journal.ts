/** Says where each node starts: that is all that tells a first run from `continue` and a takeover. */

import { apps, resources } from "../../health/abilities/pods.ts";
import { parseAbilities } from "../../health/abilities/probe-node.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import {
  type Baseline,
  baselineOf,
  hasRebootedFor,
  hasStarted,
  isSameHash,
  type NodeRecord,
  type OperationRecord,
  type Round,
} from "../state/operation-record.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import { findAccepted } from "./planning/plan-repair.ts";
import { takesBack } from "./planning/plan-takeover.ts";

type Start = Pick<OperationRecord, "nodes" | "knownFailures" | "firstRestartAt" | "formerHosts" | "doubts">;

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
    formerHosts: record.formerHosts,
    doubts: record.doubts,
    firstRestartAt: forgets ? undefined : record.firstRestartAt,
  };
}

/**
 * Starts a new operation. It inherits each change that an unfinished one hasn't seen through, even outside its plan.
 */
export function inheritNodes(plan: ExecutablePlan, found: OperationRecord | undefined): Start {
  const entries = new Map(plan.intent.nodes.map(({ node: { name } }) => [name, pending(name)]));
  if (found === undefined) return { nodes: [...entries.values()], knownFailures: plan.knownFailures };

  const accepted = findAccepted(plan);
  const watchable = findWatchable(plan);
  for (const entry of found.nodes) {
    const { name } = entry;
    const before = baselineOf(entry);
    if (before === undefined || accepted.includes(name) || !(entries.has(name) || watchable.has(name))) continue;

    const probes = inheritProbes(entry, before, plan, found);
    entries.set(name, { name, phase: { kind: "changing", before: { ...before, ...probes } } });
  }

  const { formerHosts, doubts } = found.givenUpBy === undefined ? found : {};
  return { nodes: [...entries.values()], knownFailures: plan.knownFailures, formerHosts, doubts };
}

/**
 * Says which probes an unverified node still has to pass: all of them, as long as it keeps its change.
 *
 * For example, a Talos release has left m02 short of memory, and the next push sets a sysctl. That must not clear the
 * release for m03. But if the push reverts the release, an app that has broken by itself must not hold it up.
 */
function inheritProbes(entry: NodeRecord, { abilities }: Baseline, plan: ExecutablePlan, found: OperationRecord) {
  if (abilities === undefined) return {};

  const kept = { ...abilities, hasRebooted: abilities.hasRebooted || hasRebootedFor(entry) };
  const passes = listPasses(entry.name, plan);
  const isReplaced = passes.length > 0 && (takesBack(entry, plan, found) || getsOtherKubernetes(entry, plan, found));
  if (!isReplaced) return { abilities: kept };

  // The last of several steps may be the fix, so the first can't be probed.
  if (passes.length > 1 || passes[0]?.isKubernetes) return { abilities: undefined, mustLead: undefined };

  const owed = parseAbilities(kept.keys).filter(({ probe }) => probe !== apps && probe !== resources);
  return { abilities: { ...kept, keys: owed.map(({ key }) => key) } };
}

function listPasses(name: string, { passes = [] }: ExecutablePlan) {
  return passes.filter(({ tasks }) => tasks.some(({ intent, unchanged }) => intent.node.name === name && !unchanged));
}

/** Checks whether the node's unverified change is a Kubernetes version that the plan no longer wants. */
function getsOtherKubernetes(entry: NodeRecord, { prepared, rounds = [] }: ExecutablePlan, found: OperationRecord) {
  const part = `desired/${entry.name}`;
  const isSameState = isSameHash(found.digestParts[part], prepared.digest.parts[part]);
  if (isSameState || !hasStarted(entry, "kubelet", "static-pods")) return false;

  const versionsIn = (some: readonly Round[]) =>
    some.flatMap((round) => (round.kind === "kubernetes" ? round.version : []));
  const [tried] = versionsIn(found.rounds ?? []);
  const wanted = versionsIn(rounds);
  return tried === undefined || (wanted.length > 0 && !wanted.includes(tried));
}

/** Names the nodes that a rollout can verify without a task for them. The gates deal with those that are unhealthy. */
function findWatchable({ passes, prepared: { observation } }: ExecutablePlan): ReadonlySet<string> {
  const healthy = observation.nodes.filter((observed) => findSymptoms(observed, observation.kubernetes).length === 0);
  return new Set(passes === undefined ? [] : healthy.map(({ node }) => node.name));
}

function pending(name: string): NodeRecord {
  return { name, phase: { kind: "pending" } };
}
