/** A plan, together with the function that executes it. */

import type { OperationCommand } from "../../../chatops/command.ts";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { KubernetesJob } from "../../../desired/config/parse-job.ts";
import type { ChangedValues } from "../../../diff/changed-values.ts";
import type { Absence } from "../../../health/absent-workers.ts";
import { errorsFirst, type GateFinding } from "../../../health/gate.ts";
import type { DrainPolicy, NodeIntent, OperationIntent, OperationTraits } from "../../../health/intent.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import type { Revision } from "../../../plan/open-revision.ts";
import type { Execution, ExecutionResult } from "../../execution/execution.ts";
import type { LockState } from "../../ports/cluster-lock.ts";
import type { ExpectedBatch } from "../../state/estimate-time.ts";
import type { Reason, SuggestedChange } from "../../state/operation.ts";
import type { NodeRecord, OperationRecord, Round } from "../../state/operation-record.ts";
import type { PlannedTask } from "../../state/planned-task.ts";
import type { BoundPlan } from "./bind-plan.ts";
import type { OperationPlan } from "./operation-spec.ts";
import type { RunnerNode } from "./order-nodes.ts";
import type { AbsenceInputs } from "./plan-absent.ts";

/** What a new operation takes over from an unfinished one. `inheritFrom` decides it. */
export interface Inheritance extends Pick<OperationRecord, "nodesToRevert" | "replacedNodes" | "carryover"> {
  /** The journal entries of the nodes whose earlier change the new operation has to verify. */
  readonly unverifiedNodes: readonly NodeRecord[];
  /** The values that the unfinished operation changed, unless it stopped while the cluster was healthy. */
  readonly failedChange: OperationRecord["changedValues"] | undefined;
}

export interface ExecutablePlan extends Partial<Inheritance> {
  readonly prepared: OperationPlan;
  readonly intent: OperationIntent;
  /** All nodes of the cluster. */
  readonly nodes: readonly Node[];
  /** The name of the node that hosts the runner, if any. */
  readonly runnerNode: string | undefined;
  /** The Kubernetes Jobs that the operation runs. */
  readonly jobs?: readonly KubernetesJob[];
  /** This run must run the `when: after` Jobs that an earlier run didn't finish. */
  readonly afterJobsDue?: boolean;
  /** The failures that `--allow failing-checks` accepts. See accepted-failures.ts. */
  readonly acceptedFailures?: readonly string[];
  /** The holds that `--allow last-copy` accepts. See accepted-holds.ts. */
  readonly acceptedHolds?: readonly string[];
  readonly takesSnapshot: boolean;
  /** The expected batches, for estimating the remaining time. */
  readonly expected?: readonly ExpectedBatch[];
  readonly suggestedChange?: SuggestedChange;
  /** The work of its rollouts. Undefined for an operation with a loop of its own, such as `restore`. */
  readonly rollouts?: readonly PlannedRollout[];
  /** The rounds of a `sync`. */
  readonly rounds?: readonly Round[];
  /** Returns a reason to pause if the maintenance window is closed at `now`, in Unix milliseconds. */
  readonly closedWindow?: (now: number) => Reason | undefined;
  changeNodes(execution: Execution): Promise<ExecutionResult>;
}

/** The tasks that the plan expects in one rollout, such as a round of a sync. */
export interface PlannedRollout {
  /** In execution order. */
  readonly tasks: readonly PlannedTask[];
  readonly isKubernetes?: boolean;
}

export type LockReading = LockState | { readonly kind: "unreadable"; readonly cause: string; readonly error?: Error };

/** What was read from the repository and the cluster. */
export interface PlanInputs {
  readonly traits: OperationTraits;
  readonly revision: Revision;
  /** All nodes of the cluster. */
  readonly nodes: readonly Node[];
  /** The selected nodes that aren't absent, in execution order. */
  readonly ordered: readonly Node[];
  readonly absences: readonly Absence[];
  /** The unhealthy nodes. Undefined if the command repairs none. */
  readonly repairable: readonly string[] | undefined;
  /** The journal of the unfinished operation that a new one takes over. */
  readonly found?: OperationRecord;
  /** The values that a failed operation changed, if the new operation may revert them. */
  readonly failedValues?: ChangedValues;
  readonly bound: BoundPlan;
  readonly observation: ClusterObservation;
  readonly place: RunnerNode;
  readonly lock: LockReading;
  readonly absenceInputs: AbsenceInputs;
}

/** Collects what the gates need to know: the operation's traits, the work on each node, and the consents. */
export function intentOf(
  command: OperationCommand,
  { traits, absences, found, failedValues }: Pick<PlanInputs, "traits" | "absences" | "found" | "failedValues">,
  tasks: readonly PlannedTask[],
  drain?: DrainPolicy,
): OperationIntent {
  const { acceptDowntime, allow = [], withoutLock } = command;
  // Without `found`, only a resumed revert has `failedValues`. See `findFailedValues`.
  const hasRevertStarted = found === undefined || found.nodesToRevert.length > 0;
  return {
    traits,
    unfinishedRevert: hasRevertStarted ? failedValues : undefined,
    absent: absences.map(({ name }) => name),
    nodes: tasks.map(({ intent }) => intent),
    consents: { acceptDowntime, allow, withoutLock, drain },
  };
}

interface PlanContent {
  readonly observation: ClusterObservation;
  readonly tasks: readonly PlannedTask[];
  readonly findings: readonly GateFinding[];
}

/** Builds the plan that the approver sees. The first node of each role with a revertible change is a canary. */
export function toPrepared(
  command: OperationCommand,
  { safe, digest, configs, redactor }: BoundPlan,
  { observation, tasks, findings }: PlanContent,
): OperationPlan {
  const nodes = tasks.map(({ intent: { node, disrupts }, summary, unchanged }) => ({
    node,
    summary,
    disruptive: disrupts,
    unchanged,
  }));

  const changing = tasks
    .filter(({ revertible, unchanged }) => revertible && !unchanged)
    .map(({ intent }) => intent.node);
  const canaries = changing.filter((node) => node === changing.find(({ role }) => role === node.role));

  return {
    command,
    canaries,
    safe,
    digest,
    configs: [...configs.values()],
    observation,
    nodes,
    findings,
    redactor,
  };
}

/** Replaces the findings of a plan, without duplicates and with errors first. */
export function replaceFindings(plan: ExecutablePlan, findings: readonly GateFinding[]): ExecutablePlan {
  return { ...plan, prepared: { ...plan.prepared, findings: withoutDuplicates(findings) } };
}

/** Drops repeated findings, and puts errors first. Both the plan and a gate report an unreachable node. */
function withoutDuplicates(findings: readonly GateFinding[]): readonly GateFinding[] {
  const seen = new Set<string>();
  const unique = findings.filter(({ code, node, message, consent, evidence }) => {
    // Two checks can have the same title, and the approver has to see everything that a consent accepts.
    const accepted = consent === undefined ? "" : evidence.join();
    const key = code === "node_unreachable" ? `${code} ${node ?? ""}` : `${code} ${message} ${accepted}`;
    const isNew = !seen.has(key);
    seen.add(key);
    return isNew;
  });
  return errorsFirst(unique);
}

/** Lists the Kubernetes versions that the rounds of a sync install, in order. */
export function kubernetesVersionsOf(rounds: readonly Round[] = []): readonly string[] {
  return rounds.flatMap((round) => (round.kind === "kubernetes" ? round.version : []));
}

/** Lists the work for which every check has to pass: a node goes down, or Kubernetes is upgraded. */
export function listDisruptiveWork({ rollouts = [] }: ExecutablePlan): readonly NodeIntent[] {
  return rollouts
    .flatMap(({ tasks, isKubernetes }) => tasks.filter(({ intent }) => isKubernetes || intent.disrupts))
    .flatMap(({ intent, unchanged }) => (unchanged ? [] : intent));
}

/** Checks whether the plan has disruptive work on a node that isn't one of `exceptNodes`. */
export function hasDisruptiveWork(plan: ExecutablePlan, exceptNodes: readonly string[] = []): boolean {
  return listDisruptiveWork(plan).some(({ node }) => !exceptNodes.includes(node.name));
}

/** Lists the work that takes a node down. A Kubernetes upgrade only restarts components. */
export function listDisruptions({ rollouts = [] }: ExecutablePlan): readonly NodeIntent[] {
  const tasks = rollouts.flatMap((rollout) => (rollout.isKubernetes ? [] : rollout.tasks));
  return tasks.flatMap(({ intent, unchanged }) => (intent.disrupts && !unchanged ? intent : []));
}

/** Lists the tasks of all rollouts that have something to do. */
export function changingTasks({ rollouts = [] }: ExecutablePlan): readonly PlannedTask[] {
  return rollouts.flatMap(({ tasks }) => tasks).filter(({ unchanged }) => !unchanged);
}
