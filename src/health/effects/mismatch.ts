/** A mismatch is a difference between a node's config and what runs on the node. */
import type * as z from "zod/mini";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import { UserError } from "../../shared/errors.ts";
import type { NodeFacts } from "../observation.ts";
import type { Abortable, EffectProbe, KubernetesProbe, TalosResource } from "../probes.ts";

export interface Mismatch {
  /** Completes "The config isn't in effect: …". It has no text from a config. */
  readonly text: string;
  /** Names the item, or quotes Talos' error. It can contain secrets. */
  readonly detail: string;
  /** Stable descriptions of the problem, for comparing mismatches over time. They can contain secrets. */
  readonly causes: readonly string[];
  /** The causes of a controller's earlier failures with the same config. */
  readonly earlierCauses?: readonly string[];
  readonly controller?: string;
  readonly state: MismatchState;
  /** The cause may not be the config, so the mismatch only counts if it appeared after a change. */
  readonly needsBaseline?: true;
}

export type MismatchState =
  | { readonly kind: "open" }
  /** A controller has failed with the previous config, and has yet to try the active one. */
  | { readonly kind: "backing-off" }
  /** A past failure or start. It is only a problem if it happens again, which changes `mark`. */
  | { readonly kind: "past"; readonly mark: string };

/** A node, and the clients needed to read its mismatches. */
export interface MismatchSource extends Abortable {
  readonly node: Node;
  readonly facts: NodeFacts;
  readonly nodes: EffectProbe;
  readonly liveNodes: LiveNodes;
  /** Undefined if Kubernetes is unavailable. */
  readonly kubernetes?: Pick<KubernetesProbe, "resources" | "askKubelet">;
}

/**
 * Creates a mismatch in the state `open`, meaning that the problem exists right now.
 * @param wanted the configured value. The same problem with a different value counts as a new mismatch.
 */
export function openMismatch(text: string, detail: string, wanted: unknown = ""): Mismatch {
  return { text, detail, causes: [JSON.stringify([text, detail, wanted])], state: { kind: "open" } };
}

/**
 * Lists and parses the resources of one kind.
 *
 * @param kind namespace and type: `k8s/NodeIPs.kubernetes.talos.dev`
 * @throws UserError `unreachable`, also for a resource in a form that we don't know
 */
export async function readResources<Spec>(
  { node, nodes, signal }: Pick<MismatchSource, "node" | "nodes" | "signal">,
  kind: string,
  schema: z.ZodMiniType<Spec>,
): Promise<readonly TalosResource<Spec>[]> {
  const [namespace = "", type = ""] = kind.split("/");
  const resources = await nodes.resources(node, { namespace, type }, { signal });

  return resources.map((resource) => {
    const { success, data } = schema.safeParse(resource.spec);
    if (success) return { ...resource, spec: data };

    const hint = "Update talos-chatops. This Talos version may be too new for it.";
    throw new UserError(`Cannot read ${type}: ${node.name} sent an unexpected response`, { code: "unreachable", hint });
  });
}
