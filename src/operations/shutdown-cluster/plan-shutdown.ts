/** The nodes of the settings come in. The plan of `shutdown-cluster` goes out, even if nothing can be read. */

import pMap from "p-map";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { IdentifiedNode } from "../../desired/layouts/identify-nodes.ts";
import type { KubernetesFacts, KubernetesNode } from "../../health/observation.ts";
import type { Abortable, NodeProbe } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { ShutdownPorts } from "./shutdown-ports.ts";
import { listApps } from "./stop-apps.ts";
import { tryBriefly } from "./try-briefly.ts";

export interface ShutdownPlan {
  /** Workers first. Includes the nodes that only Kubernetes lists. `problem` says why a node can't be read. */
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

  const observe = async (node: Node) => {
    const reading = await tryBriefly((limit) => ports.nodes.observe(node, limit), abortable);
    const facts = reading?.kind === "read" ? reading.facts : undefined;
    const problem = reading?.kind === "problem" ? reading.problem.message : "It doesn't answer";
    return { node, problem: facts ? undefined : problem, kubernetesName: facts?.kubernetesName ?? node.name };
  };

  const known = identified.flatMap((node) => ("error" in node ? [] : node));
  const [listed, reading] = await Promise.all([
    pMap(known, observe),
    tryBriefly((limit) => ports.kubernetes.observe(limit), abortable),
  ]);
  const kubernetes = reading?.kind === "read" ? reading.facts : undefined;
  const current = listed.filter((entry) => entry.problem === undefined || !hasMoved(entry.node, kubernetes));
  const nodes = [...current, ...(await pMap(findUnlisted(kubernetes, current), observe))];

  const isWorker = ({ node }: { readonly node: Node }) => Number(node.role === "worker");
  const hasAddress = (name: string) => nodes.some(({ node }) => node.name === name);
  return {
    nodes: nodes.toSorted((a, b) => isWorker(b) - isWorker(a)),
    unidentified: identified.flatMap((node) => ("error" in node && !hasAddress(node.name) ? node : [])),
    appCount: kubernetes && listApps(kubernetes).length,
  };
}

function requireRole({ access: { roles } }: NodeProbe): void {
  if (roles.includes("os:admin") || roles.includes("os:operator")) return;
  throw new UserError("Cannot shut down the cluster: the talosconfig has neither the role os:admin nor os:operator", {
    code: "credential_invalid",
    hint: "Use a talosconfig with os:admin, which can also stop the apps first.",
  });
}

/** Checks whether Kubernetes has a ready node of this name, but with other addresses. */
function hasMoved({ name, address }: Node, kubernetes: KubernetesFacts | undefined): boolean {
  return (
    kubernetes?.nodes.some((node) => node.ready && node.name === name && !node.addresses.includes(address)) ?? false
  );
}

/** Finds the nodes that belong to the cluster but aren't in the settings, as in an outdated checkout. */
function findUnlisted(
  kubernetes: KubernetesFacts | undefined,
  listed: readonly { readonly node: Node; readonly kubernetesName: string }[],
): readonly Node[] {
  const names = new Set(listed.map(({ kubernetesName }) => kubernetesName));
  const addresses = new Set(listed.map(({ node }) => node.address));
  const isListed = (node: KubernetesNode) => names.has(node.name) || node.addresses.some((one) => addresses.has(one));

  return (kubernetes?.nodes ?? [])
    .filter((node) => !isListed(node))
    .map(({ name, controlPlane, addresses: [address = name] }) => ({
      name,
      role: controlPlane ? "controlplane" : "worker",
      address,
    }));
}
