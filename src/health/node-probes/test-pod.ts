/** A *test pod* reveals problems that running pods hide: only a new pod needs admission, a network and a nameserver. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { PodName } from "../probes.ts";

/**
 * One thing that a test pod tries. Those with an address go straight to that pod, so that no Service chooses the target.
 *
 * - `service`: resolve `kubernetes.default` with the nameserver that the kubelet has given the pod.
 * - `search`: resolve its full name through the pod's search list, as an app does, and get the right address.
 * - `wildcard`: do the same, and get a wrong address. It only tells why `search` fails.
 * - `dns/10.244.1.5`: get an answer for that name from this DNS pod. "No such name" counts.
 * - `upstream/10.244.1.5`: the same for a new name outside the cluster.
 * - `peer/10.244.2.7`: get any answer from a closed port of this pod. A refusal shows that packets pass both ways.
 */
export type PodCheck = "service" | "search" | "wildcard" | `${"dns" | "upstream" | "peer"}/${string}`;

export interface TestPodRequest {
  /** Name of the Kubernetes Node. */
  readonly nodeName: string;
  /** The control plane node whose API server has to admit the pod. Default: any that answers. */
  readonly server?: Node;
  readonly checks: readonly PodCheck[];
}

/** The result of a test pod. It has no text from the cluster, because webhooks and registries can return anything. */
export type TestPodResult =
  | { readonly kind: "ran"; readonly passed: readonly PodCheck[] }
  | { readonly kind: "refused" | "lacks-image" | "no-room" }
  | { readonly kind: "not-started"; readonly pod: PodName };
