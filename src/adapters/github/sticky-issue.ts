/** Keeps one issue for each lasting problem, if it has no dashboard. It is open while the problem lasts. */

import { issueLabel } from "../../shared/issue-label.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { isAuthor, readIdentity } from "./own-comments.ts";

export interface StickyIssue {
  /** Names the problem, such as by the cluster that has drifted. */
  readonly key: string;
  readonly title: string;
  /** Markdown; undefined means that the problem is gone. */
  readonly body: string | undefined;
  /** Says that the problem is gone. */
  readonly farewell?: string;
  /** Names what has happened. An open issue that is about it stays as it is, and any other gets it as a comment too. */
  readonly incident?: string;
}

export interface PublishedIssue {
  readonly action: "opened" | "updated" | "reopened" | "closed" | "untouched";
  readonly number?: number;
  readonly url?: string;
}

/** Opens, updates, reopens or closes the issue with this key, so that it is open while there is a `body`. */
export function publishStickyIssue(
  github: GitHub,
  wanted: StickyIssue,
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  return awaitApi(publish(github, wanted, options), "update an issue", "issues: write");
}

async function publish(github: GitHub, wanted: StickyIssue, options: GitHubCallOptions): Promise<PublishedIssue> {
  const { rest, repo, repoWithoutRetry } = await openApi(github, options);
  const [issue] = await listOwnIssues(github, wanted.key, options);
  const isOpen = issue?.state === "open";
  if (wanted.body === undefined) return isOpen ? close(github, issue.number, wanted, options) : { action: "untouched" };

  const markers = [wanted.key, wanted.incident]
    .flatMap((key) => (key === undefined ? [] : `${issueMarker(key)}\n`))
    .join("");
  const text = { title: wanted.title, body: markers + wanted.body };
  if (issue === undefined) {
    // A retry could open two issues. If this call fails, the next run opens one.
    const { data } = await rest.issues.create({ ...repoWithoutRetry, ...text, labels: [issueLabel] });
    return { action: "opened", number: data.number, url: data.html_url };
  }

  const { number, html_url: url } = issue;
  const isSame = issue.body === text.body && issue.title === text.title;
  const isKnown = wanted.incident !== undefined && issue.body?.replaceAll("\r\n", "\n").startsWith(markers);
  if (isOpen && (isSame || isKnown)) return { action: "untouched", number, url };

  // GitHub tells nobody about an edit.
  if (wanted.incident)
    await rest.issues.createComment({ ...repoWithoutRetry, issue_number: number, body: wanted.body });
  await rest.issues.update({ ...repo, issue_number: number, ...text, state: "open" });
  return { action: isOpen ? "updated" : "reopened", number, url };
}

/** Lists our issues with this key, oldest first. GitHub lists pull requests as issues too. */
export async function listOwnIssues(github: GitHub, key: string, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const identity = await readIdentity(github, options);
  const call = paginate(rest.issues.listForRepo, { ...repo, labels: issueLabel, state: "all", per_page: 100 });
  return (await awaitApi(call, "find our issues", "issues: write"))
    .toSorted((a, b) => a.number - b.number)
    .filter(
      ({ body, user, pull_request }) => !pull_request && isAuthor(identity, user) && body?.startsWith(issueMarker(key)),
    );
}

async function close(
  github: GitHub,
  number: number,
  { farewell = "This is resolved." }: StickyIssue,
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  const { rest, repo, repoWithoutRetry } = await openApi(github, options);
  const issue = { issue_number: number };
  await rest.issues.createComment({ ...repoWithoutRetry, ...issue, body: farewell });
  const { data } = await rest.issues.update({ ...repo, ...issue, state: "closed", state_reason: "completed" });
  return { action: "closed", number, url: data.html_url };
}

/** Returns the hidden line by which we find an issue again. */
export function issueMarker(key: string): string {
  return `<!-- talos-chatops issue ${encodeURIComponent(key)} -->`;
}
