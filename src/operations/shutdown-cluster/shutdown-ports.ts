import type { MachineProbe } from "../../health/bare-machine.ts";
import type { KubernetesProbe, NodeProbe } from "../../health/probes.ts";
import type { Clock } from "../ports/clock.ts";
import type { KubernetesControl } from "../ports/kubernetes-control.ts";
import type { PowerControl } from "../ports/node-control.ts";

/** All that `shutdown-cluster` can read and write. */
export interface ShutdownPorts {
  readonly nodes: NodeProbe;
  readonly machines: Pick<MachineProbe, "inspect">;
  readonly power: Pick<PowerControl, "shutdown">;
  readonly kubernetes: KubernetesProbe;
  readonly kubernetesControl: Pick<KubernetesControl, "deletePod" | "startElection" | "volumesOn">;
  readonly clock: Clock;
}
