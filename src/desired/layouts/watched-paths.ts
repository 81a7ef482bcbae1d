import { posix } from "node:path";
import type { Cluster } from "../cluster/cluster.ts";
import { listPatches } from "../cluster/node-sources.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { hasConfigs } from "../cluster/require-configs.ts";
import { valueFiles } from "../config/node-variables.ts";
import { layoutOf } from "./table.ts";

/**
 * Lists the files and folders that can affect a cluster. A merge has to change one of them to start a sync.
 *
 * Nothing is rendered, because most runs have no work to do.
 */
export async function watchedPaths(
  cluster: Cluster,
  files: RepositoryFiles,
  settingsPath: string,
): Promise<readonly string[]> {
  const { config, nodes } = cluster;
  const base = hasConfigs(cluster) ? config.base : undefined;
  const { schematic, secretsBundle, envFiles = [], definitionFiles = [] } = config;
  const layers = listPatches(cluster).filter(({ inline }) => !inline);
  const templates = [base, schematic, ...layers.map(({ path }) => path), ...nodes.map((node) => node.schematic)];
  const values = [config.variables, config.definitions, { ...config.generate }, ...nodes.map((node) => node.variables)];

  const paths = [
    // Templates can include any file in their folders.
    ...templates.map((file) => file && folderOf(file)),
    ...definitionFiles.map((file) => (file.includes("{") ? folderOf(file) : file)),
    // The files that a value reads with `files['path']`. `valueFiles` treats variables and definitions alike.
    ...values.flatMap((definitions) => [...valueFiles({ variables: {}, definitions })]),
    ...(await layoutOf(config).listInputs(cluster, files)),
    ...envFiles,
    secretsBundle,
    settingsPath,
    ".minijinja.toml",
  ].flatMap((path) => (path === undefined ? [] : posix.normalize(path)));

  const isInWatchedFolder = (path: string) => paths.some((other) => path.startsWith(`${other}/`));
  return [...new Set(paths.filter((path) => !isInWatchedFolder(path)))];
}

/** Returns the folder before a path's first placeholder or wildcard: `talos/{role}/a.yaml` gives `talos`. */
const folderOf = (pattern: string) => posix.dirname(pattern.replace(/[{*].*/, "any"));

/** Checks whether a file is one of the watched paths, or is inside one. */
export function isWatched(file: string, watched: readonly string[]): boolean {
  return watched.some((path) => path === "." || `${file}/`.startsWith(`${path}/`));
}
