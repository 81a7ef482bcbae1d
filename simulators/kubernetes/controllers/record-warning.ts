import type { ApiState } from "../api/api-state.ts";
import { createObject } from "../api/create-object.ts";
import { eventKind } from "../objects/built-in-kinds.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { isTerminating } from "./write-objects.ts";

/** Records a warning Event about an object, once for each reason. */
export function recordWarning(
  api: ApiState,
  { kind, metadata: { name, namespace = "" } }: KubeObject,
  { manager, reason, message }: Readonly<Record<"manager" | "reason" | "message", string>>,
): void {
  const place = { namespace, name: `${name}.${reason.toLowerCase()}` };
  if (isTerminating(api, namespace) || api.store.get(eventKind, place)) return;

  const event = { metadata: place, involvedObject: { kind, namespace, name }, type: "Warning", reason, message };
  createObject(api, eventKind, namespace, event, { manager, dryRun: false, subresource: "" });
}
