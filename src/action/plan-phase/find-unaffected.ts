/** Decides whether changed files can affect a cluster, by building the configs and recording which files are read. */

import { isDeepStrictEqual } from "node:util";
import { chooseClusters } from "../../desired/cluster/choose-cluster.ts";
import { type Cluster, unknownLayoutName } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles, Revisions } from "../../desired/cluster/repository-files.ts";
import { editsCommands, mayBuildConfigs } from "../../desired/config/build-scripts.ts";
import { desireStates } from "../../desired/layouts/desire-nodes.ts";
import { clusterAt } from "../../desired/layouts/discover-nodes.ts";
import { listSopsFiles } from "../../desired/layouts/list-sops-files.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { type OtherInputs, readFileChanges } from "../../diff/files/read-file-changes.ts";
import { listPlaceholders } from "../../plan/offline/compare-with-base.ts";
import { findUnevaluated } from "../../plan/offline/find-unevaluated.ts";
import { desireOptions, openOffline } from "../../plan/open-revision.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";

export interface Changes extends Revisions {
  /** The changed files that exist in the base commit. */
  readonly before: readonly string[];
  /** The changed files that exist in the head commit. */
  readonly after: readonly string[];
  /** The text of the default branch's settings, if it has any. */
  readonly settings: string | undefined;
}

/** The action's inputs that choose the clusters. */
interface Choice {
  readonly cluster: string | undefined;
  readonly selectors: readonly string[];
  readonly settingsPath: string;
  /** See `PlanPorts.allowNodes`. */
  readonly allowNodes?: (count: number) => void;
}

/** The paths that the build tried to read or list, whether or not they exist. */
interface AccessedPaths {
  readonly files: Set<string>;
  readonly folders: Set<string>;
  /** A GitHub request failed. The build treats that like an invalid file and stops, so the sets are incomplete. */
  isCutShort: boolean;
}

interface Build {
  readonly clusters: readonly Cluster[];
  /** False if the layout is unknown or something is broken, so that not every input was read. */
  readonly isComplete: boolean;
  /** The variables that placeholders stand for. */
  readonly placeholders?: readonly string[];
  /** The files that `ref+sops://` references point to. Rendering a template doesn't open them. */
  readonly sopsFiles?: readonly string[];
}

export interface Unaffected {
  /** The names of the clusters. Empty if the settings are invalid. */
  readonly names: readonly string[];
  /** The clusters that were built. */
  readonly clusters: readonly Cluster[];
  /** False if no cluster could be built, in which case the changes only appear to be unrelated. */
  readonly isProven: boolean;
}

/**
 * Returns the clusters' names if the changes affect none of the clusters.
 *
 * Only the head is built: if its configs read no changed file, the base's configs read the same content.
 * @returns undefined if the changes need a diff
 */
export async function findUnaffected(
  changes: Changes,
  choice: Choice,
  signal: AbortSignal,
): Promise<Unaffected | undefined> {
  const { before, after, settings } = changes;
  const paths = [...new Set([...before, ...after])];
  if (paths.includes(choice.settingsPath)) return undefined;

  const hasTalosFile = async (inputs: OtherInputs) => {
    const found = await readFileChanges(paths, changes, inputs, { signal });
    return found.changes.length + found.unreadable.length > 0;
  };

  try {
    // Look at the changed files first. Their content often settles the question without another API call.
    if (await hasTalosFile({ used: new Set(), mayMissScript: editsCommands })) return undefined;

    const accessed: AccessedPaths = { files: new Set(), folders: new Set(), isCutShort: false };
    const hasSettings = settings !== undefined;
    const buildConfigs = hasSettings ? buildFromSettings : buildDetected;
    const build: Build | undefined = await buildConfigs(changes, accessed, choice, signal);
    if (build === undefined || accessed.isCutShort) return undefined;

    if (paths.some((path) => affectsBuild(path, changes, accessed))) return undefined;
    if (build.sopsFiles?.some((file) => paths.includes(file))) return undefined;

    // Look at the changed files again, now with the inputs and variables that the build couldn't evaluate.
    const unevaluated = await findUnevaluated(changes, build, signal);
    const variables = [...(build.placeholders ?? []), ...unevaluated.variables];
    if (await hasTalosFile({ ...unevaluated, used: accessed.files, variables })) return undefined;

    const { clusters } = build;
    const names = clusters.map(({ name }) => name);
    if (names.length > 0) return { names, clusters, isProven: true };
    // No cluster was built: either the settings are invalid, or there are none and no layout was detected.
    return { names: hasSettings ? [] : [unknownLayoutName], clusters, isProven: false };
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

/** Checks whether the build read a changed file, or listed a folder that has gained or lost the file. */
function affectsBuild(path: string, { before, after }: Changes, accessed: AccessedPaths): boolean {
  if (accessed.files.has(path)) return true;

  const isAddedOrRemoved = before.includes(path) !== after.includes(path);
  return isAddedOrRemoved && [...accessed.folders].some((folder) => isBelow(folder, path)) && !path.endsWith(".md");
}

/** Checks whether a path is in a folder, at any depth. `""` is the root. */
export function isBelow(folder: string, path: string): boolean {
  return folder === "" || path.startsWith(`${folder}/`);
}

async function buildFromSettings(
  { base, head, settings }: Changes,
  accessed: AccessedPaths,
  choice: Choice,
  signal: AbortSignal,
) {
  const { settingsPath: path, cluster: name, selectors } = choice;
  const watched = recordAccess(head, accessed);
  const files: RepositoryFiles = { ...watched, read: async (file) => (file === path ? settings : watched.read(file)) };

  const parsedSettings = await readSettings(files, { path, signal }).catch(ignoreUserError);
  if (parsedSettings === undefined) return { clusters: [], isComplete: false };
  return buildClusters(chooseClusters(parsedSettings, { name, selectors }), { base, head: watched }, choice, signal);
}

/**
 * Builds the detected clusters, or returns undefined if the changes need a diff.
 * Detection reads nearly every file, so its results are compared instead of its reads.
 */
async function buildDetected(changes: Changes, accessed: AccessedPaths, choice: Choice, signal: AbortSignal) {
  const { base, head } = changes;
  const { settingsPath: path, cluster: name, selectors } = choice;
  const { detectClusters } = await import("../../desired/settings/detect-clusters.ts");
  const { changesTalosRecipe } = await import("../../desired/recipes/changes-talos-recipe.ts");

  for (const file of new Set([...changes.before, ...changes.after])) {
    if (await changesTalosRecipe(file, changes, signal)) return undefined;
    if (await isTalosEnvFile(file, head, signal)) return undefined;
  }

  // A diff would use the branch's own settings.
  if ((await head.read(path, { signal })) !== undefined) return undefined;

  const clusters = await detectClusters(head, signal);
  if (!isDeepStrictEqual(clusters, await detectClusters(base, signal))) return undefined;

  const withNodes = clusters.filter(({ nodes, detected }) => nodes.length > 0 && !detected?.isGuess);
  if (withNodes.length === 0) return { clusters: [], isComplete: false };
  return buildClusters(
    chooseClusters({ path, clusters: withNodes }, { name, selectors }),
    { base, head: recordAccess(head, accessed) },
    choice,
    signal,
  );
}

/** Checks for an env file that may affect Talos. No build reads it, but the shell may fill placeholders from it. */
async function isTalosEnvFile(path: string, files: RepositoryFiles, signal: AbortSignal): Promise<boolean> {
  return /\.env(rc)?$/.test(path) && mayBuildConfigs(path, (await files.read(path, { signal })) ?? "");
}

async function buildClusters(
  clusters: readonly Cluster[],
  { base, head: files }: Revisions,
  choice: Choice,
  signal: AbortSignal,
) {
  let isComplete = true;
  const placeholders: string[] = [];
  const sopsFiles: string[] = [];
  for (const cluster of clusters) {
    // The first read decides which files are prefetched, so it must be in the cluster's folder.
    await files.read(cluster.config.base, { signal }).catch(ignoreUserError);
    choice.allowNodes?.((await clusterAt(cluster, base, { signal })).nodes.length);

    const { nodes, context } = await openOffline(cluster, files, {}, signal);
    const results = await desireStates(cluster, nodes, context, desireOptions({}, nodes.length));
    if (results.some(({ kind }) => kind === "failed")) isComplete = false;
    placeholders.push(...listPlaceholders(results));
    sopsFiles.push(...listSopsFiles(results));
  }
  return { clusters, isComplete, placeholders, sopsFiles } satisfies Build;
}

/** Wraps `files` so that every read and listing is recorded in `accessed`. */
function recordAccess(files: RepositoryFiles, accessed: AccessedPaths): RepositoryFiles {
  const noteFailure = (error: unknown): never => {
    if (error instanceof UserError && error.code === "github_failed") accessed.isCutShort = true;
    throw error;
  };

  return {
    revision: files.revision,
    read(path, options) {
      accessed.files.add(path);
      return files.read(path, options).catch(noteFailure);
    },
    list(directory, options) {
      accessed.folders.add(directory);
      return files.list(directory, options).catch(noteFailure);
    },
  };
}
