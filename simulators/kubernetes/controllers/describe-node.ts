/** A machine as a Node object. */
import type { ApiState } from "../api/api-state.ts";
import { asObject, type Json, type JsonObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { nodeSchema, viewAs } from "../objects/shapes.ts";
import type { MachineView } from "./machine-view.ts";
import { readNodeSettings, withNodeSettings } from "./node-settings.ts";
import { withCondition } from "./write-objects.ts";

/** The Node that the kubelet registers, with the labels, annotations and taints that Talos adds. */
export function describeNode(machine: MachineView): JsonObject {
  const node = {
    apiVersion: "v1",
    kind: "Node",
    metadata: {
      name: machine.nodeName,
      labels: {
        "beta.kubernetes.io/arch": "amd64",
        "beta.kubernetes.io/os": "linux",
        "kubernetes.io/arch": "amd64",
        "kubernetes.io/hostname": machine.nodeName,
        "kubernetes.io/os": "linux",
      },
      annotations: {
        "networking.talos.dev/self-ips": machine.address,
        "volumes.kubernetes.io/controller-managed-attach-detach": "true",
      },
    },
  };
  return withNodeSettings(node, readNodeSettings(machine));
}

export interface NodeFacts {
  readonly kubeletVersion: string;
  readonly ready: boolean;
  readonly maxPods: number;
  /** The conditions that hold, such as `DiskPressure`. */
  readonly pressure: readonly string[];
}

const pressures = [
  { type: "MemoryPressure", reason: "KubeletHasSufficientMemory", message: "kubelet has sufficient memory available" },
  { type: "DiskPressure", reason: "KubeletHasNoDiskPressure", message: "kubelet has no disk pressure" },
  { type: "PIDPressure", reason: "KubeletHasSufficientPID", message: "kubelet has sufficient PID available" },
] as const;

const resources = { cpu: "4", "ephemeral-storage": "96Gi", memory: "16Gi" };

/** The status that the kubelet posts. */
export function nodeStatus(
  api: ApiState,
  machine: MachineView,
  node: KubeObject,
  { kubeletVersion, ready, pressure, maxPods }: NodeFacts,
): JsonObject {
  const { conditions } = viewAs(nodeSchema, node).status;
  const states = [...pressures.map((one) => pressureState(one, pressure)), readyState(ready)];
  const next = states.reduce<readonly Json[]>(
    (current, state) => withCondition(api, current as typeof conditions, state), // both lists hold conditions
    conditions as readonly Json[], // they come from a JSON document
  );
  return {
    ...asObject(node["status"]),
    addresses: [
      { type: "InternalIP", address: machine.address },
      { type: "Hostname", address: machine.nodeName },
    ],
    capacity: { ...resources, pods: String(maxPods) },
    allocatable: { ...resources, pods: String(maxPods) },
    conditions: next,
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: describeSystem(machine, kubeletVersion),
  };
}

function pressureState(calm: (typeof pressures)[number], pressure: readonly string[]) {
  const { type } = calm;
  if (!pressure.includes(type)) return { ...calm, status: "False" } as const;
  return { type, status: "True", reason: `KubeletHas${type}`, message: `kubelet has ${type}` } as const;
}

function readyState(ready: boolean) {
  if (ready)
    return {
      type: "Ready",
      status: "True",
      reason: "KubeletReady",
      message: "kubelet is posting ready status",
    } as const;
  const message =
    "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";
  return { type: "Ready", status: "False", reason: "KubeletNotReady", message } as const;
}

const describeSystem = ({ version, bootId, uuid }: MachineView, kubeletVersion: string): JsonObject => ({
  architecture: "amd64",
  bootID: bootId,
  containerRuntimeVersion: "containerd://2.1.4",
  kernelVersion: "6.12.48-talos",
  kubeProxyVersion: "",
  kubeletVersion,
  machineID: uuid.replaceAll("-", ""),
  operatingSystem: "linux",
  osImage: `Talos (${version})`,
  systemUUID: uuid,
});
