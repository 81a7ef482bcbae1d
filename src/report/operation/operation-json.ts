import type { Risk } from "../../chatops/command.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import type { TimeEstimate } from "../../operations/state/estimate-time.ts";
import type { ObjectChange } from "../../operations/state/object-change.ts";
import type { OperationProgress, OperationState, Reason, StepProgress } from "../../operations/state/operation.ts";
import type { PlannedBatches } from "../../operations/state/planned-batches.ts";
import type { PlannedJob } from "../../operations/state/planned-job.ts";
import type { PlannedStage } from "../../operations/state/planned-stage.ts";
import { type PlanJson, resultJson } from "../plan/result-json.ts";
import { isBlocking } from "../render-findings.ts";
import { hasWork, type OperationPlanView } from "./operation-plan.ts";

/** An operation as JSON. Renaming a field or a code requires a new `version`. */
export interface OperationResultJson extends OperationExtras {
  readonly version: 1;
  readonly kind: "operation";
  readonly cluster: string;
  readonly revision: string;
  /** The command in canonical form. */
  readonly command: string;
  readonly risk: Risk;
  readonly requester: string;
  /** `planned`: not started, and no gate blocks it. */
  readonly state: OperationState | "planned";
  /** False if there is nothing to do. */
  readonly changed: boolean;
  /** Set once the operation has started. */
  readonly id?: string;
  /** ISO 8601. */
  readonly startedAt?: string;
  readonly endedAt?: string;
  /** Why the operation was refused, failed or was cancelled. */
  readonly reason?: (Omit<Safe<Reason>, "code"> & { readonly code: string }) | undefined;
  /** In execution order. */
  readonly nodes: readonly OperationNodeJson[];
  /** The planned batches, if the settings have `maxUnavailable` or `topologyKey`. */
  readonly batches?: Safe<PlannedBatches>;
  /** The operation's expected duration. */
  readonly estimate?: TimeEstimate;
  /** The plan of `bootstrap`. `steps` has the outcome of each stage. */
  readonly stages?: readonly Safe<PlannedStage>[];
  /** For `sync` and `upgrade-k8s`: the objects of the bootstrap manifests that differ from the cluster. */
  readonly objects?: readonly Safe<ObjectChange>[];
  /** The Jobs from the settings that the operation runs. */
  readonly kubernetesJobs?: readonly Safe<PlannedJob>[];
  /** Set if the operation may start test pods. */
  readonly testPod?: OperationPlanView["testPod"];
  /** Steps that run once for the whole cluster. */
  readonly steps: readonly StepJson[];
  readonly findings: readonly Safe<GateFinding>[];
  /** What wasn't checked, and which apps were slow. */
  readonly notes?: readonly string[];
  readonly digest: string;
  readonly plan: PlanJson;
}

export interface OperationNodeJson {
  readonly name: string;
  readonly role: string;
  /** `planned` or `unchanged` before the operation starts. */
  readonly state: string;
  /** What happens to the node, or why it is skipped. */
  readonly summary?: string;
  readonly disruptive?: boolean;
  readonly steps: readonly StepJson[];
  readonly reason?: Safe<Reason>;
}

export interface StepJson {
  readonly name: string;
  readonly state: string;
  readonly startedAt: string;
  /** Set once the step has ended. */
  readonly tookMs?: number;
  readonly detail?: string;
}

export interface OperationExtras {
  readonly snapshot?: KeptSnapshot;
  readonly suggestedChange?: object;
}

/** Builds the JSON for an operation that hasn't started. */
export function plannedJson(operation: OperationPlanView): OperationResultJson {
  const { nodes, findings } = operation;
  const refusal = findings.find(isBlocking);
  return {
    ...baseOf(operation),
    state: refusal ? "refused" : "planned",
    reason: refusal && { code: refusal.code, message: refusal.message },
    changed: hasWork(operation),
    nodes: nodes.map(({ name, role, summary, disruptive, unchanged }) => ({
      name,
      role,
      state: unchanged ? "unchanged" : "planned",
      summary,
      disruptive,
      steps: [],
    })),
    steps: [],
    findings,
  };
}

/** Builds the JSON for an operation that has started. */
export function operationJson(
  progress: Safe<OperationProgress>,
  operation: OperationPlanView,
  extras: OperationExtras,
): OperationResultJson {
  const { id, state, startedAt, endedAt, reason, nodes, steps, findings, notes } = progress;
  const planned = new Map(operation.nodes.map((node) => [node.name, node]));
  return {
    ...baseOf(operation),
    state,
    // An operation without nodes, such as a snapshot, always has work.
    changed: nodes.length === 0 || nodes.some((node) => node.state !== "unchanged"),
    id,
    startedAt: isoTime(startedAt),
    endedAt: endedAt === undefined ? undefined : isoTime(endedAt),
    reason,
    nodes: nodes.map((node) => {
      const plan = planned.get(node.name);
      return {
        name: node.name,
        role: node.role,
        state: node.state,
        summary: plan?.summary,
        disruptive: plan?.disruptive,
        steps: node.steps.map(stepJson),
        reason: node.reason,
      };
    }),
    steps: steps.map(stepJson),
    findings,
    notes,
    ...extras,
  };
}

function baseOf(operation: OperationPlanView) {
  const { command, requester, risk, plan, stages, objects, kubernetesJobs, testPod, batches, estimate } = operation;
  const { cluster, revision, digest } = plan;
  const request = { cluster, revision, command, risk, requester, digest };
  const work = { objects, kubernetesJobs, testPod, stages, batches, estimate };
  return { version: 1, kind: "operation", ...request, ...work, plan: resultJson(plan) } as const;
}

function stepJson({ name, state, startedAt, endedAt, detail }: Safe<StepProgress>): StepJson {
  return {
    name,
    state,
    startedAt: isoTime(startedAt),
    tookMs: endedAt === undefined ? undefined : endedAt - startedAt,
    detail,
  };
}

function isoTime(ms: number): string {
  return new Date(ms).toISOString();
}
