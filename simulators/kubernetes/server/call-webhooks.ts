import { objectsIn, textsIn, valueAt } from "../../config-view.ts";
import { listBackends, reachesPod } from "../controllers/reach-pods.ts";
import { namespaceKind, webhookKind } from "../objects/built-in-kinds.ts";
import { asObject, asText, type Json, type JsonObject } from "../objects/json.ts";
import { matchSelector } from "../objects/select-labels.ts";
import { internal } from "../objects/status-error.ts";
import type { ProxiedPods } from "./proxy-pod.ts";

/**
 * Calls the validating webhooks for a pod that a client creates. Each webhook that answers admits it.
 *
 * @throws StatusError 500 if this API server reaches no ready pod of a webhook that must not fail
 */
export function callWebhooks(network: ProxiedPods, namespace: string): void {
  const { store } = network.api;
  const labels = store.get(namespaceKind, { namespace: "", name: namespace })?.metadata.labels ?? {};
  const failed = store
    .list(webhookKind)
    .flatMap(({ webhooks }) => objectsIn(webhooks))
    .filter(({ namespaceSelector }) => matchSelector(asObject(namespaceSelector))(labels))
    .find((webhook) => guardsNewPods(webhook) && !answers(network, webhook));

  if (failed !== undefined) throw internal(`Internal error occurred: failed calling webhook "${failed["name"]}"`);
}

function guardsNewPods({ failurePolicy = "Fail", rules }: JsonObject): boolean {
  const has = (list: Json | undefined, wanted: string) => textsIn(list).some((one) => one === wanted || one === "*");
  const applies = objectsIn(rules).some(
    ({ operations, resources }) => has(operations, "CREATE") && has(resources, "pods"),
  );
  return applies && failurePolicy === "Fail";
}

/** A webhook outside the cluster always answers. */
function answers(network: ProxiedPods, webhook: JsonObject): boolean {
  const { namespace, name } = asObject(valueAt(webhook, "clientConfig.service"));
  if (name === undefined) return true;

  const pods = listBackends(network.api, { namespace: asText(namespace), name: asText(name) });
  return pods.some((pod) => reachesPod(network, network.server, pod));
}
