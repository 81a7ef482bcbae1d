/** Decides from the pull request's recent activity whether an event is handled at all. */

import { awaitVisible } from "../../adapters/github/await-visible.ts";
import { listRecentComments, type RecentComment } from "../../adapters/github/comments.ts";
import type { Thread } from "../../adapters/github/thread.ts";
import { threadClosed } from "../../adapters/github/thread.ts";
import { findCommandLines } from "../../chatops/find-command-lines.ts";
import { notAllowedAnything, retryHint } from "../../chatops/refusals.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";
import { commentOf, findRequests, pushedHeads } from "../requests/find-requests.ts";
import type { BotCommandContext } from "./command-context.ts";
import type { BotCommandEvent } from "./command-event.ts";

export interface PullRequestActivity {
  readonly comments: readonly RecentComment[];
  /** The branch was pushed in the same second as the event, or later. */
  readonly pushedSince: boolean;
  /** The commits that can hold the event's requests. */
  readonly shas: readonly string[];
  /** All requests on those commits. */
  readonly requests: readonly BotRequest[];
}

/** More commands than this from one person suggest a loop. */
const limit = { commands: 20, minutes: 10 };
/** After this time the requester may no longer want the command. */
const maxAgeMinutes = 15;

/** Reads a pull request's recent comments, its pushes since the event, and the requests on those commits. */
export async function readActivity(
  repo: BotRepository,
  pull: Thread,
  { requestedAt, commentId }: Pick<BotCommandEvent, "requestedAt" | "commentId">,
): Promise<PullRequestActivity> {
  const since = new Date(windowStart(requestedAt)).toISOString().replace(".000Z", "Z");
  const readComments = () => listRecentComments(repo.github, { number: pull.number, since }, repo);
  const hasEvent = (comments: readonly RecentComment[]) =>
    commentId === undefined || comments.some(({ id }) => id === commentId);

  const [comments, heads] = await Promise.all([
    awaitVisible(repo.github, readComments, hasEvent, repo),
    pushedHeads(repo, pull, requestedAt),
  ]);

  const shas = [pull.headSha, ...heads];
  // After a merge, the branch can be deleted or used again without changing the pull request.
  const pushedSince = heads.length > 0 && !pull.defaultSince;
  return { comments, pushedSince, shas, requests: await findRequests(repo, shas) };
}

/**
 * Checks that an event is genuine, recent, within the rate limit, and from a person with access.
 *
 * @returns why the whole event is refused, or `silent` if it gets no reply either
 */
export function screenEvent(
  event: BotCommandEvent,
  { access, pull }: BotCommandContext,
  activity: PullRequestActivity,
  now: number,
): UserError | "silent" | undefined {
  const mismatch = event.verify(pull, activity.comments);
  const earlier = countEarlierCommands(event, activity);
  // Only the event that crosses the limit gets a reply.
  if (mismatch === "forged" || earlier > limit.commands) return "silent";
  if (earlier + event.lines.length > limit.commands) return tooMany();
  if (access === "denied") return notAllowedAnything();
  if (!pull.open && !pull.defaultSince) return threadClosed(pull.number);
  if (mismatch !== undefined) return mismatch;

  const ageMs = now - Date.parse(event.requestedAt);
  return ageMs > maxAgeMinutes * 60_000 ? tooOld() : undefined;
}

/**
 * Counts the commands in the rate limit's window.
 *
 * Only the requester's earlier commands count. So a redelivery gets the same result, and others can't use up the limit.
 */
function countEarlierCommands(event: BotCommandEvent, { comments, requests }: PullRequestActivity): number {
  const { requestedAt, requester, commentId = Number.POSITIVE_INFINITY } = event;
  const inWindow = (at: string) =>
    Date.parse(at) >= windowStart(requestedAt) && Date.parse(at) <= Date.parse(requestedAt);
  const inComments = comments
    .filter(({ id, author, createdAt }) => id < commentId && author.id === requester.id && inWindow(createdAt))
    .flatMap(({ body }) => findCommandLines(body));
  const inLabels = requests
    .filter(({ record }) => commentOf(record.origin) === undefined && record.requester.id === requester.id)
    .filter(({ record }) => inWindow(record.requestedAt) && Date.parse(record.requestedAt) < Date.parse(requestedAt));
  return inComments.length + inLabels.length;
}

function windowStart(requestedAt: string): number {
  return Date.parse(requestedAt) - limit.minutes * 60_000;
}

function tooMany(): UserError {
  return new UserError(`Command not run: you sent more than ${limit.commands} commands in ${limit.minutes} minutes`, {
    code: "too_many_requests",
    hint: `Wait ${limit.minutes} minutes. Until then, your commands on this pull request get no reply.`,
  });
}

function tooOld(): UserError {
  return new UserError(`Command not run: it was sent more than ${maxAgeMinutes} minutes ago`, {
    code: "request_expired",
    hint: `${retryHint} The bot didn't receive it in time.`,
  });
}
