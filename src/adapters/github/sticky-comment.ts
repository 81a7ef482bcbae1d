/** Maintains sticky comments, which are found by a hidden key and edited in place. Long texts have several parts. */

import { once } from "../../shared/memoize.ts";
import { awaitVisible } from "./await-visible.ts";
import type { ReadComment } from "./comments.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { despiteLock } from "./despite-lock.ts";
import { awaitApi, ignoreStatus, isRefused } from "./github-error.ts";
import { type CommentTarget, commentMarker, listOwnComments, markedPart, type OwnComment } from "./own-comments.ts";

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
    await awaitApi(update(github, { ...comment, id }, body, options), "post the comment", "pull-requests: write");
  }
  for (const posted of surplus) await remove(github, posted, options);

  return {
    url: kept[0]?.posted?.url ?? "",
    id: kept[0]?.posted?.id,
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
    await awaitApi(update(github, { ...target, id }, retired, options), "update the comment", "issues: write");
  }
  return comments.length > 0;
}

const withoutMarkerLine = (body: string): string => body.replace(/^.*\r?\n/, "");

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
  await awaitApi(update(github, comment, `${marker}\n${edit(lines.join("\n"))}`, options), "update the comment");
}

/** Posts a comment. If the response is lost, checks whether the comment exists before retrying. */
async function createOnce(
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
async function listIncluding(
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

/** Edits a comment. The first attempt has no automatic retries, so that we notice if its outcome is unknown. */
async function update(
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

async function remove(github: GitHub, { id }: OwnComment, options: GitHubCallOptions): Promise<void> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const call = onceFound(() => rest.issues.deleteComment({ ...repo, comment_id: id })).catch(ignoreStatus(404));
  await awaitApi(call, "remove a comment part", "pull-requests: write");
}

/** Tells whether two comments have the same text. GitHub may change line endings and surrounding white space. */
export function sameText(first: string, second: string): boolean {
  const plain = (text: string) => text.replaceAll("\r\n", "\n").trim();
  return plain(first) === plain(second);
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
  for (const comment of [old, ...others].filter(({ id }) => id !== created.id)) await remove(github, comment, options);
  return created;
}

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
      if (current && (await updateIfExists(github, { ...target, id: current.id }, body, options))) return;

      // There is no comment, or it was deleted. The lookup may have been stale, so look again after posting.
      const created = await createOnce(github, target, body, options);
      const listed = await listIncluding(github, target, [created], options);
      const oldest = listed.find(({ part }) => part === 1) ?? created;
      current = oldest;
      if (oldest.id !== created.id) {
        await updateIfExists(github, { ...target, id: oldest.id }, bodyFor(oldest), options);
        await remove(github, created, options);
      }
    },
  };
}

const mayGetLateEdit = (github: GitHub, { id }: OwnComment) => unconfirmedEdits.get(github)?.has(id);

/** Edits a comment. Returns false if it was deleted. */
async function updateIfExists(
  github: GitHub,
  comment: Record<"number" | "id", number>,
  body: string,
  options: GitHubCallOptions,
): Promise<boolean> {
  const call = update(github, comment, body, options).catch(ignoreStatus(404));
  return (await awaitApi(call, "update the comment", "pull-requests: write")) !== undefined;
}
