import { type Selectable, selectNodes } from "../chatops/select-nodes.ts";
import { UserError } from "../shared/errors.ts";
import { nearestName } from "../shared/nearest-name.ts";
import type { Cluster, Settings } from "./cluster.ts";

/** Uses the given name, the prefix of a `<cluster>/<node>` selector, or the only cluster. */
export function chooseCluster(
  settings: Settings,
  request: { readonly name?: string; readonly selectors?: readonly string[] },
): Cluster {
  const [named, other] = namesIn(request);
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
    hint: `Name one of ${listNames(settings)}: before a node, as <cluster>/<node>, or with --cluster.`,
  });
}

function namesIn(request: { readonly name?: string; readonly selectors?: readonly string[] }): readonly string[] {
  const prefixes = (request.selectors ?? [])
    .flatMap((selector) => selector.split(","))
    .filter((selector) => selector.includes("/"))
    .map((selector) => selector.slice(0, selector.indexOf("/")));
  return [...new Set([...(request.name === undefined ? [] : [request.name]), ...prefixes])];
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
    hint: nearest === undefined ? `It has ${listNames(settings)}.` : `Did you mean ${nearest}?`,
  });
}

function listNames(settings: Settings): string {
  return settings.clusters.map((cluster) => cluster.name).join(", ");
}

/** A read-only command can cover every cluster with a matching node. If none has one, each reports that. */
export function chooseClusters(
  settings: Settings,
  { name, selectors }: { readonly name?: string; readonly selectors: readonly string[] },
): readonly Cluster[] {
  if (name !== undefined || selectors.some((selector) => selector.includes("/"))) {
    return [chooseCluster(settings, { ...(name !== undefined && { name }), selectors })];
  }
  const fitting = settings.clusters.filter((cluster) => hasNodes(cluster, selectors));
  return fitting.length > 0 ? fitting : settings.clusters;
}

export interface KnownCluster {
  readonly name: string;
  readonly nodes: readonly Selectable[];
}

export function hasNodes({ name, nodes }: KnownCluster, selectors: readonly string[]): boolean {
  try {
    return selectNodes(name, nodes, selectors).length > 0;
  } catch (error) {
    if (error instanceof UserError) return false;
    throw error;
  }
}
