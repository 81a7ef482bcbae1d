import { posix } from "node:path";
import type { Cluster } from "../cluster/cluster.ts";
import { type RepositoryFiles, recordReads } from "../cluster/repository-files.ts";
import { valueFiles } from "../config/node-variables.ts";
import { pathOf, plainAt, readTopfFile } from "../config/topf/topf-file.ts";

/**
 * Lists the files and folders that a merge has to change to start a sync.
 *
 * It doesn't render, because most runs are idle.
 */
export async function watchedPaths(
  { config, nodes }: Cluster,
  files: RepositoryFiles,
  settingsPath: string,
): Promise<readonly string[]> {
  const { base, patches, schematic, secretsBundle, topf, talhelper, envFiles = [], definitionFiles = [] } = config;
  const layers = [...patches, ...nodes.flatMap((node) => node.patches ?? [])].filter(({ inline }) => !inline);
  const templates = [base, schematic, ...layers.map(({ path }) => path), ...nodes.map((node) => node.schematic)];
  const values = [config.variables, config.definitions, { ...config.generate }, ...nodes.map((node) => node.variables)];

  const paths = [
    // Templates can include any file in their folders.
    ...templates.map((file) => file && folderOf(file)),
    ...definitionFiles.map((file) => (file.includes("{") ? folderOf(file) : file)),
    ...values.flatMap((definitions) => [...valueFiles({ variables: {}, definitions })]),
    ...(topf === undefined ? [] : await namedByTopf(topf, files)),
    ...(talhelper === undefined ? [] : await namedByTalconfig(talhelper, files)),
    ...envFiles,
    secretsBundle,
    settingsPath,
    ".minijinja.toml",
  ].flatMap((path) => (path === undefined ? [] : posix.normalize(path)));

  const isInWatchedFolder = (path: string) => paths.some((other) => path.startsWith(`${other}/`));
  return [...new Set(paths.filter((path) => !isInWatchedFolder(path)))];
}

/** Returns the folder of a path, up to its first placeholder or wildcard. */
const folderOf = (pattern: string) => posix.dirname(pattern.replace(/[{*].*/, "any"));

/** Lists the files that topf's file is read from, and the patches, secrets and schematics that it names. */
async function namedByTopf(file: string, files: RepositoryFiles): Promise<readonly string[]> {
  const used = new Map<string, string | undefined>();
  const topf = await readTopfFile(file, recordReads(files, used));

  const schematics = [topf.root, ...topf.nodes].map((map) => plainAt(map, "schematicId")?.text.split("@")[1]);
  const named = [...["patchesDir", "secretsPath"].map((key) => plainAt(topf.root, key)?.text), ...schematics];
  return [...used.keys(), ...named.flatMap((text) => (text === undefined ? [] : pathOf(topf, { text })))];
}

/** Lists the patches and files that a talconfig names outside its folder. A path with a variable ends before it. */
async function namedByTalconfig(file: string, files: RepositoryFiles): Promise<readonly string[]> {
  const text = (await files.read(file)) ?? "";
  const paths = text.match(/(?<=["'@\s])(?:\.\/)?\.\.\/[^\s"',\]]*/g) ?? [];
  return paths
    .map((path) => posix.join(posix.dirname(file), path))
    .map((path) => (path.includes("$") ? posix.dirname(path.replace(/\$.*/, "any")) : path));
}
