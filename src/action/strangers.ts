/**
 * Decides whether a run does any work for a user who may be a stranger.
 *
 * In a public repository, anyone can start runs. They all share 1,000 API calls an hour, and GitHub shows their jobs on
 * our commits, where a failed job blocks automerge. A run that can't look its author up therefore ends successfully.
 */

import { hasBranchAccess, showsAccess } from "../adapters/github/branch-access.ts";
import { isOwnCommit } from "../adapters/github/commits.ts";
import { callsReserved, hasCallsToSpare } from "../adapters/github/rate-limit.ts";
import { UserError } from "../shared/errors.ts";
import { isAssociated } from "../shared/own-issue.ts";
import { type Fields, field, fieldsOf } from "../shared/untrusted-json.ts";
import type { Job } from "./job/open-job.ts";
import type { JobRepository, PullRequestCommits } from "./job/repository.ts";
import { isBot } from "./payload.ts";

/**
 * Checks whether an event's author may be a stranger: a user without access, as far as the payload shows.
 * That includes every App, because an App can open pull requests in a public repository where it isn't installed.
 */
export function mayBeStranger(payload: Fields): boolean {
  const { repository, comment, pull_request: pull } = payload;
  const { private: isPrivate, owner } = fieldsOf(repository);
  const isOwner = field(authorOf(payload), "id") === field(owner, "id");
  // A comment needs less proof than a pull request, because each of its commands is authorized later.
  const isKnown = isAssociated(field(comment, "author_association")) || showsAccess(field(pull, "author_association"));
  return isPrivate !== true && !isOwner && !isKnown;
}

/** Returns who opened the event's pull request, or else who caused the event. */
function authorOf({ pull_request: pull, workflow_run: run, sender }: Fields): Fields {
  return fieldsOf(field(pull, "user") ?? field(run, "actor") ?? sender);
}

/**
 * Decides whether a pull request gets a diff in its own run.
 *
 * Anyone can open a pull request between two of our branches, and its check would replace the result for our commit. A
 * fork's run can't post a check, but its job can fail, so a stranger's fork gets no diff of our own commits.
 * @throws UserError `github_failed`, but only for an event that a stranger can't cause
 */
export async function admitsPullRequest(
  payload: Fields,
  { fork, headSha: sha }: Pick<PullRequestCommits, "fork" | "headSha">,
  job: Job,
): Promise<boolean> {
  if (!mayBeStranger(payload)) return true;

  const { repository } = job;
  if (fork) {
    const defaultBranch = String(field(payload["repository"], "default_branch"));
    return screenAuthor(
      payload,
      job,
      async () => !(await isOwnCommit(repository.github, { sha, defaultBranch }, repository)),
    );
  }

  // After a rebase, this may be the only run for the commit, so it must not end without a check or a failure.
  const author = authorOf(payload);
  const isOwnPush = payload["action"] === "synchronize" && field(payload["sender"], "id") === author["id"];
  if (isUpdateBot(author) || (isOwnPush && isBot(author))) return true;

  const branch = String(["pull_request", "head", "ref"].reduce(field, payload));
  const lookUp = () => authorHasBranchAccess(payload, branch, repository);
  return isOwnPush ? lookUp() : screenAuthor(payload, job, lookUp);
}

/** Checks whether the event's author may have diffs of one of our branches. */
export function authorHasBranchAccess(payload: Fields, branch: string, { github, signal }: JobRepository) {
  const { login, id, type } = authorOf(payload);
  return hasBranchAccess(github, { login: String(login), id: Number(id), type }, branch, { signal });
}

/** Returns the result of a lookup about a possible stranger. Without calls to spare or an answer, that is false. */
export async function screenAuthor(
  payload: Fields,
  { publisher, repository: { github, signal } }: Job,
  lookUp: () => Promise<boolean>,
): Promise<boolean> {
  try {
    if (!mayUseReserve(payload) && !(await hasCallsToSpare(github, { signal }))) throw callsReserved();
    return await lookUp();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    publisher.log.info(`The author's access is unknown. ${error.message}`);
    return false;
  }
}

/** Checks whether the author probably has access, by signs that a stranger can't fake. */
function mayUseReserve(payload: Fields): boolean {
  const author = authorOf(payload);
  const commitAuthor = ["workflow_run", "head_commit", "author", "name"].reduce(field, payload);
  const isMember = isAssociated(field(payload["pull_request"], "author_association"));
  return isMember || isUpdateBot(author) || (isBot(author) && author["login"] === commitAuthor);
}

/** A stranger can't use the hosted update bots' logins, or make them open a pull request between our branches. */
const isUpdateBot = ({ login }: Fields) => login === "renovate[bot]" || login === "dependabot[bot]";
