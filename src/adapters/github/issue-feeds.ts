/**
 * Polls a repository's issue comments and issue events with conditional requests. A 304 response doesn't count against
 * the rate limit: https://docs.github.com/en/rest/using-the-rest-api/best-practices-for-using-the-rest-api
 */

import type { RestEndpointMethodTypes } from "@octokit/rest";
import type { ApiComment, PageQuery, ReadPage } from "./comment-pages.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { hasCallsToSpare, reservedFromComments } from "./rate-limit.ts";

export interface FeedCursor {
  /** The ETag of the first page. */
  readonly etag?: string;
  /** The highest ID that an earlier poll has seen. */
  readonly lastId: number;
}

export interface FeedQuery<Item, Kept> extends FeedCursor {
  /** Older items are left out. Unix milliseconds. */
  readonly since: number;
  /** Returns what to keep of an item, so that only one page is in memory at a time. */
  select(item: Item): readonly Kept[];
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

/**
 * The size of the bot's pages. The bot reads several lists at once, and has only 512 MB of memory. Also, each
 * edit of a progress comment makes GitHub send the first page again.
 */
export const botPageSize = 10;
/** How many pages are read between two checks of the rate limit. */
const pagesPerCheck = 3;

export type IssueEvent = RestEndpointMethodTypes["issues"]["getEvent"]["response"]["data"];

/** Lists the recent comments on all issues and pull requests. */
export async function pollComments<Kept>(
  github: GitHub,
  query: FeedQuery<ApiComment, Kept>,
  options: GitHubCallOptions,
) {
  const { rest, repo } = await openApi(github, options);
  const newestFirst = { ...repo, sort: "created", direction: "desc" } as const;
  const mayReadMore = () => hasCallsToSpare(github, options, reservedFromComments);
  const call = pollFeed((page) => rest.issues.listCommentsForRepo({ ...newestFirst, ...page }), query, mayReadMore);
  return awaitApi(call, "list the repository's comments");
}

/** Lists the recent events of all issues and pull requests, such as added labels. */
export async function pollIssueEvents<Kept>(
  github: GitHub,
  query: FeedQuery<IssueEvent, Kept>,
  options: GitHubCallOptions,
) {
  const { rest, repo } = await openApi(github, options);
  const mayReadMore = () => hasCallsToSpare(github, options);
  const call = pollFeed((page) => rest.issues.listEventsForRepo({ ...repo, ...page }), query, mayReadMore);
  return awaitApi(call, "list the repository's issue events");
}

/** Reads a list that is sorted newest first, until a page ends with an item that is known or too old. */
async function pollFeed<Item extends FeedItem, Kept>(
  readPage: ReadPage<Item>,
  { etag, lastId, since, select }: FeedQuery<Item, Kept>,
  mayReadMore: () => Promise<boolean>,
): Promise<FeedUpdate<Kept>> {
  const isRecent = (item: Item) => Date.parse(item.created_at) >= since;
  const items: Kept[] = [];
  let cursor: FeedCursor = { etag, lastId };

  for (let page = 1; ; page++) {
    const headers: PageQuery["headers"] = page === 1 && etag !== undefined ? { "if-none-match": etag } : {};
    const response = await readPage({ page, per_page: botPageSize, headers }).catch(ignoreStatus(304));
    if (response === undefined) break;

    const { data } = response;
    if (page === 1) cursor = { etag: response.headers.etag, lastId: Math.max(lastId, ...data.map(({ id }) => id)) };
    items.push(...data.filter(isRecent).flatMap(select));

    const last = data[botPageSize - 1]; // undefined if the page isn't full
    if (last === undefined || last.id <= lastId || !isRecent(last)) break;
    if (page % pagesPerCheck === 0 && !(await mayReadMore())) {
      // Keep the old ID, so that the poll after the next change can read the rest.
      cursor = { ...cursor, lastId };
      break;
    }
  }
  return { items: items.toReversed(), cursor };
}
