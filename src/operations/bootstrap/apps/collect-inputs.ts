/** Selects the files to pass to helmfile. Fetching the whole repository would exceed GitHub's rate limit. */
import { posix } from "node:path";
import pMap from "p-map";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { missingPath, resolveFrom } from "./find-layout.ts";
import type { Release } from "./read-releases.ts";

interface InputOptions {
  readonly files: RepositoryFiles;
  readonly appsDirectory: string;
  readonly include: readonly string[];
}

/**
 * Reads the helmfiles' folders, the paths that they reference, each release's app folder, and `include`.
 * @returns the text of each file, by path
 */
export async function collectInputs(releases: readonly Release[], { files, appsDirectory, include }: InputOptions) {
  for (const path of include) {
    const found = await readAll([path], files);
    if (found.size === 0) throw missingPath(path);
  }

  return readAll(await inputRoots(releases, { files, appsDirectory, include }), files);
}

/** Lists the files and folders that helmfile gets. */
async function inputRoots(releases: readonly Release[], { files, appsDirectory, include }: InputOptions) {
  // A helmfile in the root is read alone, because its folder is the whole repository.
  const folders = releases.map(({ file }) => (file.includes("/") ? posix.dirname(file) : file));
  const referenced = [...(await readAll(folders, files))].flatMap(([file, text]) => namedPaths(file, text));
  const apps = releases.map(({ id }) => `${appsDirectory}/${id}`);
  return [...folders, ...referenced, ...apps, ...include];
}

/** A literal path such as `./values.yaml` or `../apps/`, but not part of a templated one: `../{{ .Release.Name }}`. */
const relativePath = /(?<![\w./}-])\.\.?\/[\w./-]*\w\/?(?=["'\s,\]}]|$)/g;
/** The `apps/values.yaml` in `{{ requiredEnv "ROOT_DIR" }}/apps/values.yaml`. */
const pathFromRoot = /(?<="ROOT_DIR" *\}\}\/)\w[\w./-]*(?=["'\s,\]}]|$)/g;
const yamlOrTemplateComment = /^ *#.*|\{\{-? *\/\*[\s\S]*?\*\//gm;

/** Lists the repository paths that a helmfile or template references as `./x`, `../x` or below `ROOT_DIR`. */
export function namedPaths(file: string, text: string): readonly string[] {
  if (!/\.(ya?ml|gotmpl)$/.test(file)) return [];
  const code = text.replace(yamlOrTemplateComment, "");
  return [
    ...(code.match(relativePath) ?? []).flatMap((path) => resolveFrom(file, path) ?? []),
    ...(code.match(pathFromRoot) ?? []).flatMap((path) => resolveFrom("", path) ?? []),
  ];
}

const binaryFile = /\.(png|jpe?g|gif|webp|ico|pdf|swp|DS_Store)$/;

/** Reads files and folders. Each root is tried as both, and a path that doesn't exist is left out. */
async function readAll(roots: readonly string[], files: RepositoryFiles): Promise<ReadonlyMap<string, string>> {
  const below = await Promise.all([...new Set(roots)].map((root) => files.list(root)));
  const paths = [...new Set([...roots, ...below.flat().filter((path) => !binaryFile.test(path))])].sort();
  const texts = await pMap(paths, async (path) => [path, await files.read(path)] as const, { concurrency: 8 });
  return new Map(texts.flatMap(([path, text]) => (text === undefined ? [] : [[path, text]])));
}
