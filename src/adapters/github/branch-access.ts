/** Decides whose pull requests between two of our branches count. In a public repository, anyone can open one. */

import type { Identity } from "../../chatops/permission.ts";
import { listPusherIds } from "./commits.ts";
import type { GitHub, GitHubCallOptions } from "./connect-github.ts";
import { hasRole } from "./people.ts";

export interface BranchAuthor extends Identity {
  /** `Bot` for an App. */
  readonly type: unknown;
}

/**
 * Checks whether an `author_association` proves access to the repository.
 * `MEMBER` doesn't, because a user who has lost access can still belong to the organization.
 */
export function showsAccess(association: unknown): boolean {
  return association === "OWNER" || association === "COLLABORATOR";
}

/** Checks that a person has a role now. An App has no role, so its proof of access is a push to the branch. */
export async function hasBranchAccess(
  github: GitHub,
  author: BranchAuthor,
  branch: string,
  options: GitHubCallOptions,
): Promise<boolean> {
  if (author.type !== "Bot") return hasRole(github, author, options);
  return (await listPusherIds(github, branch, options)).includes(author.id);
}
