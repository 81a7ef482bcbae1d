/** `continue`: shows the plan for the rest of an operation, asks for confirmation and resumes it. */

import { openGitRevision } from "../../adapters/workspace/git.ts";
import { withoutIgnored } from "../../adapters/workspace/without-ignored.ts";
import { nameToConfirm, riskOf } from "../../chatops/command-table.ts";
import { findChangedFiles } from "../../desired/cluster/find-changed-files.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { isWatched, watchedPaths } from "../../desired/layouts/watched-paths.ts";
import type { GateFinding } from "../../health/gate.ts";
import { appliesDesiredState } from "../../operations/applies-desired-state.ts";
import { noJournal } from "../../operations/continue-operation.ts";
import { watchLock } from "../../operations/engine/watch-lock.ts";
import { continueOperation } from "../../operations/operate.ts";
import { prepareResume } from "../../operations/prepare-resume.ts";
import { recordedCommand } from "../../operations/recorded-command.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { definitionOf } from "../../operations/table.ts";
import { plannedJson } from "../../report/operation/operation-json.ts";
import { renderTerminalOperation } from "../../report/operation/render-terminal.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirm } from "../terminal/confirm.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import { type Repository, settingsPath } from "../terminal/open-repository.ts";
import { readCommand } from "../terminal/read-command.ts";
import { describeOperation, executeWithProgress } from "../terminal/show-operation.ts";
import { type ClusterSession, requesterOf, withCluster } from "../terminal/with-cluster.ts";

/** Resumes the operation in the cluster's journal, after the user confirms the remaining plan. */
export async function runContinue(call: CommandCall): Promise<ExitCode> {
  const parsed = readCommand(call, "continue");
  return withCluster(call, parsed, async (session) => {
    const { cluster, ports, repository } = session;
    const record = await findRecord(call, session);
    await confirmWorkingTree(call, session, record);
    const { output } = call;
    const openFiles = (revision: string) => filesAt(repository, revision);
    const spec = {
      cluster,
      openFiles,
      requester: requesterOf(call),
      id: record.id,
      // Only a reviewed plan may overwrite a manual change, and with --yes nobody reads the plan.
      isReviewed: !call.options.flag("yes"),
    };

    const findings = await warnOfOtherCheckout(call, session, record);
    const prepared = await prepareResume(record, { ...spec, findings, planId: parsed.command.planId }, ports, call);
    const plan = describeOperation(prepared, spec.requester, output.reader);
    if (!output.json) output.write(renderTerminalOperation(plan, output.terminal));
    if (plan.next.kind === "refused") {
      if (output.json) output.writeJson(plannedJson(plan));
      return 1;
    }

    await confirmRecord(call, record);
    const approval = { digest: prepared.digest.value, parts: prepared.digest.parts };
    return executeWithProgress(call, session, (portsWithProgress, signals) =>
      continueOperation({ ...spec, approval }, portsWithProgress, signals),
    );
  });
}

/** Asks before helmfile runs with the working tree, which may be on another branch than when the operation started. */
async function confirmWorkingTree(call: CommandCall, session: ClusterSession, record: OperationRecord): Promise<void> {
  const { cluster, repository } = session;
  const { traits } = definitionOf(recordedCommand(record));
  const usesWorkingTree = record.revision === repository.files.revision;
  if (traits.runsHelmfile && usesWorkingTree) await confirmBranch(call, repository, cluster, traits);
}

/** Warns if the cluster's files in the checkout differ from those at the operation's commit, as after a revert. */
async function warnOfOtherCheckout(
  call: CommandCall,
  { cluster, repository }: ClusterSession,
  record: OperationRecord,
): Promise<readonly GateFinding[]> {
  if (record.revision === repository.files.revision || !appliesDesiredState(record)) return [];

  const settings = settingsPath(call, repository.root);
  const watched = await watchedPaths(cluster, repository.files, settings);
  const includes = (file: string) => isWatched(file, watched) && file !== settings && !file.endsWith(".md");
  const original = await filesAt(repository, record.revision);
  const checkout = await withoutIgnored(repository.root, repository.files);
  const evidence = await findChangedFiles(original, checkout, { includes, signal: call.signal });
  if (evidence.length === 0) return [];

  const message = "The cluster's files in your checkout differ from those that the operation began with";
  const hint = `The operation resumes at its original commit ${record.revision.slice(0, 7)}, so it can install changes that were reverted. To apply your checkout, run \`sync\` instead.`;
  return [{ code: "resume_outdated", severity: "warning", message, evidence, hint }];
}

/** Asks for confirmation before resuming. For a destructive operation, the user must type a name. */
async function confirmRecord(call: CommandCall, record: OperationRecord): Promise<void> {
  const command = recordedCommand(record);
  const nameToType = riskOf(command) === "destroy" ? nameToConfirm(command, record.cluster) : undefined;

  if (!call.options.flag("yes")) return confirm(call, { name: nameToType });
  if (nameToType === undefined) return;
  throw new UserError(`Nothing was changed: ${record.command} is destructive, so --yes is not enough to resume it`, {
    code: "confirmation_missing",
    hint: `Run \`continue\` in a terminal and type ${nameToType}, or run \`${record.command}\`.`,
  });
}

/**
 * Reads the record of the operation to resume.
 *
 * @throws UserError `nothing_to_continue`, `lock_held`
 */
async function findRecord({ signal, output }: CommandCall, { ports }: ClusterSession): Promise<OperationRecord> {
  const state = await watchLock(ports.write.lock, { clock: ports.clock, signal, say: output.say });
  if (state.kind === "operation" && !state.expired) {
    const since = state.since.replace(/\.\d+Z$/, "Z");
    throw new UserError(`Cannot resume: ${state.holder.name} has been running an operation since ${since}`, {
      code: "lock_held",
      hint: "Wait for it to finish, or stop it with `abort`.",
    });
  }

  const isManualLock = state.kind === "person";
  if (isManualLock || state.record === undefined) throw noJournal(state);
  return state.record;
}

/** Opens a revision's files: the working tree if its revision matches, and otherwise the commit in Git. */
async function filesAt({ root, files }: Repository, revision: string): Promise<RepositoryFiles> {
  if (files.revision === revision) return files;

  const isCommit = /^[0-9a-f]{40,64}$/.test(revision);
  const found = isCommit ? await openGitRevision(root, revision) : undefined;
  if (found !== undefined) return found;
  throw new UserError(`Cannot resume: the operation started at ${revision}, which isn't available here`, {
    code: "nothing_to_continue",
    hint: "Check out that revision, or run the original command again.",
  });
}
