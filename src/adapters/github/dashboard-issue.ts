/** Maintains a cluster's dashboard issue, and the comments on the dashboard that notify users of problems. */

import { issueMarker, takesCommands } from "../../shared/own-issue.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { listComments, listOwnComments, markedKey } from "./own-comments.ts";
import { publishStickyComment, retireStickyComment } from "./sticky-comment.ts";
import {
  affectsNewNode,
  createIssue,
  listOwnIssues,
  mayStillAffectListedNode,
  nodesMarker,
  type PublishedIssue,
  type StickyIssue,
} from "./sticky-issue.ts";

export interface Dashboard {
  /** The name of the cluster. */
  readonly cluster: string;
  readonly title: string;
  /** Renders the issue's body from its previous body and the comments about unresolved problems. */
  render(earlier: string, problems: readonly { readonly body: string; readonly url: string }[]): string;
}

interface OpenIssue {
  readonly number: number;
  readonly body: string;
}

const keyOf = ({ cluster }: Pick<Dashboard, "cluster">) => `dashboard ${cluster}`;
const problemKeyPrefix = "problem ";

/** Updates the dashboard's body, and opens a new issue if none is open. */
export async function updateDashboard(github: GitHub, dashboard: Dashboard, options: GitHubCallOptions): Promise<void> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const { number, body: previousBody } = await openDashboard(github, dashboard, options);
  const comments = await listComments(github, { number }, options);
  // Skip the drift comment (see report-drift.ts). The dashboard's Git section knows better whether action is required.
  const driftKey = problemKeyPrefix + dashboard.cluster;
  const isProblem = (key = "") => key.startsWith(problemKeyPrefix) && key !== driftKey;
  const problems = comments.filter(({ body }) => isProblem(markedKey(body)));
  const body = `${issueMarker(keyOf(dashboard))}\n${dashboard.render(previousBody, problems)}`;
  if (body === previousBody) return;

  const call = onceFound(() => rest.issues.update({ ...repo, issue_number: number, title: dashboard.title, body }));
  await awaitApi(call, "update the dashboard", "issues: write");
}

/** The issues that this process has opened, by key. GitHub may not list a new issue yet. */
const createdIssues = new WeakMap<GitHub, Map<string, OpenIssue>>();

/** Finds the issue, or opens a new one. */
export function openDashboard(github: GitHub, dashboard: Dashboard, options: GitHubCallOptions): Promise<OpenIssue> {
  return awaitApi(findOrOpen(github, dashboard, options), "open the dashboard", "issues: write");
}

/** The comment count at which a dashboard is replaced. GitHub allows 2,500, so spam could block our comments. */
const maxComments = 2400;

async function findOrOpen(github: GitHub, dashboard: Dashboard, options: GitHubCallOptions): Promise<OpenIssue> {
  const { rest, repo } = await openApi(github, options);
  const issues = await listOwnIssues(github, keyOf(dashboard), options);
  const oldest = issues.find(({ comments }) => comments < maxComments);

  // Close the other dashboards, which are either full or duplicates from concurrent runs.
  for (const { number } of issues.filter((issue) => issue !== oldest)) {
    await rest.issues.update({ ...repo, issue_number: number, state: "closed", state_reason: "not_planned" });
  }
  if (oldest === undefined)
    return createdIssues.get(github)?.get(keyOf(dashboard)) ?? create(github, dashboard, options);
  return { number: oldest.number, body: oldest.body ?? "" };
}

async function create(github: GitHub, dashboard: Dashboard, options: GitHubCallOptions): Promise<OpenIssue> {
  const body = `${issueMarker(keyOf(dashboard))}\n${dashboard.render("", [])}`;
  const { number } = await createIssue(github, { title: dashboard.title, body }, options);

  const issue = { number, body };
  createdIssues.set(github, new Map(createdIssues.get(github)).set(keyOf(dashboard), issue));
  return issue;
}

/** Returns the number of the cluster's dashboard, or undefined if none is open. */
export async function findDashboard(github: GitHub, cluster: string, options: GitHubCallOptions) {
  const [oldest] = await listOwnIssues(github, keyOf({ cluster }), options);
  return oldest?.number ?? createdIssues.get(github)?.get(keyOf({ cluster }))?.number;
}

/** Returns the body of the cluster's dashboard, or "" if none is open. */
export async function readDashboard(github: GitHub, cluster: string, options: GitHubCallOptions): Promise<string> {
  return (await listOwnIssues(github, keyOf({ cluster }), options))[0]?.body ?? "";
}

/** Checks whether an issue accepts commands. If `cluster` is given, other clusters' dashboards don't count. */
export async function isIssueFor(
  github: GitHub,
  { number, cluster }: { readonly number: number; readonly cluster: string | undefined },
  options: GitHubCallOptions,
): Promise<boolean> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.get({ ...repo, issue_number: number }).catch(ignoreStatus(410));
  const issue = (await awaitApi(call, `read issue ${number}`, "issues: read"))?.data;
  if (issue === undefined || !takesCommands(issue)) return false;

  const [marker = ""] = (issue.body ?? "").split(/\r?\n/);
  const isDashboard = marker.includes(" dashboard%20"); // the start of `keyOf`, percent-encoded
  return cluster === undefined || !isDashboard || marker === issueMarker(keyOf({ cluster }));
}

/** Posts, updates or resolves the comment for an ongoing problem. A new incident or node gets a new comment. */
export async function publishProblem(
  github: GitHub,
  { number, ...problem }: StickyIssue & { readonly number: number },
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  const { key, body, incident = "", closingMessage } = problem;
  const target = { number, key: problemKeyPrefix + key };
  const [existing] = await listOwnComments(github, target, options);
  // A problem without a body is resolved.
  if (body === undefined) {
    if (existing === undefined || mayStillAffectListedNode(problem, existing.body))
      return { action: "untouched", number };

    const markResolved = (text: string) =>
      `✅ ${closingMessage}\n\n<details><summary>Previous content</summary>\n\n${text}\n\n</details>`;
    const wasOpen = await retireStickyComment(github, target, markResolved, options);
    return { action: wasOpen ? "closed" : "untouched", number };
  }

  const incidentMarker = issueMarker(incident);
  const isAlreadyReported = existing?.body.includes(incidentMarker) === true && !affectsNewNode(problem, existing.body);
  // An incident is reported once. A problem without an incident ID keeps its comment up to date.
  if (isAlreadyReported && incident !== "") return { action: "untouched", number, url: existing?.url };

  // Take the key off the old comment first, so that a new one is posted. An edit would notify nobody.
  if (existing && !isAlreadyReported) await retireStickyComment(github, target, (text) => text, options);
  const parts = [`${incidentMarker}\n${nodesMarker(problem)}${body}`];
  const { url } = await publishStickyComment(github, { ...target, parts }, options);
  return { action: isAlreadyReported ? "updated" : "opened", number, url };
}
