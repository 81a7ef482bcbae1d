/**
 * Polls a repository's issue comments and issue events with conditional requests. A 304 response doesn't count against
 * the rate limit: https://docs.github.com/en/rest/using-the-rest-api/best-practices-for-using-the-rest-api
 */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";

export interface FeedCursor {
  /** The ETag of the first page. */
  readonly etag?: string;
  /** The highest ID that an earlier poll has seen. */
  readonly lastId: number;
}

export interface FeedQuery extends FeedCursor {
  /** Older items are left out. Unix milliseconds. */
  readonly since: number;
}

export interface FeedUpdate<Item> {
  /** The recent items, oldest first. Items can repeat between polls, because GitHub may list items out of order. */
  readonly items: readonly Item[];
  readonly cursor: FeedCursor;
}

interface FeedItem {
  readonly id: number;
  readonly created_at: string;
}

interface PageQuery {
  readonly page: number;
  readonly per_page: number;
  readonly headers: Readonly<Record<string, string>>;
}

type ReadPage<Item> = (query: PageQuery) => Promise<{ data: Item[]; headers: { etag?: string } }>;

/** Pages are small, because each edit of a progress comment makes GitHub send the first page again. */
const pageSize = 30;

/** Lists the recent comments on all issues and pull requests, in the shape of GitHub's REST API. */
export async function pollComments(github: GitHub, query: FeedQuery, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const newestFirst = { ...repo, sort: "created", direction: "desc" } as const;
  const call = pollFeed((page) => rest.issues.listCommentsForRepo({ ...newestFirst, ...page }), query);
  return awaitApi(call, "list the repository's comments");
}

/** Lists the recent events of all issues and pull requests, such as added labels, in the shape of GitHub's REST API. */
export async function pollIssueEvents(github: GitHub, query: FeedQuery, options: GitHubCallOptions) {
  const { rest, repo } = await openApi(github, options);
  const call = pollFeed((page) => rest.issues.listEventsForRepo({ ...repo, ...page }), query);
  return awaitApi(call, "list the repository's issue events");
}

/** Reads a list that is sorted newest first, until a page ends with an item that is known or too old. */
async function pollFeed<Item extends FeedItem>(readPage: ReadPage<Item>, query: FeedQuery): Promise<FeedUpdate<Item>> {
  const { etag, lastId, since } = query;
  const isRecent = (item: Item) => Date.parse(item.created_at) >= since;
  const isNew = (item: Item | undefined) => item !== undefined && item.id > lastId && isRecent(item);

  const headers: PageQuery["headers"] = etag === undefined ? {} : { "if-none-match": etag };
  const first = await readPage({ page: 1, per_page: pageSize, headers }).catch(ignoreStatus(304));
  if (first === undefined) return { items: [], cursor: { etag, lastId } };

  const items = [...first.data];
  const lastItemOf = (page: number) => items[page * pageSize - 1]; // undefined if the page isn't full
  for (let page = 1; isNew(lastItemOf(page)); page++) {
    items.push(...(await readPage({ page: page + 1, per_page: pageSize, headers: {} })).data);
  }

  const cursor = { etag: first.headers.etag, lastId: Math.max(lastId, ...first.data.map(({ id }) => id)) };
  return { items: items.filter(isRecent).toReversed(), cursor };
}
