/** Finds the workflow runs that were started for a request. */

import type { UserRequest } from "../../chatops/request.ts";
import { requestIdInTitle } from "../../shared/request-id.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { actionsLogin } from "./own-comments.ts";
import { describeRun, type WorkflowRun } from "./workflow-run.ts";

/**
 * Lists a workflow's runs, newest first, up to the first page that has a run from before `since` (ISO 8601).
 *
 * The request has no filter, so that the run numbers in the result are consecutive.
 */
export async function listRunsSince(
  github: GitHub,
  { workflow, since }: { readonly workflow: string; readonly since: string },
  options: GitHubCallOptions,
): Promise<readonly WorkflowRun[]> {
  const { rest, repo } = await openApi(github, options);
  const query = { ...repo, workflow_id: workflow, per_page: 30 };
  const runs: WorkflowRun[] = [];

  for (let page = 1; ; page++) {
    const { data } = await awaitApi(rest.actions.listWorkflowRuns({ ...query, page }), `list the runs of ${workflow}`);
    runs.push(...data.workflow_runs.map(describeRun));

    const hasOlderRun = runs.some(({ createdAt }) => Date.parse(createdAt) < Date.parse(since));
    if (hasOlderRun || data.workflow_runs.length < query.per_page) return runs;
  }
}

/**
 * Checks whether a GitHub App started the run.
 * A workflow's own token doesn't count, because every writer can use it.
 */
export function isStartedByApp({ event, actor }: WorkflowRun): boolean {
  return event === "workflow_dispatch" && actor?.isBot === true && actor.login !== actionsLogin;
}

/**
 * Checks whether a run may have handled the request.
 *
 * A run triggered by a comment doesn't identify the comment, so any later run by the same author counts. Such runs
 * exist if the repository has just switched to the bot.
 */
export function handlesRequest(run: WorkflowRun, { id, author, createdAt, source }: UserRequest): boolean {
  if (Date.parse(run.createdAt) < Date.parse(createdAt)) return false;
  if (run.event === "issue_comment") return source.kind === "comment" && run.actor?.id === author.id;
  return isStartedByApp(run) && requestIdInTitle(run.title) === id;
}
