import { once } from "../../shared/memoize.ts";
import { untilAborted } from "../../shared/until-aborted.ts";
import { fieldsOf } from "../../shared/untrusted-json.ts";
import { type ApiComment, listThreadComments, type PageCache, type ThreadQuery } from "./comment-pages.ts";
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { awaitApi, isUnavailable } from "./github-error.ts";

export interface OwnComment {
  readonly id: number;
  readonly body: string;
  readonly url: string;
  /** The position within a text that is split over several comments, starting at 1. */
  readonly part: number;
}

/**
 * Returns the hidden marker that identifies our comment: `<!-- talos-chatops plan%20main 1 -->` for part 1 of the key
 * `plan main`. A marker only counts on the first line, from our own account.
 */
export function commentMarker(key: string, part: number): string {
  return `${markerStart(key)}${part} -->`;
}

/** Lists our comments with this key, oldest first. */
export async function listOwnComments(github: GitHub, { key, ...thread }: CommentTarget, options: GitHubCallOptions) {
  return (await listComments(github, thread, options)).flatMap((comment): OwnComment[] => {
    const part = markedPart(comment.body, key);
    return part === undefined ? [] : [{ ...comment, part }];
  });
}

type PostedComment = Omit<OwnComment, "part">;

/** The pages that each connection has read, by thread. A job lists the same thread many times. */
const pageCache = new WeakMap<GitHub, Map<string, PageCache<PostedComment>>>();

/** Lists all our comments on an issue or pull request, oldest first. */
export async function listComments(github: GitHub, thread: ThreadQuery, options: GitHubCallOptions) {
  const identity = await readIdentity(github, options);
  const select = (comments: readonly ApiComment[]): readonly PostedComment[] =>
    comments.flatMap(({ id, body = "", html_url: url, user }) => (isAuthor(identity, user) ? [{ id, body, url }] : []));

  const threads = once(pageCache, github, () => new Map<string, PageCache<PostedComment>>());
  const cache = once(threads, `${thread.number} ${thread.since} ${identity.login}`, () => ({ select, pages: [] }));
  const call = listThreadComments(github, thread, cache, options);
  return awaitApi(call, "read the comments", "pull-requests: write");
}

/** Returns the key in a comment's marker. Anyone can write a marker, so the key doesn't prove authorship. */
export function markedKey(body: string): string | undefined {
  return /^<!-- talos-chatops ((?:[\w.-]|%20)+) \d+ -->/.exec(body)?.[1]?.replaceAll("%20", " ");
}

function markerStart(key: string): string {
  // Percent-encoding leaves no ">" that could end the HTML comment.
  return `<!-- talos-chatops ${encodeURIComponent(key)} `;
}

/** Returns the part number in a comment's marker, or undefined if the comment has no marker with this key. */
export function markedPart(body: string, key: string): number | undefined {
  const start = markerStart(key);
  if (!body.startsWith(start)) return undefined;
  const part = /^([1-9]\d{0,3}) -->/.exec(body.slice(start.length))?.[1];
  return part === undefined ? undefined : Number(part);
}

export interface CommentIdentity {
  readonly login: string;
  readonly id?: number;
}

// The account behind a workflow's own token. A person's login can't contain brackets.
export const actionsLogin = "github-actions[bot]";

const identityCache = new WeakMap<GitHub, Promise<CommentIdentity>>();

/** Reads and caches the account that the token belongs to. Falls back to `github-actions[bot]`. */
export function readIdentity(github: GitHub, { signal }: GitHubCallOptions): Promise<CommentIdentity> {
  // All callers share the request, so one caller's timeout must not abort it.
  const read = () => once(identityCache, github, () => queryViewer(github));
  return signal === undefined ? read() : untilAborted(read, signal);
}

/**
 * Asks GraphQL for the token's account, because REST can't identify an installation token.
 * At worst, a wrong fallback causes a duplicate comment.
 */
async function queryViewer(github: GitHub): Promise<CommentIdentity> {
  const { graphql } = await github.octokit();
  const call = graphql("{ viewer { login databaseId } }", { request: { retries: 1 } });
  const answer = await call.catch((error: unknown) => {
    // After an outage, ask again next time instead of caching the fallback.
    if (isUnavailable(error)) identityCache.delete(github);
  });
  return parseViewer(answer) ?? { login: actionsLogin };
}

/** Tells whether the author has the identity's ID or login. */
export function isAuthor(
  identity: CommentIdentity,
  author: { readonly login: string; readonly id: number } | null,
): boolean {
  if (author === null) return false;
  return identity.id === author.id || identity.login === author.login;
}

function parseViewer(answer: unknown): CommentIdentity | undefined {
  const { login, databaseId } = fieldsOf(fieldsOf(answer)["viewer"]);
  if (typeof login !== "string") return undefined;
  return { login, id: typeof databaseId === "number" ? databaseId : undefined };
}

export interface CommentTarget extends ThreadQuery {
  /** Identifies one of our comments in that conversation, such as `plan main`. */
  readonly key: string;
}
