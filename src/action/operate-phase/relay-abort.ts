/**
 * Lets the operate job read `/talos abort` comments itself. The operation may occupy the only runner, and then the
 * abort's own job couldn't start until the operation had ended.
 *
 * Before an operation starts, `refuseCommentedAbort` looks for an abort on GitHub, and `refuseRecordedAbort` checks the
 * one that the cluster has stored. While it runs, `relayAbort` polls GitHub and passes an abort on to the cluster.
 */

import { type CommentCursor, listNewComments, type NewComment } from "../../adapters/github/comments.ts";
import { isIssueFor } from "../../adapters/github/dashboard-issue.ts";
import { hasCallsToSpare } from "../../adapters/github/rate-limit.ts";
import { authorizeCommand } from "../../chatops/authorize-command.ts";
import type { Command } from "../../chatops/command.ts";
import { findCommandLines } from "../../chatops/find-command-lines.ts";
import { retryHint } from "../../chatops/refusals.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Timing } from "../../operations/execution/poll.ts";
import type { ClusterLock } from "../../operations/ports/cluster-lock.ts";
import { isAborted } from "../../operations/state/approval.ts";
import type { OperationRecord } from "../../operations/state/operation-record.ts";
import { pauseTimeOf } from "../../operations/state/operation-status.ts";
import { UserError } from "../../shared/errors.ts";
import { type CommandContext, openCommand } from "../command/command-context.ts";
import { commandIn, readRequestTime } from "../command/verify-command.ts";
import type { Publisher } from "../job/publisher.ts";
import { findJobStart, readPlanJob } from "./job-times.ts";

interface AbortScope {
  readonly cluster: Cluster;
  readonly context: Pick<CommandContext, "repository">;
}

interface Relay extends AbortScope {
  readonly lock: Pick<ClusterLock, "requestAbort">;
  readonly publisher: Pick<Publisher, "log" | "react">;
  /** The journal, if this job resumes an earlier job's operation. */
  readonly paused?: Pick<OperationRecord, "status" | "approval">;
}

/** The time between polls. A workflow's token is limited to 1,000 API calls per hour. */
const pollEveryMs = 15_000;
/** The timeout for one poll. After this long, polling again is faster than waiting for the client's retries. */
const pollTimeoutMs = 45_000;

/**
 * After this many denied users, unknown users are only looked up while the API rate limit has calls to spare.
 * They can't simply be ignored, because a private organization member looks like a stranger.
 */
const floodThreshold = 10;

/** What the polls have found so far. */
interface Inbox {
  cursor: CommentCursor;
  /** The aborts that haven't been discarded, by `keyOf`. A denied author's aborts on other issues may remain. */
  readonly waiting: Map<string, Abort>;
  /** The ids of the people who may not abort. Each is looked up once, however often they ask. */
  readonly denied: Set<number>;
}

const openInbox = (cursor: CommentCursor): Inbox => ({ cursor, waiting: new Map(), denied: new Set() });

interface Abort extends Omit<NewComment, "body"> {
  readonly command: Command;
}

/**
 * Refuses to start an operation if `/talos abort` followed the comment or label that started this run.
 * For any other run, the start of its plan job counts.
 *
 * The abort's own job may have run while this run was queued, and found nothing to stop. GitHub doesn't say when an
 * environment was reviewed, so an abort from before the review counts too.
 *
 * @throws UserError `cancelled`, `github_failed`
 */
export async function refuseCommentedAbort(cluster: Cluster, context: CommandContext): Promise<void> {
  const { event, repository } = context;
  // A handover continues a running operation, so `relayAbort` passes the abort on to its journal.
  if (event.handOver !== undefined) return;

  const trigger = event.approval?.comment ?? event;
  const triggeredAt = (await readRequestTime(trigger, repository)) ?? (await readPlanJob(repository))?.startedAt;
  if (triggeredAt === undefined) return;

  // GitHub's times are whole seconds, so the IDs order the comments within the same second.
  const cursor = { since: new Date(triggeredAt - 1_000).toISOString(), lastId: trigger.commentId ?? 0 };
  const inbox = openInbox(cursor);
  const hasReadAll = await readAborts(inbox, { cluster, context }, repository.signal);

  const abort = await findPermitted(inbox, { cluster, context }, repository.signal);
  if (abort !== undefined) throw abortedError(`${abort.author.login} aborted it`);

  // A flood of comments must not hide an abort, so refuse if any comment or author is left unchecked.
  const hasCheckedAll = [...inbox.waiting.values()].every(({ author }) => inbox.denied.has(author.id));
  if (hasReadAll && hasCheckedAll) return;
  throw new UserError("Command not run: the remaining API rate limit is too low to check later comments for an abort", {
    code: "github_failed",
    hint: retryHint,
  });
}

/**
 * Refuses to start an operation if the cluster recorded an abort after the operation's approval.
 * That abort may come from the CLI, or from a comment that a writer has since deleted.
 *
 * @param abortedAt the time of the cluster's last abort, in Unix milliseconds
 * @throws UserError `cancelled`, `github_failed`
 */
export async function refuseRecordedAbort(abortedAt: number | undefined, context: CommandContext): Promise<void> {
  if (abortedAt === undefined) return;

  const approvedAt = await readEarliestApproval(context);
  if (approvedAt !== undefined && isAborted(approvedAt, abortedAt)) {
    throw abortedError(`an abort was requested at ${new Date(abortedAt).toISOString()}, after the plan`);
  }
}

/**
 * Reads the earliest time at which the plan can have been approved, in Unix milliseconds.
 *
 * Prefers the end of the plan job to the time of the command. If a user comments `/talos abort` and then `/talos sync`,
 * the cluster may record the abort after the second comment, and that abort must not cancel the sync.
 */
async function readEarliestApproval({ event, repository }: CommandContext): Promise<number | undefined> {
  if (event.approval !== undefined) return readRequestTime(event.approval.comment, repository);

  const plannedAt = (await readPlanJob(repository))?.completedAt;
  // GitHub rounds its times down to whole seconds.
  return plannedAt === undefined ? readRequestTime(event, repository) : plannedAt + 1_000;
}

function abortedError(reason: string): UserError {
  return new UserError(`Command not run: ${reason}`, { code: "cancelled", hint: retryHint });
}

/** Passes the first permitted abort to the cluster lock. It ends with `signal`, and never throws. */
export async function relayAbort(relay: Relay, { clock, signal }: Timing): Promise<void> {
  let inbox: Inbox | undefined;

  while (!signal.aborted) {
    try {
      await clock.sleep(pollEveryMs, signal);
      inbox ??= openInbox(await findFirstCursor(relay, signal));
      await readAborts(inbox, relay, AbortSignal.any([signal, AbortSignal.timeout(pollTimeoutMs)]));
      const abort = await findPermitted(inbox, relay, signal);
      if (abort !== undefined && (await deliver(abort, relay, signal))) return;
    } catch {
      if (!signal.aborted) relay.publisher.log.info("Cannot check for `/talos abort` now. Trying again soon.");
    }
  }
}

/** Adds the aborts in new comments to the inbox. Returns whether all new comments were read. */
async function readAborts(inbox: Inbox, { cluster, context }: AbortScope, signal: AbortSignal): Promise<boolean> {
  const { github } = context.repository;
  const { comments, cursor, isComplete } = await listNewComments(github, inbox.cursor, { signal });
  inbox.cursor = cursor;

  for (const { body, ...comment } of comments.filter(({ author }) => !inbox.denied.has(author.id))) {
    const command = findAbort(body, cluster);
    if (command !== undefined) inbox.waiting.set(keyOf(comment), { ...comment, command });
  }
  return isComplete;
}

async function findFirstCursor(relay: Relay, signal: AbortSignal): Promise<CommentCursor> {
  const since = relay.paused ? findUnreadSince(relay.paused) : await readStart(relay, signal);
  return { since, lastId: 0 };
}

/** Returns the time since which no job has read comments, in ISO 8601. Aborts from before the approval don't count. */
function findUnreadSince(paused: NonNullable<Relay["paused"]>): string {
  // The previous job's last successful poll may have been a while before its pause.
  const lastReadAt = pauseTimeOf(paused) - 4 * pollEveryMs;
  return new Date(Math.max(lastReadAt, paused.approval?.at ?? 0)).toISOString();
}

/**
 * Reads the time from which aborts count, in ISO 8601. Uses GitHub's clock, which also dates the comments.
 *
 * This is the start of the plan job, because an abort posted during planning may only get a runner after this job.
 */
async function readStart({ context: { repository } }: Relay, signal: AbortSignal) {
  const planJob = await readPlanJob({ ...repository, signal });
  return new Date(planJob?.startedAt ?? (await findJobStart({ ...repository, signal }))).toISOString();
}

function findAbort(body: string, cluster: Cluster): Command | undefined {
  const commands = findCommandLines(body).flatMap(({ text }) => commandIn(text) ?? []);
  return commands.find((command) => command.name === "abort" && (command.cluster ?? cluster.name) === cluster.name);
}

/**
 * Returns the first waiting abort that is authorized and meant for this cluster, and discards rejected aborts.
 *
 * Possible strangers are looked up last, and stay in the inbox if there are many and the API rate limit is low.
 */
async function findPermitted({ waiting, denied }: Inbox, { cluster, context }: AbortScope, signal: AbortSignal) {
  const listedLogins = cluster.permissions.flatMap(({ users = [] }) => users).map((login) => login.toLowerCase());
  const isKnownUser = ({ author, isAssociated }: Abort) =>
    isAssociated || listedLogins.includes(author.login.toLowerCase());

  const knownUsersFirst = [...waiting.values()].toSorted((a, b) => Number(isKnownUser(b)) - Number(isKnownUser(a)));
  for (const abort of knownUsersFirst) {
    if (denied.has(abort.author.id)) continue;

    const mayBeFlood = !isKnownUser(abort) && denied.size >= floodThreshold;
    if (mayBeFlood && !(await hasCallsToSpare(context.repository.github, { signal }))) break;

    // Use a new context, because a context caches failed lookups.
    const { author, command } = abort;
    const rights = await openCommand({ author, lines: [] }, context.repository).rightsOf(author, cluster);
    const isAllowed = authorizeCommand(command, cluster, rights).kind === "allowed";
    if (isAllowed && (await isForThisCluster(abort, { cluster, context }, signal))) return abort;

    waiting.delete(keyOf(abort));
    if (!isAllowed) denied.add(author.id);
  }
  return undefined;
}

/** Keeps only an author's latest abort for each issue, and one for all pull requests, which have no `issue`. */
const keyOf = ({ author, issue }: Pick<Abort, "author" | "issue">) => `${author.id} ${issue}`;

/** Checks that an abort's thread applies to this cluster. On another cluster's dashboard, it must name this cluster. */
async function isForThisCluster({ command, issue }: Abort, { cluster, context }: AbortScope, signal: AbortSignal) {
  const isOnPullRequest = issue === undefined;
  if (isOnPullRequest) return true;

  // If the command names a cluster, `findAbort` has checked the name, and any cluster's dashboard is accepted.
  const dashboardCluster = command.cluster ? undefined : cluster.name;
  return isIssueFor(context.repository.github, { number: issue, cluster: dashboardCluster }, { signal });
}

/** Writes the abort to the lock. Returns false if the operation doesn't hold the lock yet. */
async function deliver({ id, author }: Abort, { lock, publisher }: Relay, signal: AbortSignal): Promise<boolean> {
  const isReceived = await lock.requestAbort(author.login, { signal });
  if (isReceived) await publisher.react(id, "+1");
  return isReceived;
}
