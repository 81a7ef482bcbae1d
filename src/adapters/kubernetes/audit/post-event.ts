import { randomUUID } from "node:crypto";
import type { NodeEvent } from "../../../operations/ports/audit-trail.ts";
import { managedBy } from "../../../shared/managed-by.ts";
import { attempt, onRefusal } from "../connection/api-failure.ts";
import type { CallApi, CallOptions } from "../connection/call-api.ts";
import { fieldManager, requestJson } from "../connection/rest.ts";

/**
 * Creates an Event that `kubectl describe node` shows. Kubernetes deletes it after an hour.
 *
 * Like the kubelet, it uses the namespace `default`, and the Node's name as its uid.
 */
export function postEvent(call: CallApi, { node, at, ...event }: NodeEvent, options: CallOptions): Promise<void> {
  const time = new Date(at).toISOString();
  const body = {
    apiVersion: "v1",
    kind: "Event",
    metadata: { name: `talos-chatops.${randomUUID()}`, labels: managedBy },
    involvedObject: { apiVersion: "v1", kind: "Node", name: node, uid: node },
    source: { component: fieldManager },
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
    ...event,
  };

  return attempt(`post an Event for ${node}`, async () => {
    const request = { method: "POST", path: "/api/v1/namespaces/default/events", body } as const;
    // 409: a retry has found the first attempt's Event.
    await requestJson(call, request, options).catch(onRefusal([409], () => undefined));
  });
}
