/** Names the checks and comments of diffs. Without a cluster, they are about the whole repository. */

export const planCheckName = (cluster?: string): string => (cluster ? `talos plan / ${cluster}` : "talos plan");

export const driftCheckName = (cluster?: string): string => (cluster ? `talos drift / ${cluster}` : "talos drift");

/** Returns the hidden key by which later runs find a pull request's plan comment. */
export const planCommentKey = (cluster?: string): string => (cluster ? `plan ${cluster}` : "plan");

/** Checks whether `planCommentKey` returns this key for some cluster, or without one. */
export const isPlanCommentKey = (key: string): boolean => key === "plan" || key.startsWith("plan ");
