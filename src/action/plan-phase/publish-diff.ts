/** Shows a diff in a check run or a comment. */

import type { CheckResult, CheckRun } from "../../adapters/github/check-run.ts";
import { beginCheckRun, finishCheckRun, readCheckRuns } from "../../adapters/github/check-run.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { listOwnComments, readIdentity } from "../../adapters/github/own-comments.ts";
import { saysMoreThanGit } from "../../report/plan/summarize-plan.ts";
import { saveOpenDiff } from "../job/open-diff.ts";
import type { CommentPlace, Publisher } from "../job/publisher.ts";
import type { JobRepository } from "../job/repository.ts";
import type { ClusterDiff } from "./present-diff.ts";
import { livePlanId, settleWaitingChecks } from "./require-live-plan.ts";

/** Where to show a diff. */
export interface DiffPlaces {
  readonly check?: { readonly name: string; readonly sha: string } | undefined;
  readonly comment?: CommentPlace;
}

/** Where to show a diff, and when to leave out its check or comment. */
export interface Publication {
  readonly places: DiffPlaces;
  /**
   * What to do if the commit already has a check of this name. GitHub shows only the latest one.
   * - `replace`: always add the new check
   * - `keep-success`: add none after a successful check
   * - `keep-success-or-live`: also add none after another run's check that wasn't cancelled, which may be a live diff
   */
  readonly earlierCheck: "replace" | "keep-success" | "keep-success-or-live";
  /** No command asked for this diff, so it may not need a comment. See `needsComment`. */
  readonly isUnasked?: boolean;
}

const failedCheck: CheckResult = { conclusion: "failure", title: "Failed", summary: "See the run.", annotations: [] };

/**
 * Computes a diff, and shows it in each of the given places.
 *
 * The check run starts when `compute` calls `onStarted`, so that it doesn't delay the first calls to the nodes.
 */
export async function publishDiff(
  compute: (onStarted: () => void) => Promise<ClusterDiff>,
  publication: Publication,
  { github, signal }: JobRepository,
  publisher: Publisher,
): Promise<ClusterDiff> {
  const { places, earlierCheck } = publication;
  // If this step is killed, the post step finishes whatever was saved last. `{}` leaves it nothing to finish.
  saveOpenDiff(places);
  let checkRun: Promise<CheckRun | "not-needed" | undefined> | undefined;
  const startCheckOnce = () => {
    if (checkRun !== undefined) return;

    const { runUrl } = publisher.links;
    const check = places.check && { ...places.check, detailsUrl: runUrl, externalId: runUrl };
    checkRun = publisher.post(async () => {
      if (!check || (await hasCheckToKeep(github, check, earlierCheck, signal))) return "not-needed";

      const run = await beginCheckRun(github, check, { signal });
      saveOpenDiff({ ...places, started: run });
      return run;
    });
    // Prefetch our identity for the comment. Errors of both calls are handled where the calls are awaited.
    void Promise.allSettled([checkRun, readIdentity(github, { signal })]);
  };

  const finishCheck = async (result: CheckResult) => {
    const check = await checkRun;
    if (typeof check === "object") await publisher.post(() => finishCheckRun(github, check, result, { signal }));
    saveOpenDiff({});
  };

  try {
    const diff = await compute(startCheckOnce);
    // `compute` may have ended without calling `onStarted`.
    startCheckOnce();
    if (await needsComment(diff, publication, publisher)) await publisher.comment(places.comment, diff.comment);
    await finishCheck(diff.check);

    const { check } = places;
    const isLive = diff.check.externalId === livePlanId;
    const needsAction = diff.check.conclusion === "action_required";
    const isWaiting = needsAction && !isLive;
    if (!check) return diff;

    const hasLivePlan =
      (isLive || isWaiting) && (await publisher.post(() => settleWaitingChecks(github, check, { signal })));
    // A run with a read-only token ignores failed posts, and only its job can then keep the commit from passing.
    if (diff.failure !== undefined || (await checkRun) !== undefined) return diff;
    if (isWaiting) return hasLivePlan ? diff : { ...diff, failure: `${diff.check.title}, and then re-run this job` };
    return needsAction || diff.check.conclusion === "failure" ? { ...diff, failure: diff.check.title } : diff;
  } catch (error) {
    await finishCheck(failedCheck).catch(() => undefined);
    throw error;
  }
}

/** Checks whether the commit has a check run that must stay visible. */
async function hasCheckToKeep(
  github: GitHub,
  check: NonNullable<DiffPlaces["check"]> & { readonly externalId: string },
  earlierCheck: Publication["earlierCheck"],
  signal: AbortSignal,
): Promise<boolean> {
  if (earlierCheck === "replace") return false;

  return (await readCheckRuns(github, check, { signal })).some(({ conclusion, external_id: id }) => {
    const mayBeLive = id !== check.externalId && conclusion !== "cancelled";
    return conclusion === "success" || (earlierCheck === "keep-success-or-live" && mayBeLive);
  });
}

/**
 * Decides whether a diff gets a comment.
 *
 * An offline diff that tells no more than Git gets only the check, unless an earlier comment is now wrong.
 */
async function needsComment(
  diff: ClusterDiff,
  { places: { comment }, isUnasked }: Publication,
  { post }: Publisher,
): Promise<boolean> {
  if (!comment || !isUnasked || diff.kind !== "planned") return true;

  const { safe } = diff.result;
  if (safe.mode !== "offline" || saysMoreThanGit(safe)) return true;

  const earlier = await post((github, abortable) => listOwnComments(github, comment, abortable));
  // If the lookup has failed, assume that there is an earlier comment.
  return earlier === undefined || earlier.length > 0;
}
