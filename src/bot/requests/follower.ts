/**
 * Reconciles a request's check run with its workflow run, and starts what comes next. Events only name the request, so
 * lost, repeated and reordered events all lead to the same state.
 */

import { LruMap } from "toad-cache";
import { awaitVisible, maxLagMs } from "../../adapters/github/await-visible.ts";
import { type Reaction, readComment } from "../../adapters/github/comments.ts";
import { sameText } from "../../adapters/github/sticky-comment.ts";
import { cancelRun, type WorkflowRun } from "../../adapters/github/workflow-run.ts";
import { type RequestProgress, requestProgress } from "../../chatops/request-progress.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { RequestSnapshot } from "../../chatops/request-snapshot.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { type RequestView, viewRequest } from "../../report/request/view-request.ts";
import { viewUnstarted } from "../../report/request/view-unstarted.ts";
import { type BotRepository, react } from "../github/repository.ts";
import type { RequestMetrics } from "../telemetry/create-metrics.ts";
import { bindApprovedRun, bindHandoverRun } from "./bind-next-run.ts";
import { closePlanComment } from "./close-plan-comment.ts";
import { createCoalesced } from "./coalesce.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { commentOf, eventKey, findRequests, ofEvent } from "./find-requests.ts";
import { readSnapshot } from "./read-snapshot.ts";
import { RunnerWatch } from "./runner-watch.ts";

/** Enough for all runs and approvals of a request. The next event does what is left. */
const maxRounds = 12;
/** Another process may overwrite the view, and GitHub may normalize its text. */
const maxRewrites = 3;
/** A poll calls GitHub only for the requests that are due. */
const pollEveryMs = 2_000;
const quietMs = 15 * 60_000;

interface Rounds {
  readonly lastView?: RequestView;
  readonly rewrites: number;
}

/** Keeps each request's check run up to date, and binds its next run after an approval or a handover. */
export class Follower {
  readonly #turns = createCoalesced();
  /** When GitHub is sure to show what the last event of a request has announced. */
  readonly #visibleAt = new LruMap<number>(1_000);
  readonly #dispatcher: Dispatcher;
  readonly #metrics: RequestMetrics;
  readonly #clock: Clock;
  readonly #runners: RunnerWatch;

  constructor(dispatcher: Dispatcher, metrics: RequestMetrics, clock: Clock) {
    this.#dispatcher = dispatcher;
    this.#metrics = metrics;
    this.#clock = clock;
    this.#runners = new RunnerWatch(clock);
  }

  /**
   * Brings one request up to date with GitHub.
   *
   * GitHub may not show the reason for this call yet, so `poll` reads the request once more a few seconds later.
   */
  follow(repo: BotRepository, id: number): Promise<void> {
    this.#visibleAt.set(`${repo.url}#${id}`, this.#clock.now() + maxLagMs);
    return this.#reconcileInTurn(repo, id);
  }

  /** Follows quiet requests until the signal aborts. GitHub can lose events, and sends none when a request expires. */
  async poll(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#clock.sleep(pollEveryMs, signal).catch(() => undefined);
      for (const { repo, id, seenAt } of this.#dispatcher.listOpen()) {
        const isQuiet = this.#clock.now() - seenAt >= quietMs;
        const isDue = this.#runners.becameOverdue(repo, id) || this.#becameVisible(repo, id) || isQuiet;
        if (signal.aborted || !isDue) continue;

        await this.#reconcileInTurn(repo, id).catch((error: unknown) => {
          repo.log.failure("cannot check an open request", error, { request: id });
          this.#dispatcher.markOpen(repo, id);
        });
      }
    }
  }

  /** Returns true once after a request's last event, when GitHub has had the time to show it. */
  #becameVisible(repo: BotRepository, id: number): boolean {
    const key = `${repo.url}#${id}`;
    const visibleAt = this.#visibleAt.get(key);
    if (visibleAt === undefined || this.#clock.now() < visibleAt) return false;
    this.#visibleAt.delete(key);
    return true;
  }

  /** Calls for one request take turns. Otherwise each of them would dispatch its next run. */
  #reconcileInTurn(repo: BotRepository, id: number): Promise<void> {
    return this.#turns.run(`${repo.url}#${id}`, () => this.#reconcile(repo, id));
  }

  /** Reads and updates a request until nothing is left to change, at most `maxRounds` times. */
  async #reconcile(repo: BotRepository, id: number): Promise<void> {
    let rounds: Rounds | "settled" = { rewrites: 0 };
    for (let round = 0; round < maxRounds; round++) {
      const request = await this.#dispatcher.requests.read(repo, id);
      if (request?.appId !== repo.appId) return this.#dispatcher.markClosed(repo, id);
      // A completed request never reopens. But if this call wrote to it, check that the right view won.
      if (request.status === "completed" && rounds.lastView === undefined) return this.#settle(repo, request);

      rounds = await this.#update(repo, request, rounds);
      if (rounds === "settled") return this.#settle(repo, request);
    }
    repo.log.warn("a request didn't settle", { request: id });
  }

  /** Takes one step: binds the next run, or writes the current view. */
  async #update(repo: BotRepository, request: BotRequest, rounds: Rounds): Promise<Rounds | "settled"> {
    const read = () => readSnapshot(repo, request, this.#clock.now());
    const { snapshot, run } = await awaitVisible(
      repo.github,
      read,
      (found) => isExplained(request, found.snapshot),
      repo,
    );
    const progress = requestProgress(request.record, snapshot);
    await this.#runners.update(repo, request, queuedJob(progress, snapshot));

    if (run && (await this.#bindNextRun(repo, request, run, progress))) return rounds;
    const view = (await viewWithdrawal(repo, request, progress)) ?? viewRequest(request.record, snapshot);
    const rewrites = isSameView(rounds.lastView, view) ? rounds.rewrites + 1 : 0;
    if (isShown(request, view) || rewrites > maxRewrites) return "settled";

    if (run && mustCancel(run, progress)) await cancelRun(repo.github, run.id, repo);
    await closePlanComment(repo, request, progress);
    await this.#dispatcher.show(repo, request, view);
    if (progress.kind !== "ended") await reactTo(repo, request, view.reaction);
    else if (request.status !== "completed") this.#metrics.request(progress.outcome);
    return { lastView: view, rewrites };
  }

  async #bindNextRun(repo: BotRepository, request: BotRequest, run: WorkflowRun, progress: RequestProgress) {
    const { requests } = this.#dispatcher;
    if (request.status === "completed") return false;
    if (progress.kind === "approved") return bindApprovedRun(repo, request, run, requests);
    return progress.kind === "handed-over" && bindHandoverRun(repo, request, run, progress.nextRun, requests);
  }

  /** Keeps an open request for polling, or adds the final reaction for a completed one. */
  async #settle(repo: BotRepository, request: BotRequest): Promise<void> {
    if (request.status !== "completed") return this.#dispatcher.markOpen(repo, request.id);

    this.#dispatcher.markClosed(repo, request.id);
    await this.#runners.update(repo, request, undefined);
    if (request.conclusion !== "success") return reactTo(repo, request, "-1");

    const siblings = ofEvent(await findRequests(repo, [request.sha], [request]), eventKey(request.record.origin));
    if (allSucceeded(siblings)) await reactTo(repo, request, "+1");
  }
}

function queuedJob(progress: RequestProgress, { run }: RequestSnapshot) {
  return progress.kind === "queued" && run?.kind === "found" ? run[progress.phase] : undefined;
}

/**
 * Checks that a request doesn't look failed for no reason.
 *
 * GitHub can report that a run has ended before it lists the jobs, notes and reviews that say how.
 */
function isExplained({ record, status }: BotRequest, snapshot: RequestSnapshot): boolean {
  const progress = requestProgress(record, snapshot);
  if (status === "completed" || progress.kind !== "ended") return true;
  return progress.outcome !== "failed" || progress.code !== undefined;
}

/**
 * Returns the view of a request that was cancelled because its comment changed.
 *
 * A withdrawal doesn't wait for the follower, and its run doesn't show it. So an update may just have overwritten it.
 */
async function viewWithdrawal(repo: BotRepository, { conclusion, record }: BotRequest, progress: RequestProgress) {
  const origin = commentOf(record.origin);
  const hasBegun = progress.kind === "ended" && progress.begun;
  if (conclusion !== "cancelled" || hasBegun || origin === undefined) return undefined;

  const comment = await readComment(repo.github, origin.commentId, repo);
  const hasChanged = comment === undefined || comment.edited;
  return hasChanged ? viewUnstarted(record, "comment_changed") : undefined;
}

function isShown({ status, conclusion, shown }: BotRequest, view: RequestView): boolean {
  if (status !== "completed" && view.status === "completed") return false;
  // Another process completed it from a newer snapshot.
  if (status === "completed" && conclusion !== view.conclusion) return true;
  return isSameView(shown, view);
}

function isSameView(shown: BotRequest["shown"], view: RequestView): boolean {
  return shown !== undefined && sameText(shown.title, view.title) && sameText(shown.summary, view.summary);
}

/**
 * Checks whether a run has outlived its request.
 *
 * A reviewer could otherwise still approve the run of a rejected or expired request.
 */
function mustCancel(run: WorkflowRun, progress: RequestProgress): boolean {
  if (progress.kind !== "ended" || progress.begun || run.status === "completed") return false;
  return progress.outcome === "rejected" || progress.outcome === "expired";
}

function reactTo(repo: BotRepository, { record }: BotRequest, reaction: Reaction): Promise<void> {
  return react(repo, commentOf(record.origin)?.commentId, reaction);
}

/** Checks whether all requests succeeded. A duplicate request ends as `skipped`. */
function allSucceeded(requests: readonly BotRequest[]): boolean {
  return requests.every(({ conclusion }) => conclusion === "success" || conclusion === "skipped");
}
