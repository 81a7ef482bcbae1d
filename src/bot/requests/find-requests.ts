import { readHeadsSince } from "../../adapters/github/commits.ts";
import { listRequests } from "../../adapters/github/request-store.ts";
import type { Thread } from "../../adapters/github/thread.ts";
import type { BotRequest, RequestOrigin } from "../../chatops/request-record.ts";
import type { BotRepository } from "../github/repository.ts";

/** Builds the key that all requests from one comment or label share. */
export function eventKey(origin: RequestOrigin): string {
  return origin.kind === "comment" ? String(origin.commentId) : `label ${origin.eventId}`;
}

/** Returns the comment that a request came from, or undefined for a label. */
export function commentOf(origin: RequestOrigin): { readonly commentId: number; readonly number: number } | undefined {
  return origin.kind === "comment" ? origin : undefined;
}

/** Selects the requests with this `eventKey`. */
export function ofEvent(requests: readonly BotRequest[], key: string): readonly BotRequest[] {
  return requests.filter(({ record }) => eventKey(record.origin) === key);
}

/**
 * Lists the App's requests on these commits, oldest first.
 *
 * @param known requests that were just read or written. They are listed even if GitHub doesn't list them in time.
 */
export async function findRequests(
  repo: BotRepository,
  shas: readonly string[],
  known: readonly BotRequest[] = [],
): Promise<readonly BotRequest[]> {
  const { github, appId } = repo;
  const list = (sha: string) =>
    listRequests(github, { sha, appId, known: known.filter((one) => one.sha === sha) }, repo);
  const listed = (await Promise.all([...new Set(shas)].map(list))).flat();

  const unlisted = known.filter(({ id }) => !listed.some((request) => request.id === id));
  return [...listed, ...unlisted].toSorted((a, b) => a.id - b.id);
}

/**
 * Lists the heads that a pull request's branch has had, if it was pushed since the given time.
 *
 * A request stays on the commit where it was created, so after a push the earlier heads have to be searched too.
 */
export async function pushedHeads(repo: BotRepository, pull: Thread, since: string): Promise<readonly string[]> {
  // The App can't read the activity of a fork.
  return pull.fork ? [] : readHeadsSince(repo.github, { branch: pull.headRef, since }, repo);
}
