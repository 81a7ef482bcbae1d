/**
 * Turns a request id into a command event. The run trusts none of its inputs: the bot must have recorded the request and
 * started this run for it, and the commit and the comment must be unchanged.
 */

import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { listRequests, readRequest } from "../../adapters/github/request-store.ts";
import { retryHint } from "../../chatops/refusals.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { Settings } from "../../desired/cluster/cluster.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { UserError } from "../../shared/errors.ts";
import type { CurrentRun, JobRepository } from "../job/repository.ts";
import { resolveTarget } from "./command-context.ts";
import type { CommandEvent, RequestTask, VerifiedRequest } from "./command-event.ts";
import { verifyCommand, verifyRun } from "./verify-command.ts";

export type RequestVerification = { readonly kind: "verified"; readonly event: CommandEvent } | RefusedRequest;

export interface RefusedRequest {
  readonly kind: "refused";
  readonly error: UserError;
  /** Set only if the request belongs to this run. */
  readonly stored?: BotRequest;
}

/**
 * Checks that this run may act on one of the bot's requests, and returns its command as an event.
 *
 * A `UserError` is returned as a refusal. A handover gets only the first checks: `requireResumable` compares it
 * with the journal later.
 */
export async function verifyRequest(
  task: RequestTask,
  repository: JobRepository,
  clock: Clock,
): Promise<RequestVerification> {
  const { github, run, signal } = repository;
  let boundRequest: BotRequest | undefined;

  try {
    const branch = await readDefaultBranch(github, { signal });
    const appId = requireAppId(await repository.settingsAt(branch.sha));
    const stored = await readGenuine(task.requestId, appId, repository);
    // Any writer can start the workflow with any input, and would borrow the request's requester and approval.
    if (!task.startedByBot) {
      throw unknownRequest("a person started this run", "Comment the command on the pull request.");
    }
    if (task.handedOver) return { kind: "verified", event: { ...task.handedOver, request: { stored, appId } } };

    if (belongsTo(stored, run)) boundRequest = stored;
    verifyRun(run, branch);
    boundRequest ??= await waitForRunId({ stored, appId }, repository, clock);
    await requireActive({ stored: boundRequest, appId }, repository, clock);

    const event = toEvent({ stored: boundRequest, appId });
    await resolveTarget(event, repository);
    if (event.comment) await verifyCommand(event, { number: 1, command: boundRequest.record.command }, repository);
    return { kind: "verified", event };
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof UserError)) throw error;
    if (boundRequest === undefined) return { kind: "refused", error };
    return { kind: "refused", error, stored: boundRequest };
  }
}

function requireAppId({ bot }: Settings): number {
  if (bot === undefined) throw unknownRequest("the settings have no bot", "Add `bot.appId` to the settings.");
  return bot.appId;
}

/** Reads a request, and checks that the App in the settings created it. */
async function readGenuine(id: number, appId: number, { github, signal }: JobRepository): Promise<BotRequest> {
  const stored = await readRequest(github, id, { signal });
  if (stored?.appId === appId) return stored;
  throw unknownRequest(stored === undefined ? "it doesn't exist" : "the bot didn't create it");
}

function belongsTo({ runId }: BotRequest, run: CurrentRun): boolean {
  return runId !== undefined && String(runId) === run.id;
}

/**
 * Waits up to a minute until the request is bound to this run.
 *
 * The bot records the run's id after the dispatch, so the run may be faster. A forged or replayed run times out.
 */
async function waitForRunId({ stored, appId }: VerifiedRequest, repository: JobRepository, clock: Clock) {
  const deadline = clock.now() + 60_000;
  while (clock.now() < deadline) {
    const current = await readGenuine(stored.id, appId, repository);
    if (belongsTo(current, repository.run)) return current;
    await clock.sleep(2_000, repository.signal);
  }
  throw unknownRequest("the bot started another run for it", "See that run for the outcome.");
}

/** Checks that a request isn't finished, expired or a duplicate. */
async function requireActive({ stored, appId }: VerifiedRequest, { github, signal }: JobRepository, clock: Clock) {
  const { expiresAt } = stored.record;
  if (stored.status === "completed") throw expiredRequest("it has already finished");
  if (clock.now() >= Date.parse(expiresAt)) throw expiredRequest(`it expired at ${expiresAt}`);

  const requests = await listRequests(github, { sha: stored.sha, appId, known: [stored] }, { signal });
  const first = requests.find(({ key }) => key === stored.key);
  if (first?.id !== stored.id) throw unknownRequest("it is a duplicate", "See the first request for the outcome.");
}

function toEvent(request: VerifiedRequest): CommandEvent {
  const { requestedAt, cluster, command, headSha, origin, pullRequest, requester } = request.stored.record;
  // A label leaves nothing that could be read again.
  let comment: CommandEvent["comment"];
  if (origin.kind === "comment") comment = { id: origin.commentId, position: origin.number, since: requestedAt };

  return {
    id: `check-${request.stored.id}`,
    author: requester,
    lines: [command],
    pullRequest,
    sha: headSha,
    cluster,
    comment,
    admitted: true,
    request,
  };
}

function unknownRequest(reason: string, hint?: string): UserError {
  return new UserError(`Request not run: ${reason}`, { code: "request_unknown", hint });
}

function expiredRequest(reason: string): UserError {
  return new UserError(`Request not run: ${reason}`, { code: "request_expired", hint: retryHint });
}
