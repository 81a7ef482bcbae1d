/** After a cancelled or killed main step: tells the bot, releases the lock, and shows how far the operation got. */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { chooseCluster } from "../../cluster/choose-cluster.ts";
import type { NodeState } from "../../operations/state/operation.ts";
import type { Redactor } from "../../redaction/create-redactor.ts";
import { resumesByRerun } from "../../report/operation/progress-events.ts";
import { renderProgress } from "../../report/operation/render-progress.ts";
import type { Connector } from "../job/connector.ts";
import { listenForCancel } from "../job/listen-for-cancel.ts";
import { openJob, type Runner } from "../job/open-job.ts";
import { cancelledOutcome, writeRunNote } from "../job/outputs.ts";
import type { Publisher } from "../job/publisher.ts";
import { redactionFailed } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import type { RunLog } from "../job/run-log.ts";
import { createRunLog } from "../job/run-log.ts";
import type { Held, SafeProgress } from "./saved-state.ts";
import { readProgress, readSavedState, removePartialFiles, removeProgress } from "./saved-state.ts";
import { openProgressComment, updateDeployment } from "./show-progress.ts";

/**
 * Finishes what an interrupted main step left open: its run note, lock, comment, deployment and files.
 *
 * Failures are only logged, because the lock expires by itself.
 */
export async function cleanUp(runner: Runner): Promise<void> {
  const { held, note } = readSavedState();
  const operation = held?.operation;
  if (note) writeRunNote(note, { ...cancelledOutcome(note.phase), code: "interrupted", operation });
  if (held === undefined) return;

  const log = createRunLog((text) => process.stdout.write(text));
  const cancel = listenForCancel(log);

  try {
    const { connector, publisher, repository } = openJob(runner, { log, signal: cancel.signal });
    log.info("The operation was interrupted: cleaning up");
    await publisher.post(() => releaseLock(held, repository, connector, log));
    await showInterrupted(held, publisher);
    if (operation !== undefined) removeProgress(operation);
    removePartialFiles();
  } catch (error) {
    log.failure(error);
  } finally {
    cancel.end();
  }
}

/** Releases the lock if this job still holds it, and keeps the journal. */
async function releaseLock(held: Held, repository: JobRepository, connector: Connector, log: RunLog): Promise<void> {
  const { filesAt, github, settingsAt, signal } = repository;
  const { sha } = await readDefaultBranch(github, { signal });
  const cluster = chooseCluster(await settingsAt(sha), { name: held.cluster });
  await connector.withCluster(cluster, filesAt(sha), async ({ write: { lock } }) => {
    const state = await lock.read({ signal });
    const isOurs = state.kind === "operation" && state.holder.identity === held.identity;
    if (!isOurs) return log.info("This job no longer holds the lock");

    const acquired = await lock.acquire(state.holder, { signal });
    const record = acquired.previous ?? state.record;
    if (record === undefined) await acquired.release({});
    else await acquired.release({ keep: { ...record, state: "cancelled" } });
    log.info("Released the lock. The journal is kept for `/talos continue`.");
  });
}

async function showInterrupted(held: Held, publisher: Publisher): Promise<void> {
  const { deployment, operation } = held;
  const progress = operation === undefined ? undefined : readProgress(operation);
  let commentUrl: string | undefined;
  if (progress !== undefined) {
    const last = progress.state === "running" ? markInterrupted(progress, publisher.redactor) : progress;
    const text = renderProgress(last, { ...publisher.links, now: Date.now() });
    const comment = openProgressComment(held, publisher);
    commentUrl = await comment.finish(progress.id, publisher.isClean([text]) ? text : redactionFailed);
  }

  const description = "Interrupted: the run was cancelled or killed";
  await updateDeployment(deployment, { state: "cancelled", description, commentUrl }, publisher);
}

function markInterrupted(progress: SafeProgress, redactor: Redactor): SafeProgress {
  const endedAt = Date.now();
  const states: Partial<Record<NodeState, NodeState>> = { running: "failed", waiting: "not-started" };
  const current = progress.nodes.filter(({ state }) => state === "running").map(({ name }) => name);
  const when = current.length === 0 ? "" : ` while changing ${current.join(", ")}`;
  const resumer = resumesByRerun(progress) ? "the command again" : "`continue`";
  const failRunning = (steps: SafeProgress["steps"]): SafeProgress["steps"] =>
    steps.map((step) => (step.state === "running" ? { ...step, state: "failed", endedAt } : step));

  return {
    ...progress,
    state: "cancelled",
    endedAt,
    reason: {
      code: redactor.text("interrupted"),
      message: redactor.text(`The run was interrupted${when}`),
      hint: redactor.text(`Run ${resumer} to resume from the cluster's current state.`),
    },
    steps: failRunning(progress.steps),
    nodes: progress.nodes.map((node) => ({
      ...node,
      state: states[node.state] ?? node.state,
      steps: failRunning(node.steps),
    })),
  };
}
