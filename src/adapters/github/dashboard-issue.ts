/** Keeps the issue that shows a cluster, and the comments on it that call a person. */

import { issueLabel } from "../../shared/issue-label.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { listOwnComments } from "./own-comments.ts";
import { publishStickyComment, retireStickyComment } from "./sticky-comment.ts";
import { issueMarker, listOwnIssues, type PublishedIssue, type StickyIssue } from "./sticky-issue.ts";

export interface Dashboard {
  /** The name of the cluster. */
  readonly cluster: string;
  readonly title: string;
  /** Returns the issue's text, given the one that it has. A new issue has an empty one. */
  render(earlier: string): string;
}

interface OpenIssue {
  readonly number: number;
  readonly body: string;
  readonly isLocked?: boolean;
}

const keyOf = ({ cluster }: Pick<Dashboard, "cluster">) => `dashboard ${cluster}`;

/** Writes the issue's text. It opens the issue if it is missing or closed. */
export async function updateDashboard(github: GitHub, wanted: Dashboard, options: GitHubCallOptions): Promise<void> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const { number, body: earlier } = await openDashboard(github, wanted, options);
  const body = `${issueMarker(keyOf(wanted))}\n${wanted.render(earlier)}`;
  if (body === earlier) return;

  const call = onceFound(() => rest.issues.update({ ...repo, issue_number: number, title: wanted.title, body }));
  await awaitApi(call, "update the dashboard", "issues: write");
}

/** By key. GitHub may not list an issue that was just opened. */
const opened = new WeakMap<GitHub, Map<string, OpenIssue>>();

/** Finds the issue, and opens it if it is missing or closed. */
export function openDashboard(github: GitHub, wanted: Dashboard, options: GitHubCallOptions): Promise<OpenIssue> {
  return awaitApi(findOrOpen(github, wanted, options), "open the dashboard", "issues: write");
}

async function findOrOpen(github: GitHub, wanted: Dashboard, options: GitHubCallOptions): Promise<OpenIssue> {
  const { rest, repo } = await openApi(github, options);
  const [oldest, ...others] = await listOwnIssues(github, keyOf(wanted), options);
  if (oldest === undefined) return opened.get(github)?.get(keyOf(wanted)) ?? create(github, wanted, options);

  // Two runs have opened one at the same time.
  for (const { number } of others.filter(({ state }) => state === "open")) {
    await rest.issues.update({ ...repo, issue_number: number, state: "closed", state_reason: "not_planned" });
  }
  if (oldest.state !== "open") await rest.issues.update({ ...repo, issue_number: oldest.number, state: "open" });
  return { number: oldest.number, body: oldest.body ?? "", isLocked: oldest.locked };
}

async function create(github: GitHub, wanted: Dashboard, options: GitHubCallOptions): Promise<OpenIssue> {
  const { rest, repoWithoutRetry } = await openApi(github, options);
  const body = `${issueMarker(keyOf(wanted))}\n${wanted.render("")}`;
  const { data } = await rest.issues.create({ ...repoWithoutRetry, title: wanted.title, body, labels: [issueLabel] });

  const issue = { number: data.number, body };
  opened.set(github, new Map(opened.get(github)).set(keyOf(wanted), issue));
  return issue;
}

/** Returns the number of the cluster's issue. It opens none. */
export async function findDashboard(github: GitHub, cluster: string, options: GitHubCallOptions) {
  const [oldest] = await listOwnIssues(github, keyOf({ cluster }), options);
  return oldest?.number ?? opened.get(github)?.get(keyOf({ cluster }))?.number;
}

/** Keeps one comment for a lasting problem, as `publishStickyIssue` keeps one issue. A new incident gets a new one. */
export async function publishProblem(
  github: GitHub,
  { number, ...problem }: StickyIssue & { readonly number: number },
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  const { key, body, incident = "", farewell } = problem;
  const target = { number, key: `problem ${key}` };
  if (body === undefined) {
    const fold = (text: string) =>
      `✅ ${farewell}\n\n<details><summary>What it said</summary>\n\n${text}\n\n</details>`;
    return { action: (await retireStickyComment(github, target, fold, options)) ? "closed" : "untouched", number };
  }

  const marker = issueMarker(incident);
  const [earlier] = await listOwnComments(github, target, options);
  const isKnown = earlier?.body.includes(marker) === true;
  if (isKnown && incident !== "") return { action: "untouched", number, url: earlier?.url };

  if (earlier && !isKnown) await retireStickyComment(github, target, (text) => text, options);
  const { url } = await publishStickyComment(github, { ...target, parts: [`${marker}\n${body}`] }, options);
  return { action: isKnown ? "updated" : "opened", number, url };
}
