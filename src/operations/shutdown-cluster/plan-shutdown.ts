/** The nodes of the settings come in. The plan of `shutdown-cluster` goes out, even if nothing can be read. */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import { type IdentifiedNode, isNode } from "../../desired/layouts/identify-nodes.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { KubernetesReading, NodeReading, ObservedNode } from "../../health/observation.ts";
import type { Abortable, NodeProbe } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { ShutdownPorts } from "./shutdown-ports.ts";
import { listApps } from "./stop-apps.ts";
import { tryBriefly } from "./try-briefly.ts";

export interface ShutdownPlan {
  /** Includes the nodes that only Kubernetes lists. `problem` says why a node can't be read. */
  readonly nodes: readonly { readonly node: Node; readonly problem?: string }[];
  /** The nodes that can't be shut down, because their address or role is unknown. */
  readonly unidentified: readonly { readonly name: string; readonly error: UserError }[];
  /** How many pods are stopped ahead of the nodes. Undefined if Kubernetes can't be read. */
  readonly appCount: number | undefined;
}

/**
 * Reads which nodes and apps are running. It takes no lock and runs no gate, because a battery doesn't wait.
 *
 * @throws UserError `credential_invalid` if the talosconfig's role can't shut a node down
 */
export async function planShutdown(
  identified: readonly IdentifiedNode[],
  ports: ShutdownPorts,
  abortable: Abortable,
): Promise<ShutdownPlan> {
  requireRole(ports.nodes);

  const observe = async (node: Node): Promise<ObservedNode> => {
    const reading = await tryBriefly((limit) => ports.nodes.observe(node, limit), abortable);
    return { node, reading: reading ?? silence };
  };
  const [listed, kubernetes = silence] = await Promise.all([
    pMap(identified.filter(isNode), observe),
    tryBriefly((limit) => ports.kubernetes.observe(limit), abortable),
  ]);
  const current = listed.filter((observed) => !hasMoved(observed, kubernetes));
  const nodes = [...current, ...(await pMap(findUnlisted(current, kubernetes), observe))];

  const hasAddress = (name: string) => nodes.some(({ node }) => node.name === name);
  return {
    nodes: nodes.map(({ node, reading }) => ({ node, problem: describeProblem(reading) })),
    unidentified: identified.flatMap((node) => (isNode(node) || hasAddress(node.name) ? [] : node)),
    appCount: kubernetes.kind === "read" ? listApps(kubernetes.facts).length : undefined,
  };
}

const silence = { kind: "problem", problem: { kind: "timeout", message: "It doesn't answer" } } as const;

function describeProblem(reading: NodeReading): string | undefined {
  if (reading.kind === "read") return undefined;
  return reading.kind === "problem" ? reading.problem.message : "It is in maintenance mode";
}

function requireRole({ access: { roles } }: NodeProbe): void {
  if (roles.includes("os:admin") || roles.includes("os:operator")) return;
  throw new UserError("Cannot shut down the cluster: the talosconfig has neither the role os:admin nor os:operator", {
    code: "credential_invalid",
    hint: "Use a talosconfig with os:admin, which can also stop the apps first.",
  });
}

/** Checks whether a node that doesn't answer is ready in Kubernetes, at another address. */
function hasMoved(observed: ObservedNode, kubernetes: KubernetesReading): boolean {
  const registered = findKubernetesNode(observed, kubernetes);
  return (
    observed.reading.kind !== "read" &&
    registered?.ready === true &&
    !registered.addresses.includes(observed.node.address)
  );
}

/** Finds the nodes that belong to the cluster but aren't in the settings, as in an outdated checkout. */
function findUnlisted(listed: readonly ObservedNode[], kubernetes: KubernetesReading): readonly Node[] {
  const known = new Set(listed.map((observed) => findKubernetesNode(observed, kubernetes)));
  // A rename leaves a second Node with the machine's address.
  const addresses = new Set(listed.map(({ node }) => node.address));
  return (kubernetes.kind === "read" ? kubernetes.facts.nodes : [])
    .filter((node) => !known.has(node) && !node.addresses.some((address) => addresses.has(address)))
    .map(({ name, controlPlane, addresses: [address = name] }) => ({
      name,
      role: controlPlane ? "controlplane" : "worker",
      address,
    }));
}
