/** Reads a thread: the pull request or issue on which a command was posted. */

import { UserError } from "../../shared/errors.ts";
import { readDefaultBranch } from "./commits.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, failureStatus, ignoreStatus } from "./github-error.ts";
import { describePullRequest, type PullRequest, readPullRequest } from "./pull-request.ts";

/** A pull request or issue. An issue acts like a merged pull request whose head follows the default branch. */
export interface Thread extends Omit<PullRequest, "merged"> {
  readonly isIssue?: true;
  /** The time (ISO 8601) since which the thread's commands use the default branch. */
  readonly defaultSince?: string;
}

/** Reads a pull request or an issue. Nothing is taken from an issue's text, which every writer can change. */
export async function readThread(github: GitHub, number: number, options: GitHubCallOptions): Promise<Thread> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.pulls.get({ ...repo, pull_number: number }).catch(ignoreStatus(404));
  const found = await awaitApi(call, `read pull request ${number}`, "pull-requests: read");
  if (found) return fromPullRequest(describePullRequest(found.data));

  // GitHub may not show a new pull request yet.
  return (await readIssue(github, number, options)) ?? fromPullRequest(await readPullRequest(github, number, options));
}

function fromPullRequest({ merged, ...pull }: PullRequest): Thread {
  return { ...pull, defaultSince: merged?.at };
}

async function readIssue(github: GitHub, number: number, options: GitHubCallOptions): Promise<Thread | undefined> {
  const { rest, repo } = await openApi(github, options);
  // 410 means that the issue was deleted. An operation that started there must still be able to resume.
  const isIssue = rest.issues.get({ ...repo, issue_number: number }).then(
    ({ data }) => !data.pull_request,
    (error: unknown) => {
      if (failureStatus(error) === 410) return true;
      return ignoreStatus(404)(error);
    },
  );
  if (!(await awaitApi(isIssue, `read issue ${number}`, "issues: read"))) return undefined;

  const { name, sha } = await readDefaultBranch(github, options);
  const head = { headRef: name, headSha: sha, baseSha: sha };
  return { number, ...head, open: false, fork: false, isIssue: true, defaultSince: new Date(0).toISOString() };
}

/** Creates the error for a command on a closed pull request. */
export function threadClosed(number: number): UserError {
  return new UserError(`Command not run: #${number} is closed`, {
    code: "input_invalid",
    hint: "Post the command on an open pull request, or on the dashboard.",
  });
}
