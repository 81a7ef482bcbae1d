/** `mode: snapshot`: saves a snapshot of each cluster. It changes no node, so it needs no approval. */

import { type DefaultBranch, readDefaultBranch } from "../../adapters/github/commits.ts";
import type { OperationCommand } from "../../chatops/command.ts";
import { chooseClusters } from "../../desired/cluster/choose-cluster.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { operate } from "../../operations/operate.ts";
import { completeHint, inComment } from "../../report/complete-hint.ts";
import { describeSnapshot } from "../../report/operation/describe-snapshot.ts";
import { escapeMarkdown } from "../../report/text/escape-markdown.ts";
import { type Problem, UserError } from "../../shared/errors.ts";
import { noteSnapshot } from "../dashboard/note-news.ts";
import type { Job } from "../job/open-job.ts";
import { writeOutputs, writeSummary } from "../job/outputs.ts";

const command: OperationCommand = {
  name: "etcd snapshot",
  dryRun: false,
  acceptDowntime: false,
  withoutLock: false,
};

/**
 * Saves an etcd snapshot of each selected cluster. A failure fails the step, after the other clusters.
 *
 * @throws UserError `ref_refused` unless this is a scheduled or manual run on the default branch
 */
export async function takeScheduledSnapshots(eventName: string | undefined, job: Job): Promise<void> {
  const { inputs, publisher, repository } = job;
  const { github, run, signal } = repository;
  const branch = await readDefaultBranch(github, { signal });
  const isScheduledOrManual = eventName === "schedule" || eventName === "workflow_dispatch";
  if (!isScheduledOrManual || run.ref !== `refs/heads/${branch.name}`) {
    throw new UserError("Cannot take snapshots: this isn't a scheduled or manual run on the default branch", {
      code: "ref_refused",
      hint: "To take a snapshot from a pull request, comment `/talos etcd snapshot`.",
    });
  }

  const selection = { selectors: ["all"], name: inputs.cluster };
  const failures: string[] = [];

  for (const cluster of chooseClusters(await repository.settingsAt(branch.sha), selection)) {
    const { isSuccess, text } = await takeSnapshot(cluster, branch, job);
    const line = publisher.redactor.text(`${cluster.name}: ${text}`);
    if (isSuccess) publisher.log.info(line);
    else failures.push(line);
    await writeSummary(`${isSuccess ? "📦" : "❌"} ${escapeMarkdown(line)}\n`);
  }

  writeOutputs({ outcome: failures.length === 0 ? "succeeded" : "failed" });
  publisher.conclude(failures);
}

/** Saves a snapshot of one cluster. The returned `text` says where the snapshot is stored, or why it failed. */
export async function takeSnapshot(cluster: Cluster, branch: DefaultBranch, job: Job) {
  const { connector, repository } = job;
  const { run, signal } = repository;
  const files = repository.filesAt(branch.sha);
  const holder = { name: `run ${run.id}`, identity: `run-${run.id}-${run.attempt}` };
  const spec = { cluster, files, command, commandText: command.name, requester: holder.name };

  try {
    const { snapshot, progress } = await connector.withCluster(cluster, files, (ports) =>
      operate(spec, { ...ports, holder, onOperation: () => undefined }, undefined, { signal, stop: signal }),
    );
    if (snapshot === undefined) return failure(progress.reason ?? { message: progress.state });
    noteSnapshot(cluster, snapshot, job);
    // Treat a warning as a failure, because nobody reads the warnings of a successful run.
    return { isSuccess: !snapshot.temporary && !snapshot.warning, text: describeSnapshot(snapshot) };
  } catch (error) {
    if (signal.aborted || !(error instanceof UserError)) throw error;
    return failure(error);
  }
}

function failure({ message, hint = "" }: Problem) {
  return {
    isSuccess: false,
    text: `${message}. ${completeHint(hint, { command: "etcd snapshot" }, inComment)}`.trimEnd(),
  };
}
