import { type Dispatch, dispatchWorkflow } from "../../adapters/github/dispatch-workflow.ts";
import { isRefused } from "../../adapters/github/github-error.ts";
import { handlesRequest, listRunsSince } from "../../adapters/github/request-runs.ts";
import type { WorkflowRun } from "../../adapters/github/workflow-run.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import { parseRequest, type UserRequest } from "../../chatops/request.ts";
import { shorten } from "../../shared/plain-text.ts";
import type { BotRepository } from "../github/repository.ts";

/**
 * Dispatches the workflow with the request's ID. The input `command` is only for the run's title.
 *
 * @returns the run's ID, unless the server is too old to return it
 */
export async function startRun(repo: BotRepository, request: UserRequest, target: Omit<Dispatch, "inputs">) {
  const commands = parseRequest(request).flatMap(({ parsed }) =>
    parsed.kind === "command" ? formatCommand(parsed.command) : [],
  );
  const inputs = { "request-id": request.id, command: shorten(commands.join("; "), 200) };
  return (await dispatchWorkflow(repo.github, { ...target, inputs }, repo))?.runId;
}

/** Finds the oldest run that was started for a request. */
export async function findRun(
  repo: BotRepository,
  request: UserRequest,
  workflow: string,
): Promise<WorkflowRun | undefined> {
  try {
    const runs = await listRunsSince(repo.github, { workflow, since: request.createdAt }, repo);
    return runs.findLast((run) => handlesRequest(run, request));
  } catch (error) {
    // A missing workflow or permission also fails the dispatch, which reports it to the user.
    if (!isRefused(error)) throw error;
    repo.log.failure("cannot look for the request's run", error);
    return undefined;
  }
}
