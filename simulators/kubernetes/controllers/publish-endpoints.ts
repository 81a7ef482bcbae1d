import type { ApiState } from "../api/api-state.ts";
import { applyObject } from "../api/patch-object.ts";
import { endpointSliceKind, podKind, serviceKind } from "../objects/built-in-kinds.ts";
import { asList, asObject, asText, equalJson, type JsonObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { isReady, podSchema, viewAs } from "../objects/shapes.ts";
import { isTerminating, ownedBy } from "./write-objects.ts";

const write = { manager: "kube-controller-manager", dryRun: false, subresource: "", force: true };

/** Keeps one EndpointSlice for each Service that has a selector. */
export function publishEndpoints(api: ApiState): void {
  for (const service of api.store.list(serviceKind)) {
    const { namespace = "", name, uid, deletionTimestamp } = service.metadata;
    const { selector, ports, publishNotReadyAddresses } = asObject(service["spec"]);
    if (selector === undefined || deletionTimestamp !== undefined || isTerminating(api, namespace)) continue;

    const pods = api.store.list(podKind, namespace).filter((pod) => isSelected(pod, asObject(selector)));
    const endpoints = pods.flatMap((pod) => toEndpoint(pod, publishNotReadyAddresses === true));
    const content = { endpoints, ports: asList(ports).map(asObject).map(toPort) };
    const place = { namespace, name: `${name}-${uid.slice(0, 5)}` };
    const old = api.store.get(endpointSliceKind, place);
    if (equalJson(old?.["endpoints"], content.endpoints) && equalJson(old?.["ports"], content.ports)) continue;

    const metadata = { ...place, labels: { "kubernetes.io/service-name": name }, ownerReferences: [ownedBy(service)] };
    const slice = { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", addressType: "IPv4", metadata };
    applyObject(api, endpointSliceKind, place, { ...slice, ...content }, write);
  }
}

function isSelected({ metadata }: KubeObject, selector: JsonObject): boolean {
  return Object.entries(selector).every(([name, value]) => metadata.labels?.[name] === value);
}

function toEndpoint(object: KubeObject, isAlwaysReady: boolean): readonly JsonObject[] {
  const address = asText(asObject(object["status"])["podIP"]);
  if (address === "") return [];

  const pod = viewAs(podSchema, object);
  const { namespace, name, uid, deletionTimestamp } = pod.metadata;
  const [serving, terminating] = [isReady(pod), deletionTimestamp !== undefined];
  const conditions = { ready: isAlwaysReady || (serving && !terminating), serving, terminating };
  return [{ addresses: [address], conditions, targetRef: { kind: "Pod", namespace, name, uid } }];
}

/** A target port with a name isn't looked up in the pod. */
function toPort({ name = "", port = 0, targetPort, protocol = "TCP" }: JsonObject): JsonObject {
  return { name, protocol, port: typeof targetPort === "number" ? targetPort : port };
}
