/** Where a packet for a pod or a Service ends up. */

import { textMapIn, valueAt } from "../../config-view.ts";
import type { ApiState } from "../api/api-state.ts";
import { podKind, serviceKind } from "../objects/built-in-kinds.ts";
import type { ObjectPlace } from "../objects/object-store.ts";
import { matchSelector } from "../objects/select-labels.ts";
import { isReady, type Pod, podSchema, viewAs } from "../objects/shapes.ts";
import { passesPackets } from "../server/proxy-pod.ts";
import { type MachineView, runsPods } from "./machine-view.ts";

export interface Network {
  readonly api: ApiState;
  readonly machines: readonly MachineView[];
}

/** Checks that a pod runs, and that it can exchange packets with the machine named `sender`. */
export function reachesPod({ machines }: Network, sender: string, pod: Pod): boolean {
  const host = machines.find(({ nodeName }) => nodeName === pod.spec.nodeName);
  if (host === undefined || !runsPods(host) || pod.status.phase !== "Running") return false;
  return pod.spec.hostNetwork || passesPackets(machines, sender, host);
}

/** Lists the ready pods of a Service, by the names of their nodes. A Service that doesn't exist has none. */
export function listBackends({ store }: ApiState, service: ObjectPlace): readonly Pod[] {
  const selector = valueAt(store.get(serviceKind, service), "spec.selector");
  if (selector === undefined) return [];

  const isSelected = matchSelector({ matchLabels: textMapIn(selector) });
  return store
    .list(podKind, service.namespace)
    .map((object) => viewAs(podSchema, object))
    .filter((pod) => isSelected(pod.metadata.labels) && isReady(pod) && pod.metadata.deletionTimestamp === undefined)
    .toSorted((a, b) => String(a.spec.nodeName).localeCompare(String(b.spec.nodeName)));
}
