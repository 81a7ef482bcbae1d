/** Finds the request of a run, job or review event. Most of these events belong to other workflows. */

import { LruMap } from "toad-cache";
import * as z from "zod/mini";
import { requestOfTitle } from "../../adapters/github/dispatch-workflow.ts";
import { readRun } from "../../adapters/github/workflow-run.ts";
import type { BotRepository } from "../github/repository.ts";

interface RunRef {
  readonly url: string;
  readonly id: number;
  readonly workflow: string;
}

/** A cache that saves API calls. */
export interface KnownRuns {
  learn(run: RunRef & { readonly request: number | undefined }): void;
  /** @returns `none` if the run has no request, undefined if the run is unknown */
  find(run: RunRef): number | "none" | undefined;
}

const workflowName = z.nullish(z.string());
const runEvent = z.object({
  workflow_run: z.object({ id: z.int(), display_title: z.string(), event: z.string(), name: workflowName }),
});
const jobEvent = z.object({
  workflow_job: z.object({ run_id: z.int(), head_branch: z.nullable(z.string()), workflow_name: workflowName }),
  repository: z.object({ default_branch: z.string() }),
});

/** Returns the id of the request that an event's run was started for, if there is one. */
export async function requestOfEvent(
  repo: BotRepository,
  payload: unknown,
  runs: KnownRuns,
): Promise<number | undefined> {
  const run = runEvent.safeParse(payload).data?.workflow_run;
  if (run === undefined) return requestOfJob(repo, payload, runs);

  const request = run.event === "workflow_dispatch" ? requestOfTitle(run.display_title) : undefined;
  runs.learn({ url: repo.url, id: run.id, workflow: run.name ?? "", request });
  return request;
}

/** Finds the request of a job's run, in the cache or on GitHub. A job event doesn't include the run's title. */
async function requestOfJob(repo: BotRepository, payload: unknown, runs: KnownRuns): Promise<number | undefined> {
  const event = jobEvent.safeParse(payload).data;
  if (event === undefined || event.workflow_job.head_branch !== event.repository.default_branch) return undefined;

  const ref = { url: repo.url, id: event.workflow_job.run_id, workflow: event.workflow_job.workflow_name ?? "" };
  const known = runs.find(ref);
  if (known !== undefined) return known === "none" ? undefined : known;

  const run = await readRun(repo.github, ref.id, repo);
  const request = run?.event === "workflow_dispatch" ? requestOfTitle(run.title) : undefined;
  runs.learn({ ...ref, request });
  return request;
}

/** Creates a cache of which runs and workflows belong to requests. */
export function createKnownRuns(size = 5_000): KnownRuns {
  const requests = new LruMap<number | "none">(size);
  // A workflow counts as unrelated while its latest run has no request.
  const isUnrelated = new LruMap<boolean>(size);
  return {
    learn({ url, id, workflow, request }) {
      requests.set(`${url} ${id}`, request ?? "none");
      isUnrelated.set(`${url} ${workflow}`, request === undefined);
    },
    find({ url, id, workflow }) {
      const request = requests.get(`${url} ${id}`);
      if (request !== undefined) return request;
      return isUnrelated.get(`${url} ${workflow}`) ? "none" : undefined;
    },
  };
}
