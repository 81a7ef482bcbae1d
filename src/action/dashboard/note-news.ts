/** Collects dashboard sections that only some jobs can produce. They are published at the end of the job. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { KeptSnapshot } from "../../operations/ports/snapshot-store.ts";
import {
  composeGit,
  composeSnapshot,
  composeUnread,
  type GitComparison,
  type SectionContext,
} from "../../report/dashboard/compose-sections.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import { composeNotifiedNodes } from "../../report/dashboard/render-dashboard.ts";
import type { Job } from "../job/open-job.ts";
import { describeError } from "../job/outputs.ts";

type PublishingJob = Pick<Job, "publisher">;

/** Records the result of a live diff between all nodes and the default branch. */
export function noteDiff(cluster: Cluster, comparison: GitComparison, job: PublishingJob): void {
  addSections(cluster, { git: composeGit(comparison, sectionContext(cluster, job)) }, job);
}

/** Records why the live diff failed. */
export function noteFailedDiff(cluster: Cluster, error: unknown, job: PublishingJob): void {
  const { redactor } = job.publisher;
  const reason = redactor.text(describeError(error, redactor).message);
  addSections(
    cluster,
    { git: composeUnread("unknown", "The last drift check failed.", reason, sectionContext(cluster, job)) },
    job,
  );
}

/** Records which unreachable nodes users were already notified about, to avoid a second notification. */
export function noteNotifiedNodes(cluster: Cluster, nodes: readonly string[], job: PublishingJob): void {
  addSections(cluster, { told: composeNotifiedNodes(nodes) }, job);
}

export function noteSnapshot(cluster: Cluster, snapshot: KeptSnapshot, job: PublishingJob): void {
  addSections(
    cluster,
    { snapshot: composeSnapshot(job.publisher.redactor.data(snapshot), sectionContext(cluster, job)) },
    job,
  );
}

function addSections({ name }: Cluster, sections: Sections, { publisher: { dashboardSections } }: PublishingJob): void {
  dashboardSections.set(name, { ...dashboardSections.get(name), ...sections });
}

export function sectionContext(cluster: Cluster, { publisher }: PublishingJob): SectionContext {
  return { ...publisher.links, cluster, isPublished: publisher.isPublished, now: Date.now() };
}
