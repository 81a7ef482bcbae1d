import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { readWorkflow } from "../../adapters/github/read-workflow.ts";
import { fitsSettings } from "../../desired/cluster/sync-schedule.ts";
import { codeBlock, mention } from "../../report/text/markdown.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { terminalCommand } from "../job/terminal-command.ts";

const title = "The schedule no longer fits the settings";

/** Tells a person once if `setup` has to update this workflow's schedule, and resolves that after the update. */
export async function checkSchedule({ publisher, repository }: Job): Promise<void> {
  const { github, run, signal } = repository;
  if (run.workflowVersion === undefined) return;

  const { sha } = await readDefaultBranch(github, { signal });
  const path = `.github/workflows/${run.workflow}`;
  const workflow = readWorkflow(path, (await repository.filesAt(sha).read(path, { signal })) ?? "");
  if (workflow === undefined) return;

  const { clusters } = await repository.settingsAt(sha);
  const paragraphs = [
    `${mention(await publisher.whomToCall())} **${title}.**`,
    "A sync can miss its maintenance window, or wait a day for a check or another cluster. Run this in a clone of the repository, and merge its pull request:",
    codeBlock(terminalCommand(run, "setup")),
  ];
  const body = fitsSettings(workflow.schedules, clusters) ? undefined : paragraphs.join("\n\n");

  const problem = { key: "schedule", incident: "outdated", title, body, farewell: "The schedule fits again." };
  await publisher.post(postProblem({ ...problem, cluster: clusters[0] }, publisher));
}
