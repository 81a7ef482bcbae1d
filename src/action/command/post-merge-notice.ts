/** Posts a notice on a merged pull request, and keeps the drift issue up to date. */

import { readEnvironment } from "../../adapters/github/environment.ts";
import { listOwnComments } from "../../adapters/github/own-comments.ts";
import { removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import { publishStickyIssue } from "../../adapters/github/sticky-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import type { OperationPlan } from "../../operations/engine/planning/operation-spec.ts";
import type { MergeNotice } from "../../operations/on-merge/merge-notice.ts";
import type { Merge } from "../../operations/on-merge/merge-ports.ts";
import { withConsents } from "../../report/complete-hint.ts";
import { describePreparation } from "../../report/operation/operation-plan.ts";
import {
  callPerson,
  describeNotice,
  mergeHeading,
  renderMergeNotice,
} from "../../report/operation/render-merge-notice.ts";
import { writeSummary } from "../job/outputs.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import { publishPlan, requireWholePlan } from "./operation-plan.ts";

interface Post {
  readonly cluster: Cluster;
  readonly pull: Pick<Merge, "number" | "by">;
  readonly notice: MergeNotice;
  readonly plan: OperationPlan | undefined;
}

/** The ends of a sync that open the drift issue. */
const driftResults: Partial<Record<MergeNotice["kind"], string>> = { failed: "failed", partial: "left workers out" };

/**
 * Tells a merged pull request about its sync, and updates the drift issue.
 *
 * @throws UserError if a call for approval wasn't posted, so that the next run tries again
 */
export async function postMergeNotice(post: Post, repository: JobRepository, publisher: Publisher): Promise<void> {
  const { cluster, pull, notice, plan } = post;
  const { kind } = notice;
  const { links, problems } = publisher;
  const redactor = plan?.redactor ?? publisher.redactor;
  const environment = kind === "asked" ? await findReviewers(cluster, repository) : undefined;
  const command = withConsents(`sync ${cluster.name}/all`, plan?.findings ?? []);
  const context = {
    ...links,
    cluster: cluster.name,
    hasNeighbors: hasNeighbors(cluster),
    mention: pull.by.login,
    command,
    environment,
    redactor,
  };
  const text = renderMergeNotice(notice, context);
  const result = driftResults[kind];
  const hasEnded = result !== undefined || kind === "succeeded" || kind === "not-active" || kind === "unchanged";
  if (hasEnded) {
    const details = renderMergeNotice(notice, { ...context, mention: undefined });
    const body = result && `The sync for #${pull.number} ${result}. Post commands there.\n\n${details}`;
    const issue = { key: cluster.name, title: `Drift in ${cluster.name}`, body };
    await publisher.post((github, abortable) => publishStickyIssue(github, issue, abortable));
  }

  // The job that has executed the sync has reported these.
  if (kind === "succeeded" || kind === "failed") return;
  const earlierProblems = problems.length;
  const place = mergeNoticePlace(pull.number, cluster);
  const call = callPerson(notice, { ...context, pullRequest: pull.number });
  const isNews = call !== undefined && (await makeRoom(place, mergeHeading(notice, context), publisher));
  if (plan === undefined || kind === "unchanged" || kind === "partial") {
    await publisher.comment(place, [text]);
  } else {
    const next = { kind: "notice", ...describeNotice(notice, context) } as const;
    const view = describePreparation(plan, { commandText: "sync", requester: pull.by.login, risk: "change", next });
    if (environment) requireWholePlan(view, redactor, publisher);
    await writeSummary((await publishPlan(view, { place, redactor }, publisher)).summary);
  }
  if (isNews) await publisher.notify(call, [cluster]);

  // A failed sync must get its outcome in any case, or it would be retried.
  if (kind === "asked" && problems.length > earlierProblems) throw problems.at(-1);
}

/**
 * Deletes an earlier notice with another state, because an edit notifies nobody.
 *
 * @returns false if the pull request shows this state already
 */
async function makeRoom(place: CommentPlace, heading: string, { post }: Publisher): Promise<boolean> {
  const earlier = await post((github, abortable) => listOwnComments(github, place, abortable));
  if (earlier?.some(({ body }) => body.includes(heading))) return false;

  if (earlier?.length) await post((github, abortable) => removeStickyComment(github, place, abortable));
  return true;
}

/**
 * Deletes a cluster's notice from a merged pull request.
 *
 * When a sync starts, its progress replaces the notice.
 */
export async function removeMergeNotice(number: number, cluster: Cluster, { post }: Publisher): Promise<void> {
  await post((github, abortable) => removeStickyComment(github, mergeNoticePlace(number, cluster), abortable));
}

/** Returns the environment whose reviewers can approve a sync in this run, if any. */
export async function findReviewers({ approvals, environment }: Cluster, { github, signal }: JobRepository) {
  if (approvals.change !== "environment" || environment === undefined) return undefined;
  const protection = await readEnvironment(github, environment, { signal });
  return protection.kind === "found" && protection.reviewers > 0 ? environment : undefined;
}

/** Locates a cluster's notice on a merged pull request. */
export function mergeNoticePlace(number: number, { name }: Pick<Cluster, "name">) {
  return { number, key: `sync ${name}` };
}
