/** Notes what only some jobs know, for the dashboard's update at the job's end. */

import type { SafePlan } from "../../diff/redaction/redacted.ts";
import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import {
  composeGit,
  composeSnapshot,
  composeUnread,
  type Drift,
  type SectionContext,
} from "../../report/dashboard/compose-sections.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import type { Job } from "../job/open-job.ts";
import { describeError } from "../job/outputs.ts";

type Noting = Pick<Job, "publisher">;

/** Notes a live diff of all nodes with the default branch. */
export function noteDiff(plan: SafePlan, drift: Drift, job: Noting): void {
  note(plan.cluster, { git: composeGit(plan, drift, sectionContext(job)) }, job);
}

/** Notes why there is no such diff. */
export function noteFailedDiff(cluster: string, error: unknown, job: Noting): void {
  const { redactor } = job.publisher;
  note(
    cluster,
    { git: composeUnread(redactor.text(describeError(error, redactor).message), sectionContext(job)) },
    job,
  );
}

export function noteSnapshot(cluster: string, snapshot: KeptSnapshot, job: Noting): void {
  note(cluster, { snapshot: composeSnapshot(job.publisher.redactor.data(snapshot), sectionContext(job)) }, job);
}

function note(cluster: string, sections: Sections, { publisher: { news } }: Noting): void {
  news.set(cluster, { ...news.get(cluster), ...sections });
}

export function sectionContext({ publisher }: Noting): SectionContext {
  return { ...publisher.links, isPublished: publisher.isPublished, now: Date.now() };
}
