/** Maintains sticky comments, which are found by a hidden key and edited in place. Long texts have several parts. */

import {
  createOnce,
  deleteComment,
  listIncluding,
  sameText,
  updateComment,
  withoutMarkerLine,
} from "./comment-writes.ts";
import type { ReadComment } from "./comments.ts";
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { awaitApi } from "./github-error.ts";
import { type CommentTarget, commentMarker, listOwnComments, type OwnComment } from "./own-comments.ts";

export interface StickyComment extends CommentTarget {
  /** Markdown. Each part must fit into one comment. */
  readonly parts: readonly string[];
}

export interface PublishedComment {
  /** Web address of the first part. */
  readonly url: string;
  /** The id of the first part. */
  readonly id: number | undefined;
  readonly created: number;
  readonly updated: number;
  readonly deleted: number;
}

/**
 * Publishes a comment that later runs edit in place.
 * Creates, updates and removes parts as needed. If two runs post at once, the newer duplicate is removed.
 */
export async function publishStickyComment(
  github: GitHub,
  comment: StickyComment,
  options: GitHubCallOptions,
): Promise<PublishedComment> {
  const parts = comment.parts.map((text, index) => {
    const number = index + 1;
    return { number, body: `${commentMarker(comment.key, number)}\n${text}` };
  });

  const before = await listOwnComments(github, comment, options);
  const missing = parts.filter(({ number }) => !before.some(({ part }) => part === number));
  const created: OwnComment[] = [];
  for (const { body } of missing) created.push(await createOnce(github, comment, body, options));

  const current = missing.length === 0 ? before : await listIncluding(github, comment, created, options);
  // The list is sorted oldest first, so concurrent runs keep the same comment for each part.
  const kept = parts.map(({ number, body }) => ({ body, posted: current.find(({ part }) => part === number) }));
  const surplus = current.filter((one) => !kept.some(({ posted }) => posted === one));
  const stale = kept.flatMap(({ posted, body }) => (posted && !sameText(posted.body, body) ? { ...posted, body } : []));

  for (const { id, body } of stale) {
    const call = updateComment(github, { ...comment, id }, body, options);
    await awaitApi(call, "post the comment", "pull-requests: write");
  }
  for (const posted of surplus) await deleteComment(github, posted, options);

  const { url = "", id } = kept[0]?.posted ?? {};
  return { url, id, created: missing.length, updated: stale.length, deleted: surplus.length };
}

/** Deletes all parts of our comment with this key. */
export async function removeStickyComment(
  github: GitHub,
  target: CommentTarget,
  options: GitHubCallOptions,
): Promise<void> {
  for (const posted of await listOwnComments(github, target, options)) await deleteComment(github, posted, options);
}

/**
 * Edits our comment and removes its key, so that the key's next use posts a new comment.
 *
 * @returns false if no comment has the key
 */
export async function retireStickyComment(
  github: GitHub,
  target: CommentTarget,
  edit: (text: string) => string,
  options: GitHubCallOptions,
): Promise<boolean> {
  const comments = await listOwnComments(github, target, options);
  for (const { id, body } of comments) {
    const retired = `${commentMarker("retired", 1)}\n${edit(withoutMarkerLine(body))}`;
    await awaitApi(updateComment(github, { ...target, id }, retired, options), "update the comment", "issues: write");
  }
  return comments.length > 0;
}

/**
 * Replaces the text below a comment's marker.
 *
 * @throws UserError `github_failed`, also if the comment was deleted
 */
export async function editComment(
  github: GitHub,
  comment: ReadComment,
  edit: (text: string) => string,
  options: GitHubCallOptions,
) {
  const [marker, ...lines] = comment.body.split(/\r?\n/);
  await awaitApi(updateComment(github, comment, `${marker}\n${edit(lines.join("\n"))}`, options), "update the comment");
}
