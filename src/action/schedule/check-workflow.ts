import { readDefaultBranch } from "../../adapters/github/commits.ts";
import { isOurs, readWorkflows } from "../../adapters/github/read-workflow.ts";
import { fitsSettings } from "../../desired/cluster/sync-schedule.ts";
import { noteUnwatchedFiles } from "../../desired/layouts/unwatched-files.ts";
import { codeBlock, mention } from "../../report/text/markdown.ts";
import { listBrokenCalls } from "../../shared/workflow-call.ts";
import { workflowVersion } from "../../shared/workflow-version.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { setupCommand } from "../job/require-current-workflow.ts";

const title = "The workflows need an update";
const newerAction =
  "They were written for an older talos-chatops. With a further update, they may no longer change nodes.";
const lateSync = "A sync can miss its maintenance window, or wait a day for a check or another cluster.";
const movedFiles = "Some Talos files are outside their `paths`, so a push that changes them starts no run.";

/** Tells a person once if `setup` has to update the workflows' version, schedule or paths, and resolves that after the update. */
export async function checkWorkflow({ publisher, repository }: Job): Promise<void> {
  const { github, run, signal } = repository;
  if (run.workflowVersion === undefined) return;

  const { sha } = await readDefaultBranch(github, { signal });
  const workflows = await readWorkflows(repository.filesAt(sha), { signal });
  const managed = workflows.filter(({ version }) => version !== undefined);
  if (managed.length === 0) return;

  const schedule = workflows.filter(({ uses }) => uses.some(isOurs)).flatMap(({ schedules }) => schedules);
  const { clusters } = await repository.settingsAt(sha);
  const reasons = [
    ...(workflows.some(({ version = workflowVersion }) => version < workflowVersion) ? [newerAction] : []),
    ...(fitsSettings(schedule, clusters) && listBrokenCalls(workflows).length === 0 ? [] : [lateSync]),
    ...noteUnwatchedFiles(managed, clusters).map(() => movedFiles),
  ];
  const paragraphs = [
    `${mention(await publisher.whomToCall())} **${title}.**`,
    ...reasons,
    "Run this in a clone of the repository, and merge its pull request:",
    codeBlock(setupCommand(run)),
  ];
  const body = reasons.length === 0 ? undefined : paragraphs.join("\n\n");

  const problem = { key: "workflow", incident: "outdated", title, body, farewell: "The workflows are up to date." };
  await publisher.post(postProblem({ ...problem, cluster: clusters[0] }, publisher));
}
