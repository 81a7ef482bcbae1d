/**
 * Applies a trigger's `paths` or `paths-ignore` filter.
 * See "Git diff comparisons" in https://docs.github.com/actions/reference/workflow-syntax-for-github-actions
 */
import type { EventPayload } from "../github/event-payloads.ts";
import { changedPaths } from "../github/merges.ts";
import type { Repository } from "../github/state.ts";

interface PathFilters {
  readonly paths?: readonly string[];
  readonly ignored?: readonly string[];
}

/** Checks whether the event changes a file that the filters let through. `sha` is the pushed commit or the head. */
export function passesPaths({ paths, ignored }: PathFilters, event: EventPayload, sha: string, repository: Repository) {
  if (paths === undefined && ignored === undefined) return true;

  const changed = changedPaths(repository.objects, comparedWith(event, sha, repository), sha);
  return changed.some((path) => matches(path, paths ?? ["**"]) && !matches(path, ignored ?? []));
}

/** A push is compared with the branch's previous head. A pull request and a new branch are compared as a whole. */
function comparedWith({ name, payload }: EventPayload, sha: string, repository: Repository): string {
  const { objects, branches, defaultBranch, issues } = repository;
  if (name === "push" && payload["created"] !== true) return String(payload["before"]);

  const base = issues.get(Number(payload["number"]))?.pull?.baseRef ?? defaultBranch;
  const isFirstPush = payload["ref"] === `refs/heads/${base}`;
  const known = new Set(isFirstPush ? [] : objects.history(branches.get(base) ?? ""));
  return objects.history(sha).find((commit) => known.has(commit)) ?? "";
}

const wildcards: Readonly<Record<string, string>> = { "**/": "(.*/)?", "**": ".*", "*": "[^/]*", ".": "\\." };

/** The last matching pattern decides, and a leading `!` excludes. */
function matches(path: string, patterns: readonly string[]): boolean {
  const last = patterns.findLast((pattern) => {
    const source = pattern.replace(/^!/, "").replace(/\*\*\/?|[*.]/g, (token) => wildcards[token] ?? token);
    return new RegExp(`^${source}$`).test(path);
  });
  return last?.startsWith("!") === false;
}
