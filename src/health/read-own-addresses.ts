import * as z from "zod/mini";
import type { Node } from "../desired/cluster/cluster.ts";
import type { Abortable, EffectProbe } from "./probes.ts";

const kind = { namespace: "network", type: "NodeAddresses.net.talos.dev" };
const specSchema = z.object({ addresses: z.array(z.string()) });
const maxAddresses = 16;

/**
 * Asks a node for the IP addresses that stay with it. Talos puts each of them into the API server's certificate.
 *
 * The lists that end in `no-k8s` leave out the networks of pods and Services. A virtual IP, whether from Talos or from
 * kube-vip, is an address without a subnet. Clouds give nodes such addresses too, but there it is the node's first
 * address (`default`), or a public one that is on no link (not `routed`).
 *
 * @throws UserError `unreachable`, `credential_invalid`
 */
export async function readOwnAddresses(
  node: Node,
  nodes: Pick<EffectProbe, "resources">,
  abortable: Abortable,
): Promise<readonly string[]> {
  const resources = await nodes.resources(node, kind, abortable);
  const list = (id: string) => specSchema.safeParse(resources.find((one) => one.id === id)?.spec).data?.addresses ?? [];
  const mayMove = (prefix: string) =>
    isSingleHost(prefix) && list("routed").includes(prefix) && !list("default").includes(prefix);

  const own = list("current-no-k8s").filter((prefix) => !mayMove(prefix));
  return own.slice(0, maxAddresses).map((prefix) => prefix.replace(/\/\d+$/, ""));
}

const isSingleHost = (prefix: string) => prefix.endsWith(prefix.includes(":") ? "/128" : "/32");
