/** Builds the desired state of the selected nodes. One node's failure doesn't stop the others. */

import pMap from "p-map";
import { checkBudget } from "../../shared/diff-budget.ts";
import { UserError } from "../../shared/errors.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { listPatches } from "../cluster/node-sources.ts";
import type { DesiredNode } from "../config/desired-node.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import { resolveSecrets } from "../secrets/resolve-secrets.ts";
import type { SecretStore } from "../secrets/secret-store.ts";
import type { IdentifiedNode } from "./identify-nodes.ts";
import { renderNode } from "./render-node.ts";
import { layoutOf } from "./table.ts";

export type Desired =
  | { readonly kind: "built"; readonly name: string; readonly desired: DesiredNode }
  | { readonly kind: "failed"; readonly name: string; readonly error: UserError };

/** Returns a node's desired state as a list for `flatMap`. It is empty if the node has failed. */
export function builtOf(result: Desired): readonly DesiredNode[] {
  return result.kind === "built" ? [result.desired] : [];
}

export interface DesireOptions {
  readonly concurrency: number;
  readonly onRendered?: (node: string) => void;
}

/** Renders the config of each node, and keeps their order. Secret references stay unresolved. */
export async function desireNodes(
  cluster: Cluster,
  nodes: readonly IdentifiedNode[],
  context: RenderContext,
  options: DesireOptions,
): Promise<readonly Desired[]> {
  const desire = async (node: IdentifiedNode): Promise<Desired> => {
    const { name } = node;
    checkBudget();
    if ("error" in node) return { kind: "failed", name, error: node.error };
    try {
      const desired = await renderNode(cluster, node, context);
      options.onRendered?.(name);
      return { kind: "built", name, desired };
    } catch (error) {
      if (error instanceof UserError) return { kind: "failed", name, error };
      throw error;
    }
  };

  return pMap(nodes, desire, { concurrency: options.concurrency, signal: context.signal });
}

/**
 * Resolves the secrets in the rendered configs.
 *
 * Looks up each reference once. A missing secret fails only the nodes that use it.
 */
export async function resolveDesired(
  built: readonly Desired[],
  stores: readonly SecretStore[],
  signal: AbortSignal,
): Promise<readonly Desired[]> {
  const configs = built.flatMap((node) => (node.kind === "built" ? [node.desired.config] : []));
  const results = (await resolveSecrets(configs, { stores, signal })).values();

  return built.map((node): Desired => {
    if (node.kind === "failed") return node;
    const result = results.next().value;
    if (result === undefined) throw new Error("a configuration was lost while resolving secrets");
    if (result.kind === "failed") return { kind: "failed", name: node.name, error: result.error };
    return { ...node, desired: { ...node.desired, config: result.config } };
  });
}

/** Returns the notes about Jinja's settings, if reviewed settings say that the cluster uses Jinja. */
export function templateNotes(
  { config, nodes, detected }: Cluster,
  { templates }: RenderContext,
): RenderContext["templates"]["notes"] {
  const patches = listPatches({ config, nodes });
  const usesJinja = !layoutOf(config).isGenerated || patches.some(({ path }) => /\.(j2|jinja2?)$/.test(path));
  return usesJinja && !detected ? templates.notes : [];
}
