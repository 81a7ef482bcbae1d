/** Finds out what a branch changes in the settings. The result is unreviewed, so only offline diffs may use it. */

import { isDeepStrictEqual } from "node:util";
import { isAboutFiles, type UserError } from "../../shared/errors.ts";
import type { Cluster, Settings } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { readSettings } from "./read-settings.ts";

export type SettingsChange =
  | { readonly kind: "deleted" }
  | { readonly kind: "invalid"; readonly error: UserError }
  | { readonly kind: "edited"; readonly base: Settings; readonly head: Settings };

interface Sides {
  readonly head: RepositoryFiles;
  readonly defaultBranch: RepositoryFiles;
  /** Only called if the other two have different settings. */
  openBase(): Promise<RepositoryFiles>;
}

/**
 * Reads the settings of a branch and its base, or returns undefined if a merge wouldn't change the settings.
 *
 * The default branch's settings stand in for those of a base that has no valid ones.
 */
export async function readSettingsChange(
  { head, defaultBranch, openBase }: Sides,
  options: { readonly path: string; readonly signal: AbortSignal },
): Promise<SettingsChange | undefined> {
  const textIn = (files: RepositoryFiles) => files.read(options.path, options);
  const text = await textIn(head);
  if (text === (await textIn(defaultBranch))) return undefined;

  const base = await openBase();
  if (text === (await textIn(base))) return undefined;
  if (text === undefined) return { kind: "deleted" };

  const [before, after] = await Promise.all([tryReadSettings(base, options), tryReadSettings(head, options)]);
  if (after instanceof Error) return { kind: "invalid", error: after };
  const usableBase = before instanceof Error ? await readSettings(defaultBranch, options) : before;
  return { kind: "edited", base: usableBase, head: after };
}

/** Reads the settings, and returns the error if they are missing or invalid. */
export function tryReadSettings(...call: Parameters<typeof readSettings>): Promise<Settings | UserError> {
  return readSettings(...call).catch((error: unknown) => {
    if (isAboutFiles(error)) return error;
    throw error;
  });
}

/** Returns a cluster in the base and in the head, if the change affects how its configs are rendered. */
export function findChangedSources(change: SettingsChange | undefined, name: string) {
  if (change?.kind !== "edited") return undefined;

  const [base, head] = [change.base, change.head].map((settings) => clusterNamed(name, settings));
  return base && head && !hasSameSources(base, head) ? { base, head } : undefined;
}

/** Finds a cluster in the settings. */
export function clusterNamed(name: string, { clusters }: Settings): Cluster | undefined {
  return clusters.find((cluster) => cluster.name === name);
}

/** Checks whether two versions of a cluster's settings render the same configs from the same files. */
export function hasSameSources(one: Cluster, other: Cluster): boolean {
  const sourcesOf = ({ config, talosVersion, findsNodes, nodes }: Cluster) => {
    // Discovered nodes come from the files.
    const listed = findsNodes ? undefined : nodes.map(({ rebootMode: _, ...node }) => node);
    return { config, talosVersion, listed };
  };
  return isDeepStrictEqual(sourcesOf(one), sourcesOf(other));
}
