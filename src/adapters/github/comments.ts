import { isAssociated } from "../../shared/own-issue.ts";
import { awaitVisible } from "./await-visible.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { isLockError } from "./despite-lock.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { commentMarker } from "./own-comments.ts";
import { hasCallsToSpare } from "./rate-limit.ts";

export interface ReadComment {
  readonly id: number;
  readonly body: string;
  readonly author: { readonly login: string; readonly id: number };
  /** ISO 8601, whole seconds. */
  readonly createdAt: string;
  /** Anyone with write access can edit a comment, not only its author. */
  readonly edited: boolean;
  /** The issue or pull request. */
  readonly number: number;
}

/**
 * Reads a comment as it is now.
 *
 * @returns undefined if the comment was deleted
 */
export async function readComment(
  github: GitHub,
  id: number,
  options: GitHubCallOptions,
): Promise<ReadComment | undefined> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.getComment({ ...repo, comment_id: id }).catch(ignoreStatus(404));
  const response = await awaitApi(call, "read the comment", "pull-requests: read");
  if (response === undefined) return undefined;

  const { body = "", user, created_at: createdAt, updated_at, issue_url } = response.data;
  const author = { login: user?.login ?? "ghost", id: user?.id ?? 0 };
  return { id, body, author, createdAt, edited: updated_at !== createdAt, number: Number(issue_url.split("/").at(-1)) };
}

/**
 * Reads a comment that an event or a record has named. GitHub may not show a new comment yet.
 *
 * @returns undefined if the comment was deleted
 */
export function awaitComment(github: GitHub, id: number, options: GitHubCallOptions) {
  const read = () => readComment(github, id, options);
  return awaitVisible(github, read, (comment) => comment !== undefined, options);
}

export interface RecentComment extends Omit<ReadComment, "number"> {
  readonly author: ReadComment["author"] & { readonly isBot: boolean };
  /** The App that posted it, for itself or for the author. */
  readonly appId: number | undefined;
}

/** Lists the comments that were created or edited since then, oldest first. */
export async function listRecentComments(
  github: GitHub,
  { number, since }: { readonly number: number; readonly since: string },
  options: GitHubCallOptions,
): Promise<readonly RecentComment[]> {
  const { rest, repo, paginate, onceFound } = await openApi(github, options);
  const call = onceFound(() =>
    paginate(rest.issues.listComments, { ...repo, issue_number: number, since, per_page: 100 }),
  );
  return (await awaitApi(call, "read the comments", "pull-requests: read"))
    .map(({ id, body = "", user, performed_via_github_app: app, created_at, updated_at }) => ({
      id,
      body,
      author: { id: user?.id ?? 0, login: user?.login ?? "ghost", isBot: user?.type === "Bot" },
      appId: app?.id,
      createdAt: created_at,
      edited: updated_at !== created_at,
    }))
    .toSorted((a, b) => a.id - b.id);
}

export interface NewComment extends Pick<ReadComment, "id" | "body" | "author"> {
  readonly isAssociated: boolean;
  /** Undefined on a pull request. */
  readonly issue: number | undefined;
}

/** Where a reader of the repository's comments has stopped. */
export interface CommentCursor {
  /** Comments up to this second don't count. ISO 8601. */
  readonly since: string;
  /** All comments up to this one have been read. */
  readonly lastId: number;
  /** Of the newest page. While that stays the same, GitHub answers with 304 and doesn't count the call. */
  readonly etag?: string;
}

/**
 * Lists the unedited comments that people wrote on any issue or pull request after the cursor, newest first.
 *
 * The newest hundred cost one call, however many older ones were edited. It reads on only while the token has calls to
 * spare. Otherwise the cursor stays, so that a later call reads the rest.
 */
export async function listNewComments(github: GitHub, cursor: CommentCursor, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const query = { ...repo, since: cursor.since, sort: "created", direction: "desc", per_page: 100 } as const;
  const comments: NewComment[] = [];
  let { lastId, etag } = cursor;

  for (let page = 1; page === 1 || (await hasCallsToSpare(github, options)); page++) {
    const headers = page === 1 && etag ? { "if-none-match": etag } : {};
    const call = rest.issues.listCommentsForRepo({ ...query, page, headers }).catch(ignoreStatus(304));
    const response = await awaitApi(call, "read the comments", "pull-requests: read");
    if (response === undefined) break;
    if (page === 1) etag = response.headers.etag;

    const { data } = response;
    const isNew = ({ id, created_at }: (typeof data)[number]) =>
      id > cursor.lastId && Date.parse(created_at) > Date.parse(cursor.since);

    for (const { id, body = "", user, performed_via_github_app: app, ...comment } of data.filter(isNew)) {
      lastId = Math.max(lastId, id);
      const isByPerson = user?.type === "User" && !app;
      if (!isByPerson || comment.updated_at !== comment.created_at) continue;

      const author = { login: user.login, id: user.id };
      const issue = Number(/\/issues\/(\d+)#/.exec(comment.html_url)?.[1]) || undefined;
      comments.push({ id, body, author, issue, isAssociated: isAssociated(comment.author_association) });
    }

    const isComplete = data.length < query.per_page || !data.every(isNew);
    if (isComplete) return { comments, cursor: { ...cursor, lastId, etag } };
  }
  return { comments, cursor };
}

/** Tells whether this is the first part of the App's comment with that key. */
export function isOwnComment(
  { author, appId, body }: RecentComment,
  expected: { appId: number; key: string },
): boolean {
  return author.isBot && appId === expected.appId && body.startsWith(`${commentMarker(expected.key, 1)}\n`);
}

/** Edits a comment that the action posted, under whichever bot account. Does nothing if there is none. */
export async function editBotComment(
  github: GitHub,
  place: { readonly number: number; readonly key: string; readonly since: string },
  edit: (body: string) => string,
  options: GitHubCallOptions,
): Promise<void> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const marker = commentMarker(place.key, 1);
  const comments = await listRecentComments(github, place, options);
  const found = comments.find(({ author, body }) => author.isBot && body.startsWith(marker));
  if (found === undefined) return;

  const call = onceFound(() =>
    rest.issues.updateComment({ ...repo, comment_id: found.id, body: `${marker}\n${edit(found.body)}` }),
  );
  await awaitApi(call, "update the comment", "pull-requests: write");
}

export type Reaction = "eyes" | "rocket" | "+1" | "-1" | "confused";

/** Adds a reaction, unless the comment is missing or locked. Nothing depends on a reaction, so it doesn't wait. */
export async function reactToComment(
  github: GitHub,
  { commentId, content }: { readonly commentId: number; readonly content: Reaction },
  options: GitHubCallOptions,
): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.reactions
    .createForIssueComment({ ...repo, comment_id: commentId, content })
    .catch((error: unknown) => (isLockError(error) ? undefined : ignoreStatus(404)(error)));
  await awaitApi(call, "react to the comment", "pull-requests: write");
}
