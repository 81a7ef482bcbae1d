import type { KubernetesProbe, NodeProbe } from "../../health/probes.ts";
import type { Clock } from "../ports/clock.ts";
import type { KubernetesControl } from "../ports/kubernetes-control.ts";
import type { PowerRoute } from "../ports/node-control.ts";

/** All that `shutdown-cluster` can read and write. */
export interface ShutdownPorts {
  readonly nodes: NodeProbe;
  /** Connects to each node's own address, which still works after the endpoints have gone off. */
  readonly direct: PowerRoute;
  /** Goes through the talosconfig's endpoints, for a node whose own address can't be reached from here. */
  readonly forwarded: PowerRoute;
  readonly kubernetes: KubernetesProbe;
  readonly kubernetesControl: Pick<KubernetesControl, "deletePod" | "startElection" | "volumesOn">;
  readonly clock: Clock;
}
