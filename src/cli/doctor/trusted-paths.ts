/**
 * Finds the files that control what the workflows do. Anyone who can change them unreviewed can get the credentials.
 *
 * App manifests are excluded, although `bootstrap` installs some, because anyone who can merge any app is already a
 * cluster admin through Flux.
 */
import { posix } from "node:path";
import type { Cluster, Settings } from "../../desired/cluster/cluster.ts";
import { type RepositoryFiles, recordReads } from "../../desired/cluster/repository-files.ts";
import { watchedPaths } from "../../desired/layouts/watched-paths.ts";
import type { Abortable } from "../../health/probes.ts";
import { bootstrapFolders } from "../../operations/bootstrap/apps/find-layout.ts";
import { planChanges } from "../../plan/plan-changes.ts";
import { isAboutFiles } from "../../shared/errors.ts";

/**
 * Lists the paths that need a code owner, including missing files that would be read if they existed.
 *
 * @returns files, and folders with a trailing `/`. No path is inside another, and `/` is the whole repository.
 */
export async function trustedPaths(
  { clusters, path: settingsPath }: Settings,
  { files, alsoTrusted }: { readonly files: RepositoryFiles; readonly alsoTrusted: readonly string[] },
  options: Abortable,
): Promise<readonly string[]> {
  const tracked = await files.list("", options);
  const textsRead = new Map<string, string | undefined>();
  const configuredPaths = [".github"];
  for (const cluster of clusters) {
    await readConfigs(cluster, recordReads(files, textsRead), options).catch(ignoreBrokenFile);
    configuredPaths.push(
      ...(await watchedPaths(cluster, files, settingsPath)),
      ...bootstrapFolders(cluster),
      ...(cluster.bootstrap?.crds ?? []),
      ...(cluster.bootstrap?.apps ?? []),
      ...(cluster.jobs ?? []).map(({ file }) => file),
      ...namedBySecretStores(cluster, tracked),
    );
  }

  const referenced = [...textsRead.values()].flatMap((text = "") => namedByReferences(text));
  const knownFiles = { tracked, read: [...textsRead.keys(), ...alsoTrusted] };
  const paths = [...configuredPaths, ...knownFiles.read, ...referenced].flatMap((path) => markFolder(path, knownFiles));
  if (paths.includes("/")) return ["/"];

  const isInFolder = (path: string) =>
    paths.some((other) => other.endsWith("/") && other !== path && path.startsWith(other));
  return [...new Set(paths.filter((path) => !isInFolder(path)))].sort();
}

/** Renders the nodes, so that the caller can record the patches and secrets that the settings don't list. */
async function readConfigs(cluster: Cluster, files: RepositoryFiles, options: Abortable): Promise<void> {
  await planChanges({ cluster, files, base: files, selectors: ["all"], command: "diff all" }, {}, options);
}

/** Ignores an error in a file. The broken file was still read, so it gets a code owner, who reviews the fix. */
function ignoreBrokenFile(error: unknown): undefined {
  if (!isAboutFiles(error)) throw error;
}

/** Lists the folder of the `file` store, and the files in the arguments of secret commands. */
function namedBySecretStores({ secrets }: Cluster, tracked: readonly string[]): readonly string[] {
  const words = Object.values(secrets.commands).flatMap(([_program, ...args]) => args.join(" ").split(/[^\w./@+-]+/));
  const named = words.map((word) => posix.normalize(word).replace(/\/$/, ""));
  const existing = named.filter((name) => tracked.some((path) => `${path}/`.startsWith(`${name}/`)));
  return secrets.file ? [...existing, secrets.file.directory] : existing;
}

/**
 * Lists the files in references such as `ref+sops://secrets.yaml#/token`, because rendering doesn't open them.
 *
 * For a path with a variable, returns the folder before it: `secrets/{{node}}.yaml` gives `secrets`.
 */
function namedByReferences(text: string): readonly string[] {
  const paths = text.match(/(?<=ref\+(sops|file):\/\/)[^\s"'#?+]+/g) ?? [];
  const fromFirstVariable = /[{$%].*/;
  return paths.map((path) =>
    fromFirstVariable.test(path) ? posix.dirname(path.replace(fromFirstVariable, "any")) : path,
  );
}

/**
 * Adds the final `/` to a folder, and drops a path outside the repository. A path that doesn't exist counts as a
 * folder, unless something tried to read it or it has an extension.
 */
function markFolder(rawPath: string, { tracked, read }: Record<"tracked" | "read", readonly string[]>) {
  const path = posix.join(rawPath, ".").replace(/\/$/, "");
  const isOutsideRepository = /^(\/|\.\.(\/|$))/.test(path);
  if (isOutsideRepository) return [];
  if (path === ".") return ["/"];
  if (tracked.some((file) => file.startsWith(`${path}/`))) return [`${path}/`];

  const isFile = tracked.includes(path) || read.includes(path) || posix.extname(path) !== "";
  return [isFile ? path : `${path}/`];
}
