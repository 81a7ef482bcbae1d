/** Resolves the paths in the settings to files, and updates the paths after the files have moved. */

import type { Removal } from "../../../desired/cluster/repository-files.ts";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { roleWords } from "../../../desired/layouts/base-and-patches/role-paths.ts";
import { pathPattern } from "../../../desired/layouts/find-node-files.ts";

export type RawConfig = NonNullable<RawCluster["config"]>;

/** Lists the files that match a path from the settings. The path may have placeholders, or end in `?` (optional). */
export type FindFiles = (path: string) => readonly string[];

/** Creates a function that finds matching files among `paths`. `config` defines the values of `{role}`. */
export function createFinder(paths: readonly string[], config: RawCluster["config"]): FindFiles {
  const roleNames = { controlplane: "controlplane", worker: "worker", ...config?.roleNames };
  return (path) => {
    const pattern = pathPattern(path.replace(/\?$/, ""), { roleNames });
    return paths.filter((file) => pattern.test(file));
  };
}

/** Returns a cluster's source file, which its configs are built from. Empty if only versions are managed. */
export function sourceOf({ config }: RawCluster): string {
  return config?.base ?? config?.topf ?? config?.talhelper ?? config?.generate?.secretsBundle ?? "";
}

/** Looks up how a missing path's files were renamed or deleted. Returns undefined if Git has no history of them. */
export type ReadRemoval = (path: string) => Promise<Removal | undefined>;

/** Lists the paths in a cluster's settings that match no file. */
export function listMissing(cluster: RawCluster, paths: readonly string[]): readonly string[] {
  const find = createFinder(paths, cluster.config);
  return listPaths(cluster).filter((path) => find(path).length === 0);
}

/**
 * Returns the clusters with updated paths for the files that have moved.
 *
 * Uses Git's rename detection, or else the only new file with the same name. A file that existed at the same time as
 * the old file isn't a candidate: deleting production/upgrade.yaml must not switch the nodes to test/upgrade.yaml.
 */
export async function followMoves(
  clusters: Readonly<Record<string, RawCluster>>,
  paths: readonly string[],
  readRemoval: ReadRemoval,
): Promise<Readonly<Record<string, RawCluster>>> {
  const all = Object.values(clusters);
  const claimed = new Set(all.flatMap((cluster) => listPaths(cluster).flatMap(createFinder(paths, cluster.config))));

  const moves = new Map<string, string | undefined>();
  for (const cluster of all) {
    for (const path of listMissing(cluster, paths)) {
      const removal = await readRemoval(path);
      const renamed = listRenamedFiles(path, removal, cluster);
      if (renamed.length > 0) {
        moves.set(path, followRename(path, renamed, cluster));
        continue;
      }

      // Without Git history, any file is a candidate, except for an optional path, which may never have had a file.
      const candidates = removal?.added ?? (path.endsWith("?") ? [] : paths);
      const unclaimed = candidates.filter((file) => !claimed.has(file));
      moves.set(path, findBySameName(path, unclaimed, cluster));
    }
  }

  // If two missing paths lead to the same new path, the move is ambiguous and neither is changed.
  const hasUniqueTarget = (path: string) =>
    [...moves.values()].filter((target) => target === moves.get(path)).length === 1;
  const follow = (path: string) => (hasUniqueTarget(path) ? (moves.get(path) ?? path) : path);
  return Object.fromEntries(Object.entries(clusters).map(([name, cluster]) => [name, mapPaths(cluster, follow)]));
}

/** Lists the new names of the files that the path used to match. */
function listRenamedFiles(path: string, removal: Removal | undefined, { config }: RawCluster): readonly string[] {
  const findOldFiles = createFinder([...(removal?.renames.keys() ?? [])], config);
  return findOldFiles(path).flatMap((old) => removal?.renames.get(old) ?? []);
}

/**
 * Returns the new path for files that Git detected as renamed.
 *
 * Returns undefined if a path with placeholders moved into a folder that is named after a role. Such a path needs
 * `{role}`, which only layout detection adds.
 */
function followRename(path: string, renamed: readonly string[], cluster: RawCluster): string | undefined {
  // A path without placeholders has one file. Keep its trailing `?`.
  if (!path.includes("{")) return path.replace(/^[^?]+/, () => renamed.join());

  // `talos/nodes/{role}/{node}.yaml` → `{role}/{node}.yaml`
  const withoutFixedFolders = path.replace(/^[^{]*\//, "");
  const moved = findEnding(withoutFixedFolders, renamed, cluster);
  const namesRole = (text: string) => Object.values(roleWords).some((word) => text.search(word) >= 0);
  return moved && namesRole(moved) && !namesRole(path) ? undefined : moved;
}

/** Finds the only path with the same file name. `{node}.yaml` matches any file, so its folder name must match too. */
function findBySameName(path: string, candidates: readonly string[], cluster: RawCluster): string | undefined {
  const fromLastFixedFolder = /[^/{]+\/[^/]*\{.*/; // `nodes/{node}.yaml` in `talos/nodes/{node}.yaml`
  const fixedFileName = /(?<=^|\/)[^/{]+$/; // `base.yaml` in `talos/base.yaml`
  const [ending] = fromLastFixedFolder.exec(path) ?? fixedFileName.exec(path) ?? [];
  return ending && findEnding(ending, candidates, cluster);
}

/** Finds the only folder in which the end of a path matches files, and returns the whole path there. */
function findEnding(ending: string, files: readonly string[], { config }: RawCluster): string | undefined {
  const depth = ending.split("/").length;
  const found = files.flatMap((file) => {
    const path = [...file.split("/").slice(0, -depth), ending].join("/");
    const matchesFile = createFinder([file], config)(path).length > 0;
    return matchesFile ? [path] : [];
  });
  return new Set(found).size === 1 ? found[0] : undefined;
}

/** Matches a value that is just a relative path with a known file ending, such as `talos/{role}.yaml?`. */
const wholeValuePath = /^(?!\/)[\w./{}-]*\.(ya?ml|json|toml|j2|jinja2?|env|envrc|ini|hcl|tf|tfvars)\??$/;
/** Matches the path in `{{ files['talos/versions.yaml'].talos }}`. */
const pathInExpression = /(?<=\bfiles\[\s*["'])[^"']+/g;
const anyPath = new RegExp(`${wholeValuePath.source}|${pathInExpression.source}`, "g");

/** Returns a copy of a cluster's settings with `map` applied to every repository path. */
function mapPaths(cluster: RawCluster, map: (path: string) => string): RawCluster {
  const { config, versions, nodes, jobs, bootstrap } = cluster;
  const mapValue = (value: unknown, isTemplateValue: boolean): unknown => {
    // A variable's whole value, as in `KUBECONFIG: admin.yaml`, goes into the config and isn't a repository path.
    const pattern = isTemplateValue ? pathInExpression : anyPath;
    if (typeof value === "string") return value.replace(pattern, (path) => map(path));
    if (Array.isArray(value)) return value.map((item) => mapValue(item, isTemplateValue));
    if (!(value instanceof Object)) return value;

    const entries = Object.entries(value).map(([key, item]) => [
      key,
      mapValue(item, isTemplateValue || /^(variables|definitions)$/.test(key)),
    ]);
    return Object.fromEntries(entries);
  };
  return Object.assign({}, cluster, mapValue({ config, versions, nodes, jobs, bootstrap }, false));
}

function listPaths(cluster: RawCluster): readonly string[] {
  const found = new Set<string>();
  mapPaths(cluster, (path) => {
    found.add(path);
    return path;
  });
  return [...found];
}
