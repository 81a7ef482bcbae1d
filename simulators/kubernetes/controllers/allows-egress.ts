/** What the NetworkPolicies of a pod let it send. An `ipBlock` matches no pod, as with Cilium. Protocols aren't read. */
import { objectsIn, textsIn } from "../../config-view.ts";
import type { ApiState } from "../api/api-state.ts";
import { networkPolicyKind } from "../objects/built-in-kinds.ts";
import { asObject, type Json, type JsonObject } from "../objects/json.ts";
import { matchSelector } from "../objects/select-labels.ts";
import type { Pod } from "../objects/shapes.ts";

export function allowsEgress({ store }: ApiState, sender: Pod, target: Pod, port: number): boolean {
  const policies = store
    .list(networkPolicyKind, sender.metadata.namespace)
    .map(({ spec }) => asObject(spec))
    .filter(({ policyTypes }) => textsIn(policyTypes).includes("Egress"))
    .filter(({ podSelector }) => matchSelector(asObject(podSelector))(sender.metadata.labels));

  const allows = ({ to, ports }: JsonObject) =>
    isEmptyOrHas(to, (peer) => selects(peer, sender, target)) && isEmptyOrHas(ports, (one) => one["port"] === port);
  return policies.length === 0 || policies.some(({ egress }) => objectsIn(egress).some(allows));
}

function isEmptyOrHas(list: Json | undefined, matches: (item: JsonObject) => boolean): boolean {
  return objectsIn(list).length === 0 || objectsIn(list).some(matches);
}

/** A namespace has only the label with its name here. */
function selects({ ipBlock, namespaceSelector, podSelector }: JsonObject, sender: Pod, { metadata }: Pod): boolean {
  if (ipBlock !== undefined || !matchSelector(asObject(podSelector))(metadata.labels)) return false;
  if (namespaceSelector === undefined) return metadata.namespace === sender.metadata.namespace;
  return matchSelector(asObject(namespaceSelector))({ "kubernetes.io/metadata.name": metadata.namespace ?? "" });
}
