import type { DesiredNode } from "../../../desired/config/desired-node.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { matchesName } from "../../../health/gates/gate-identity.ts";
import type { ClusterObservation } from "../../../health/observation.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import { revealTextAt } from "../../../talos/tree/config-node.ts";
import { rootDocument } from "../../../talos/tree/machine-config.ts";

/**
 * Refuses a new machine's config if it has the hostname of another node.
 *
 * The machine would take over that Node object. A control plane node would also remove the etcd member with the same
 * name, even a healthy one. See Talos v1.13.9, internal/app/machined/pkg/system/services/etcd.go.
 */
export function gateHostnames(
  joining: readonly DesiredNode[],
  observation: ClusterObservation,
): readonly GateFinding[] {
  const planned = new Map(joining.map((desired) => [desired.node.name, hostnameOf(desired)]));
  const namesOf = (node: string) => [node, planned.get(node) ?? factsIn(observation, node)?.hostname ?? node];

  return [...planned].flatMap(([node, hostname]) => {
    if (!hostname) return [];
    const other = observation.nodes
      .map((observed) => observed.node.name)
      .find((name) => name !== node && namesOf(name).some((taken) => matchesName(hostname, taken)));
    if (other === undefined) return [];

    const message = `The config of ${node} has the hostname of ${other}`;
    const hint = "Give each node its own hostname.";
    return [{ code: "node_identity", severity: "error", message, evidence: [], hint, node }];
  });
}

function hostnameOf({ config }: DesiredNode): string | undefined {
  const document = config.documents.find(({ id }) => id.kind === "HostnameConfig");
  return (
    revealTextAt(document?.root, "hostname") ?? revealTextAt(rootDocument(config)?.root, "machine.network.hostname")
  );
}
