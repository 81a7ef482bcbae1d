import { selectNodes } from "../chatops/select-nodes.ts";
import type { Cluster } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import { openRenderContext, type RenderContext } from "../desired/config/open-render-context.ts";
import type { DesireOptions } from "../desired/layouts/desire-nodes.ts";
import { clusterAt } from "../desired/layouts/discover-nodes.ts";
import { type IdentifiedNode, identifyNodes } from "../desired/layouts/identify-nodes.ts";
import type { NodeConfigs } from "../diff/digest-plan.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { isAboutFiles, UserError } from "../shared/errors.ts";
import type { PlanPorts, PlanRequest } from "./plan-request.ts";

export interface Revision {
  readonly cluster: Cluster;
  readonly nodes: readonly IdentifiedNode[];
  readonly context: RenderContext;
}

/** Prepares a revision for rendering, and identifies its nodes. */
export async function openRevision(
  cluster: Cluster,
  files: RepositoryFiles,
  { factory }: PlanPorts,
  signal: AbortSignal,
): Promise<Revision> {
  const context = await openRenderContext(files, { signal, factory });
  return { cluster, context, nodes: await identifyNodes(cluster, context) };
}

const emptySettingsFile = "";

/**
 * Prepares one side of an offline diff. This is the only place that allows placeholders.
 *
 * Broken template settings become an error on every node, so that `compareSides` can tell if the change caused it.
 */
export async function openOffline(
  cluster: Cluster,
  files: RepositoryFiles,
  { factory }: PlanPorts,
  signal: AbortSignal,
): Promise<Revision> {
  // A detected layout never contacts the factory: a schematic ID that can't be computed locally becomes a placeholder.
  const options = { signal, factory: cluster.detected ? undefined : factory };
  const openContext = async (override: { readonly templateSettings?: string }): Promise<RenderContext> => {
    return { ...(await openRenderContext(files, { ...options, ...override })), allowsPlaceholders: true };
  };

  let context: RenderContext;
  try {
    // Unless template settings were detected, this reads `.minijinja.toml`.
    context = await openContext({ templateSettings: cluster.detected?.templateSettings });
  } catch (error) {
    if (!isAboutFiles(error)) throw error;
    const withDefaultSettings = await openContext({ templateSettings: emptySettingsFile });
    return { cluster, context: withDefaultSettings, nodes: cluster.nodes.map(({ name }) => ({ name, error })) };
  }

  // A detected layout imitates the repository's own build script (its recipe), and may not fit every node.
  const error = new UserError("Its recipe combines different files than those of the other nodes", {
    code: "layout_unknown",
  });
  const nodes = (await identifyNodes(cluster, context)).map((node) =>
    cluster.detected?.misbuilt?.includes(node.name) ? { name: node.name, error } : node,
  );
  return { cluster, context, nodes };
}

/** Opens another revision, with its own list of nodes. */
export async function openBase(cluster: Cluster, files: RepositoryFiles, ports: PlanPorts, signal: AbortSignal) {
  return openRevision(await clusterAt(cluster, files, { signal }), files, ports, signal);
}

/**
 * Limits a revision to the nodes that the selectors match.
 *
 * @param candidates the nodes that selectors can match. In an offline plan, those of both revisions.
 */
export function chooseNodes(
  revision: Revision,
  { cluster, selectors }: PlanRequest,
  candidates: readonly IdentifiedNode[],
): Revision {
  const chosen = new Set(selectNodes(cluster.name, candidates, selectors).map(({ name }) => name));
  return { ...revision, nodes: revision.nodes.filter(({ name }) => chosen.has(name)) };
}

/** Checks whether the selectors ask for every node of the cluster. */
export function selectsAll({ name }: Cluster, selectors: readonly string[]): boolean {
  return selectors.some((selector) => ["all", "*"].includes(selector.replace(`${name}/`, "")));
}

export interface Compared {
  readonly diff: NodeDiff;
  readonly configs: NodeConfigs;
  /** See `PlanResult.editedNodes`. */
  readonly isEdited?: boolean;
}

/** Creates the result for a node whose config can't be built or compared. */
export function invalid(name: string, error: UserError): Compared {
  return { diff: { kind: "invalid", node: { name }, error }, configs: { name } };
}

/** Creates the options for rendering, which report each rendered node as progress. */
export function desireOptions(ports: PlanPorts, total: number, onEachNode?: () => void): DesireOptions {
  const onRendered = (node: string) => {
    onEachNode?.();
    ports.onProgress?.({ step: "rendered", node, total });
  };
  return { onRendered };
}
