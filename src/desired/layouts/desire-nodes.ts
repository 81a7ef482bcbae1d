/** Builds the desired state of the selected nodes. One node's failure doesn't stop the others. */

import pMap from "p-map";
import { UserError } from "../../shared/errors.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { Cluster, Node } from "../cluster/cluster.ts";
import { listPatches } from "../cluster/node-sources.ts";
import { hasConfigs } from "../cluster/require-configs.ts";
import type { DesiredNode, DesiredState } from "../config/desired-node.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { resolveSecrets } from "../secrets/resolve-secrets.ts";
import type { SecretStore } from "../secrets/secret-store.ts";
import type { IdentifiedNode } from "./identify-nodes.ts";
import { renderNode } from "./render-node.ts";

/** The result of building one node's desired state. */
export type Desired<State extends DesiredState = DesiredNode> =
  | { readonly kind: "built"; readonly name: string; readonly desired: State }
  | { readonly kind: "failed"; readonly name: string; readonly error: UserError };

/** A result whose desired state may have only versions instead of a config. */
export type DesiredResult = Desired<DesiredState>;

/** Returns a node's desired state as a list for `flatMap`. It is empty if the node has failed. */
export function builtOf<State extends DesiredState>(result: Desired<State>): readonly State[] {
  return result.kind === "built" ? [result.desired] : [];
}

/** Lists the configs that could be built. */
export function configsOf(results: readonly DesiredResult[]): readonly MachineConfig[] {
  return results.flatMap(builtOf).flatMap(({ config }) => config ?? []);
}

/** How many nodes a plan processes in parallel. More than eight isn't faster, and needs 50 % more memory. */
export const nodeConcurrency = 8;

export interface DesireOptions {
  /** Default: `nodeConcurrency`. */
  readonly concurrency?: number;
  readonly onRendered?: (node: string) => void;
}

/**
 * Renders the config of each node, and keeps their order. Secret references stay unresolved.
 *
 * In a cluster without configs, each node fails with `configs_missing`.
 */
export function desireNodes(
  cluster: Cluster,
  nodes: readonly IdentifiedNode[],
  context: RenderContext,
  options: DesireOptions = {},
): Promise<readonly Desired[]> {
  return desireEach(nodes, (node) => renderNode(cluster, node, context), context, options);
}

/** Builds each node's desired state: its config like `desireNodes`, or only its versions if Git has no configs. */
export async function desireStates(
  cluster: Cluster,
  nodes: readonly IdentifiedNode[],
  context: RenderContext,
  options: DesireOptions = {},
): Promise<readonly DesiredResult[]> {
  if (hasConfigs(cluster)) return desireNodes(cluster, nodes, context, options);

  const { desireVersions } = await import("./versions/desire-versions.ts");
  return desireEach(nodes, (node) => desireVersions(cluster, node, context), context, options);
}

async function desireEach<State extends DesiredState>(
  nodes: readonly IdentifiedNode[],
  build: (node: Node) => Promise<State>,
  context: RenderContext,
  options: DesireOptions,
): Promise<readonly Desired<State>[]> {
  const desire = async (node: IdentifiedNode): Promise<Desired<State>> => {
    const { name } = node;
    if ("error" in node) return { kind: "failed", name, error: node.error };
    try {
      const desired = await build(node);
      options.onRendered?.(name);
      return { kind: "built", name, desired };
    } catch (error) {
      if (error instanceof UserError) return { kind: "failed", name, error };
      throw error;
    }
  };

  return pMap(nodes, desire, { concurrency: options.concurrency ?? nodeConcurrency, signal: context.signal });
}

/**
 * Resolves the secrets in the rendered configs.
 *
 * Looks up each reference once. A missing secret fails only the nodes that use it.
 */
export async function resolveDesired<State extends DesiredState>(
  nodes: readonly Desired<State>[],
  stores: readonly SecretStore[],
  signal: AbortSignal,
): Promise<readonly Desired<State>[]> {
  const configs = configsOf(nodes);
  // There is one result for each config, in the same order.
  const results = await resolveSecrets(configs, { stores, signal });

  return nodes.map((node): Desired<State> => {
    if (node.kind === "failed" || node.desired.config === undefined) return node;
    const result = results[configs.indexOf(node.desired.config)];
    if (result === undefined) throw new Error("a configuration was lost while resolving secrets");
    if (result.kind === "failed") return { kind: "failed", name: node.name, error: result.error };
    return { ...node, desired: { ...node.desired, config: result.config } };
  });
}

/** Returns the notes about `.minijinja.toml`. Returns none for a detected cluster, or if no layer is a Jinja file. */
export function templateNotes(
  { config, nodes, detected }: Cluster,
  { templates }: RenderContext,
): RenderContext["templates"]["notes"] {
  const paths = [config.base, ...listPatches({ config, nodes }).map(({ path }) => path)];
  const usesJinja = paths.some((path) => /\.(j2|jinja2?)$/.test(path));
  return usesJinja && !detected ? templates.notes : [];
}
