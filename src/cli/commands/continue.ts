/** `continue`: shows the interrupted operation, asks for confirmation and resumes it. */
import { openRevision } from "../../adapters/workspace/git.ts";
import { nameToConfirm, riskOf } from "../../chatops/command-table.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { UserError } from "../../errors.ts";
import type { OperationRecord } from "../../lifecycle/operation-record.ts";
import { recordedCommand } from "../../operate/continue-operation.ts";
import { watchLock } from "../../operate/watch-lock.ts";
import { continueOperation } from "../../operate.ts";
import { logText } from "../../report/text/plain-text.ts";
import type { CommandCall, ExitCode } from "../io/command.ts";
import { confirm } from "../io/confirm.ts";
import type { Repository } from "../io/open-repository.ts";
import { readCommand } from "../io/read-command.ts";
import { executeWithProgress } from "../io/show-operation.ts";
import { type ClusterSession, requesterOf, withCluster } from "../io/with-cluster.ts";

export async function runContinue(call: CommandCall): Promise<ExitCode> {
  return withCluster(call, readCommand(call, "continue"), async (session) => {
    const { cluster, ports, repository } = session;
    const record = await findRecord(call, session);
    for (const line of recordLines(record)) call.output.say(line);
    await confirmRecord(call, record);
    const openFiles = (revision: string) => filesAt(repository, revision);
    const spec = { cluster, openFiles, requester: requesterOf(call), id: record.id };
    return executeWithProgress(call, (onOperation, signals) =>
      continueOperation(spec, { ...ports, onOperation }, signals),
    );
  });
}

/** A destructive operation is always confirmed with a name. */
async function confirmRecord(call: CommandCall, record: OperationRecord): Promise<void> {
  const command = recordedCommand(record);
  const question = riskOf(command) === "destroy" ? { name: nameToConfirm(command, record.cluster) } : {};
  if (!call.options.flag("yes")) return confirm(call, question);
  if (question.name === undefined) return;
  throw new UserError(`Nothing was changed: ${record.command} is destructive, so --yes is not enough to resume it`, {
    code: "confirmation_missing",
    hint: `Run continue in a terminal and type ${question.name}, or run the original command again.`,
  });
}

/** @throws UserError `nothing_to_continue`, `lock_held` */
async function findRecord(
  { signal, output }: CommandCall,
  { cluster, ports }: ClusterSession,
): Promise<OperationRecord> {
  const state = await watchLock(ports.write.lock, { pace: ports.pace, signal, say: output.say });
  if (state.kind === "operation" && !state.expired) {
    const since = state.since.replace(/\.\d+Z$/, "Z");
    throw new UserError(`Cannot resume: ${state.holder.name} has been running an operation since ${since}`, {
      code: "lock_held",
      hint: "Wait for it to finish, or stop it with `abort`.",
    });
  }
  const record = state.kind === "person" ? undefined : state.record;
  if (record !== undefined) return record;
  throw new UserError(`Cluster ${cluster.name} has no interrupted operation`, { code: "nothing_to_continue" });
}

function recordLines({ command, cluster, revision, requester, startedAt, nodes }: OperationRecord): readonly string[] {
  const width = Math.max(0, ...nodes.map(({ name }) => name.length));
  return [
    `${command} on ${cluster}, started ${new Date(startedAt).toISOString()} by ${requester}, revision ${revision.slice(0, 12)}`,
    ...nodes.map(
      ({ name, state, step }) => `  ${name.padEnd(width)}  ${state}${step === undefined ? "" : `, at ${step}`}`,
    ),
  ].map(logText);
}

/** The working tree if it is still at that revision. Otherwise, the files from Git. */
async function filesAt({ root, files }: Repository, revision: string): Promise<RepositoryFiles> {
  if (files.revision === revision) return files;
  const found = /^[0-9a-f]{40,64}$/.test(revision) ? await openRevision(root, revision) : undefined;
  if (found !== undefined) return found;
  throw new UserError(`Cannot resume: the operation started at ${revision}, which isn't available here`, {
    code: "nothing_to_continue",
    hint: "Check out that revision, or run the original command again.",
  });
}
