import type { Note } from "../shared/errors.ts";

/**
 * Warns that a pull request targets another branch, so its changed files show only part of the changes.
 * @param branch the base branch, or undefined if it is the default branch
 */
export function noteOtherBase(branch: string | undefined, mode: "live" | "offline" = "live") {
  if (branch === undefined) return [];

  const message = `This pull request is based on the branch ${branch}, not on the default branch`;
  const hint: string =
    mode === "live"
      ? "The plan includes that branch's changes, which the pull request's files don't show."
      : "This diff doesn't show that branch's changes.";
  return [{ code: "other_base", severity: "warning", message, hint } as const satisfies Note];
}
