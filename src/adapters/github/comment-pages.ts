/**
 * Reads long lists of comments cheaply. Anyone can post thousands of comments, so only one page is in memory at a
 * time, and an unchanged page isn't downloaded or counted against the rate limit again. `readBody` limits a page's size.
 */

import type { RestEndpointMethodTypes } from "@octokit/rest";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { failureStatus, isRefused } from "./github-error.ts";

export type ApiComment = RestEndpointMethodTypes["issues"]["getComment"]["response"]["data"];

export interface ThreadQuery {
  /** The number of the issue or pull request. */
  readonly number: number;
  /** Leaves out the comments that haven't changed since this time (ISO 8601). */
  readonly since?: string;
}

/** What a reader keeps of one list. */
export interface PageCache<Item> {
  select(comments: readonly ApiComment[]): readonly Item[];
  pages: CommentPage<Item>[];
  /** The size of these pages, if it isn't the connection's. */
  pageSize?: number;
}

/** The page size after a failed read. A full page of huge comments may take longer than GitHub or the client allows. */
const smallPageSize = 10;

export interface CommentPage<Item> {
  readonly items: readonly Item[];
  readonly etag: string | undefined;
  readonly isFull: boolean;
}

export interface PageQuery {
  readonly page: number;
  readonly per_page: number;
  readonly headers: Readonly<Record<string, string>>;
}

export type ReadPage<Item> = (query: PageQuery) => Promise<{ data: Item[]; headers: { etag?: string } }>;

/** Lists what the cache selects from the comments on an issue or pull request, oldest first. */
export async function listThreadComments<Item extends { readonly id: number }>(
  github: GitHub,
  { number, since }: ThreadQuery,
  cache: PageCache<Item>,
  options: GitHubCallOptions,
): Promise<readonly Item[]> {
  const { rest, repo, onceFound } = await openApi(github, options);
  const read: ReadPage<ApiComment> = (page) =>
    onceFound(() => rest.issues.listComments({ ...repo, issue_number: number, since, ...page }));

  const list = async () => {
    const items: Item[] = [];
    for await (const page of readCommentPages(github, read, cache)) items.push(...page.items);
    return items.toSorted((a, b) => a.id - b.id);
  };

  const { pageSize } = cache;
  return list().catch((error: unknown) => (cache.pageSize === pageSize ? Promise.reject(error) : list()));
}

/**
 * Yields the pages of a list, from the cache if GitHub reports that they are unchanged.
 * If a page doesn't arrive, it throws, and the cache's next read has small pages.
 */
export async function* readCommentPages<Item>(
  { commentsPerPage = 100 }: GitHub,
  read: ReadPage<ApiComment>,
  cache: PageCache<Item>,
): AsyncIterable<CommentPage<Item> & { readonly index: number; readonly isCached: boolean }> {
  const { select, pages, pageSize = commentsPerPage } = cache;
  for (let index = 0; ; index++) {
    const cached = pages[index];
    const headers: PageQuery["headers"] = cached?.etag ? { "if-none-match": cached.etag } : {};
    const page = await read({ page: index + 1, per_page: pageSize, headers }).then(
      ({ data, headers: { etag } }) => ({ items: select(data), etag, isFull: data.length >= pageSize }),
      (error: unknown) => {
        if (cached !== undefined && failureStatus(error) === 304) return cached;
        if (!isRefused(error) && pageSize > smallPageSize) Object.assign(cache, { pages: [], pageSize: smallPageSize });
        throw error;
      },
    );

    pages[index] = page;
    yield { ...page, index, isCached: page === cached };
    if (!page.isFull) return;
  }
}
