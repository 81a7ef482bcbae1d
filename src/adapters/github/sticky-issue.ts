/**
 * Maintains one issue for each ongoing problem that has no dashboard. The issue is closed when the problem is resolved.
 */

import { UserError } from "../../shared/errors.ts";
import { issueLabel, issueMarker } from "../../shared/own-issue.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { despiteLock } from "./despite-lock.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { isAuthor, readIdentity } from "./own-comments.ts";

export interface StickyIssue {
  /** Identifies the problem, for example by the name of the cluster that has drifted. */
  readonly key: string;
  readonly title: string;
  /** The description in Markdown, or undefined if the problem is resolved. */
  readonly body: string | undefined;
  /** The message to post when the problem is resolved. Every caller that resolves a problem sets it. */
  readonly closingMessage?: string;
  /** Identifies one occurrence. An issue about the same incident is left alone, and a new incident adds a comment. */
  readonly incident?: string;
  /**
   * The affected nodes. An additional node triggers a new comment, even on an issue about the same `incident`.
   * Without a `body`, these nodes may still be affected, and the issue stays open if it lists any of them.
   */
  readonly nodes?: readonly string[];
}

export interface PublishedIssue {
  readonly action: "opened" | "updated" | "closed" | "untouched";
  readonly number?: number;
  readonly url?: string;
}

/** Opens, updates or closes the issue with this key, so that it is open while there is a `body`. */
export function publishStickyIssue(
  github: GitHub,
  problem: StickyIssue,
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  return awaitApi(publish(github, problem, options), "update an issue", "issues: write");
}

async function publish(github: GitHub, problem: StickyIssue, options: GitHubCallOptions): Promise<PublishedIssue> {
  const { rest, repo } = await openApi(github, options);
  const [issue] = await listOwnIssues(github, problem.key, options);
  if (problem.body === undefined) {
    if (issue === undefined || mayStillAffectListedNode(problem, issue.body)) return { action: "untouched" };
    return close(github, issue.number, problem, options);
  }

  // The key's marker must be the first line, where `listOwnIssues` looks for it.
  const incidentLine = problem.incident === undefined ? "" : `${issueMarker(problem.incident)}\n`;
  const markers = `${issueMarker(problem.key)}\n${incidentLine}`;
  const text = { title: problem.title, body: markers + nodesMarker(problem) + problem.body };
  if (issue === undefined) return { action: "opened", ...(await createIssue(github, text, options)) };

  const { number, html_url: url } = issue;
  const isUnchanged = issue.body === text.body && issue.title === text.title;
  const isSameIncident = problem.incident !== undefined && issue.body?.replaceAll("\r\n", "\n").startsWith(markers);
  const hasNewNode = affectsNewNode(problem, issue.body);
  if (isUnchanged || (isSameIncident && !hasNewNode)) return { action: "untouched", number, url };

  // Post a comment too, because GitHub sends no notification for an edit.
  if (problem.incident || hasNewNode) await comment(github, number, problem.body, options);
  await rest.issues.update({ ...repo, issue_number: number, ...text });
  return { action: "updated", number, url };
}

/**
 * Opens an issue.
 *
 * @throws UserError `issues_disabled`, `github_failed`
 */
export async function createIssue(
  github: GitHub,
  text: { readonly title: string; readonly body: string },
  options: GitHubCallOptions,
) {
  const { rest, repoForCreate } = await openApi(github, options);
  const call = rest.issues.create({ ...repoForCreate, ...text, labels: [issueLabel] }).catch(ignoreStatus(410));
  const created = await awaitApi(call, "open an issue", "issues: write");
  if (created) return { number: created.data.number, url: created.data.html_url };

  throw new UserError(`Cannot open the issue "${text.title}": Issues are disabled in this repository`, {
    code: "issues_disabled",
    hint: "Enable Issues under Settings, Features. Until then, read this run's summary, and start commands with Run workflow.",
  });
}

/**
 * Lists our open issues with this key, oldest first. Our issues are recognized by their author and marker.
 *
 * A closed issue is replaced instead of reopened, so that the user can get rid of it.
 */
export async function listOwnIssues(github: GitHub, key: string, options: GitHubCallOptions) {
  const { rest, repo, paginate } = await openApi(github, options);
  const identity = await readIdentity(github, options);
  const call = paginate(rest.issues.listForRepo, { ...repo, creator: identity.login, per_page: 100 });
  // 410 means that Issues are disabled.
  const listed =
    (await awaitApi(call.catch(ignoreStatus(410)), "find the talos-chatops issues", "issues: write")) ?? [];

  // GitHub lists pull requests as issues too.
  return listed
    .toSorted((a, b) => a.number - b.number)
    .filter(
      ({ body, user, pull_request }) => !pull_request && isAuthor(identity, user) && body?.startsWith(issueMarker(key)),
    );
}

async function close(
  github: GitHub,
  number: number,
  { closingMessage = "This is resolved." }: StickyIssue,
  options: GitHubCallOptions,
): Promise<PublishedIssue> {
  const { rest, repo } = await openApi(github, options);
  await comment(github, number, closingMessage, options);
  const { data } = await rest.issues.update({
    ...repo,
    issue_number: number,
    state: "closed",
    state_reason: "completed",
  });
  return { action: "closed", number, url: data.html_url };
}

async function comment(github: GitHub, number: number, body: string, options: GitHubCallOptions): Promise<void> {
  const { rest, repoForCreate } = await openApi(github, options);
  const create = () => rest.issues.createComment({ ...repoForCreate, issue_number: number, body });
  await despiteLock(github, number, create, options);
}

/** Returns the node names for the marker: at most 50, to leave room for the text in a large cluster. */
const listedNodes = ({ nodes = [] }: StickyIssue) => nodes.slice(0, 50).map(encodeURIComponent);

const parseNodesMarker = (text?: string | null) => /^<!-- nodes (.*) -->/m.exec(text ?? "")?.[1]?.split(" ") ?? [];

/** Returns the hidden line that lists a problem's nodes, if it has any. */
export function nodesMarker(problem: StickyIssue): string {
  return problem.nodes ? `<!-- nodes ${listedNodes(problem).join(" ")} -->\n` : "";
}

/** Checks whether the problem affects a node that the earlier text doesn't list. */
export function affectsNewNode(problem: StickyIssue, earlier?: string | null): boolean {
  return listedNodes(problem).some((node) => !parseNodesMarker(earlier).includes(node));
}

/** Checks whether the earlier text lists a node that may still have the problem. */
export function mayStillAffectListedNode({ nodes = [] }: StickyIssue, earlier?: string | null): boolean {
  return nodes.some((node) => parseNodesMarker(earlier).includes(encodeURIComponent(node)));
}
