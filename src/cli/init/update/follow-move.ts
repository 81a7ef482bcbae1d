/** Paths in the settings: which files they stand for, and where those files are after a move. */

import { posix } from "node:path";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { pathPattern } from "../../../desired/layouts/find-node-files.ts";

export type RawConfig = NonNullable<RawCluster["config"]>;

/** Lists the files that a path of the settings stands for. It may have placeholders, or end in `?`. */
export type FindFiles = (path: string) => readonly string[];

/** Creates the lookup for one cluster, whose settings say what `{role}` stands for. */
export function createFinder(paths: readonly string[], config: RawCluster["config"]): FindFiles {
  const roleNames = { controlplane: "controlplane", worker: "worker", ...config?.roleNames };
  return (path) => {
    const pattern = pathPattern(path.replace(/\?$/, ""), { roleNames });
    return paths.filter((file) => pattern.test(file));
  };
}

/** Returns the file that a cluster's configs start from, or an empty text for versions only. */
export function sourceOf({ config }: RawCluster): string {
  return config?.base ?? config?.topf ?? config?.talhelper ?? config?.generate?.secretsBundle ?? "";
}

/** Finds the only file that has the name of a missing one. With several, it doesn't guess. */
export function findNamesake(missing: string, candidates: readonly string[]): string | undefined {
  const found = candidates.filter((path) => posix.basename(path) === posix.basename(missing));
  return found.length === 1 ? found[0] : undefined;
}

/**
 * Lets a cluster's other paths follow the file that has moved.
 *
 * If talos/base.yaml is now infra/talos/base.yaml, then talos/patches/ntp.yaml becomes infra/talos/patches/ntp.yaml.
 * A path changes only if it finds no file, and the new path finds one. An optional path may find none in either place.
 */
export function followMove(cluster: RawCluster, newSource: string, find: FindFiles): RawCluster {
  const [from, to] = [posix.dirname(sourceOf(cluster)), posix.dirname(newSource)];
  const follow = (path: string) => {
    const moved = posix.join(to, posix.relative(from, path));
    return find(path).length === 0 && (path.endsWith("?") || find(moved).length > 0) ? moved : path;
  };

  // A path is a whole value, or is quoted in an expression: {{ files['talos/versions.yaml'].talos }}
  const paths = /^[\w./{}-]+\.\w+\??$|(?<=\bfiles\[\s*["'])[^"']+/g;
  const { config, nodes, jobs, bootstrap } = cluster;
  const followed = JSON.parse(JSON.stringify({ config, nodes, jobs, bootstrap }), (_, value) =>
    typeof value === "string" ? value.replace(paths, follow) : value,
  );
  return { ...cluster, ...followed };
}
