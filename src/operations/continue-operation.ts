/**
 * Resumes an unfinished operation. The journal and a new observation show what is left to do.
 *
 * The command is planned again, and two comparisons of digests can refuse the new plan:
 * 1. The plan's own digest must match the first plan's, which is in the journal, except for the operation's changes.
 * 2. If a user has approved the resumption, the approval must match `resumeDigest`, which covers plan and journal.
 */

import type { OperationCommand } from "../chatops/command.ts";
import { parseCommand } from "../chatops/parse-command.ts";
import type { Cluster } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import { clusterAt } from "../desired/layouts/discover-nodes.ts";
import { extendDigest } from "../diff/digest-plan.ts";
import { leaderRaftIndex } from "../health/etcd-members.ts";
import { asWarning } from "../health/gate.ts";
import type { Abortable } from "../health/probes.ts";
import { summarizeBoot } from "../health/summarize-boot.ts";
import { definitionOf } from "../operations/table.ts";
import { openRevision } from "../plan/open-revision.ts";
import { UserError } from "../shared/errors.ts";
import { isOwnCordon } from "./engine/current-findings.ts";
import { blockingErrors, executePlan, type OperationContext, openOperation } from "./engine/execute-plan.ts";
import { invalidJournal } from "./engine/gates/gate-lock.ts";
import { changedParts, changedSince, planChanged, withCurrentJobs } from "./engine/planning/compare-digests.ts";
import { type ExecutablePlan, isNode, replaceFindings } from "./engine/planning/executable-plan.ts";
import type {
  ApprovedPlan,
  OperateOptions,
  OperatePorts,
  OperationPlan,
  OperationResult,
  OperationSpec,
  PreparePorts,
} from "./engine/planning/operation-spec.ts";
import { prepareWithRetries } from "./engine/prepare.ts";
import { awaitSettled } from "./engine/resume.ts";
import { releaseOnError } from "./execution/journal.ts";
import type { HeldLock, LockState } from "./ports/cluster-lock.ts";
import type { Reason } from "./state/operation.ts";
import {
  baselineOf,
  bootSecondsLeft,
  isDone,
  isFinished,
  type NodeRecord,
  type OperationRecord,
} from "./state/operation-record.ts";
import { isStopped, stateOf } from "./state/operation-status.ts";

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
  /** The approved plan from `prepareResume`. Undefined only if the operation's last approval is still valid. */
  readonly approval?: ApprovedPlan;
}

type ResumePorts = PreparePorts & Pick<OperatePorts, "clock">;

/**
 * Plans what is left of an operation. Read-only. The digest covers the whole journal too.
 * @throws UserError `plan_changed`, `unreachable`, `nothing_to_continue`, or as `prepareOperation`
 */
export async function prepareResume(
  record: OperationRecord,
  request: ContinueRequest,
  ports: ResumePorts,
  abortable: Abortable,
): Promise<OperationPlan> {
  if (record.cluster !== request.cluster.name) throw nothingToContinue();

  const { plan, resumeDigest, refusal } = await planRemainingWork(record, request, ports, abortable);
  if (isFromSnapshot(record, plan)) throw restoredSince(record);

  const blocking = blockingErrors(plan, record);
  // A plan with blocking errors is returned even if there is a refusal, so that the user sees those errors.
  if (refusal !== undefined && blocking.length === 0) {
    const isUnreachable = refusal.code === "unreachable";
    throw new UserError(refusal.message, {
      code: isUnreachable ? "unreachable" : "plan_changed",
      hint: isUnreachable ? refusal.hint : `Check \`status\`, then run \`${record.command}\`.`,
    });
  }

  const findings = plan.prepared.findings
    .filter((finding) => !isOwnCordon(finding, plan.prepared))
    .map((finding) => (blocking.includes(finding) ? finding : asWarning(finding)));
  const limits = request.cluster.operations;
  const isBooting = ({ phase, attempt }: NodeRecord) =>
    phase.kind === "changing" && bootSecondsLeft(attempt?.disruption, limits, ports.clock.now()) > 0;
  const booting = record.nodes.filter(isBooting).map(({ name }) => name);
  const shownFindings = summarizeBoot(findings, plan.prepared.observation, { booting, absent: plan.intent.absent });
  const { prepared } = replaceFindings(plan, shownFindings);

  for (const hash of [resumeDigest.value, ...Object.values(resumeDigest.parts)]) prepared.redactor.allow(hash);
  const safe = { ...prepared.safe, digest: resumeDigest.value, digestParts: resumeDigest.parts };
  const nodes = prepared.nodes.map((planned) => withProgress(planned, record));
  return { ...prepared, digest: resumeDigest, safe, nodes, resumes: record };
}

/** Updates a node's plan summary from the journal: the node is already done, or may still be rolled back. */
function withProgress(planned: OperationPlan["nodes"][number], record: OperationRecord) {
  const entry = record.nodes.find(({ name }) => name === planned.node.name);
  const mayReboot = entry?.revertible?.hasRebooted && !isStopped(record);
  const caveat = mayReboot ? "; if the node fails later, the rollback can drain and reboot it" : "";

  // In other work, such as one round of a sync, a node that is done may still have further work ahead.
  if (isDone(entry) && entry?.phase.work === "command") {
    return { ...planned, summary: `already done${caveat}`, disruptive: false, unchanged: true };
  }

  const isUnverified = baselineOf(entry) !== undefined;
  if (!isUnverified || !planned.unchanged) return { ...planned, summary: planned.summary + caveat };

  const summary = "was changed, but not verified; if the node is unhealthy, the rollback can drain and reboot it";
  return { ...planned, summary, unchanged: false };
}

/** Explains why the lock has no journal to resume. */
export function noJournal(state: LockState): UserError {
  if (state.kind === "person" || !state.hasInvalidJournal) return nothingToContinue();
  const hint = `${invalidJournal.hint} Then start a new operation.`;
  return new UserError(invalidJournal.message, { code: "nothing_to_continue", hint });
}

/**
 * Acquires the lock, plans what is left of the unfinished operation, and executes that.
 *
 * @throws UserError `nothing_to_continue`, `lock_held`, `kubernetes_unreachable`, or as `prepareOperation`
 */
export async function continueOperation(
  request: ContinueRequest,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<OperationResult> {
  const found = await findRecord(request, ports, options.signal);
  const held = await ports.write.lock.acquire(ports.holder, { signal: options.signal });
  const { context, refusal } = await releaseOnError(held, () => reopen(found, held, request, ports, options));

  if (isFromSnapshot(found, context.plan)) {
    await held.release({});
    throw restoredSince(found);
  }
  return executePlan(context, held, refusal);
}

function restoredSince({ id, command }: OperationRecord): UserError {
  return new UserError(`Cannot resume ${id}: etcd was restored from a snapshot since it started`, {
    code: "nothing_to_continue",
    hint: `Check the cluster with \`status\`. Run \`${command}\` if you still need it.`,
  });
}

/**
 * Checks whether the journal was restored from an etcd snapshot, which shows as a lower Raft index.
 *
 * A snapshot taken during an operation contains that operation's journal, even if the operation finished long ago.
 */
function isFromSnapshot({ raftIndexAtStart }: OperationRecord, plan: ExecutablePlan): boolean {
  const raftIndex = leaderRaftIndex(plan.prepared.observation.nodes);
  return raftIndex !== undefined && raftIndexAtStart !== undefined && raftIndex < raftIndexAtStart;
}

/** Reads the journal to resume, without acquiring the lock. */
async function findRecord(request: ContinueRequest, { write, holder }: OperatePorts, signal: AbortSignal) {
  const { cluster, id, approval } = request;
  const state = await write.lock.read({ signal });
  if (state.kind === "person") throw heldBy(state.holder.name);
  if (state.kind === "operation" && !state.expired && state.holder.identity !== holder.identity) {
    throw heldBy(state.holder.name);
  }

  const { record } = state;
  if (record === undefined || record.cluster !== cluster.name) throw noJournal(state);
  if (stateOf(record) === "succeeded" || stateOf(record) === "refused") throw nothingToContinue();
  if (id !== undefined && id !== record.id) throw nothingToContinue();

  // The operation may have failed or been aborted since the caller verified its approval.
  const inheritsApproval = id !== undefined && approval === undefined;
  if (inheritsApproval && isStopped(record)) throw stoppedSince(record);
  return record;
}

function stoppedSince(record: OperationRecord): UserError {
  const hint = "Run `continue` to request approval for the remaining steps.";
  const reason = stateOf(record) === "failed" ? "it failed" : "it was aborted";
  return new UserError(`Cannot resume: ${reason}`, { code: "plan_changed", hint });
}

/** Plans again under the lock. Returns the context, and a refusal if the plan differs from the approved plan. */
async function reopen(
  found: OperationRecord,
  held: HeldLock,
  request: ContinueRequest,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<{ readonly context: OperationContext; readonly refusal: Reason | undefined }> {
  // `found` was read without the lock, so another process may have changed the journal since.
  const record = held.previous;
  if (record === undefined || record.id !== found.id || stateOf(record) !== stateOf(found)) throw nothingToContinue();

  const { approval } = request;
  const { spec, plan, resumeDigest, updatedRecord, refusal } = await planRemainingWork(record, request, ports, options);

  const { id, startedAt } = record;
  // Store the digest of the latest approval, which the next run inherits if this run hands the operation over.
  const previous = { ...updatedRecord, digest: approval?.digest ?? record.digest };
  const context = openOperation({ id, spec, plan, ports, options, startedAt, previous });
  if (refusal !== undefined || approval === undefined) return { context, refusal };
  return { context, refusal: planChanged(changedParts(approval, resumeDigest)) };
}

/** Plans the recorded command at its original commit. `refusal` is set if that deviates from the first plan. */
async function planRemainingWork(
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

  await awaitNodes(record, spec, ports, options);
  // Treat the lock as free, because the lock and the journal belong to the operation that is being resumed.
  const plan = await prepareWithRetries(definitionOf(spec.command), spec, ports, {
    signal: options.signal,
    lock: { kind: "free" },
  });
  const resumeDigest = extendDigest(plan.prepared.digest.parts, { journal: JSON.stringify(record) });
  // A failed or aborted operation may resume with corrected Jobs, because it needs a new approval anyway.
  const updatedRecord = withCurrentJobs(record, plan.prepared.digest);

  return { spec, plan, resumeDigest, updatedRecord, refusal: compareWithFirst(plan, updatedRecord) };
}

/**
 * Returns a refusal if the plan isn't the remainder of the recorded plan.
 * An unreachable node is reported as `unreachable` instead of `plan_changed`, because its state is unknown.
 */
function compareWithFirst({ intent, prepared }: ExecutablePlan, record: OperationRecord): Reason | undefined {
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
  return leftOutNode === undefined ? planChanged(differingParts) : unplanned(leftOutNode.name);
}

function unplanned(name: string): Reason {
  const hint = "Fix the errors in the plan, then run `continue` again.";
  return { code: "gate_refused", message: `Cannot resume: no upgrade can be planned for ${name}`, hint };
}

/** Waits for the nodes whose work was interrupted. A booting node can't be compared with the plan. */
async function awaitNodes(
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

function heldBy(name: string): UserError {
  const hint = "Wait until the lock is released.";
  return new UserError(`Cannot resume: the cluster lock is held by ${name}`, { code: "lock_held", hint });
}

function nothingToContinue(): UserError {
  return new UserError("There is nothing to continue: no operation was interrupted", { code: "nothing_to_continue" });
}

/**
 * Parses the command in a journal.
 *
 * @throws UserError `nothing_to_continue` if this version can't parse the command
 */
export function recordedCommand({ command }: Pick<OperationRecord, "command">): OperationCommand {
  const parsed = parseCommand(command);
  // A destructive command without `--confirm` parses as `unconfirmed`. Only operations have a `dryRun` field.
  if (parsed.kind === "unconfirmed") return parsed.command;
  if (parsed.kind === "command" && "dryRun" in parsed.command) return parsed.command;
  throw new UserError("Cannot resume: this version of talos-chatops doesn't know the operation's command", {
    code: "nothing_to_continue",
    hint: "Check the cluster with `status`, then start a new operation.",
  });
}
