/** Ensures that a relayed request runs at most once. See docs/internals/decisions.md#14-the-bot-is-a-relay. */

import { awaitVisible } from "../../adapters/github/await-visible.ts";
import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { handlesRequest, isStartedByApp, listRunsSince } from "../../adapters/github/request-runs.ts";
import { readRun, type WorkflowRun } from "../../adapters/github/workflow-run.ts";
import { retryHint } from "../../chatops/refusals.ts";
import { maxRequestAgeMs, type UserRequest } from "../../chatops/request.ts";
import { UserError } from "../../shared/errors.ts";
import type { JobRepository } from "../job/repository.ts";
import { verifyRun } from "./verify-command.ts";

/** The longest time from a request to its run: the bot's age limit, plus time for the bot's own API calls. */
const maxDispatchDelayMs = maxRequestAgeMs + 5 * 60_000;

/**
 * Checks that a GitHub App started this run shortly after the request, and returns the run.
 *
 * @throws UserError `request_unknown`, `request_expired`
 */
export async function verifyDispatch(request: UserRequest, repository: JobRepository): Promise<WorkflowRun> {
  const run = await readRun(repository.github, Number(repository.run.id), repository);
  if (run === undefined || !isStartedByApp(run)) {
    throw unverified("the bot didn't start this run", "Leave the input request-id empty, or comment the command.");
  }

  const delayMs = Date.parse(run.createdAt) - Date.parse(request.createdAt);
  if (delayMs >= 0 && delayMs <= maxDispatchDelayMs) return run;
  throw new UserError(`Command not run: it was sent at ${request.createdAt}, but this run is from ${run.createdAt}`, {
    code: "request_expired",
    hint: retryHint,
  });
}

/**
 * Finds an earlier run that was started for the same request. Returns undefined only if there certainly is none.
 *
 * @throws UserError `request_unknown` if an earlier run can't be ruled out, `rerun_refused`, `ref_refused`
 */
export async function findEarlierRun(request: UserRequest, run: WorkflowRun, repository: JobRepository) {
  const { github } = repository;
  const workflow = await requireBotWorkflow(repository);
  // Later runs find this run by the request ID in its title.
  if (!handlesRequest(run, request)) {
    throw unverified(
      "the run's title doesn't contain the request ID",
      "Run `talos-chatops setup` to restore `run-name`.",
    );
  }

  const list = () => listRunsSince(github, { workflow, since: request.createdAt }, repository);
  const runs = await awaitVisible(github, list, (listed) => findGap(listed, run, request) === undefined, repository);
  const earlier = runs.findLast((other) => other.number < run.number && handlesRequest(other, request));
  if (earlier !== undefined) return earlier;

  const gap = findGap(runs, run, request);
  if (gap === undefined) return undefined;
  throw unverified(
    `GitHub doesn't list run number ${gap} of ${workflow}, which may have handled it already`,
    retryHint,
  );
}

/** Checks that this is the first attempt of the workflow that the settings name, and returns its file name. */
async function requireBotWorkflow(repository: JobRepository): Promise<string> {
  const branch = await readDefaultBranch(repository.github, repository);
  verifyRun(repository.run, branch);

  const { bot } = await repository.settingsAt(branch.sha);
  if (bot !== undefined && bot.workflow === repository.run.workflow) return bot.workflow;
  throw unverified("this workflow isn't configured as the bot's workflow", "Check `bot.workflow` in the settings.");
}

/**
 * Returns the number of a run that was deleted or isn't listed yet, and that could be newer than the request.
 *
 * For example, run 12 needs to see runs 11 and 10 if run 10 is the last one before the request. GitHub numbers the
 * runs of a workflow consecutively: https://docs.github.com/en/actions/reference/workflows-and-actions/variables
 */
function findGap(runs: readonly WorkflowRun[], current: WorkflowRun, request: UserRequest): number | undefined {
  for (let number = current.number - 1; number > 0; number--) {
    const run = runs.find((listed) => listed.number === number);
    if (run === undefined) return number;
    if (Date.parse(run.createdAt) < Date.parse(request.createdAt)) break;
  }
  return undefined;
}

function unverified(reason: string, hint: string): UserError {
  return new UserError(`Command not run: ${reason}`, { code: "request_unknown", hint });
}
