import { LruMap } from "toad-cache";
import { isOwnComment } from "../../adapters/github/comments.ts";
import { isLost } from "../../adapters/github/github-error.ts";
import { createRequest } from "../../adapters/github/request-store.ts";
import type { ApprovalCommand } from "../../chatops/command.ts";
import { type BotRequest, type RequestRecord, requestKey } from "../../chatops/request-record.ts";
import type { BotSettings } from "../../desired/cluster/cluster.ts";
import { createRedactor, type Redactor } from "../../diff/redaction/create-redactor.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import { type BotRepository, react, type SettingsCache } from "../github/repository.ts";
import type { Dispatcher } from "../requests/dispatcher.ts";
import { findRequests, ofEvent } from "../requests/find-requests.ts";
import type { Follower } from "../requests/follower.ts";
import type { RequestMetrics } from "../telemetry/create-metrics.ts";
import { type BotCommandContext, readCommandContext } from "./command-context.ts";
import type { BotCommandEvent } from "./command-event.ts";
import { type CommandDecision, type CommandInput, decideCommand } from "./decide-command.ts";
import { type ApprovalAnswer, recordApproval } from "./record-approval.ts";
import { postReplies, type Reply, refuseWith } from "./reply.ts";
import { readActivity, screenEvent } from "./screen-event.ts";

interface Services {
  readonly settings: SettingsCache;
  readonly dispatcher: Dispatcher;
  readonly follower: Follower;
  readonly metrics: RequestMetrics;
  readonly clock: Clock;
}

interface DecidedLine {
  readonly line: string;
  readonly decision: Exclude<CommandDecision, { kind: "approval" }>;
}

/** A person who just got access may have to wait this long. */
const ignoreMs = 60_000;

/**
 * Creates the handler for the commands of a comment or label.
 *
 * It doesn't reply to people without access, or if the settings name another App.
 */
export function createCommandHandler(
  services: Services,
): (repo: BotRepository, event: BotCommandEvent) => Promise<void> {
  const { settings, metrics, clock } = services;
  // People without access must not be able to use up the App's rate limit.
  const ignoredUntil = new LruMap<number>(5_000);
  return async (repo, event) => {
    const person = `${repo.url} ${event.requester.id}`;
    if (clock.now() < (ignoredUntil.get(person) ?? 0)) return skip(repo, "ignored", metrics);

    const context = await readCommandContext(repo, event, settings);
    if (context.access === "ignored") {
      ignoredUntil.set(person, clock.now() + ignoreMs);
      return skip(repo, "ignored", metrics);
    }

    const configuredAppId = botOf(context)?.appId ?? repo.appId;
    if (configuredAppId !== repo.appId) return skip(repo, "other_app", metrics);

    if (context.access === "allowed") await react(repo, event.commentId, "eyes");
    metrics.acknowledged((clock.now() - Date.parse(event.requestedAt)) / 1000);

    const activity = await readActivity(repo, context.pull, event);
    await handle(repo, { ...context, event, activity, redactor: createRedactor() }, services);
  };
}

function skip({ log }: BotRepository, code: string, metrics: RequestMetrics): void {
  log.info("sent no reply", { code });
  metrics.request(code);
}

function botOf({ settings }: BotCommandContext): BotSettings | undefined {
  return settings instanceof UserError ? undefined : settings.bot;
}

async function handle(repo: BotRepository, input: CommandInput, { dispatcher, follower, metrics, clock }: Services) {
  const { event, activity, redactor } = input;
  const key = `answer ${event.key}`;
  const isAnswered = activity.comments.some((comment) => isOwnComment(comment, { appId: repo.appId, key }));
  const decided = isAnswered ? [] : await decideNewLines(repo, input, follower, clock);
  if (decided === "silent") return skip(repo, "too_many_requests", metrics);

  const records = decided.flatMap(({ decision }) => (decision.kind === "request" ? [decision.record] : []));
  const replies = decided.flatMap(({ line, decision }) => (decision.kind === "reply" ? [{ line, ...decision }] : []));
  for (const { code } of replies) if (code !== undefined) metrics.request(code);

  for (const { request, error } of await startRequests(repo, records, input, dispatcher)) {
    replies.push({ line: request.record.command, ...refuseWith(error, redactor) });
  }

  if (isAnswered || replies.length === 0) return;
  if (replies.some(({ code }) => code !== undefined)) await react(repo, event.commentId, "-1");
  await postReplies(repo, { number: event.pullRequest, key }, replies, redactor);
}

/** Decides each command that has no request yet, and records the approvals and rejections among them. */
async function decideNewLines(
  repo: BotRepository,
  input: CommandInput,
  follower: Follower,
  clock: Clock,
): Promise<readonly DecidedLine[] | "silent"> {
  const { event, activity, redactor } = input;
  const lines = event.lines.filter(({ origin }) => !activity.requests.some(({ key }) => key === requestKey(origin)));
  if (lines[0] === undefined) return [];

  const refusal = screenEvent(event, input, activity, clock.now());
  if (refusal === "silent") return refusal;
  if (refusal !== undefined) return [{ line: lines[0].line, decision: refuseWith(refusal, redactor) }];

  const decided: DecidedLine[] = [];
  for (const entry of lines) {
    let decision = decideCommand(entry, input);
    if (decision.kind === "approval") {
      const answer = await recordApproval(repo, decision, follower, clock);
      decision = replyToApproval(decision.command, answer, redactor);
    }
    decided.push({ line: entry.line, decision });
  }
  return decided;
}

function replyToApproval({ plan = "" }: ApprovalCommand, answer: ApprovalAnswer, redactor: Redactor): Reply {
  // Plan digests look like secrets, but are public.
  for (const [digest] of `${plan} ${answer.hint ?? ""}`.matchAll(/\b[0-9a-f]{32,64}\b/g)) redactor.allow(digest);
  if (answer.kind === "refused") return refuseWith(new UserError(answer.message, answer), redactor);

  const message = redactor.text(`${answer.message}.`);
  return { kind: "reply", answers: [{ kind: "said", message, hint: redactor.text(answer.hint) }] };
}

/** Creates the new requests, starts the event's missing runs, and returns the dispatches that failed. */
async function startRequests(
  repo: BotRepository,
  records: readonly RequestRecord[],
  input: CommandInput,
  dispatcher: Dispatcher,
) {
  const { event, activity, defaultBranch: branch } = input;
  const known = [...ofEvent(activity.requests, event.key)];
  const read = async () => ofEvent(await findRequests(repo, activity.shas, known), event.key);
  const states = new Map<number, "new" | "existing">(known.map(({ id }) => [id, "existing"]));
  for (const record of records) {
    const created = await createOnce(repo, record, read);
    known.push(created);
    states.set(created.id, "new");
  }

  const workflow = botOf(input)?.workflow;
  if (workflow === undefined || states.size === 0) return [];

  return dispatcher.startAll(repo, await read(), {
    workflow,
    branch,
    stateOf: ({ id }) => states.get(id) ?? "foreign",
  });
}

/**
 * Creates a request's check run, in up to three attempts.
 *
 * If the response is lost, the check run may exist. Look for it before trying again.
 */
async function createOnce(repo: BotRepository, record: RequestRecord, read: () => Promise<readonly BotRequest[]>) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await createRequest(repo.github, record, repo);
    } catch (error) {
      if (!isLost(error) || attempt === 3) throw error;
      const created = (await read()).find(({ key }) => key === requestKey(record.origin));
      if (created !== undefined) return created;
    }
  }
}
