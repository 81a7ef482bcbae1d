import {
  createOnce,
  deleteComment,
  listIncluding,
  mayGetLateEdit,
  updateComment,
  withoutMarkerLine,
} from "./comment-writes.ts";
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { type CommentTarget, commentMarker, listOwnComments, type OwnComment } from "./own-comments.ts";

/** A sticky comment that is updated frequently, such as a progress report. */
export interface LiveComment {
  /** Undefined before the first write. */
  readonly url: string | undefined;
  /**
   * Replaces the first part. A deleted comment is posted again.
   *
   * @param edit gets the text that the comment had when it was found or posted, without later edits, or else ""
   * @param options.isFinal posts a new comment in place of the old one if a late edit could still overwrite the text
   */
  write(
    edit: (found: string) => string,
    options: { readonly signal: AbortSignal; readonly isFinal?: boolean },
  ): Promise<void>;
}

/**
 * Opens a comment for frequent updates. The comment is looked up once, and then edited by ID.
 *
 * @param formerKey an existing comment with this key is reused, and gets the target's key
 */
export function openLiveComment(github: GitHub, target: CommentTarget, formerKey?: string): LiveComment {
  let current: OwnComment | undefined;
  const find = async (key: string, options: GitHubCallOptions) =>
    (await listOwnComments(github, { ...target, key }, options)).find(({ part }) => part === 1);
  const updateIfExists = async ({ id }: OwnComment, body: string, options: GitHubCallOptions) => {
    const call = updateComment(github, { ...target, id }, body, options).catch(ignoreStatus(404));
    return (await awaitApi(call, "update the comment", "pull-requests: write")) !== undefined;
  };

  return {
    get url() {
      return current?.url;
    },
    async write(edit, options) {
      if (formerKey !== undefined) current ??= await find(formerKey, options);
      current ??= await find(target.key, options);

      const bodyFor = (found: OwnComment | undefined) =>
        `${commentMarker(target.key, 1)}\n${edit(withoutMarkerLine(found?.body ?? ""))}`;
      const body = bodyFor(current);

      if (current && options.isFinal && mayGetLateEdit(github, current)) {
        current = await repost(github, { ...target, old: current }, body, options);
        return;
      }
      if (current && (await updateIfExists(current, body, options))) return;

      // There is no comment, or it was deleted. The lookup may have been stale, so look again after posting.
      const created = await createOnce(github, target, body, options);
      const listed = await listIncluding(github, target, [created], options);
      const oldest = listed.find(({ part }) => part === 1) ?? created;
      current = oldest;
      if (oldest.id !== created.id) {
        await updateIfExists(oldest, bodyFor(oldest), options);
        await deleteComment(github, created, options);
      }
    },
  };
}

/** Posts a new comment, and then deletes the old one and any duplicates that retries have created. */
async function repost(
  github: GitHub,
  { old, ...target }: CommentTarget & { readonly old: OwnComment },
  body: string,
  options: GitHubCallOptions,
): Promise<OwnComment> {
  const created = await createOnce(github, target, body, options);
  // The old comment may still have its former key.
  const others = (await listOwnComments(github, target, options)).filter(({ id, part }) => part === 1 && id !== old.id);
  for (const comment of [old, ...others].filter(({ id }) => id !== created.id))
    await deleteComment(github, comment, options);
  return created;
}
