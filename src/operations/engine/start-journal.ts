/** Builds the journal that a run starts with: a new journal, or the stored one for `continue`. */

import { leaderRaftIndex } from "../../health/etcd-members.ts";
import { factsIn } from "../../health/observe-cluster.ts";
import { listSurpriseIds } from "../../health/surprises.ts";
import { listArrived } from "../rules/interrupted-change.ts";
import { listLostRuns } from "../state/lost-runs.ts";
import { newEntry, transition } from "../state/node-lifecycle.ts";
import type { WorkName } from "../state/operation.ts";
import {
  emptyCarryover,
  type NodeRecord,
  type OperationRecord,
  shortBootId,
  shortParts,
  workOf,
} from "../state/operation-record.ts";
import { isStopped, transitionStatus } from "../state/operation-status.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import { recordChange } from "./planning/plan-revert.ts";

export type JournalHeader = Pick<
  OperationRecord,
  "id" | "command" | "cluster" | "revision" | "requester" | "startedAt"
>;

/** Creates the journal of a new operation, including what its plan inherits from an unfinished one. */
export function newJournal(header: JournalHeader, plan: ExecutablePlan): OperationRecord {
  const { rounds, nodesToRevert = [], replacedNodes = [], carryover = emptyCarryover, afterJobsDue = false } = plan;
  const { digest, manualChanges = [], observation } = plan.prepared;
  return {
    version: 1,
    ...header,
    status: { kind: "running" },
    workedMs: 0,
    digest: digest.value,
    digestParts: shortParts(digest.parts),
    raftIndexAtStart: leaderRaftIndex(observation.nodes),
    nodes: withPlannedNodes(plan.unverifiedNodes ?? [], plan, workOf(rounds)),
    rounds,
    verifiedCountByKind: {},
    changedValues: recordChange(plan, header.startedAt),
    nodesToRevert,
    replacedNodes,
    carryover: { ...carryover, afterJobsDue },
    acceptedFailures: plan.acceptedFailures,
    acceptedHolds: plan.acceptedHolds,
    acceptedSurprises: listSurpriseIds(plan.prepared.findings),
    overriddenManualChanges: [...new Set(manualChanges.map(({ id }) => id))],
    interruptedSteps: [],
  };
}

/** Prepares an operation's stored journal for another run. */
export function resumeJournal(record: OperationRecord, plan: ExecutablePlan): OperationRecord {
  const { configs, manualChanges = [], observation } = plan.prepared;
  const afterStop = isStopped(record);
  const entries = record.nodes.map((entry) => {
    const boot = shortBootId(factsIn(observation, entry.name) ?? {});
    return transition(entry, { kind: "resume", afterStop, sentConfigs: listArrived(entry, configs), boot });
  });

  return {
    ...transitionStatus(record, { kind: "resume" }),
    digestParts: shortParts(record.digestParts),
    raftIndexAtStart: record.raftIndexAtStart ?? leaderRaftIndex(observation.nodes),
    nodes: withPlannedNodes(entries, plan, workOf(record.rounds)),
    carryover: { ...record.carryover, afterJobsDue: plan.afterJobsDue ?? false },
    firstUnplannedBootAt: afterStop ? undefined : record.firstUnplannedBootAt,
    overriddenManualChanges: [...new Set([...record.overriddenManualChanges, ...manualChanges.map(({ id }) => id)])],
    interruptedSteps: listLostRuns(record),
  };
}

/** Adds a pending entry for each planned node that has none, and puts the entries in the plan's order. */
function withPlannedNodes(existing: readonly NodeRecord[], { intent }: ExecutablePlan, work: WorkName): NodeRecord[] {
  const planned = intent.nodes.map(({ node }) => newEntry(node.name, work));
  // For a repeated key, a Map keeps the first position and the last value.
  return [...new Map([...planned, ...existing].map((entry) => [entry.name, entry])).values()];
}
