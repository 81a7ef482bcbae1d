/** Starts the first workflow run of a request and binds it. A run that isn't bound refuses to do anything. */

import { type DispatchedRun, dispatchWorkflow, findRun } from "../../adapters/github/dispatch-workflow.ts";
import { isLost } from "../../adapters/github/github-error.ts";
import { cancelRun } from "../../adapters/github/workflow-run.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { BotRepository } from "../github/repository.ts";
import type { WrittenRequests } from "./written-requests.ts";

export interface WorkflowRef {
  /** File name in `.github/workflows`. */
  readonly workflow: string;
  readonly branch: string;
}

/**
 * Dispatches a request's run and finds its id. If the response is lost and no run appears, it tries once more.
 *
 * @returns undefined if GitHub doesn't list the run yet
 */
export async function startRun(repo: BotRepository, request: BotRequest, ref: WorkflowRef, clock: Clock) {
  try {
    return (await dispatchRun(repo, request, ref)) ?? (await awaitRun(repo, request, ref, clock));
  } catch (error) {
    if (!isLost(error)) throw error;
    // Only the response may have been lost. Look for the run before starting another.
    return (await awaitRun(repo, request, ref, clock)) ?? dispatchRun(repo, request, ref);
  }
}

/** Dispatches the workflow for a request. Returns the run if GitHub's response names it. */
export function dispatchRun(repo: BotRepository, { id, record }: BotRequest, { workflow, branch }: WorkflowRef) {
  const inputs = { "request-id": String(id), command: record.command };
  return dispatchWorkflow(repo.github, { workflow, ref: branch, inputs }, repo);
}

/** Looks for a run that the App has already started for a request. */
export function findStartedRun(repo: BotRepository, { id, appLogin }: BotRequest, { workflow, branch }: WorkflowRef) {
  return findRun(repo.github, { workflow, branch, requestId: id, startedBy: appLogin }, repo);
}

/** Polls for a dispatched run. Older servers don't return the run's id. They list the run a few seconds later. */
async function awaitRun(repo: BotRepository, request: BotRequest, ref: WorkflowRef, clock: Clock) {
  for (let attempt = 1; attempt <= 6; attempt++) {
    const run = await findStartedRun(repo, request, ref);
    if (run !== undefined) return run;
    await clock.sleep(2_000, repo.signal);
  }
  return undefined;
}

/**
 * Binds a run to a request that has none yet.
 *
 * @returns false if another process was faster. This run is cancelled then.
 */
export async function bindFirstRun(
  repo: BotRepository,
  request: BotRequest,
  { runId, url }: DispatchedRun,
  requests: WrittenRequests,
): Promise<boolean> {
  const { github, log } = repo;
  const { id } = request;
  const before = (await requests.read(repo, id)) ?? request;
  const isFree = before.runId === undefined && before.status !== "completed";
  if (isFree) await requests.bind(repo, before, url);

  const isBound = (await requests.read(repo, id))?.runId === runId;
  log.info(isBound ? "started a run" : "cancelling a duplicate run", { request: id, run: runId });
  if (!isBound) await cancelRun(github, runId, repo);
  return isBound;
}
