/**
 * Writes to locked conversations, such as old pull requests. Users with write access can comment there, but Apps can't.
 */

import { type GitHub, type GitHubCallOptions, openApi } from "./connect-github.ts";
import { failureStatus } from "./github-error.ts";

const lockReasons = ["off-topic", "too heated", "resolved", "spam"] as const;

/** Runs `write`. If the conversation is locked, unlocks it, retries the write, and locks it again. */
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
    // Drop the abort signal, so that even a canceled run restores the lock.
    await rest.issues.lock({ ...issue, lock_reason: reason, request: {} });
  }
}

/** Checks whether GitHub has refused a write because the conversation is locked. */
export function isLockError(error: unknown): boolean {
  return failureStatus(error) === 403 && /\blocked\b/i.test(String(error));
}
