/**
 * Builds the nodes' entries in the journal that an operation starts with.
 *
 * A first run starts with every node pending. `continue` starts from the operation's own stored journal. A new
 * operation that finds the journal of an unfinished one *takes over*, and inherits a part of it. From then on, the same
 * rules apply to all three.
 */

import { findSymptoms } from "../../health/node-conditions.ts";
import { apps, resources } from "../../health/node-probes/pods.ts";
import { parseProbeTargets } from "../../health/node-probes/probe-node.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { listArrived } from "../rules/interrupted-change.ts";
import { isRevertOf } from "../rules/rollout-scope.ts";
import { hasSentComponent, mayHaveRebooted } from "../state/node-attempt.ts";
import { type NodeEvent, newEntry, transition } from "../state/node-lifecycle.ts";
import type { WorkName } from "../state/operation.ts";
import {
  type Baseline,
  isSameHash,
  isStopped,
  type NodeRecord,
  type OperationRecord,
  type Round,
  shortBootId,
  unverifiedOf,
  workOf,
} from "../state/operation-record.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import { findAccepted } from "./planning/plan-repair.ts";

type Start = Pick<
  OperationRecord,
  "nodes" | "knownFailures" | "firstRestartAt" | "formerHosts" | "inconclusiveAttempts"
>;

/** Goes on where the operation's own journal has stopped. */
export function resumeNodes(plan: ExecutablePlan, record: OperationRecord): Start {
  const afterStop = isStopped(record);
  const entries = newEntries(plan, workOf(record.rounds));
  for (const entry of record.nodes) {
    const sent = listArrived(entry, plan.prepared.configs);
    const boot = shortBootId(factsIn(plan.prepared.observation, entry.name) ?? {});
    entries.set(entry.name, transition(entry, { kind: "resume", afterStop, sent, boot }));
  }

  return {
    nodes: [...entries.values()],
    knownFailures: record.knownFailures,
    formerHosts: record.formerHosts,
    inconclusiveAttempts: record.inconclusiveAttempts,
    firstRestartAt: afterStop ? undefined : record.firstRestartAt,
  };
}

/**
 * Starts a new operation. It inherits each change that an unfinished operation has made, but not verified.
 *
 * For example, a runner is killed right after it has applied a config to m02, and Alice then runs `reboot m03`. m02
 * keeps its baseline, so the new operation verifies m02 before it touches m03.
 *
 * Two kinds of node aren't inherited: an unhealthy node outside the plan, which the gates deal with, and an unhealthy node
 * that the command accepts with `--allow unhealthy-nodes`.
 * @param found the journal of the unfinished operation, if there is one
 */
export function inheritNodes(plan: ExecutablePlan, found: OperationRecord | undefined): Start {
  const work = workOf(plan.rounds);
  const entries = newEntries(plan, work);
  if (found === undefined) return { nodes: [...entries.values()], knownFailures: plan.knownFailures };

  const accepted = findAccepted(plan);
  const watchable = findWatchable(plan);
  for (const entry of found.nodes) {
    const { name } = entry;
    const before = unverifiedOf(entry);
    if (before === undefined || accepted.includes(name) || !(entries.has(name) || watchable.has(name))) continue;

    const event = inheritNode(name, { ...before, ...inheritProbes(entry, before, plan, found) }, plan);
    entries.set(name, transition(newEntry(name, work), event));
  }

  const { formerHosts, inconclusiveAttempts } = found.givenUpBy === undefined ? found : {};
  return { nodes: [...entries.values()], knownFailures: plan.knownFailures, formerHosts, inconclusiveAttempts };
}

/**
 * Defers a node's probes until the failed change is off all nodes, unless the node's own revert is the only step.
 *
 * For example, m02 has lost its pod network, and gets it back only when m01 has its previous MTU too.
 */
function inheritNode(name: string, before: Baseline, plan: ExecutablePlan): NodeEvent {
  const { reverts = [], rounds = [] } = plan;
  const steps = rounds.filter((round) => round.reverts);
  const isOnlyStep = reverts.every((one) => one === name) && steps.length <= 1 && steps[0]?.kind !== "kubernetes";
  if (reverts.length === 0 || (isOnlyStep && onlyReverts(plan))) return { kind: "inherit", before };

  const meanwhile = { ...before, probeTargets: undefined, mustLead: undefined };
  return { kind: "inherit", before: meanwhile, deferred: { ...before, mustLead: undefined } };
}

/**
 * Says which probes an unverified node still has to pass. For example, a Talos release has left m02 short of memory:
 * - The next push only sets a sysctl, so m02 keeps the release. m02 has to pass all its probes, or the sysctl would
 *   clear the bad release for m03.
 * - The push only reverts the release. m02 no longer owes the probes `apps` and `resources`, because an app that has
 *   broken by itself must not hold up the revert.
 * - The push brings another Kubernetes release, one component after another. m02 owes no old probe, because it would
 *   fail after the first component and never get the one that fixes it.
 */
function inheritProbes(entry: NodeRecord, { probeTargets }: Baseline, plan: ExecutablePlan, found: OperationRecord) {
  if (probeTargets === undefined) return {};

  const kept = { ...probeTargets, hasRebooted: probeTargets.hasRebooted || mayHaveRebooted(entry) };
  if (!plan.reverts?.includes(entry.name)) {
    const isReplaced = hasWork(entry.name, plan) && getsOtherKubernetes(entry, plan, found);
    return isReplaced ? { probeTargets: undefined, mustLead: undefined } : { probeTargets: kept };
  }
  if (!onlyReverts(plan)) return { probeTargets: kept };

  const owed = parseProbeTargets(kept.keys).filter(({ probe }) => probe !== apps && probe !== resources);
  return { probeTargets: { ...kept, keys: owed.map(({ key }) => key) } };
}

/** Any other work may bring a part of the failed change to more nodes. */
function onlyReverts({ rollouts = [], rounds, reverts }: ExecutablePlan): boolean {
  return rollouts.every(({ tasks }, index) =>
    tasks.every(
      ({ intent, unchanged }) => unchanged || isRevertOf(intent.node.name, { reverts, rounds: rounds?.slice(index) }),
    ),
  );
}

function hasWork(name: string, { rollouts = [] }: ExecutablePlan): boolean {
  return rollouts.some(({ tasks }) => tasks.some(({ intent, unchanged }) => intent.node.name === name && !unchanged));
}

/** Checks whether the node's unverified change is a Kubernetes version that the plan no longer wants. */
function getsOtherKubernetes(entry: NodeRecord, { prepared, rounds = [] }: ExecutablePlan, found: OperationRecord) {
  const part = `desired/${entry.name}`;
  const isSameState = isSameHash(found.digestParts[part], prepared.digest.parts[part]);
  if (isSameState || !hasSentComponent(entry)) return false;

  const versionsIn = (some: readonly Round[]) =>
    some.flatMap((round) => (round.kind === "kubernetes" ? round.version : []));
  const [tried] = versionsIn(found.rounds ?? []);
  const wanted = versionsIn(rounds);
  return tried === undefined || (wanted.length > 0 && !wanted.includes(tried));
}

/**
 * Names the nodes that the operation can verify even if its plan doesn't change them: the healthy ones.
 *
 * An operation without a rollout, such as `restore`, can verify none.
 */
function findWatchable({ rollouts, prepared: { observation } }: ExecutablePlan): ReadonlySet<string> {
  const healthy = observation.nodes.filter((observed) => findSymptoms(observed, observation.kubernetes).length === 0);
  return new Set(rollouts === undefined ? [] : healthy.map(({ node }) => node.name));
}

function newEntries({ intent }: ExecutablePlan, work: WorkName): Map<string, NodeRecord> {
  return new Map(intent.nodes.map(({ node: { name } }) => [name, newEntry(name, work)]));
}
