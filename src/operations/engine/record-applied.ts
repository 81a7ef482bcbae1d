/** Tells the cluster what an operation leaves on its nodes, which pull request that is from, and what has failed. */

import pMap from "p-map";
import { syncsAll } from "../../chatops/command-table.ts";
import {
  type ComparedField,
  compareFields,
  isChange,
  type NodeFields,
  versionChange,
} from "../../diff/compare-fields.ts";
import { type KeyedHash, openKeyedHash } from "../../diff/keyed-hash.ts";
import { bugOf, type Execution, type ExecutionResult } from "../execution/execution.ts";
import { retryKubernetes } from "../execution/poll.ts";
import type { ClusterLock } from "../ports/cluster-lock.ts";
import { withFailed, withoutCommanded } from "../rules/failed-changes.ts";
import { findDeliveries } from "../rules/interrupted-change.ts";
import { recordFor, withArrivals, withDeliveries, withLeft, withSent } from "../rules/last-applied.ts";
import { withCancel, withResumption } from "../rules/suspension.ts";
import { withoutMerged, withTrial } from "../rules/trials.ts";
import { isFromGit } from "../state/approval.ts";
import type { LastApplied } from "../state/merge-schema.ts";
import { isDone, type NodeRecord, type OperationRecord } from "../state/operation-record.ts";
import { stateOf } from "../state/operation-status.ts";
import { changedNodes } from "./planning/compare-digests.ts";
import type { ExecutablePlan } from "./planning/executable-plan.ts";
import type { OperatePorts, OperationSpec } from "./planning/operation-spec.ts";
import { readKey } from "./read-key.ts";

interface Subject {
  readonly spec: OperationSpec;
  readonly plan: ExecutablePlan;
  /** The journal that the operation has found in the Lease. */
  readonly found: OperationRecord | undefined;
  readonly ports: Pick<OperatePorts, "isUnattended" | "write">;
}

const concurrency = 8;

/**
 * Runs `work`, and updates the record before and after it. Never rejects, unless `work` does.
 *
 * A repair has to get in while Kubernetes is down, so a record that can't be written stops nothing. The next sync then
 * finds values that it doesn't know, and asks.
 */
export async function recordApplied(
  subject: Subject,
  execution: Execution,
  work: () => Promise<ExecutionResult>,
): Promise<ExecutionResult> {
  const followsGit = execution.cluster.onMerge === "sync";
  if (!followsGit && execution.journal.current().approval === undefined) return work();

  let bug: unknown;
  const keepBug = (error: unknown): undefined => {
    bug ??= bugOf(error, execution.signal);
  };
  if (followsGit) await recordTakeover(subject, execution).catch(keepBug);

  const attempt = await describeAttempt(subject, execution).catch(keepBug);
  if (attempt) await recordStart(attempt, execution).catch(keepBug);

  const result = await work();
  if (attempt && followsGit) await recordEnd(attempt, result, execution).catch(keepBug);
  return { ...result, bug: result.bug ?? bug };
}

/** After a lost runner, only its journal shows which nodes have got the change, and this operation replaces that journal. */
async function recordTakeover({ found, plan, ports }: Subject, execution: Execution): Promise<void> {
  const mayBeLost = found !== undefined && ["running", "cancelled"].includes(stateOf(found));
  if (!mayBeLost || found.id === execution.id) return;

  const isReached = (entry: NodeRecord) =>
    isDone(entry) || (entry.phase.kind === "changing" && entry.attempt?.config === "confirmed");
  const reached = found.nodes.filter(isReached).map(({ name }) => name);
  const unread = plan.nodes.filter(({ name }) => reached.includes(name) && !plan.prepared.deliveries?.has(name));
  if (unread.length === 0) return;

  const { lock } = ports.write;
  const { applied } = await lock.readMerges(execution);
  const addresses = unread.map(({ address }) => address);
  if (applied) await lock.saveMerges({ applied: withArrivals(applied, addresses) }, execution);
}

interface Attempt extends Subject {
  readonly lock: ClusterLock;
  readonly hash: KeyedHash;
  /** The nodes at the start. Empty if the command doesn't take its values from the repository. */
  readonly before: readonly NodeFields[];
  /** The fields that the operation sets. */
  readonly tried: readonly NodeFields[];
}

async function describeAttempt(subject: Subject, execution: Execution): Promise<Attempt | undefined> {
  const { plan, ports } = subject;
  const { configs } = plan.prepared;
  if (!plan.intent.traits.setsParts) return undefined;

  const hash = openKeyedHash(configs) ?? (await readKey(execution.nodes, execution.ports.liveNodes, execution));
  if (hash === undefined) return undefined;

  const before = compareFields(configs, hash, { limitsGuesses: false });
  const tried = configs.length > 0 ? only(plan.intent.traits.setsParts, before) : namedVersions(plan, hash);
  return { ...subject, lock: ports.write.lock, hash, before, tried };
}

function only(
  parts: readonly ComparedField["part"][] | undefined,
  nodes: readonly NodeFields[],
): readonly NodeFields[] {
  return nodes.map(({ node, fields }) => ({ node, fields: fields.filter(({ part }) => parts?.includes(part)) }));
}

function namedVersions({ intent, kubernetesVersion }: ExecutablePlan, hash: KeyedHash): readonly NodeFields[] {
  return intent.nodes.flatMap(({ node, target }) => {
    const version = kubernetesVersion ?? target?.version;
    return version ? { node, fields: [versionChange(kubernetesVersion ? "kubelet" : "Talos", version, hash)] } : [];
  });
}

function recordStart(attempt: Attempt, execution: Execution): Promise<void> {
  const { plan, before, tried } = attempt;
  return update(attempt, execution, (stored) => {
    const applied = { ...stored, trials: updateTrials(stored, attempt, execution) };
    if (execution.cluster.onMerge !== "sync") return applied;

    const nodes = recordable(before, applied, attempt);
    const settled = withDeliveries(applied, nodes, plan.prepared.deliveries);
    const sent = withSent(settled, nodes, plan.intent.traits.setsParts ?? []);
    const failures = withoutCommanded(applied.failures, tried);
    return withResumption({ ...sent, failures }, commandedAt(attempt, execution));
  });
}

function updateTrials({ trials }: LastApplied, attempt: Attempt, { journal }: Execution): LastApplied["trials"] {
  const { spec, before, tried } = attempt;
  if (!isTrial(attempt)) return withoutMerged(trials, before);

  const { approval } = journal.current();
  const isNewCommand = approval?.kind === "command" && !spec.previous && before.length > 0;
  if (!isNewCommand || approval.pullRequest === undefined) return trials;
  return withTrial(trials, tried, { pullRequest: approval.pullRequest, requester: approval.requester.login });
}

/**
 * Returns when a person has asked for all of the default branch on all nodes, or 0 if this is another operation.
 *
 * The CLI may have checked out an older commit, even to take the aborted change back. Its sync ends a suspension only by
 * making the nodes equal to Git.
 */
function commandedAt({ spec }: Attempt, { journal }: Execution): number {
  const { approval } = journal.current();
  const isHead = spec.defaultBranch === undefined || spec.defaultBranch.revision === spec.files.revision;
  return approval && !isFromGit(approval) && isHead && syncsAll(spec.command) ? approval.at : 0;
}

async function recordEnd(attempt: Attempt, { state }: ExecutionResult, execution: Execution): Promise<void> {
  const configs = await readAgain(attempt, execution);
  const after = compareFields(configs, attempt.hash, { limitsGuesses: false });
  const reverted = listReverted(execution);
  const kept = configs.filter(({ name }) => !reverted.includes(name));
  const deliveries = findDeliveries(execution.journal.current(), kept);
  const failed = state === "failed" ? listFailed(attempt, after, execution) : [];
  const wasInGit = attempt.ports.isUnattended && !isTrial(attempt);
  const isCancelled = state === "cancelled" && execution.journal.abortedBy() === undefined;

  const save = () =>
    update(attempt, execution, (applied) => {
      const left = withLeft(
        withDeliveries(applied, after, deliveries),
        recordable(after, applied, attempt),
        createOwnValueTest(attempt, execution),
      );
      const ended = { ...left, failures: withFailed(applied.failures, failed, { wasInGit }) };
      return isCancelled ? withCancel(ended, execution.clock.now()) : ended;
    });
  await retryKubernetes(save, execution);
}

/** Reads the nodes that the operation has changed. One that doesn't answer is left out. */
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
 * Lists the changes that no sync may start again by itself, after this operation has failed.
 *
 * A failure stops only the changes of the failed round. For example, one commit raises Talos and
 * Kubernetes, and the Talos round fails. Only Talos is stopped, so a commit that reverts Talos frees the Kubernetes
 * upgrade. But if every node has the new Talos despite the failure, no Talos change is left to stop. The Kubernetes
 * upgrade is then stopped too, or the next sync would start it.
 */
function listFailed({ plan, tried }: Attempt, after: readonly NodeFields[], { journal }: Execution) {
  const [round] = journal.current().rounds ?? [];
  const failedParts = round ? roundParts[round.kind] : [];
  const isEnough = only(failedParts, after).some(({ fields }) => fields.some(isChange));

  // A resumed operation can take back what an earlier run of it has set.
  const now = new Map(after.map(({ node, fields }) => [node.name, fields]));
  const both = tried.map(({ node, fields }) => ({ node, fields: [...fields, ...(now.get(node.name) ?? [])] }));
  return only(isEnough ? failedParts : plan.intent.traits.setsParts, both);
}

/** An unplanned value is ours if it is a version on the way, or comes from our revert. A person may have set any other. */
function createOwnValueTest({ before }: Attempt, execution: Execution) {
  const byName = new Map(before.map(({ node, fields }) => [node.name, fields]));
  const reverted = listReverted(execution);

  return (node: string, { id, part }: ComparedField, value: string) => {
    const old = byName.get(node)?.find((field) => field.id === id);
    const isOnTheWay = part !== "config" && old !== undefined && isChange(old);
    return !old?.live.includes(value) && (isOnTheWay || reverted.includes(node));
  };
}

function listReverted({ journal }: Execution): readonly string[] {
  return journal
    .nodes()
    .flatMap(({ name }) => (journal.writesOn(name).some(({ step }) => step === "revert") ? name : []));
}

/** The first record of a node says what the default branch wants. A trial can't know that. */
function recordable(nodes: readonly NodeFields[], applied: LastApplied, attempt: Attempt): readonly NodeFields[] {
  return nodes.filter(({ node }) => !isTrial(attempt) || node.address in applied.nodes);
}

/** Checks whether the values come from a pull request, or from an edited working tree. */
const isTrial = ({ spec }: Attempt) => spec.defaultBranch !== undefined || spec.files.revision === "working-tree";

async function update({ lock, hash }: Attempt, execution: Execution, change: (applied: LastApplied) => LastApplied) {
  const known = recordFor((await lock.readMerges(execution)).applied, hash);
  const applied = change(known);
  if (JSON.stringify(applied) !== JSON.stringify(known)) await lock.saveMerges({ applied }, execution);
}
