/** A command is a comment on a pull request, or on one of our issues. */

import { UserError } from "../../shared/errors.ts";
import { readDefaultBranch } from "./commits.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, failureStatus, ignoreStatus } from "./github-error.ts";
import { describePullRequest, type PullRequest, readPullRequest } from "./pull-request.ts";

/** An issue is like a merged pull request, except that its head is that of the default branch, and so moves on. */
export interface Thread extends Omit<PullRequest, "merged"> {
  readonly isIssue?: true;
  /** From this time on, its commands use the default branch. ISO 8601. */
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
  // 410: it was deleted. An operation that began there must still be able to resume.
  const call = rest.issues.get({ ...repo, issue_number: number }).then(
    ({ data }) => !data.pull_request,
    (error: unknown) => {
      if (failureStatus(error) === 410) return true;
      return ignoreStatus(404)(error);
    },
  );
  if (!(await awaitApi(call, `read issue ${number}`, "issues: read"))) return undefined;

  const { name, sha } = await readDefaultBranch(github, options);
  const head = { headRef: name, headSha: sha, baseSha: sha };
  return { number, ...head, open: false, fork: false, isIssue: true, defaultSince: new Date(0).toISOString() };
}

/** Builds the answer to a command on a pull request that takes none any more. */
export function threadClosed(number: number): UserError {
  return new UserError(`Command not run: #${number} is closed`, {
    code: "input_invalid",
    hint: "Post the command on an open pull request, or on the dashboard.",
  });
}
