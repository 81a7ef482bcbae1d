import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { layerPath, listPatches } from "../cluster/node-sources.ts";
import { valueFiles } from "../config/node-variables.ts";

interface Workflow {
  readonly pathFilters: readonly (readonly string[])[];
}

/** Warns about files in the settings that aren't covered by the `paths` filters of our workflows. */
export function noteUnwatchedFiles(workflows: readonly Workflow[], clusters: readonly Cluster[]): readonly Note[] {
  const filters = workflows.flatMap(({ pathFilters }) => pathFilters);
  const files = new Set(clusters.flatMap(listNamedFiles));
  const unwatched = [...files].filter((file) => !filters.every((filter) => matchesFilter(file, filter)));
  if (unwatched.length === 0) return [];

  const message = `The workflows' paths don't cover ${shortList(unwatched, 3)}, so changes there don't trigger a diff or a sync`;
  const hint = "Push the settings to the default branch, and run `talos-chatops setup`.";
  return [{ code: "paths_outdated", severity: "warning", message, hint }];
}

/** Lists the files in a cluster's settings. `{node}` and `{role}` are filled in for the first node only. */
function listNamedFiles(cluster: Cluster): readonly string[] {
  const { base, schematic, versions, roleNames } = cluster.config;
  const { name = "", fileName = name, role = "controlplane" } = cluster.nodes[0] ?? {};
  const patches = listPatches(cluster).flatMap(({ path, optional }) => (optional ? [] : path));

  const paths = [base, ...patches, schematic, versions?.kubernetes?.file, ...valueFiles(cluster.config)];
  return paths.flatMap((path) => (path === undefined ? [] : layerPath(path, { name: fileName, role }, roleNames)));
}

/**
 * Matches a file against a workflow's `paths` filter, in which the last matching pattern decides.
 * See https://docs.github.com/actions/reference/workflow-syntax-for-github-actions
 */
function matchesFilter(file: string, patterns: readonly string[]): boolean {
  const last = patterns.findLast((pattern) => toRegExp(pattern.replace(/^!/, "")).test(file));
  return last !== undefined && !last.startsWith("!");
}

const wildcards: Readonly<Record<string, string>> = { "**/": "(.*/)?", "**": ".*", "*": "[^/]*" };

/** Compiles a filter pattern. Unlike in a shell, `**.yaml` crosses folders, and `?` and `+` are quantifiers. */
function toRegExp(pattern: string): RegExp {
  // A token is a wildcard, a letter or class with an optional quantifier (`[0-9]+`), or any other character.
  const tokens = /\*\*\/?|\*|(?:\w|\[(?:a-z|A-Z|0-9|\w)+\])[?+]?|./g;
  const translate = (token: string) => wildcards[token] ?? token.replace(/^\W$/, RegExp.escape);
  return new RegExp(`^${pattern.replace(tokens, translate)}$`);
}
