/** Protects the API rate limit. In a public repository, anyone can start runs, which all share 1,000 calls an hour. */

import { listPusherIds } from "../adapters/github/commits.ts";
import { callsReserved, hasCallsToSpare } from "../adapters/github/rate-limit.ts";
import { isAssociated } from "../shared/own-issue.ts";
import { type Fields, field, fieldsOf } from "../shared/untrusted-json.ts";
import type { JobRepository } from "./job/repository.ts";
import { isBot } from "./payload.ts";

/**
 * Checks whether an event's author may be a stranger: a user without access, as far as the payload shows.
 * That includes every App, because an App can open pull requests in a public repository where it isn't installed.
 */
export function mayBeStranger(payload: Fields): boolean {
  const { repository, comment, pull_request: pull } = payload;
  const { private: isPrivate, owner } = fieldsOf(repository);
  const isOwner = field(authorOf(payload), "id") === field(owner, "id");
  return isPrivate !== true && !isOwner && !isAssociated(field(comment ?? pull, "author_association"));
}

/** Returns who opened the event's pull request, or else who caused the event. */
function authorOf({ pull_request: pull, workflow_run: run, sender }: Fields): unknown {
  return field(pull, "user") ?? field(run, "actor") ?? sender;
}

/**
 * Checks whether an event's author has pushed to one of our branches. For an App, which has no role, that is the only
 * proof of access.
 *
 * @throws UserError `github_failed` if there are no calls to spare, and nothing suggests that the author has pushed
 */
export async function hasPushed(payload: Fields, branch: string, repository: JobRepository): Promise<boolean> {
  if (!mayUseReserve(payload)) await requireCallsToSpare(repository);

  const pushers = await listPusherIds(repository.github, branch, repository);
  return pushers.some((id) => id === field(authorOf(payload), "id"));
}

/** The hosted update bots. A stranger can't use their logins, or make them open a pull request between our branches. */
const updateBots: readonly unknown[] = ["renovate[bot]", "dependabot[bot]"];

/** Checks for an App that has probably pushed the branch, by signs that a stranger can't fake. */
function mayUseReserve(payload: Fields): boolean {
  const author = authorOf(payload);
  const login = field(author, "login");
  const commitAuthor = ["workflow_run", "head_commit", "author", "name"].reduce(field, payload);
  const isOwnPush = payload["action"] === "synchronize" && field(payload["sender"], "login") === login;
  return isBot(author) && (isOwnPush || updateBots.includes(login) || login === commitAuthor);
}

/**
 * Decides whether a pull request gets a diff.
 *
 * Anyone can open a pull request between two of our branches, and its check would replace the result for our commit. A
 * fork's run can't post a check.
 * @throws UserError `github_failed` if there are no calls to spare
 */
export async function admitsPullRequest(
  payload: Fields,
  { fork }: { readonly fork: boolean },
  repository: JobRepository,
): Promise<boolean> {
  if (!mayBeStranger(payload)) return true;
  if (!fork) return hasPushed(payload, String(["pull_request", "head", "ref"].reduce(field, payload)), repository);

  await requireCallsToSpare(repository);
  return true;
}

/** Throws UserError `github_failed` if the rest of the API rate limit is reserved for collaborators. */
export async function requireCallsToSpare({ github, signal }: JobRepository): Promise<void> {
  if (await hasCallsToSpare(github, { signal })) return;
  throw callsReserved("Re-run the job in an hour. If you belong to the organization, make your membership public.");
}
