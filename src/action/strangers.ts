/** Protects the API rate limit. In a public repository, anyone can start runs, which all share 1,000 calls an hour. */

import { callsReserved, hasCallsToSpare } from "../adapters/github/rate-limit.ts";
import { isAssociated } from "../shared/own-issue.ts";
import { type Fields, fieldsOf } from "../shared/untrusted-json.ts";
import type { JobRepository } from "./job/repository.ts";
import { isBot } from "./payload.ts";

/**
 * Checks whether the sender may be a stranger: a user without access, as far as the payload shows.
 *
 * An App has no role, but it can only push or open a pull request where it is installed.
 */
export function mayBeStranger({ repository, sender, comment, pull_request: pull }: Fields): boolean {
  const { private: isPrivate, owner } = fieldsOf(repository);
  const isOwner = fieldsOf(sender)["id"] === fieldsOf(owner)["id"];
  const association = fieldsOf(comment ?? pull)["author_association"];
  return isPrivate !== true && !isOwner && !isBot(sender) && !isAssociated(association);
}

/** Throws UserError `github_failed` if the rest of the API rate limit is reserved for collaborators. */
export async function requireCallsToSpare({ github, signal }: JobRepository): Promise<void> {
  if (await hasCallsToSpare(github, { signal })) return;
  throw callsReserved("Re-run the job in an hour. If you belong to the organization, make your membership public.");
}
