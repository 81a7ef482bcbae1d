/** Decides whether changed files can matter to a cluster. It builds the configs and watches what they read. */
import { isDeepStrictEqual } from "node:util";
import { chooseClusters } from "../../cluster/choose-cluster.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import { clusterAt } from "../../cluster/discover-nodes.ts";
import { readSettings } from "../../cluster/read-settings.ts";
import type { RepositoryFiles, Revisions } from "../../cluster/repository-files.ts";
import { desireNodes } from "../../config/desire-nodes.ts";
import {
  changesVariable,
  isTalosFile,
  mayBeTalosFile,
  mayBuildConfigs,
  maySetVariables,
} from "../../config/talos-files.ts";
import { listPlaceholders } from "../../plan/offline/compare-with-base.ts";
import { desireOptions, openOffline } from "../../plan/open-revision.ts";
import { budgetForNodes } from "../../shared/diff-budget.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";

export interface Changes extends Revisions {
  /** The changed files that the base has. */
  readonly before: readonly string[];
  /** The changed files that the head has. */
  readonly after: readonly string[];
  /** The text of the default branch's settings, if it has any. */
  readonly settings: string | undefined;
}

/** The action's inputs that choose the clusters. */
interface Choice {
  readonly cluster: string | undefined;
  readonly selectors: readonly string[];
  readonly settingsPath: string;
}

/** What building the configs has asked for, whether or not it exists. */
interface Used {
  readonly files: Set<string>;
  readonly folders: Set<string>;
  /** GitHub didn't answer. A build reports that like a mistake in a file, and stops reading. */
  isCutShort: boolean;
}

interface Build {
  readonly clusters: readonly string[];
  /** False if the layout is unknown or something is broken, so that not every input was read. */
  readonly isComplete: boolean;
  /** The variables that placeholders stand for. */
  readonly placeholders?: readonly string[];
}

/**
 * Returns the names of the clusters if the changes affect none of them. With broken settings, the list is empty.
 *
 * If the head's configs read no changed file, the base's read the same texts. So one side is enough.
 * @returns undefined if the changes need a diff
 */
export async function findUnaffected(changes: Changes, choice: Choice, signal: AbortSignal) {
  const { before, after, settings } = changes;
  const paths = [...new Set([...before, ...after])];
  if (paths.includes(choice.settingsPath)) return undefined;

  try {
    if (await hasTalosFile(changes, signal)) return undefined;

    const used: Used = { files: new Set(), folders: new Set(), isCutShort: false };
    const build = await (settings === undefined ? buildDetected : buildFromSettings)(changes, used, choice, signal);
    if (build === undefined || used.isCutShort) return undefined;
    if (await changesPlaceholder(changes, build, signal)) return undefined;

    const isListed = (path: string) =>
      before.includes(path) !== after.includes(path) && [...used.folders].some((folder) => isBelow(folder, path));
    const mayBeInput = (path: string) => isListed(path) || (!build.isComplete && mayBeUnreadInput(path));
    const isRelated = (path: string) => used.files.has(path) || (mayBeInput(path) && !path.endsWith(".md"));
    return paths.some(isRelated) ? undefined : build.clusters;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

/** Checks whether a path is in a folder, at any depth. `""` is the root. */
export function isBelow(folder: string, path: string): boolean {
  return folder === "" || path.startsWith(`${folder}/`);
}

async function hasTalosFile({ base, head, before, after }: Changes, signal: AbortSignal): Promise<boolean> {
  const findIn = (files: RepositoryFiles, paths: readonly string[]) =>
    paths.filter(mayBeTalosFile).map(async (path) => isTalosFile(path, (await files.read(path, { signal })) ?? ""));
  return (await Promise.all([...findIn(base, before), ...findIn(head, after)])).includes(true);
}

/** No build reads the file that gives the shell such a value. */
async function changesPlaceholder(changes: Changes, { placeholders = [] }: Build, signal: AbortSignal) {
  if (placeholders.length === 0) return false;

  const { base, head, before, after } = changes;
  const check = async (path: string) => {
    const [old = "", now = ""] = await Promise.all([base.read(path, { signal }), head.read(path, { signal })]);
    return changesVariable(now, old, placeholders);
  };
  return (await Promise.all([...new Set([...before, ...after])].filter(maySetVariables).map(check))).includes(true);
}

async function buildFromSettings({ base, head, settings }: Changes, used: Used, choice: Choice, signal: AbortSignal) {
  const { settingsPath: path, cluster: name, selectors } = choice;
  const watched = watch(head, used);
  const files: RepositoryFiles = { ...watched, read: async (file) => (file === path ? settings : watched.read(file)) };

  const read = await readSettings(files, { path, signal }).catch(ignoreUserError);
  if (read === undefined) return { clusters: [], isComplete: false };
  return buildClusters(chooseClusters(read, { name, selectors }), { base, head: watched }, signal);
}

/** Builds the detected clusters. Detection reads nearly every file, so its results are compared instead of its reads. */
async function buildDetected(changes: Changes, used: Used, choice: Choice, signal: AbortSignal) {
  const { base, head } = changes;
  const { settingsPath: path, cluster: name, selectors } = choice;
  const { detectClusters, unknownLayoutName } = await import("../../onboarding/init/detect-clusters.ts");
  const { changesTalosRecipe } = await import("../../recipes/changes-talos-recipe.ts");

  for (const file of new Set([...changes.before, ...changes.after])) {
    if (await changesTalosRecipe(file, changes, signal)) return undefined;
    if (await isTalosEnvFile(file, head, signal)) return undefined;
  }

  // A diff would use the branch's own settings.
  if ((await head.read(path, { signal })) !== undefined) return undefined;

  const clusters = await detectClusters(head, signal);
  if (!isDeepStrictEqual(clusters, await detectClusters(base, signal))) return undefined;

  const withNodes = clusters.filter(({ nodes }) => nodes.length > 0);
  if (withNodes.length === 0) return { clusters: [unknownLayoutName], isComplete: false };
  return buildClusters(
    chooseClusters({ path, clusters: withNodes }, { name, selectors }),
    { base, head: watch(head, used) },
    signal,
  );
}

/** No build reads such a file, but the shell may get the value of a placeholder from it. */
async function isTalosEnvFile(path: string, files: RepositoryFiles, signal: AbortSignal): Promise<boolean> {
  return /\.env(rc)?$/.test(path) && mayBuildConfigs(path, (await files.read(path, { signal })) ?? "");
}

async function buildClusters(clusters: readonly Cluster[], { base, head: files }: Revisions, signal: AbortSignal) {
  let isComplete = true;
  const placeholders: string[] = [];
  for (const cluster of clusters) {
    // The first read decides which files come with it, so it has to be in the cluster's folder.
    await files.read(cluster.config.base, { signal }).catch(ignoreUserError);
    budgetForNodes((await clusterAt(cluster, base, { signal })).nodes.length);

    const { nodes, context } = await openOffline(cluster, files, {}, signal);
    const results = await desireNodes(cluster, nodes, context, desireOptions({}, nodes.length));
    if (results.some(({ kind }) => kind === "failed")) isComplete = false;
    placeholders.push(...listPlaceholders(results));
  }
  return { clusters: clusters.map(({ name }) => name), isComplete, placeholders } satisfies Build;
}

function watch(files: RepositoryFiles, used: Used): RepositoryFiles {
  const noteFailure = (error: unknown): never => {
    if (error instanceof UserError && error.code === "github_failed") used.isCutShort = true;
    throw error;
  };

  return {
    revision: files.revision,
    read(path, options) {
      used.files.add(path);
      return files.read(path, options).catch(noteFailure);
    },
    list(directory, options) {
      used.folders.add(directory);
      return files.list(directory, options).catch(noteFailure);
    },
  };
}

/** Guesses by its path whether a build that had gone further would have read a file. */
function mayBeUnreadInput(path: string): boolean {
  return /talos|tuppr|minijinja/i.test(path) && !path.startsWith(".github/");
}
