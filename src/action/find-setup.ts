import type { DefaultBranch } from "../adapters/github/commits.ts";
import { listPushes } from "../adapters/github/merges.ts";
import { listOwnComments } from "../adapters/github/own-comments.ts";
import { branchName } from "../adapters/github/setup-pull-request.ts";
import { readReadiness } from "../report/render-readiness.ts";
import type { Job } from "./job/open-job.ts";
import type { CommentPlace } from "./job/publisher.ts";

export interface UnverifiedSetup extends CommentPlace {
  /** An earlier run already reported that the runner isn't ready. */
  readonly isRepeat: boolean;
}

/**
 * Finds where to post the runner's readiness check: the latest `setup` pull request among the last 50 pushes.
 *
 * @returns undefined if there is no such pull request, or if its comment already says "ready"
 */
export async function findUnverifiedSetup(
  branch: Pick<DefaultBranch, "name" | "sha">,
  { inputs, publisher, repository }: Job,
): Promise<UnverifiedSetup | undefined> {
  const { github, run, settingsPath } = repository;
  const paths = [settingsPath, `.github/workflows/${run.workflow}`];

  for await (const { pull } of listPushes(github, { ...branch, paths, warn: publisher.log.info }, repository)) {
    if (!pull?.headRef?.startsWith(branchName("setup"))) continue;

    const place = { number: pull.number, key: `first-run ${inputs.cluster ?? ""}`.trim() };
    const [comment] = await listOwnComments(github, place, repository);
    const earlier = readReadiness(comment?.body ?? "");
    return earlier === "ready" ? undefined : { ...place, isRepeat: earlier !== undefined };
  }
  return undefined;
}
