import { posix } from "node:path";
import type { Cluster } from "../cluster/cluster.ts";
import { type RepositoryFiles, recordReads } from "../cluster/repository-files.ts";
import { valueFiles } from "../config/node-variables.ts";
import { pathOf, plainAt, readTopfFile } from "../config/topf/topf-file.ts";

/** The files and folders that a merge has to change to start a sync. It doesn't render, because most runs are idle. */
export async function watchedPaths(
  { config, nodes }: Cluster,
  files: RepositoryFiles,
  settingsPath: string,
): Promise<readonly string[]> {
  const { base, patches, schematic, secretsBundle, topf, definitionFiles = [] } = config;
  const templates = [base, schematic, ...patches.map(({ path }) => path), ...nodes.map((node) => node.schematic)];
  const values = [config.variables, config.definitions, { ...config.generate }, ...nodes.map((node) => node.variables)];
  const paths = [
    // Templates can include any file in their folders.
    ...templates.map((file) => file && folderOf(file)),
    ...definitionFiles.map((file) => (file.includes("{") ? folderOf(file) : file)),
    ...values.flatMap((definitions) => [...valueFiles({ variables: {}, definitions })]),
    ...(topf === undefined ? [] : await namedByTopf(topf, files)),
    ...[secretsBundle, settingsPath, ".minijinja.toml"],
  ].flatMap((path) => (path === undefined ? [] : posix.normalize(path)));
  return [...new Set(paths.filter((path) => !paths.some((other) => path.startsWith(`${other}/`))))];
}

const folderOf = (pattern: string) => posix.dirname(pattern.replace(/[{*].*/, "any"));

async function namedByTopf(file: string, files: RepositoryFiles): Promise<readonly string[]> {
  const used = new Map<string, string | undefined>();
  const topf = await readTopfFile(file, recordReads(files, used));
  const schematics = [topf.root, ...topf.nodes].map((map) => plainAt(map, "schematicId")?.text.split("@")[1]);
  const named = [...["patchesDir", "secretsPath"].map((key) => plainAt(topf.root, key)?.text), ...schematics];
  return [...used.keys(), ...named.flatMap((text) => (text === undefined ? [] : pathOf(topf, { text })))];
}
