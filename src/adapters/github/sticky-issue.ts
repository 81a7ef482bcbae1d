/** Keeps one issue for each lasting problem, such as a cluster's drift. It is open while the problem lasts. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { isAuthor, readIdentity } from "./own-comments.ts";

export interface StickyIssue {
  /** Names the problem, such as by the cluster that has drifted. */
  readonly key: string;
  readonly title: string;
  /** Markdown; undefined means that the problem is gone. */
  readonly body: string | undefined;
  /** The comment that closes the issue (default: the one for drift). */
  readonly farewell?: string;
  /** Names what has happened. An open issue that is about it stays as it is, and any other gets it as a comment too. */
  readonly incident?: string;
}

export interface PublishedIssue {
  readonly action: "opened" | "updated" | "reopened" | "closed" | "untouched";
  readonly number?: number;
  readonly url?: string;
}

/** The issue is found by this label. If you remove it, the next run opens a new issue. */
export const issueLabel = "talos-chatops";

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
  const issue = await findIssue(github, wanted.key, options);
  const isOpen = issue?.state === "open";
  if (wanted.body === undefined) return isOpen ? close(github, issue.number, wanted, options) : { action: "untouched" };

  const markers = [wanted.key, wanted.incident]
    .flatMap((key) => (key === undefined ? [] : `${marker(key)}\n`))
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

/** Finds our oldest issue with this key. GitHub lists pull requests as issues too. */
async function findIssue(github: GitHub, key: string, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const identity = await readIdentity(github, options);
  return (await paginate(rest.issues.listForRepo, { ...repo, labels: issueLabel, state: "all", per_page: 100 }))
    .toSorted((a, b) => a.number - b.number)
    .find(({ body, user, pull_request }) => !pull_request && isAuthor(identity, user) && body?.startsWith(marker(key)));
}

async function close(
  github: GitHub,
  number: number,
  { farewell = "The nodes match the repository again." }: StickyIssue,
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  const { rest, repo, repoWithoutRetry } = await openApi(github, options);
  const issue = { issue_number: number };
  await rest.issues.createComment({ ...repoWithoutRetry, ...issue, body: farewell });
  const { data } = await rest.issues.update({ ...repo, ...issue, state: "closed", state_reason: "completed" });
  return { action: "closed", number, url: data.html_url };
}

function marker(key: string): string {
  return `<!-- talos-chatops issue ${encodeURIComponent(key)} -->`;
}
