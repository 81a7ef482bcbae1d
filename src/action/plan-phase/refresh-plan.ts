/** Brings a pull request's plan comment up to date after a command has changed nodes. */

import { listOwnComments } from "../../adapters/github/own-comments.ts";
import { publishStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { findChangedSources } from "../../desired/settings/read-settings-change.ts";
import type { SafePlan } from "../../diff/redaction/redacted.ts";
import { planCommentKey } from "../job/diff-names.ts";
import type { Job } from "../job/open-job.ts";
import { writeSummary } from "../job/outputs.ts";
import type { Target } from "../job/repository.ts";
import { diffForComment } from "./diff-event.ts";

/**
 * Compares the pull request with the nodes again, and replaces its plan comment.
 *
 * The check run stays, because its receipt says what a merge approves, and an operation must not renew that.
 * @returns the new plan, or undefined if the pull request has no live plan or planning has failed
 * @throws UserError if GitHub can't be reached
 */
export async function refreshPlan(cluster: Cluster, target: Target, job: Job): Promise<SafePlan | undefined> {
  const { github, signal, select } = job.repository;
  if (target.pullRequest === undefined) return undefined;

  const place = { number: target.pullRequest, key: planCommentKey(cluster.name) };
  const earlier = await listOwnComments(github, place, { signal });
  if (earlier.length === 0) return undefined;

  const selection = await select(target, [`${cluster.name}/all`], { readsSettingsChange: true });
  // Such a comment compares two commits, so a command can't outdate it.
  if (findChangedSources(selection.settingsChange, cluster.name)) return undefined;

  const diff = await diffForComment(cluster, { ...selection, selectors: ["all"] }, job);
  if (diff.kind !== "planned" || !diff.showsDetails) return undefined;

  await writeSummary(diff.summary);
  await publishStickyComment(github, { ...place, parts: diff.comment }, { signal });
  return diff.result.safe;
}
