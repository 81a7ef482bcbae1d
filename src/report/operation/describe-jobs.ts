import { jobTitle } from "../../desired/config/parse-job.ts";
import type { PlannedJob } from "../../operations/state/planned-job.ts";

const times: Readonly<Record<PlannedJob["when"], string>> = {
  check: "as a check before and after each node. It wasn't run for this plan",
  before: "before the first node",
  after: "at the end, even after a failure or a pause",
};

/** Writes one sentence for each Kubernetes Job of a plan, in the order in which they first run. */
export function describeJobs(jobs: readonly PlannedJob[] = []): readonly string[] {
  return Object.entries(times).flatMap(([when, time]) =>
    jobs
      .filter((job) => job.when === when)
      .map((job) => `The Job ${jobTitle(job)} (${job.images.join(", ")}) runs ${time}.`),
  );
}
