import { once } from "../../shared/memoize.ts";
import { awaitVisible } from "./await-visible.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { despiteLock } from "./despite-lock.ts";
import { awaitApi, ignoreStatus, isRefused } from "./github-error.ts";
import { type CommentTarget, listOwnComments, markedPart, type OwnComment } from "./own-comments.ts";

/** Posts a comment. If the response is lost, checks whether the comment exists before retrying. */
export async function createOnce(
  github: GitHub,
  target: CommentTarget,
  body: string,
  options: GitHubCallOptions,
): Promise<OwnComment> {
  const { rest, repo, repoWithoutRetry, onceFound } = await openApi(github, options);
  const create = async (common: typeof repo) => {
    const comment = { ...common, issue_number: target.number, body };
    const post = () => onceFound(() => rest.issues.createComment(comment));
    const { data } = await despiteLock(github, target.number, post, options);
    return { id: data.id, url: data.html_url, body, part: markedPart(body, target.key) ?? 1 };
  };

  const call = create(repoWithoutRetry).catch(async (error: unknown) => {
    if (isRefused(error)) throw error;
    const current = await listOwnComments(github, target, options);
    return current.find((posted) => sameText(posted.body, body)) ?? create(repo);
  });
  return awaitApi(call, "post the comment", "pull-requests: write");
}

/**
 * Lists our comments, including the newly `created` ones.
 *
 * Waits until GitHub lists the new comments, because only then does the list include every older duplicate.
 */
export async function listIncluding(
  github: GitHub,
  target: CommentTarget,
  created: readonly OwnComment[],
  options: GitHubCallOptions,
): Promise<readonly OwnComment[]> {
  const unlisted = (list: readonly OwnComment[]) => created.filter(({ id }) => !list.some((own) => own.id === id));
  const read = () => listOwnComments(github, target, options);

  const listed = await awaitVisible(github, read, (list) => unlisted(list).length === 0, options);
  return [...listed, ...unlisted(listed)];
}

/** The IDs of comments whose edit failed during an outage, by connection. GitHub may still apply such an edit later. */
const unconfirmedEdits = new WeakMap<GitHub, Set<number>>();

/** Checks whether GitHub may still apply a failed edit. */
export const mayGetLateEdit = (github: GitHub, { id }: OwnComment) => unconfirmedEdits.get(github)?.has(id);

/** Edits a comment. The first attempt has no automatic retries, so that we notice if its outcome is unknown. */
export async function updateComment(
  github: GitHub,
  { number, id }: Record<"number" | "id", number>,
  body: string,
  options: GitHubCallOptions,
) {
  const { rest, repo, repoWithoutRetry, onceFound } = await openApi(github, options);
  const comment = { comment_id: id, body };
  const edit = () =>
    rest.issues.updateComment({ ...repoWithoutRetry, ...comment }).catch((error: unknown) => {
      if (isRefused(error)) throw error;
      once(unconfirmedEdits, github, () => new Set<number>()).add(id);
      return rest.issues.updateComment({ ...repo, ...comment });
    });
  return despiteLock(github, number, () => onceFound(edit), options);
}

/** Deletes a comment, if it still exists. */
export async function deleteComment(github: GitHub, { id }: OwnComment, options: GitHubCallOptions): Promise<void> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() => rest.issues.deleteComment({ ...repo, comment_id: id })).catch(ignoreStatus(404));
  await awaitApi(call, "remove a comment part", "pull-requests: write");
}

/** Tells whether two comments have the same text. GitHub may change line endings and surrounding white space. */
export function sameText(first: string, second: string): boolean {
  const plain = (text: string) => text.replaceAll("\r\n", "\n").trim();
  return plain(first) === plain(second);
}

/** Returns the text below a comment's marker. */
export const withoutMarkerLine = (body: string): string => body.replace(/^.*\r?\n/, "");
