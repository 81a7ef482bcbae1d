/** An operation may occupy the only runner, where the job of `/talos abort` would wait for its end. So it reads that comment itself. */
import { listNewComments, type ReadComment } from "../../adapters/github/comments.ts";
import { listJobs } from "../../adapters/github/workflow-run.ts";
import { authorizeCommand } from "../../chatops/authorize-command.ts";
import { findCommandLines } from "../../chatops/find-command-lines.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { Timing } from "../../operations/execution/poll.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { type CommandContext, openCommand } from "../command/command-context.ts";
import { commandIn } from "../command/verify-command.ts";
import type { Publisher } from "../job/publisher.ts";

interface Relay {
  readonly cluster: Cluster;
  readonly context: Pick<CommandContext, "repository">;
  readonly lock: Pick<ClusterLock, "requestAbort">;
  readonly publisher: Pick<Publisher, "log" | "react">;
  /** The journal, if the job continues the operation of an earlier one. */
  readonly paused?: Pick<OperationRecord, "pausedAt" | "approval">;
}

/** A workflow's token has 1,000 API calls per hour. */
const pollEveryMs = 15_000;

/** Passes the first permitted abort since the job's start to the cluster lock. It ends with `signal`, and never throws. */
export async function relayAbort(relay: Relay, { clock, signal }: Timing): Promise<void> {
  const { github } = relay.context.repository;
  const ignored = new Set<number>();
  let since = relay.paused && findGapStart(relay.paused);

  while (!signal.aborted) {
    try {
      await clock.sleep(pollEveryMs, signal);
      since ??= await readJobStart(relay, signal);
      const comments = since === undefined ? [] : await listNewComments(github, since, { signal });

      for (const comment of comments.filter(({ id }) => !ignored.has(id))) {
        if (!(await isPermittedAbort(comment, relay))) ignored.add(comment.id);
        else if (await deliver(comment, relay, signal)) return;
      }
    } catch {
      if (!signal.aborted) relay.publisher.log.info("Cannot check for `/talos abort` now. Trying again soon.");
    }
  }
}

/** Finds since when no job has read the comments. An abort from before the approval doesn't count. */
function findGapStart({ pausedAt = 0, approval }: NonNullable<Relay["paused"]>): string {
  const lastReadAt = pausedAt - 4 * pollEveryMs;
  return new Date(Math.max(lastReadAt, approval?.at ?? 0)).toISOString();
}

/** Reads when the running job started, by GitHub's clock, which also dates the comments. */
async function readJobStart({ context: { repository } }: Relay, signal: AbortSignal): Promise<string | undefined> {
  const jobs = await listJobs(repository.github, Number(repository.run.id), { signal });
  return jobs.find(({ status }) => status === "in_progress")?.startedAt;
}

async function isPermittedAbort({ author, body }: ReadComment, { cluster, context }: Relay): Promise<boolean> {
  const commands = findCommandLines(body).flatMap(({ text }) => commandIn(text) ?? []);
  const abort = commands.find(
    (command) => command.name === "abort" && (command.cluster ?? cluster.name) === cluster.name,
  );
  if (abort === undefined) return false;

  // A new context, because one remembers a failed lookup.
  const rights = await openCommand({ author, lines: [] }, context.repository).rightsOf(author, cluster);
  return authorizeCommand(abort, cluster, rights).kind === "allowed";
}

/** Writes the abort to the lock. Returns false if the operation doesn't hold the lock yet. */
async function deliver({ id, author }: ReadComment, { lock, publisher }: Relay, signal: AbortSignal): Promise<boolean> {
  const isReceived = await lock.requestAbort(author.login, { signal });
  if (isReceived) await publisher.react(id, "+1");
  return isReceived;
}
