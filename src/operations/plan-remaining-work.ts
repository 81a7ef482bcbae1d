import type { Cluster } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import { clusterAt } from "../desired/layouts/discover-nodes.ts";
import { isNode } from "../desired/layouts/identify-nodes.ts";
import { extendDigest } from "../diff/digest-plan.ts";
import type { Abortable } from "../health/probes.ts";
import { openRevision } from "../plan/open-revision.ts";
import { awaitSettled } from "./engine/await-settled.ts";
import { changedSince, planChanged, withCurrentJobs } from "./engine/planning/compare-digests.ts";
import type { ExecutablePlan } from "./engine/planning/executable-plan.ts";
import type { ApprovedPlan, OperatePorts, OperationSpec, PreparePorts } from "./engine/planning/operation-spec.ts";
import { prepareWithRetries } from "./engine/prepare.ts";
import { recordedCommand } from "./recorded-command.ts";
import type { Reason } from "./state/operation.ts";
import { isFinished, type NodeRecord, type OperationRecord } from "./state/operation-record.ts";
import { definitionOf } from "./table.ts";

export interface ContinueRequest {
  /** The cluster's settings on the default branch. */
  readonly cluster: Cluster;
  /** Opens the repository at the commit of the operation. */
  readonly openFiles: (revision: string) => Promise<RepositoryFiles>;
  /** See `PlanRequest.defaultBranch`. */
  readonly defaultBranch?: RepositoryFiles;
  /** The user who asked to resume. Reports still show the operation's original requester. */
  readonly requester: string;
  /** If set, only this operation is resumed, and it needs `approval` if it has failed or was aborted. */
  readonly id?: string;
  /** See `OperationSpec.isReviewed`. */
  readonly isReviewed?: boolean;
  /** See `OperationSpec.findings`. */
  readonly findings?: OperationSpec["findings"];
  /** The ID in `continue @plan-…`. */
  readonly planId?: string;
  /** The approved plan from `prepareResume`. Undefined only if the operation's last approval is still valid. */
  readonly approval?: ApprovedPlan;
}

export type ResumePorts = PreparePorts & Pick<OperatePorts, "clock">;

/** Plans the recorded command at its original commit. `refusal` is set if that deviates from the first plan. */
export async function planRemainingWork(
  record: OperationRecord,
  request: ContinueRequest,
  ports: ResumePorts,
  options: Abortable,
) {
  const files = await request.openFiles(record.revision);
  const spec: OperationSpec = {
    cluster: await clusterAt(request.cluster, files, { signal: options.signal }),
    files,
    defaultBranch: request.defaultBranch,
    command: recordedCommand(record),
    commandText: record.command,
    requester: request.requester,
    previous: record,
    isReviewed: request.isReviewed || request.approval !== undefined,
  };

  await awaitInterruptedNodes(record, spec, ports, options);
  // Treat the lock as free, because the lock and the journal belong to the operation that is being resumed.
  const plan = await prepareWithRetries(definitionOf(spec.command), spec, ports, {
    signal: options.signal,
    lock: { kind: "free" },
  });
  const resumeDigest = extendDigest(plan.prepared.digest.parts, { journal: JSON.stringify(record) });
  // A failed or aborted operation may resume with corrected Jobs, because it needs a new approval anyway.
  const recordWithCurrentJobs = withCurrentJobs(record, plan.prepared.digest);

  return { spec, plan, resumeDigest, recordWithCurrentJobs, refusal: findDeviation(plan, recordWithCurrentJobs) };
}

/** Waits for the nodes whose work was interrupted. A booting node can't be compared with the plan. */
async function awaitInterruptedNodes(
  { nodes }: OperationRecord,
  { cluster, files, command }: OperationSpec,
  { access, clock, factory }: ResumePorts,
  { signal }: Abortable,
): Promise<void> {
  const interrupted = nodes.filter((entry) => !isFinished(entry) && entry.attempt?.hasChanged);
  const entryByName = new Map(interrupted.map((entry) => [entry.name, entry]));
  if (entryByName.size === 0 || definitionOf(command).traits.nodesMayStayDown) return;

  const revision = await openRevision(cluster, files, { factory }, signal);
  const options = { probe: access.nodes, limits: cluster.operations, clock, signal };
  await Promise.all(
    revision.nodes.filter(isNode).map((node) => awaitSettled(node, entryByName.get(node.name), options)),
  );
}

/**
 * Returns a refusal if the plan isn't the remainder of the recorded plan.
 * An unreachable node is reported as `unreachable` instead of `plan_changed`, because its state is unknown.
 */
function findDeviation({ intent, prepared }: ExecutablePlan, record: OperationRecord): Reason | undefined {
  const isLeftOut = ({ name }: NodeRecord) => !intent.nodes.some(({ node }) => node.name === name);
  const leftOutNode = intent.traits.omitsUnreadableNodes ? record.nodes.find(isLeftOut) : undefined;
  const differingParts = changedSince(record, prepared.digest);

  const unreachable = prepared.observation.nodes.flatMap(({ node, reading }) =>
    reading.kind === "problem" ? node.name : [],
  );
  const unreachableCause = unreachable.find(
    (name) => name === leftOutNode?.name || differingParts.includes(`live/${name}`),
  );
  if (unreachableCause !== undefined) {
    const hint = "Run `continue` when the node is reachable again.";
    return { code: "unreachable", message: `Cannot resume: ${unreachableCause} is unreachable`, hint };
  }
  if (leftOutNode === undefined) return planChanged(differingParts);

  const hint = "Fix the errors in the plan, then run `continue` again.";
  return { code: "gate_refused", message: `Cannot resume: no upgrade can be planned for ${leftOutNode.name}`, hint };
}
