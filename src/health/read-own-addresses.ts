import * as z from "zod/mini";
import type { Node } from "../desired/cluster/cluster.ts";
import type { Abortable, EffectProbe } from "./probes.ts";

const kind = { namespace: "network", type: "NodeAddresses.net.talos.dev" };
const specSchema = z.object({ addresses: z.array(z.string()) });
const maxAddresses = 16;

/**
 * Reads a node's own IP addresses, without virtual IPs. Talos includes them all in the API server's certificate.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/secrets/kubernetes_cert_sans.go.
 *
 * The list `current-no-k8s` excludes the pod and Service networks. A virtual IP, from Talos or kube-vip, is recognized
 * by its /32 or /128 prefix. Clouds assign such addresses too, but those are either the node's first address (in the
 * list `default`), or a public address that is on no link (not in `routed`).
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
  const isVirtualIp = (prefix: string) =>
    isSingleHost(prefix) && list("routed").includes(prefix) && !list("default").includes(prefix);

  const own = list("current-no-k8s").filter((prefix) => !isVirtualIp(prefix));
  return own.slice(0, maxAddresses).map((prefix) => prefix.replace(/\/\d+$/, ""));
}

const isSingleHost = (prefix: string) => prefix.endsWith(prefix.includes(":") ? "/128" : "/32");
