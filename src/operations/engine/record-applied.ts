/**
 * Maintains the cluster's `LastApplied` record: the applied values, their pull request, and the failed changes.
 *
 * A later sync uses the record to tell our own values from manual changes. The values to send are recorded before the
 * work, because an interrupted run never records its end. A *trial* applies values that aren't on the default branch.
 * *Deliveries* say which nodes have received a change. See `rules/last-applied.ts` for the rules.
 */

import pMap from "p-map";
import { syncsAll } from "../../chatops/command-table.ts";
import { type ComparedField, compareFields, isChange, type NodeFields } from "../../diff/compare-fields.ts";
import type { KeyedHash } from "../../diff/keyed-hash.ts";
import { createNameRedactor } from "../../health/create-name-redactor.ts";
import { shorten } from "../../shared/plain-text.ts";
import { bugOf, type Execution, type ExecutionResult } from "../execution/execution.ts";
import { retryKubernetes } from "../execution/poll.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import { withFailed, withoutRetried } from "../rules/failed-changes.ts";
import { findDeliveries } from "../rules/interrupted-change.ts";
import { recordFor, withArrivals, withDeliveries, withFinalValues, withSent } from "../rules/last-applied.ts";
import { withCancel, withResumption } from "../rules/suspension.ts";
import { withoutMerged, withTrial } from "../rules/trials.ts";
import { isFromGit } from "../state/approval.ts";
import type { FailureReport, LastApplied } from "../state/merge-schema.ts";
import { isDone, type NodeRecord, namesWithFault, type OperationRecord } from "../state/operation-record.ts";
import { stateOf } from "../state/operation-status.ts";
import { isChangeSuspected } from "../state/revert-hint.ts";
import { changedNodes } from "./planning/compare-digests.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import { filterByPart, versionsFromCommand } from "./planning/fields-to-set.ts";
import type { OperatePorts, OperationSpec } from "./planning/operation-spec.ts";

interface RecordedOperation {
  readonly spec: OperationSpec;
  readonly plan: ExecutablePlan;
  /** The journal that the operation has found in the Lease. */
  readonly found: OperationRecord | undefined;
  readonly ports: Pick<OperatePorts, "holder" | "isUnattended" | "write">;
}

const concurrency = 8;

/**
 * Runs `work`, and updates the record before and after. Only rejects if `work` does.
 *
 * A failure to write the record doesn't stop the operation, because repairs must work while Kubernetes is down. The
 * next sync then finds unknown values, and requires confirmation.
 */
export async function recordApplied(
  operation: RecordedOperation,
  execution: Execution,
  work: () => Promise<ExecutionResult>,
): Promise<ExecutionResult> {
  let bug: unknown;
  const keepBug = (error: unknown): undefined => {
    bug ??= bugOf(error, execution.signal);
  };
  await recordTakeover(operation, execution).catch(keepBug);

  const attempt = await describeAttempt(operation, execution).catch(keepBug);
  if (attempt) await recordStart(attempt, execution).catch(keepBug);

  const result = await work();
  if (attempt) await recordEnd(attempt, result, execution).catch(keepBug);
  return { ...result, bug: result.bug ?? bug };
}

/**
 * Records which nodes received the change of an interrupted operation.
 * Only that operation's journal has this information, and the new operation is about to replace the journal.
 */
async function recordTakeover({ found, plan, ports }: RecordedOperation, execution: Execution): Promise<void> {
  const mayBeInterrupted = found !== undefined && ["running", "cancelled"].includes(stateOf(found));
  if (!mayBeInterrupted || found.id === execution.id) return;

  const hasReceivedChange = (entry: NodeRecord) =>
    isDone(entry) || (entry.phase.kind === "changing" && entry.attempt?.config === "confirmed");
  const reached = found.nodes.filter(hasReceivedChange).map(({ name }) => name);
  // `recordStart` handles the nodes that the plan has read, from their deliveries.
  const unread = plan.nodes.filter(({ name }) => reached.includes(name) && !plan.prepared.deliveries?.has(name));
  if (unread.length === 0) return;

  const { lock } = ports.write;
  const { applied } = await lock.readMerges(execution);
  const addresses = unread.map(({ address }) => address);
  if (applied) await lock.saveMerges({ applied: withArrivals(applied, addresses) }, execution);
}

interface Attempt extends RecordedOperation {
  readonly lock: ClusterLock;
  readonly hash: KeyedHash;
  /** Each node's fields at the start. Empty if the command doesn't take its values from the repository. */
  readonly before: readonly NodeFields[];
  /** The fields that the operation sets. */
  readonly fieldsToSet: readonly NodeFields[];
}

/** Returns undefined if the operation sets no values, or if no node provides the key to hash them with. */
async function describeAttempt(operation: RecordedOperation, execution: Execution): Promise<Attempt | undefined> {
  const { plan, ports } = operation;
  const { configs } = plan.prepared;
  if (!plan.intent.traits.setsParts) return undefined;

  const hash = await execution.readKey();
  if (hash === undefined) return undefined;

  const before = compareAllFields(configs, hash);
  const fieldsToSet = isFromRepository(plan)
    ? filterByPart(plan.intent.traits.setsParts, before)
    : versionsFromCommand(plan.intent, hash);
  return { ...operation, lock: ports.write.lock, hash, before, fieldsToSet };
}

/** Compares without the limit on guesses at secrets, which is safe because the result is never shown. */
function compareAllFields(configs: ExecutablePlan["prepared"]["configs"], hash: KeyedHash) {
  return compareFields(configs, hash, { limitsGuesses: false });
}

/** Records the trials and the values to send. Clears the failures that are retried, and the aborts that are settled. */
function recordStart(attempt: Attempt, execution: Execution): Promise<void> {
  const { plan, before, fieldsToSet } = attempt;
  return updateLastApplied(attempt, execution, (stored) => {
    const applied = { ...stored, trials: updateTrials(stored, attempt, execution) };
    const nodes = recordableNodes(before, applied, attempt);
    const settled = withDeliveries(applied, nodes, plan.prepared.deliveries);
    const sent = withSent(settled, nodes, plan.intent.traits.setsParts ?? []);
    const failures = withoutRetried(applied.failures, fieldsToSet);
    return withResumption({ ...sent, failures }, manualSyncApprovedAt(attempt, execution));
  });
}

/** Drops the merged trials if the values are from the default branch. A new command on a pull request adds a trial. */
function updateTrials({ trials }: LastApplied, attempt: Attempt, { journal }: Execution): LastApplied["trials"] {
  const { spec, before, fieldsToSet } = attempt;
  if (!isTrial(attempt)) return withoutMerged(trials, before);

  const { approval } = journal.current();
  const isNewCommand = approval?.kind === "command" && !spec.previous;
  const hasComparedNodes = before.length > 0;
  if (!isNewCommand || !hasComparedNodes || approval.pullRequest === undefined) return trials;
  return withTrial(trials, fieldsToSet, { pullRequest: approval.pullRequest, requester: approval.requester.login });
}

/**
 * Returns the approval time if a user requested a sync of all nodes to the default branch's head. Automatic sync then
 * resumes despite the aborts up to that time. Otherwise returns 0, which clears no abort.
 *
 * A sync from the CLI doesn't count, because it may use an older commit, for example to revert the aborted change. Such
 * a sync only resumes automatic sync if the nodes match Git afterward.
 */
function manualSyncApprovedAt({ spec }: Attempt, { journal }: Execution): number {
  const { approval } = journal.current();
  const isHead = spec.defaultBranch === undefined || spec.defaultBranch.revision === spec.files.revision;
  return approval && !isFromGit(approval) && isHead && syncsAll(spec.command) ? approval.at : 0;
}

/** Records the values that the nodes have now, the changes that failed, and a cancellation. */
async function recordEnd(attempt: Attempt, result: ExecutionResult, execution: Execution): Promise<void> {
  const { state } = result;
  const configs = await readAgain(attempt, execution);
  const after = compareAllFields(configs, attempt.hash);
  const reverted = listReverted(execution);
  const kept = configs.filter(({ name }) => !reverted.includes(name));
  const deliveries = findDeliveries(execution.journal.current(), kept);
  const failed = state === "failed" ? listFailed(attempt, after, execution) : [];
  const report = state === "failed" ? reportFailure(attempt, result, execution) : undefined;
  const wasInGit = attempt.ports.isUnattended && !isTrial(attempt);
  // The lock records an `abort`, but not a canceled run. Both suspend automatic sync.
  const isCancelledWithoutAbort = state === "cancelled" && execution.journal.abortedBy() === undefined;

  const save = () =>
    updateLastApplied(attempt, execution, (applied) => {
      const withValues = withFinalValues(
        withDeliveries(applied, after, deliveries),
        recordableNodes(after, applied, attempt),
        createOwnValueTest(attempt, execution),
      );
      const ended = { ...withValues, failures: withFailed(applied.failures, failed, { wasInGit, report }) };
      return isCancelledWithoutAbort ? withCancel(ended, execution.clock.now()) : ended;
    });
  await retryKubernetes(save, execution);
}

/** The record has to fit into an annotation, with up to `maxTrials` reasons. */
const maxReasonLength = 400;

function reportFailure({ plan, ports }: Attempt, { reason }: ExecutionResult, { journal }: Execution): FailureReport {
  const { observation, redactor } = plan.prepared;
  const nodes = namesWithFault("failed", journal.current());
  const message = reason && redactor.text(createNameRedactor(observation, redactor)(reason.message));
  return {
    nodes,
    // The code describes only one of several failed nodes.
    wasRolledBack: nodes.length === 1 && reason?.code === "canary_failed",
    isChangeSuspected: isChangeSuspected(journal.current(), reason),
    reason: message && shorten(message, maxReasonLength),
    url: ports.holder.url,
  };
}

/** Returns the plan's configs with a fresh reading of each changed node. An unreachable node has no `live` config. */
function readAgain({ plan }: Attempt, { journal, ports, signal }: Execution) {
  const changed = changedNodes(journal.nodes());
  return pMap(
    plan.prepared.configs,
    async (configs) => {
      if (!configs.desired || !changed.has(configs.name)) return configs;
      const reading = await ports.liveNodes.read(configs.desired.node, { signal });
      return { ...configs, live: reading.kind === "read" ? reading.live : undefined };
    },
    { concurrency },
  );
}

const roundParts = {
  config: ["config"],
  nodes: ["talos", "config"],
  talos: ["talos"],
  kubernetes: ["kubernetes"],
} as const;

/**
 * Lists the changes that an automatic sync must not retry after this operation has failed.
 *
 * Normally, only the changes of the failed round are blocked. For example, one commit upgrades Talos and Kubernetes,
 * and the Talos round fails. Only Talos is blocked, so a commit that reverts Talos unblocks the Kubernetes upgrade. But
 * if every node has the new Talos despite the failure, no Talos change is left to block. The Kubernetes upgrade is then
 * blocked too, or the next sync would start it.
 */
function listFailed({ plan, fieldsToSet }: Attempt, after: readonly NodeFields[], { journal }: Execution) {
  const [failedRound] = journal.current().rounds ?? [];
  const failedParts = failedRound ? roundParts[failedRound.kind] : [];
  const hasChangeToBlock = filterByPart(failedParts, after).some(({ fields }) => fields.some(isChange));

  // Include the current fields, because a resumed operation can revert values that an earlier run applied.
  const current = new Map(after.map(({ node, fields }) => [node.name, fields]));
  const touched = fieldsToSet.map(({ node, fields }) => ({
    node,
    fields: fields.concat(current.get(node.name) ?? []),
  }));
  return filterByPart(hasChangeToBlock ? failedParts : plan.intent.traits.setsParts, touched);
}

/**
 * Returns a function that checks whether this operation set an unplanned value: an intermediate version, or the result
 * of a revert. Any other unplanned value may be a manual change.
 */
function createOwnValueTest({ before }: Attempt, execution: Execution) {
  const byName = new Map(before.map(({ node, fields }) => [node.name, fields]));
  const reverted = listReverted(execution);

  return (node: string, { id, part }: ComparedField, value: string) => {
    const atStart = byName.get(node)?.find((field) => field.id === id);
    if (atStart?.live.includes(value)) return false;

    const isIntermediateVersion = part !== "config" && atStart !== undefined && isChange(atStart);
    return isIntermediateVersion || reverted.includes(node);
  };
}

function listReverted({ journal }: Execution): readonly string[] {
  const names = journal.nodes().map(({ name }) => name);
  return names.filter((name) => journal.writesOn(name).some(({ step }) => step === "revert"));
}

/**
 * Returns the nodes whose record may be updated. A trial can't create a node's first record, because that record must
 * hold the values of the default branch.
 */
function recordableNodes(nodes: readonly NodeFields[], applied: LastApplied, attempt: Attempt): readonly NodeFields[] {
  return nodes.filter(({ node }) => !isTrial(attempt) || node.address in applied.nodes);
}

/** Checks whether the values come from the repository, rather than from a version in the command. */
const isFromRepository = ({ prepared }: ExecutablePlan) => prepared.configs.length > 0;

/** Checks whether the values come from a pull request, or from an edited working tree. */
const isTrial = ({ spec }: Attempt) => spec.defaultBranch !== undefined || spec.files.revision === "working-tree";

async function updateLastApplied(
  { lock, hash }: Attempt,
  execution: Execution,
  change: (applied: LastApplied) => LastApplied,
) {
  const stored = recordFor((await lock.readMerges(execution)).applied, hash);
  const applied = change(stored);
  if (JSON.stringify(applied) !== JSON.stringify(stored)) await lock.saveMerges({ applied }, execution);
}
