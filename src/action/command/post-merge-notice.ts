/** Posts the notice of a sync: on the merged pull request, or on the dashboard if a push needs a person. */

import { findDashboard } from "../../adapters/github/dashboard-issue.ts";
import { readEnvironment } from "../../adapters/github/environment.ts";
import { listOwnComments } from "../../adapters/github/own-comments.ts";
import { removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import { listOwnIssues, publishStickyIssue } from "../../adapters/github/sticky-issue.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { hasNeighbors } from "../../desired/cluster/neighbors.ts";
import type { OperationPlan } from "../../operations/engine/planning/operation-spec.ts";
import type { MergeNotice } from "../../operations/on-merge/merge-notice.ts";
import type { Recipient } from "../../operations/on-merge/merge-ports.ts";
import { withConsents } from "../../report/complete-hint.ts";
import { beforeChanges } from "../../report/notice/read-aftermath.ts";
import { describePreparation } from "../../report/operation/operation-plan.ts";
import {
  callPerson,
  describeNotice,
  mergeHeading,
  needsPerson,
  renderMergeNotice,
} from "../../report/operation/render-merge-notice.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { writeSummary } from "../job/outputs.ts";
import { openForComments } from "../job/post-problem.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import { problemOf } from "../job/tell.ts";
import { publishPlan, requireWholePlan } from "./operation-plan.ts";

interface Post {
  readonly cluster: Cluster;
  readonly to: Recipient;
  readonly notice: MergeNotice;
  readonly plan: OperationPlan | undefined;
}

/**
 * Tells people about the sync of a push or a merge.
 *
 * @throws UserError if a call for approval wasn't posted, so that the next run tries again
 */
export async function postMergeNotice(post: Post, repository: JobRepository, publisher: Publisher): Promise<void> {
  const { cluster, to, notice } = post;
  const { kind } = notice;
  // The job that has executed the sync has reported these.
  if (kind === "succeeded" || kind === "failed") return;
  if (to.pull !== undefined) return postOn(to.pull.number, post, repository, publisher);

  if (needsPerson(notice)) {
    const number = await openThread(cluster, repository, publisher);
    return postOn(number, post, repository, publisher);
  }
  if (kind === "unchanged" || kind === "cancelled") await removeMergeNotice(undefined, cluster, publisher);
}

async function postOn(number: number, post: Post, repository: JobRepository, publisher: Publisher): Promise<void> {
  const { cluster, to, notice, plan } = post;
  const { kind } = notice;
  const { links, problems } = publisher;
  const redactor = plan?.redactor ?? publisher.redactor;
  const environment = kind === "asked" ? await findReviewers(cluster, repository) : undefined;
  const command = withConsents(`sync ${cluster.name}/all`, plan?.findings ?? []);
  const context = {
    ...links,
    cluster: cluster.name,
    hasNeighbors: hasNeighbors(cluster),
    mention: to.by.login,
    pushed: to.pull ? undefined : to.sha,
    command,
    environment,
    redactor,
  };

  const earlierProblems = problems.length;
  const text = renderMergeNotice(notice, context);
  const place = mergeNoticePlace(number, cluster);
  const known = plan && { ...beforeChanges(plan, cluster), findings: plan.findings };
  const call = callPerson(notice, { ...context, pullRequest: number }, known);
  const isNews = call !== undefined && (await makeRoom(place, mergeHeading(notice, context), publisher));
  if (plan === undefined || kind === "unchanged" || kind === "partial") {
    await publisher.comment(place, [text]);
  } else {
    const next = { kind: "notice", ...describeNotice(notice, context) } as const;
    const view = describePreparation(plan, { commandText: "sync", requester: to.by.login, risk: "change", next });
    if (environment) requireWholePlan(view, redactor, publisher);
    await writeSummary((await publishPlan(view, { place, redactor }, publisher)).summary);
  }
  if (isNews) await publisher.notify(call, [cluster]);

  // A failed sync must get its outcome in any case, or it would be retried.
  if (kind === "asked" && problems.length > earlierProblems) throw problems.at(-1);
}

/** Finds where to tell of a push. Without a dashboard, that is an issue, which the next success closes. */
async function openThread(cluster: Cluster, repository: JobRepository, publisher: Publisher): Promise<number> {
  const { github } = repository;
  const dashboard = await openForComments(cluster, github, publisher, repository);
  if (dashboard !== undefined) return dashboard;

  const title = `The sync of ${cluster.name} needs you`;
  const problem = problemOf({ topic: "operation", cluster: cluster.name, title }, [cluster]);
  const [known] = await listOwnIssues(github, problem.key, repository);
  if (known?.state === "open") return known.number;

  const body = "The comments have the plan, and take your commands.";
  return (await publishStickyIssue(github, { ...problem, body }, repository)).number ?? 0;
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
 * Deletes a cluster's notice from a merged pull request, or else from the dashboard.
 *
 * When a sync starts, its progress replaces the notice.
 */
export async function removeMergeNotice(pullRequest: number | undefined, cluster: Cluster, { post }: Publisher) {
  await post(async (github, abortable) => {
    const number = pullRequest ?? (await findDashboard(github, cluster.name, abortable).catch(ignoreUserError));
    if (number !== undefined) await removeStickyComment(github, mergeNoticePlace(number, cluster), abortable);
  });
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
