import { readForkApproval } from "../../adapters/github/actions-settings.ts";
import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { mention } from "../../report/text/markdown.ts";
import { isHostedRunner } from "../job/inputs.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";

const title = "Workflows from forks can start without your approval";
const explanation = [
  "This repository is public, and a pull request from a fork can add a workflow for your self-hosted runners. Only a runner with the job-started hook of talos-chatops refuses such a job, and the job still delays yours.",
  "Open *Settings → Actions → General*, and select **Require approval for all external contributors**.",
].join("\n\n");

/**
 * Posts a notice if a public repository lets some forks start workflows unasked, and resolves the notice afterward.
 *
 * Only a token with the permission *Administration: read* can see the setting. Other tokens leave the notice as it is.
 */
export async function checkForkApproval({ publisher, repository }: Job): Promise<void> {
  const { github, signal } = repository;
  const { sha, isPublic } = await readDefaultBranch(github, { signal });
  const policy = isPublic && !isHostedRunner() ? await readForkApproval(github, { signal }) : undefined;
  if (policy !== undefined && policy.kind !== "found") return;

  const isWeak = policy !== undefined && policy.value !== "all_external_contributors";
  const body = isWeak ? `${mention(await publisher.usersToMention())} **${title}.** ${explanation}` : undefined;
  const [cluster] = (await repository.settingsAt(sha)).clusters;
  const closingMessage = "Forks can no longer start a job on your runners without approval.";
  await publisher.post(
    postProblem({ key: "forks", incident: "weak", title, body, closingMessage, cluster }, publisher),
  );
}
