import { UserError } from "../../shared/errors.ts";
import { once } from "../../shared/memoize.ts";
import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { awaitApi, ignoreStatus } from "./github-error.ts";
import { type Quota, quotasOf } from "./track-quotas.ts";

/** The share of the rate limit at which a poll of comments stops early. It is low, because of `abort`. */
export const reservedFromComments = 0.1;

/**
 * Checks that more than a reserved share of the hourly rate limits remains. Untrusted users must never use that share.
 *
 * The endpoint is free, but can report a full quota while the headers of counted calls show the real one. So both must
 * agree, and a client without recent headers spends one call. An Enterprise Server without rate limits returns 404.
 * @see https://docs.github.com/rest/using-the-rest-api/rate-limits-for-the-rest-api#checking-the-status-of-your-rate-limit
 */
export async function hasCallsToSpare(
  github: GitHub,
  options: GitHubCallOptions,
  reservedShare = 0.5,
): Promise<boolean> {
  const { rest, repo, request } = await openApi(github, options);
  const response = await awaitApi(rest.rateLimit.get({ request }).catch(ignoreStatus(404)), "read the rate limit");
  if (response === undefined) return true;

  const isAboveReserve = (quota?: Quota) => quota === undefined || quota.remaining > quota.limit * reservedShare;
  const { core, graphql } = response.data.resources ?? {};
  if (![core, graphql].every(isAboveReserve)) return false;

  const quotas = quotasOf(await github.octokit());
  const fromHeaders = (resource: string) => {
    const quota = quotas.get(resource);
    return quota && quota.reset * 1000 > Date.now() ? quota : undefined;
  };
  if (fromHeaders("core") === undefined) await awaitApi(rest.repos.get(repo), "read the rate limit");
  return ["core", "graphql"].map(fromHeaders).every(isAboveReserve);
}

/** Builds the error for an unknown user's request while there are no calls to spare. */
export function callsReserved(): UserError {
  const reason = "half of the hourly API rate limit is used up, and the rest is reserved for known collaborators";
  return new UserError(`Not run: ${reason}`, { code: "github_failed" });
}

/** How many single files and folders a connection reads between two checks of the rate limit. */
const readsPerCheck = 50;
const singleReads = new WeakMap<GitHub, { group: Promise<unknown>[]; mayStart: Promise<void> }>();

/**
 * Makes a call that reads a single file or folder. A fork's files can require any number of such calls, so each group
 * after the first waits for the previous group, and only starts if there are calls to spare.
 *
 * @throws UserError `github_failed`
 */
export function limitSingleRead<T>(github: GitHub, read: () => Promise<T>, options: GitHubCallOptions): Promise<T> {
  const reads = once(singleReads, github, () => ({ group: [], mayStart: Promise.resolve() }));
  if (reads.group.length === readsPerCheck) {
    reads.mayStart = Promise.allSettled(reads.group.splice(0)).then(async () => {
      if (await hasCallsToSpare(github, options)) return;
      throw new UserError("Cannot read more files: half of the hourly API rate limit is used up", {
        code: "github_failed",
        hint: "Try again in an hour. Binary files and very large folders each take a call of their own.",
      });
    });
  }

  const result = reads.mayStart.then(read);
  reads.group.push(result);
  return result;
}
