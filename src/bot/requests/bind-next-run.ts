/** A request gets another run after an approval by comment and after a handover. Only one run is bound at a time. */

import { type DispatchedRun, listRequestRuns } from "../../adapters/github/dispatch-workflow.ts";
import { isLost } from "../../adapters/github/github-error.ts";
import { actionsLogin } from "../../adapters/github/own-comments.ts";
import { cancelRun, type WorkflowRun } from "../../adapters/github/workflow-run.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";
import { dispatchRun, type WorkflowRef } from "./start-run.ts";
import type { WrittenRequests } from "./written-requests.ts";

/**
 * Dispatches and binds the run that executes an approved plan.
 *
 * @returns false if there is no such run yet
 */
export async function bindApprovedRun(
  repo: BotRepository,
  request: BotRequest,
  run: WorkflowRun,
  requests: WrittenRequests,
): Promise<boolean> {
  // A run that ended unbound did nothing: it timed out while the bot was down. A new one can replace it.
  const findNext = async () =>
    (await listLaterRuns(repo, request, run)).find((next) => next.startedBy === run.startedBy?.login && !next.isOver);
  const existing = await findNext();
  if (existing !== undefined) return rebind(repo, request, existing, requests);

  let lostResponse: UserError | undefined;
  const dispatched = await dispatchRun(repo, request, refOf(run)).catch((error: unknown) => {
    if (!isLost(error)) throw error;
    lostResponse = error;
    return undefined;
  });

  // Another process may have dispatched at the same time. The older run wins.
  const first = await findNext();
  if (first === undefined && lostResponse !== undefined) throw lostResponse;

  const [oldest] = [dispatched, first]
    .filter((candidate) => candidate !== undefined)
    .toSorted((a, b) => a.runId - b.runId);
  // Once GitHub lists the run, its own event leads back here.
  if (oldest === undefined) return false;

  const isBound = await rebind(repo, request, oldest, requests);
  const isOurs = (await requests.read(repo, request.id))?.runId === dispatched?.runId;
  if (dispatched !== undefined && !isOurs) await cancelRun(repo.github, dispatched.runId, repo);
  return isBound;
}

/**
 * Binds the run that the bound run has dispatched.
 *
 * @param nextRun its id, if the bound run has reported it. Any workflow can start a run with the same title.
 * @returns false if there is no such run yet
 */
export async function bindHandoverRun(
  repo: BotRepository,
  request: BotRequest,
  run: WorkflowRun,
  nextRun: number | undefined,
  requests: WrittenRequests,
): Promise<boolean> {
  const later = await listLaterRuns(repo, request, run);
  const next = later.find(({ runId, startedBy }) => startedBy === actionsLogin && runId === (nextRun ?? runId));
  return next !== undefined && rebind(repo, request, next, requests);
}

async function listLaterRuns(repo: BotRepository, request: BotRequest, run: WorkflowRun) {
  const runs = await listRequestRuns(repo.github, { ...refOf(run), requestId: request.id }, repo);
  return runs.filter(({ runId }) => runId > run.id);
}

function refOf({ path, branch }: WorkflowRun): WorkflowRef {
  return { workflow: path.slice(path.lastIndexOf("/") + 1), branch };
}

/** Binds a request to its next run. Leaves the request alone if another process has changed it meanwhile. */
async function rebind(
  repo: BotRepository,
  request: BotRequest,
  { url }: DispatchedRun,
  requests: WrittenRequests,
): Promise<boolean> {
  const current = await requests.read(repo, request.id);
  if (current === undefined || current.status === "completed") return false;
  if (current.runId === request.runId) await requests.bind(repo, current, url);
  return true;
}
