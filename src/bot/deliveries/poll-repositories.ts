/**
 * Polls GitHub for new comments and labels, and queues them in the shape of webhook deliveries.
 *
 * Without a public address, this is the bot's only source of events. With webhooks, it catches the missed deliveries.
 */

import pMap from "p-map";
import type { ApiComment } from "../../adapters/github/comment-pages.ts";
import { issueNumberOf } from "../../adapters/github/comments.ts";
import { type FeedCursor, type IssueEvent, pollComments, pollIssueEvents } from "../../adapters/github/issue-feeds.ts";
import { scanComment } from "../../chatops/find-command-lines.ts";
import { maxRequestAgeMs } from "../../chatops/request.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { InstalledRepository } from "../github/list-repositories.ts";
import type { BotLog } from "../telemetry/create-log.ts";
import type { Metrics } from "../telemetry/create-metrics.ts";
import { type DeliveryFilter, laneOf } from "./delivery.ts";
import type { DeliveryJournal, DeliveryQueue } from "./delivery-queue.ts";

export interface PollOptions {
  readonly listRepositories: () => Promise<readonly InstalledRepository[]>;
  readonly queue: Pick<DeliveryQueue, "offer">;
  readonly journal: DeliveryJournal;
  readonly isWanted: DeliveryFilter;
  readonly metrics: Pick<Metrics, "polled">;
  readonly log: BotLog;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

interface PolledEvent {
  /** The ID, such as `comment:123`. Webhook IDs can't have a colon, so a forged webhook can't mark it as handled. */
  readonly id: string;
  /** The name of the equivalent webhook event. */
  readonly name: string;
  readonly createdAt: string;
  /** The fields of the equivalent webhook payload that the handlers read. */
  readonly payload: { readonly action: string; readonly [field: string]: unknown };
}

interface WatchedRepository extends InstalledRepository {
  readonly cursors: Record<"comments" | "labels", FeedCursor>;
  /** The events that may contain commands, by ID. They are kept until they expire, so that failures can be retried. */
  readonly events: Map<string, PolledEvent>;
}

const pollEveryMs = 5_000;
/** With many repositories, the pause grows to stay below GitHub's secondary limit of 900 requests a minute. */
const pausePerRepositoryMs = 250;
const listEveryMs = 60_000;
const retryAfterMs = 20_000;

/** Polls all repositories of the App until the signal aborts. It logs failures and never rejects. */
export async function pollRepositories(options: PollOptions): Promise<void> {
  const { clock, signal } = options;
  let repositories: readonly WatchedRepository[] = [];
  let listedAt = Number.NEGATIVE_INFINITY;

  while (!signal.aborted) {
    if (clock.now() - listedAt >= listEveryMs) {
      try {
        repositories = await refreshRepositories(repositories, options);
        listedAt = clock.now();
      } catch (error) {
        reportFailure(error, options);
      }
    }

    await pMap(repositories, (repository) => pollRepository(repository, options), { concurrency: 4 });
    const pauseMs = Math.max(pollEveryMs, repositories.length * pausePerRepositoryMs);
    await clock.sleep(pauseMs, signal).catch(() => undefined);
  }
}

async function refreshRepositories(previous: readonly WatchedRepository[], { listRepositories, log }: PollOptions) {
  const installed = await listRepositories();
  if (installed.length === 0) log.warn("the App isn't installed on any repository");

  return installed.map((repository): WatchedRepository => {
    const watched = previous.find(({ name }) => name === repository.name);
    if (watched !== undefined) return { ...watched, ...repository };

    log.info("polling a repository", { repository: repository.name });
    return { ...repository, cursors: { comments: { lastId: 0 }, labels: { lastId: 0 } }, events: new Map() };
  });
}

async function pollRepository(repository: WatchedRepository, options: PollOptions): Promise<void> {
  const { clock, isWanted, metrics, signal } = options;
  const since = clock.now() - maxRequestAgeMs;

  const results = await Promise.allSettled([
    readComments(repository, since, signal),
    readLabels(repository, since, signal),
  ]);
  for (const result of results) if (result.status === "rejected") reportFailure(result.reason, options);
  if (results.every(({ status }) => status === "fulfilled")) metrics.polled("ok");

  const polled = results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
  for (const event of polled.toSorted((a, b) => Date.parse(a.createdAt) - Date.parse(b.createdAt))) {
    if (isWanted(event.name, event.payload.action, event.payload)) repository.events.set(event.id, event);
  }

  for (const event of repository.events.values()) {
    if (Date.parse(event.createdAt) < since) repository.events.delete(event.id);
    else if (!signal.aborted) enqueue(event, repository, options);
  }
}

async function readComments({ github, cursors }: WatchedRepository, since: number, signal: AbortSignal) {
  const { items, cursor } = await pollComments(
    github,
    { ...cursors.comments, since, select: commentEvent },
    { signal },
  );
  cursors.comments = cursor;
  return items;
}

function commentEvent(listed: ApiComment): readonly PolledEvent[] {
  if (scanComment(listed.body ?? "") === undefined) return [];

  // Keeping the text would let a flood fill the memory and the queue. The relay reads it again for users with access.
  const comment = { ...listed, body: "/talos" };
  const payload = { action: "created", comment, issue: { number: issueNumberOf(comment) }, sender: comment.user };
  return [{ id: `comment:${comment.id}`, name: "issue_comment", createdAt: comment.created_at, payload }];
}

async function readLabels({ github, cursors }: WatchedRepository, since: number, signal: AbortSignal) {
  const { items, cursor } = await pollIssueEvents(github, { ...cursors.labels, since, select: labelEvent }, { signal });
  cursors.labels = cursor;
  return items;
}

function labelEvent({ id, event, label, issue, actor, created_at: createdAt }: IssueEvent): readonly PolledEvent[] {
  if (event !== "labeled" || !issue?.pull_request) return [];

  const payload = { action: event, label, pull_request: { number: issue.number }, sender: actor, issue_event_id: id };
  return [{ id: `label:${id}`, name: "pull_request", createdAt, payload }];
}

/** Queues an event, unless it was handled successfully, is being handled, or failed a moment ago. */
function enqueue(event: PolledEvent, { github, installationId }: WatchedRepository, options: PollOptions): void {
  const { clock, journal, queue } = options;
  const { id, name } = event;
  const failedAt = journal.failedAt(id);
  if (failedAt !== undefined && clock.now() < nextAttemptAt(event, failedAt)) return;
  if (!journal.admit(id)) return;

  const repository = { name: github.at.repo, owner: { login: github.at.owner } };
  const payload = { ...event.payload, repository, installation: { id: installationId } };
  const bytes = Buffer.byteLength(JSON.stringify(payload));
  // If the queue is full, undo `admit`, or the next poll would skip the event as a duplicate.
  if (!queue.offer({ id, name, payload, bytes, lane: laneOf(id, payload), receivedAt: clock.now() }))
    journal.forget(id);
}

/** Returns when to retry a failed event. The pause grows with the event's age. */
function nextAttemptAt({ createdAt }: PolledEvent, failedAt: number): number {
  return failedAt + Math.max(retryAfterMs, (failedAt - Date.parse(createdAt)) / 4);
}

function reportFailure(error: unknown, { log, metrics, signal }: PollOptions): void {
  if (signal.aborted) return;
  metrics.polled("failed");
  log.failure("cannot poll GitHub", error);
}
