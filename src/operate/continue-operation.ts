/** Resumes an unfinished operation. The journal and a new observation show what is left to do. */
import type { OperationCommand } from "../chatops/command.ts";
import { parseCommand } from "../chatops/parse-command.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { clusterAt } from "../cluster/discover-nodes.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { IdentifiedNode } from "../config/identify-nodes.ts";
import { UserError } from "../errors.ts";
import { leaderIndex } from "../health/etcd-members.ts";
import type { HeldLock } from "../lifecycle/cluster-lock.ts";
import { releaseUnused } from "../lifecycle/journal.ts";
import { bootSecondsLeft, settled } from "../lifecycle/observe-settled.ts";
import type { Reason } from "../lifecycle/operation.ts";
import type { OperationRecord } from "../lifecycle/operation-record.ts";
import { poll } from "../lifecycle/poll.ts";
import { openRevision } from "../plan/open-revision.ts";
import { changedSince, planChanged } from "./compare-digests.ts";
import { executePlan, type OperationContext, openOperation } from "./execute-plan.ts";
import type { OperateOptions, OperatePorts, OperationResult, OperationSpec } from "./operation-spec.ts";
import { prepare } from "./prepare.ts";

export interface ContinueRequest {
  /** From the settings of the default branch. */
  readonly cluster: Cluster;
  /** Opens the repository at the commit of the operation. */
  readonly openFiles: (revision: string) => Promise<RepositoryFiles>;
  /** As `PlanRequest.earlier`. */
  readonly earlier?: RepositoryFiles;
  /** The operation keeps its original requester. */
  readonly requester: string;
  /** Resume only the operation with this id. */
  readonly id?: string;
}

/** @throws UserError `nothing_to_continue`, `lock_held`, `kubernetes_unreachable`, or as `prepareOperation` */
export async function continueOperation(
  request: ContinueRequest,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<OperationResult> {
  const found = await findRecord(request, ports, options.signal);
  const held = await ports.write.lock.acquire(ports.holder, { signal: options.signal });
  const { context, refusal } = await reopen(found, held, request, ports, options).catch(async (error: unknown) => {
    await releaseUnused(held);
    throw error;
  });
  if (!isFromSnapshot(context)) return executePlan(context, held, refusal);
  await held.release({});
  throw new UserError(`Cannot resume ${found.id}: etcd was restored from a snapshot since it started`, {
    code: "nothing_to_continue",
    hint: "Check the cluster with `status`. Run the original command again if you still need it.",
  });
}

/** An operation's own snapshot has its journal, even if the operation has finished long ago. */
function isFromSnapshot({ previous, plan }: OperationContext): boolean {
  return (leaderIndex(plan.prepared.observation.nodes) ?? Infinity) < (previous?.raftIndex ?? 0);
}

async function findRecord({ cluster, id }: ContinueRequest, { write, holder }: OperatePorts, signal: AbortSignal) {
  const state = await write.lock.read({ signal });
  if (state.kind === "person") throw heldBy(state.holder.name);
  if (state.kind === "operation" && !state.expired && state.holder.identity !== holder.identity) {
    throw heldBy(state.holder.name);
  }
  const { record } = state;
  if (record === undefined || record.cluster !== cluster.name) throw nothing();
  if (record.state === "succeeded" || record.state === "refused") throw nothing();
  if (id !== undefined && id !== record.id) throw nothing();
  return record;
}

async function reopen(
  found: OperationRecord,
  held: HeldLock,
  request: ContinueRequest,
  ports: OperatePorts,
  options: OperateOptions,
): Promise<{ readonly context: OperationContext; readonly refusal: Reason | undefined }> {
  const record = held.previous;
  if (record === undefined || record.id !== found.id) throw nothing();
  const files = await request.openFiles(record.revision);
  const spec: OperationSpec = {
    cluster: await clusterAt(request.cluster, files, { signal: options.signal }),
    files,
    ...(request.earlier && { earlier: request.earlier }),
    command: recordedCommand(record),
    commandText: record.command,
    requester: request.requester,
    previous: record,
  };
  await waitForBoots(record, spec, ports, options);
  // The lock and the journal are this operation's own.
  const plan = await prepare(spec, ports, { signal: options.signal, lock: { kind: "free" } });
  const { id, startedAt } = record;
  const context = openOperation({ id, request: spec, plan, ports, options, startedAt, previous: record });
  // `upgrade-k8s` plans nothing for a node that it can't read.
  const missing = record.nodes.find(({ name }) => !plan.intent.nodes.some(({ node }) => node.name === name));
  if (missing !== undefined && spec.command.name === "upgrade-k8s")
    return { context, refusal: unplanned(missing.name) };
  return { context, refusal: planChanged(changedSince(record, plan.prepared.digest)) };
}

function unplanned(name: string): Reason {
  const hint = "Fix the errors in the plan, then run `continue` again.";
  return { code: "gate_refused", message: `Cannot resume: no upgrade can be planned for ${name}`, hint };
}

/** A booting node can't be compared with the plan, so wait for it first. */
async function waitForBoots(
  { nodes }: OperationRecord,
  { cluster, files, command }: OperationSpec,
  { access, pace, factory }: OperatePorts,
  { signal }: OperateOptions,
): Promise<void> {
  const started = new Map(
    nodes.filter(({ state, disruptedAt }) => state !== "done" && disruptedAt).map((one) => [one.name, one]),
  );
  // These nodes may never come back.
  if (started.size === 0 || command.name === "shutdown" || command.name === "reset") return;
  const ports = { ...(factory && { factory }) };
  const revision = await openRevision(cluster, files, ports, signal);
  const settle = async (node: IdentifiedNode) => {
    if ("error" in node || !started.has(node.name)) return;
    const seconds = bootSecondsLeft(started.get(node.name), cluster.operations, pace.now());
    await poll(async () => settled(await access.nodes.observe(node, { signal })), { pace, signal }, seconds);
  };
  await Promise.all(revision.nodes.map(settle));
}

function heldBy(name: string): UserError {
  const hint = "Wait until it is released.";
  return new UserError(`Cannot resume: the cluster lock is held by ${name}`, { code: "lock_held", hint });
}

function nothing(): UserError {
  return new UserError("There is nothing to continue: no operation was interrupted", { code: "nothing_to_continue" });
}

/** @throws UserError `nothing_to_continue` if this version can't parse the command */
export function recordedCommand({ command }: Pick<OperationRecord, "command">): OperationCommand {
  const parsed = parseCommand(command);
  if (parsed.kind === "unconfirmed") return parsed.command;
  if (parsed.kind === "command" && "dryRun" in parsed.command) return parsed.command;
  throw new UserError("Cannot resume: this version of talos-chatops doesn't know the operation's command", {
    code: "nothing_to_continue",
    hint: "Check the cluster with `status`, then start a new operation.",
  });
}
