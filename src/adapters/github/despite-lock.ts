/** Bots lock old pull requests, and owners lock issues against spam. People with write access can still comment there, but Apps can't. */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { failureStatus } from "./github-error.ts";

const lockReasons = ["off-topic", "too heated", "resolved", "spam"] as const;

/** Writes to an issue or pull request. If its lock is in the way, it lifts that for the one call, and then restores it. */
export async function despiteLock<Result>(
  github: GitHub,
  number: number,
  write: () => Promise<Result>,
  options: GitHubCallOptions,
): Promise<Result> {
  try {
    return await write();
  } catch (error) {
    if (!isLockError(error)) throw error;
  }

  const { rest, repo } = await openApi(github, options);
  const issue = { ...repo, issue_number: number };
  const { data } = await rest.issues.get(issue);
  const reason = lockReasons.find((known) => known === data.active_lock_reason);
  await rest.issues.unlock(issue);
  try {
    return await write();
  } finally {
    // Not even a cancelled run may leave it unlocked.
    await rest.issues.lock({ ...issue, lock_reason: reason, request: {} });
  }
}

/** Checks whether GitHub has refused a write because the conversation is locked. */
export function isLockError(error: unknown): boolean {
  return failureStatus(error) === 403 && /\blocked\b/i.test(String(error));
}
