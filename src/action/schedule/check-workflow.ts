import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { readWorkflow } from "../../adapters/github/read-workflow.ts";
import { noteUnwatchedFiles } from "../../adapters/github/unwatched-files.ts";
import { fitsSettings } from "../../desired/cluster/sync-schedule.ts";
import { codeBlock, mention } from "../../report/text/markdown.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { terminalCommand } from "../job/terminal-command.ts";

const title = "The workflow no longer fits the settings";
const lateSync = "A sync can miss its maintenance window, or wait a day for a check or another cluster.";
const movedFiles = "Some Talos files are outside the workflow's `paths`, so a push that changes them starts no run.";

/** Tells a person once if `setup` has to update this workflow's schedule or paths, and resolves that after the update. */
export async function checkWorkflow({ publisher, repository }: Job): Promise<void> {
  const { github, run, signal } = repository;
  if (run.workflowVersion === undefined) return;

  const { sha } = await readDefaultBranch(github, { signal });
  const path = `.github/workflows/${run.workflow}`;
  const workflow = readWorkflow(path, (await repository.filesAt(sha).read(path, { signal })) ?? "");
  if (workflow === undefined) return;

  const { clusters } = await repository.settingsAt(sha);
  const reasons = [
    ...(fitsSettings(workflow.schedules, clusters) ? [] : [lateSync]),
    ...noteUnwatchedFiles([workflow], clusters).map(() => movedFiles),
  ];
  const paragraphs = [
    `${mention(await publisher.whomToCall())} **${title}.**`,
    ...reasons,
    "Run this in a clone of the repository, and merge its pull request:",
    codeBlock(terminalCommand(run, "setup")),
  ];
  const body = reasons.length === 0 ? undefined : paragraphs.join("\n\n");

  const problem = { key: "workflow", incident: "outdated", title, body, farewell: "The workflow fits again." };
  await publisher.post(postProblem({ ...problem, cluster: clusters[0] }, publisher));
}
