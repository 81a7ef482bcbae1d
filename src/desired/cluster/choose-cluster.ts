import { type Selectable, selectNodes } from "../../chatops/select-nodes.ts";
import { UserError } from "../../shared/errors.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import type { Cluster, Settings } from "./cluster.ts";

/** Chooses one cluster: by the given name, by the prefix of a `<cluster>/<node>` selector, or the only one. */
export function chooseCluster(settings: Settings, choice: ClusterChoice): Cluster {
  const [named, other] = namesIn(choice);
  if (other !== undefined) {
    throw new UserError(`Cannot work on two clusters at once: ${named} and ${other}`, {
      code: "cluster_unknown",
      hint: "Run one command for each cluster.",
    });
  }
  if (named !== undefined) return findCluster(settings, named);

  const [only, another] = settings.clusters;
  if (only !== undefined && another === undefined) return only;
  throw new UserError(`Cannot choose a cluster: ${settings.path} has ${settings.clusters.length}`, {
    code: "cluster_unknown",
    hint: `Specify one of ${listNames(settings)} with --cluster, or as <cluster>/<node>.`,
  });
}

interface ClusterChoice {
  readonly name?: string;
  readonly selectors?: readonly string[];
}

function namesIn({ name, selectors = [] }: ClusterChoice): readonly string[] {
  const prefixes = selectors
    .flatMap((selector) => selector.split(","))
    .filter((selector) => selector.includes("/"))
    .map((selector) => selector.slice(0, selector.indexOf("/")));
  const names = name === undefined ? prefixes : [name, ...prefixes];
  return [...new Set(names)];
}

function findCluster(settings: Settings, name: string): Cluster {
  const found = settings.clusters.find((cluster) => cluster.name === name);
  if (found !== undefined) return found;

  const nearest = nearestName(
    name,
    settings.clusters.map((cluster) => cluster.name),
  );
  throw new UserError(`Cannot find cluster ${JSON.stringify(name)} in ${settings.path}`, {
    code: "cluster_unknown",
    hint: nearest === undefined ? `Available clusters: ${listNames(settings)}.` : `Did you mean ${nearest}?`,
  });
}

function listNames(settings: Settings): string {
  return settings.clusters.map((cluster) => cluster.name).join(", ");
}

/**
 * Chooses the clusters for a read-only command: the specified cluster, or every cluster with a matching node.
 *
 * If no cluster has a matching node, returns all clusters, so that each reports the unknown node.
 */
export function chooseClusters(
  settings: Settings,
  { name, selectors }: { readonly name?: string; readonly selectors: readonly string[] },
): readonly Cluster[] {
  if (name !== undefined || selectors.some((selector) => selector.includes("/"))) {
    return [chooseCluster(settings, { name, selectors })];
  }

  const matching = settings.clusters.filter((cluster) => hasNodes(cluster, selectors));
  return matching.length > 0 ? matching : settings.clusters;
}

export interface KnownCluster {
  readonly name: string;
  readonly nodes: readonly Selectable[];
}

/** Checks whether the selectors are valid for the cluster and match at least one node. */
export function hasNodes({ name, nodes }: KnownCluster, selectors: readonly string[]): boolean {
  try {
    return selectNodes(name, nodes, selectors).length > 0;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
