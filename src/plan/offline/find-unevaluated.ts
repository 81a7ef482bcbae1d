/** Finds the files that can affect the nodes although no rendered config shows it. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Revisions } from "../../desired/cluster/repository-files.ts";
import { cannotAffectNodes } from "../../desired/config/talos-files.ts";
import { findPrograms } from "../../desired/layouts/programs/find-programs.ts";
import { listTupprVariables } from "../../desired/layouts/programs/tuppr.ts";
import { watchedPaths } from "../../desired/layouts/watched-paths.ts";
import { ignoreUserError } from "../../shared/errors.ts";

export interface Unevaluated {
  /** The variables whose values reach the nodes by way of tuppr. */
  readonly variables: readonly string[];
  /** Checks whether a file may affect the nodes. */
  isInput(path: string): boolean;
  /** Returns the name of the program that reads a file. Undefined if only a script reads it, or nothing does. */
  programOf(path: string): string | undefined;
}

interface Build {
  readonly clusters: readonly Cluster[];
  /** There are nodes, and all were built. A node that failed may not have read all of its files. */
  readonly isComplete: boolean;
}

/** Finds the inputs of other programs in both revisions. After an incomplete build, adds all possible layout inputs. */
export async function findUnevaluated(
  { head, base }: Revisions,
  { clusters, isComplete }: Build,
  signal: AbortSignal,
): Promise<Unevaluated> {
  const found = await Promise.all([findPrograms(head, signal), findPrograms(base, signal)]);
  const programs = found.flatMap(({ builders, tuppr }) => [...builders, ...tuppr]);
  const programOf = (path: string) => programs.find(({ isInput }) => isInput(path))?.name;
  const isScriptInput = (path: string) => found.some(({ isNamedByScript }) => isNamedByScript(path));

  const unbuilt = isComplete ? [] : clusters.filter(({ nodes }) => nodes.length > 0);
  const noSettingsPath = "";
  const watchedByCluster = await Promise.all(
    unbuilt.map((cluster) => watchedPaths(cluster, head, noSettingsPath).catch(ignoreUserError)),
  );
  const mayBeLayoutInput = (path: string) =>
    watchedByCluster.flat().some((input) => path === input || path.startsWith(`${input}/`)) ||
    found.some(({ mayBeInput }) => mayBeInput(path));

  return {
    variables: found.flatMap(({ texts }) => listTupprVariables(texts)),
    programOf,
    isInput: (path) =>
      !cannotAffectNodes(path) &&
      (programOf(path) !== undefined || isScriptInput(path) || (!isComplete && mayBeLayoutInput(path))),
  };
}
