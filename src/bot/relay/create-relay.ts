/**
 * The bot's main flow: check the sender, acknowledge the request, and then reply or start the workflow.
 *
 * The same request can arrive by webhook and by polling, in several replicas, and again after a restart. The relay
 * avoids starting a second run, but it is the action that guarantees that only one run acts.
 */

import { LruMap } from "toad-cache";
import { maxLagMs } from "../../adapters/github/await-visible.ts";
import { isRefused } from "../../adapters/github/github-error.ts";
import { listLabelEvents, removeLabel } from "../../adapters/github/pull-request.ts";
import { callsReserved, hasCallsToSpare } from "../../adapters/github/rate-limit.ts";
import { readRequest } from "../../adapters/github/read-request.ts";
import { acceptEditedAbort, maxRequestAgeMs, parseRequest, type UserRequest } from "../../chatops/request.ts";
import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import { formatRequestId } from "../../shared/request-id.ts";
import { type BotRepository, logFailure, react, type SettingsCache } from "../github/repository.ts";
import type { RequestMetrics } from "../telemetry/create-metrics.ts";
import { decideRequest, refusalOf } from "./decide-request.ts";
import { createRateLimit, type RateVerdict } from "./limit-rate.ts";
import { readAccess, type SenderAccess } from "./read-access.ts";
import type { Announcement } from "./read-payload.ts";
import { hasReply, postReply } from "./reply.ts";
import { findRun, startRun } from "./start-run.ts";
import { watchRunners } from "./watch-runners.ts";

interface RelayServices {
  readonly settings: SettingsCache;
  readonly metrics: RequestMetrics;
  readonly clock: Clock;
}

export type Relay = (repo: BotRepository, announcement: Announcement) => Promise<void>;

type Outcome = "answered" | "dispatched" | "duplicate" | "expired" | "other_app" | "too_many_requests";

/** Why a request is ignored. The log gives the reason, while the metrics count all of these as `ignored`. */
interface Ignored {
  readonly reason: string;
  /** The reason was already logged for this sender, who could otherwise flood the log. */
  readonly isRepeated?: boolean;
}

const noAccess = "the sender has no permission to run commands, and is ignored for a minute";
const notARequest = {
  comment: "the comment doesn't exist, isn't from a user, or isn't on a pull request or a talos-chatops issue",
  label: "the label wasn't added to a pull request by a user, or a user has removed it",
};

/** Users without access are looked up only this often, so that they can't exhaust the App's rate limit. */
const ignoreForMs = 60_000;

/** Creates the handler for comments and labels. The handler throws after a temporary failure, and is safe to repeat. */
export function createRelay(services: RelayServices): Relay {
  const { clock, metrics, settings } = services;
  const ignoredUntil = new LruMap<number>(5_000);
  const handled = new LruMap<true>(5_000);
  const limitRate = createRateLimit();
  const knownSenders = new LruMap<true>(5_000);
  const reservedUntil = new LruMap<number>(5_000);

  /** Throws if the rest of the rate limit is reserved for known users. Polling then retries the request later. */
  async function requireCallsToSpare(repo: BotRepository): Promise<void> {
    if (clock.now() >= (reservedUntil.get(repo.url) ?? 0)) {
      if (await hasCallsToSpare(repo.github, repo)) return;
      reservedUntil.set(repo.url, clock.now() + ignoreForMs);
    }
    throw callsReserved();
  }

  async function relay(repo: BotRepository, announcement: Announcement): Promise<Outcome | Ignored> {
    const senderKey = `${repo.url} ${announcement.sender.id} ${announcement.sender.login}`;
    if (clock.now() < (ignoredUntil.get(senderKey) ?? 0)) return { reason: noAccess, isRepeated: true };

    const id = await findRequestId(repo, announcement);
    if (id === undefined) return { reason: "GitHub lists no event for the label yet" };
    if (handled.get(id)) return "duplicate";

    const isUnknown = announcement.kind === "comment" && announcement.mayBeStranger && !knownSenders.get(senderKey);
    if (isUnknown) await requireCallsToSpare(repo);

    const sender = await readAccess(repo, announcement, settings);
    if (sender.access === "ignored") {
      ignoredUntil.set(senderKey, clock.now() + ignoreForMs);
      return { reason: noAccess };
    }
    knownSenders.set(senderKey, true);
    if (sender.bot !== undefined && sender.bot.appId !== repo.appId) return "other_app";

    const request = await readAnnounced(repo, id, announcement);
    if ("reason" in request) return request;
    if (ageMs(request, clock) > maxRequestAgeMs) return "expired";

    const outcome = await respond(repo, request, { ...sender, rate: limitRate(repo.url, request) }, services);
    // Mark the request only after `respond` has succeeded, so that a failure is retried.
    handled.set(id, true);
    return outcome;
  }

  return async (repo, announcement) => {
    const outcome = await relay(repo, announcement);
    if (typeof outcome === "string") {
      repo.log.info("handled a request", { outcome });
      metrics.request(outcome);
      return;
    }

    const level = outcome.isRepeated ? "debug" : "info";
    repo.log[level]("ignored a request", { outcome: "ignored", reason: outcome.reason });
    metrics.request("ignored");
  };
}

/** Returns the request's ID. A label webhook has none, so it is looked up. If GitHub lags, polling finds it later. */
async function findRequestId(repo: BotRepository, announcement: Announcement): Promise<string | undefined> {
  if (announcement.kind === "comment") return formatRequestId(announcement);
  if (announcement.id !== undefined) return formatRequestId({ kind: "label", id: announcement.id });

  const event = (await listLabelEvents(repo.github, announcement, repo)).findLast(({ isAdded }) => isAdded);
  return event && formatRequestId({ kind: "label", id: event.id });
}

/** Reads the request from GitHub, because an announcement is only what a payload claims, and could be forged. */
async function readAnnounced(
  repo: BotRepository,
  id: string,
  announcement: Announcement,
): Promise<UserRequest | Ignored> {
  const request = await readRequest(repo.github, id, repo);
  if (request === undefined) return { reason: notARequest[announcement.kind] };
  if (!matchesAnnouncement(request, announcement))
    return { reason: "the event's sender or pull request differs from what GitHub reports" };
  if (parseRequest(request).length === 0) return { reason: `the ${announcement.kind} contains no command` };
  return acceptEditedAbort(request);
}

function matchesAnnouncement(request: UserRequest, { sender, number }: Announcement): boolean {
  return request.author.id === sender.id && request.number === number;
}

function ageMs({ createdAt }: UserRequest, clock: Clock): number {
  return clock.now() - Date.parse(createdAt);
}

/**
 * Acknowledges a request, and replies to it or starts its run, unless another process has done so. Only the request
 * that `reaches` the rate limit gets a refusal. Those `beyond` it get no reaction at all.
 */
async function respond(
  repo: BotRepository,
  request: UserRequest,
  sender: SenderAccess & { readonly rate: RateVerdict },
  { clock, metrics }: RelayServices,
): Promise<Outcome> {
  if (sender.rate === "beyond") return "too_many_requests";

  const isFirst = await acknowledge(repo, request);
  if (isFirst) metrics.acknowledged(ageMs(request, clock) / 1000);
  // Another replica may be working on the request, so give its run or reply time to appear.
  else await clock.sleep(maxLagMs, repo.signal);
  if (await hasReply(repo, request)) return "duplicate";

  const redactor = createRedactor();
  const decision = decideRequest(request, sender, redactor);
  const run = sender.bot && (await findRun(repo, request, sender.bot.workflow));
  if (sender.bot !== undefined && run !== undefined) {
    // The process that started the run may have exited, so watch the run here too.
    watchRunners({ repo, request, workflow: sender.bot.workflow, runId: run.id }, clock);
    return "duplicate";
  }
  if (decision.kind === "reply") {
    await postReply(repo, request, decision, redactor);
    return "answered";
  }

  try {
    const { workflow } = decision;
    const runId = await startRun(repo, request, { workflow, ref: sender.defaultBranch });
    watchRunners({ repo, request, workflow, runId }, clock);
  } catch (error) {
    if (!isRefused(error) || !(error instanceof UserError)) throw error;
    repo.log.failure("cannot start the workflow", error);
    await postReply(repo, request, refusalOf(request, error, redactor), redactor);
    return "answered";
  }

  metrics.dispatched(ageMs(request, clock) / 1000);
  return "dispatched";
}

/**
 * Reacts to a comment, or removes a label so that the user can add it again.
 *
 * @returns false if the reaction already existed, the label was already gone, or the call to GitHub failed
 */
function acknowledge(repo: BotRepository, { number, source }: UserRequest): Promise<boolean> {
  if (source.kind === "comment") return react(repo, source.commentId, "eyes");
  return removeLabel(repo.github, { number, label: source.label }, repo).catch(logFailure(repo));
}
