/** The wait phase starts the sync workflow on time, which GitHub's schedule can't. It has no access to a cluster. */

import { listActiveJobs } from "../../adapters/github/active-jobs.ts";
import { dispatchWorkflow } from "../../adapters/github/dispatch-workflow.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { isHostedRunner } from "../job/inputs.ts";
import type { Job } from "../job/open-job.ts";
import { maxHostedWaitMs, maxWaitMs } from "./next-start.ts";
import { type WaitEnd, waitPolitely } from "./wait-politely.ts";

/** The share of the job's time limit that is spent waiting. The rest is for other steps and starting the next run. */
const usableShare = 0.9;

const endings: Readonly<Record<WaitEnd, string>> = {
  due: "Starting the sync.",
  yielded: "Freeing the runner. A new run will continue waiting.",
  replaced: "A newer run is already waiting for the maintenance window.",
};

/**
 * Waits for the time in the input `until`, and then starts its own workflow. That run decides whether a sync is due.
 *
 * @throws UserError `input_invalid`
 */
export async function runWaitPhase({ inputs, publisher, repository }: Job, clock: Clock): Promise<void> {
  const { github, run, signal } = repository;
  const until = parseUntil(inputs.until, clock.now());
  // The job that chose the time may have run on a self-hosted runner.
  if (isHostedRunner() && until - clock.now() > maxHostedWaitMs) {
    return publisher.log.info(
      "The maintenance window is too far away to wait on a GitHub-hosted runner. A scheduled run will wait for it.",
    );
  }

  const endsAt = clock.now() + inputs.timeLimitSeconds * 1000 * usableShare;
  const listJobs = () => listActiveJobs(github, { signal }).catch(ignoreUserError);

  publisher.log.info(`Waiting until ${new Date(until).toISOString()}, or until another job needs this runner.`);
  const end = await waitPolitely({ until, endsAt, runId: Number(run.id) }, { clock, signal, listJobs });
  publisher.log.info(endings[end]);
  if (end === "replaced" || run.workflow === undefined) return;

  // A run with an empty `until` syncs instead of waiting.
  const nextInputs = { until: end === "yielded" ? inputs.until : "" };
  await dispatchWorkflow(github, { workflow: run.workflow, ref: run.ref, inputs: nextInputs }, { signal });
}

function parseUntil(text: string, now: number): number {
  const until = Date.parse(text);
  // An invalid date is NaN, which fails this comparison too.
  if (until - now <= maxWaitMs) return until;

  throw new UserError("The input until isn't a time within the next few hours", {
    code: "input_invalid",
    hint: "Leave it empty when you start the workflow.",
  });
}
