/** Reports act's jobs to the simulated GitHub, as a runner would. The action and the bot read them from there. */
import { writeFile } from "node:fs/promises";
import { enterEnvironment } from "../../../simulators/github/runs/gate.ts";
import { addJob, annotateJob, beginJob, completeJob } from "../../../simulators/github/runs/job-lifecycle.ts";
import type { RunSite } from "../../../simulators/github/runs/run-site.ts";
import type { Job } from "../../../simulators/github/runs/run-state.ts";
import type { JobResult, RunnerOptions } from "../../../simulators/runner/run-workflow.ts";
import { runnerVersion } from "../../../simulators/runner/runner-pool.ts";
import { readStepOutput } from "../../../simulators/runner/workflow-commands.ts";

/** One line of `act --json`. */
interface Entry {
  /** Already masked. */
  readonly msg: string;
  /** `<workflow>/<job's name>`, padded with spaces. In a called workflow, `<caller>/` comes first. */
  readonly job?: string;
  readonly jobID: string;
  readonly matrix: JobResult["matrix"];
  readonly jobResult?: "success" | "failure";
  /** The line of a workflow command, not masked. */
  readonly raw?: string;
}

/** @returns the results of the jobs, in the order in which they ended */
export async function followActLog(
  lines: AsyncIterable<string>,
  site: RunSite,
  review: RunnerOptions["review"],
): Promise<readonly JobResult[]> {
  const entries: Entry[] = [];
  const started = new Map<string, Job>();
  const results: JobResult[] = [];

  for await (const line of lines) {
    const entry: Entry = JSON.parse(line);
    entries.push(entry);
    // act goes on with an empty value.
    if (entry.msg.startsWith("Unable to interpolate")) throw new Error(entry.msg);

    const name = nameOf(entry);
    if (entry.msg.startsWith("may-start|")) started.set(name, await admitJob(entry, site, review));
    if (entry.jobResult === undefined) continue;

    const job = started.get(name);
    if (job === undefined) throw new Error(`${name} ended without asking whether it may start`);

    const own = entries.filter((other) => nameOf(other) === name);
    results.push(endJob(site, job, { last: entry, own }));
  }
  return results;
}

function nameOf({ job = "" }: Entry): string {
  return job.trim().replace(/^(\w+\/)??Talos[^/]*\//, (_, caller = "") => caller.replace("/", " / "));
}

/** Lets a job start, after the review if the job's environment needs one. */
async function admitJob(entry: Entry, site: RunSite, review: RunnerOptions["review"]): Promise<Job> {
  const [, label = "", environment = "", answerPath = ""] = entry.msg.trim().split("|");
  const job = addJob(site, { name: nameOf(entry), labels: [label], environment, steps: [] });

  enterEnvironment(site, job);
  if (job.status === "waiting") await review?.(site.run, environment);

  const mayStart = job.status === "queued";
  const runner = { id: 1, name: "act", labels: job.labels, version: runnerVersion, isOnline: true, isBusy: true };
  if (mayStart) beginJob(site, job, runner);
  await writeFile(answerPath, mayStart ? "yes\n" : "no\n");
  return job;
}

function endJob(site: RunSite, job: Job, { last, own }: { last: Entry; own: readonly Entry[] }): JobResult {
  const output = own.map(({ raw = "" }) => raw).join("");
  const { annotations } = readStepOutput(output);
  const hasSucceeded = last.jobResult === "success";

  annotateJob(site, job, annotations);
  if (job.status !== "completed") completeJob(site, job, hasSucceeded ? "success" : "failure");

  const log = own.flatMap(({ msg }) => (msg.includes("may-start|") ? [] : msg.trimEnd())).join("\n");
  return {
    job: last.jobID,
    state: hasSucceeded ? "done" : "failed",
    environment: job.environment,
    matrix: last.matrix,
    step: { exitCode: hasSucceeded ? 0 : 1, output, log, annotations, outputs: {}, summary: "" },
  };
}
