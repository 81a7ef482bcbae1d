import { existsSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { openWorkspace } from "../../adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../../desired/cluster/choose-cluster.ts";
import { type Cluster, defaultSettingsPath, type Settings } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { readSettings } from "../../desired/settings/read-settings.ts";
import { type ClusterOptions, openFactory } from "../../open-cluster.ts";
import type { CommandCall } from "./command.ts";

export interface Repository {
  /** The absolute path of the repository root. */
  readonly root: string;
  readonly files: RepositoryFiles;
  /** If set, the only repository files that external programs may see. See `confirmBranch`. */
  readonly trustedFiles?: readonly string[];
}

/** Opens the working tree at `--root`, or at the root that `findRoot` finds. */
export async function openRepository(call: CommandCall): Promise<Repository> {
  const given = call.options.text("root");
  const root = given === undefined ? findRoot(call.directory) : resolve(call.directory, given);
  return { root, files: await openWorkspace(root) };
}

/** Reads the settings file that `--config` selects. */
export function readLocalSettings(call: CommandCall, { root, files }: Repository): Promise<Settings> {
  const usedCluster = call.options.text("cluster");
  return readSettings(files, { path: settingsPath(call, root), usedCluster, signal: call.signal });
}

/** Selects the cluster that `--cluster` or the arguments name. Default: all clusters. */
export function selectClusters({ args, options }: CommandCall, settings: Settings): readonly Cluster[] {
  const name = options.text("cluster");
  if (name === undefined && args.length === 0) return settings.clusters;
  return [chooseCluster(settings, { selectors: args, name })];
}

/** Reads the settings of the cluster that `--cluster` or the selectors name, and applies `--context`. */
export async function readCluster(
  call: CommandCall,
  repository: Repository,
  selectors: readonly string[],
): Promise<Cluster> {
  const settings = await readLocalSettings(call, repository);
  const name = call.options.text("cluster");
  const cluster = chooseCluster(settings, { selectors, name });

  return withContextOption(cluster, call);
}

/** Replaces the cluster's talosconfig context with `--context`, unless that option is missing or empty. */
export function withContextOption(cluster: Cluster, { options }: CommandCall): Cluster {
  const context = options.text("context");
  return context ? { ...cluster, context } : cluster;
}

/** Returns the path of the settings file, relative to the root. */
export function settingsPath({ options }: CommandCall, root: string): string {
  const given = options.text("config") ?? defaultSettingsPath;
  return isAbsolute(given) ? relative(root, given).split(sep).join("/") : given;
}

/** Finds the nearest parent folder with a settings file, else with `.git`. Default: the folder itself. */
export function findRoot(directory: string): string {
  return findUpward(directory, defaultSettingsPath) ?? findUpward(directory, ".git") ?? directory;
}

/** Finds the nearest folder that contains `path`, starting with `directory` itself. */
export function findUpward(directory: string, path: string): string | undefined {
  for (let folder = directory; ; folder = dirname(folder)) {
    if (existsSync(join(folder, path))) return folder;
    if (folder === dirname(folder)) return undefined;
  }
}

/** Opens the context for rendering the cluster's templates, with its Image Factory. */
export async function openContext({ signal }: CommandCall, cluster: Cluster, { files }: Repository) {
  return openRenderContext(files, { signal, factory: await openFactory(cluster) });
}

/** Collects what the adapters need to open a cluster: the talosconfig's location, folders and variables. */
export function clusterOptions(call: CommandCall, { root, trustedFiles }: Repository): ClusterOptions {
  const { environment, directory, signal } = call;
  return {
    talosconfig: talosconfigSearch(call),
    environment,
    root,
    trustedFiles,
    currentFolder: directory,
    temporaryFolder: join(tmpdir(), "talos-chatops"),
    localFolder: join(dataFolder(call), "talos-chatops", "snapshots"),
    signal,
  };
}

/** Returns the user's folder for lasting data. A relative XDG_DATA_HOME could be in Git, so it is ignored. */
function dataFolder({ environment: { XDG_DATA_HOME = "", HOME } }: CommandCall): string {
  return isAbsolute(XDG_DATA_HOME) ? XDG_DATA_HOME : join(HOME || homedir(), ".local", "share");
}

/** Returns the option and environment variables that determine the location of the user's talosconfig. */
export function talosconfigSearch({ options, environment }: CommandCall) {
  const { TALOSCONFIG, TALOS_HOME, HOME } = environment;
  return { path: options.text("talosconfig"), TALOSCONFIG, TALOS_HOME, home: HOME };
}
