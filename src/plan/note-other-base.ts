import type { Note } from "../shared/errors.ts";

/** Warns that a pull request isn't for the default branch. Its changed files are then only a part of what its commit has. */
export function noteOtherBase(branch: string | undefined, mode: "live" | "offline" = "live") {
  if (branch === undefined) return [];

  const message = `This pull request is based on the branch ${branch}, not on the default branch`;
  const hint: string =
    mode === "live"
      ? "The plan includes that branch's changes, which the pull request's files don't show."
      : "This diff doesn't show that branch's changes.";
  return [{ code: "other_base", severity: "warning", message, hint } as const satisfies Note];
}
