/** Keeps one comment on a pull request up to date. A long comment has several parts. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus, mayHaveHappened } from "./github-error.ts";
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
  const bodies = comment.parts.map((text, index) => `${commentMarker(comment.key, index + 1)}\n${text}`);

  const before = await listOwnComments(github, comment, options);
  const missing = bodies.filter((_, index) => !before.some(({ part }) => part === index + 1));
  for (const body of missing) await createOnce(github, comment, body, options);

  const current = missing.length === 0 ? before : await listOwnComments(github, comment, options);
  const kept = bodies.map((_, index) => current.find(({ part }) => part === index + 1));
  const surplus = current.filter((posted) => !kept.includes(posted));
  const stale = kept.flatMap((posted, index) => {
    const body = bodies[index];
    return posted && body !== undefined && !sameText(posted.body, body) ? [{ id: posted.id, body }] : [];
  });

  for (const { id, body } of stale) {
    await awaitApi(update(github, id, body, options), "post the comment", "pull-requests: write");
  }
  for (const posted of surplus) await remove(github, posted, options);

  return {
    url: kept[0]?.url ?? "",
    id: kept[0]?.id,
    created: missing.length,
    updated: stale.length,
    deleted: surplus.length,
  };
}

/** Deletes all parts of our comment with this key. */
export async function removeStickyComment(
  github: GitHub,
  target: CommentTarget,
  options: GitHubCallOptions,
): Promise<void> {
  for (const posted of await listOwnComments(github, target, options)) await remove(github, posted, options);
}

/** Posts a comment. If the response is lost, the comment may exist. Look for it before trying again. */
async function createOnce(
  github: GitHub,
  target: CommentTarget,
  body: string,
  options: GitHubCallOptions,
): Promise<void> {
  const { rest, repo, request } = await openApi(github, options);
  const create = (retries: number) =>
    rest.issues.createComment({ ...repo, issue_number: target.number, body, request: { ...request, retries } });

  const call = create(0).catch(async (error: unknown) => {
    if (!mayHaveHappened(error)) throw error;
    const current = await listOwnComments(github, target, options);
    if (!current.some((posted) => sameText(posted.body, body))) await create(2);
  });
  await awaitApi(call, "post the comment", "pull-requests: write");
}

async function update(github: GitHub, id: number, body: string, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  return rest.issues.updateComment({ ...repo, comment_id: id, body });
}

async function remove(github: GitHub, { id }: OwnComment, options: GitHubCallOptions): Promise<void> {
  const { rest, repo } = await openApi(github, options);
  const call = rest.issues.deleteComment({ ...repo, comment_id: id }).catch(ignoreStatus(404));
  await awaitApi(call, "remove a comment part", "pull-requests: write");
}

/** Tells whether two comments have the same text. GitHub may change line endings and surrounding white space. */
export function sameText(first: string, second: string): boolean {
  const plain = (text: string) => text.replaceAll("\r\n", "\n").trim();
  return plain(first) === plain(second);
}

export interface LiveComment {
  /** Undefined before the first write. */
  readonly url: string | undefined;
  /** Replaces the first part. A deleted comment is posted again. @param edit gets the text that was found, if any */
  write(edit: (found: string) => string, options: { readonly signal: AbortSignal }): Promise<void>;
}

/**
 * Opens a comment for frequent updates. It is looked up once, then edited by id.
 *
 * @param formerKey A comment with this key is taken over: it gets the target's key.
 */
export function openLiveComment(github: GitHub, target: CommentTarget, formerKey?: string): LiveComment {
  let known: OwnComment | undefined;
  const find = async (key: string, options: GitHubCallOptions) =>
    (await listOwnComments(github, { ...target, key }, options)).find(({ part }) => part === 1);

  return {
    get url() {
      return known?.url;
    },
    async write(edit, options) {
      if (formerKey !== undefined) known ??= await find(formerKey, options);
      known ??= await find(target.key, options);

      const withoutMarker = known?.body.replace(/^.*\r?\n/, "") ?? "";
      const body = `${commentMarker(target.key, 1)}\n${edit(withoutMarker)}`;
      if (known !== undefined) {
        const call = update(github, known.id, body, options).catch(ignoreStatus(404));
        const updated = await awaitApi(call, "update the comment", "pull-requests: write");
        if (updated) return;
      }

      await createOnce(github, target, body, options);
      known = await find(target.key, options);
    },
  };
}
