/** Connects the simulated Talos machines to a simulated Kubernetes. */

import type { Clock } from "../clock.ts";
import { applyNode, type NodeFailure } from "../kubernetes/controllers/apply-node.ts";
import { drainSelf } from "../kubernetes/controllers/drain-self.ts";
import { newClusterMark } from "../kubernetes/controllers/pod-network.ts";
import { seedCluster } from "../kubernetes/seed-cluster.ts";
import type { SimulatedKubernetes } from "../kubernetes/simulated-kubernetes.ts";
import { type KubernetesOptions, startSimulatedKubernetes } from "../kubernetes/start-simulated-kubernetes.ts";
import { followKubelet } from "./lifecycle/kubelet-service.ts";
import { isBehindEndpoint } from "./lifecycle/virtual-ips.ts";
import type { SimulatedNode } from "./simulated-node.ts";
import type { Etcd } from "./state/etcd.ts";
import type { ClusterView, Machine } from "./state/machine.ts";
import { trackWorkloadFolders } from "./state/track-workload-folders.ts";

export interface AttachOptions extends Pick<KubernetesOptions, "port" | "timing"> {
  /** The machines' clock. */
  readonly clock: Clock;
  readonly networkClock: Clock;
  readonly balancesLoad?: boolean;
}

/** Starts an API server on the address of each control plane node. */
export async function attachKubernetes(
  view: ClusterView,
  nodes: readonly SimulatedNode[],
  options: AttachOptions,
): Promise<SimulatedKubernetes> {
  const kubernetes = await startSimulatedKubernetes({
    ...options,
    name: view.name,
    machines: nodes.map(({ machine, host }) => ({ machine, host })),
    authority: () => view.kubernetesAuthority,
    etcdAnswers: (name) => view.machines.some(({ etcd }) => etcdAnswers(etcd, name)),
    isBehindEndpoint: (name) =>
      options.balancesLoad === true || view.machines.some((one) => one.name === name && isBehindEndpoint(view, one)),
    isEtcdFull: () => view.etcd.isOutOfSpace,
    onEtcdChange: (listener) => view.etcd.onChange(listener),
    onNode: (name, state) => {
      const machine = view.machines.find((candidate) => candidate.nodeName === name);
      if (machine === undefined) return;
      machine.nodeReady = state.ready;
      machine.servesApi = state.servesApi;
      machine.awaitsApi = state.awaitsApi;
      machine.podsReady = state.staticPodsReady;
      machine.podStatuses = state.staticPods;
      machine.unschedulable = state.unschedulable;
      machine.changed();
    },
  });
  for (const machine of view.machines) {
    followKubelet(machine);
    machine.onChange(({ power }) => (machine.awaitsApi ||= power !== "on"));
  }
  if (kubernetes.endpoint !== undefined) view.kubernetesEndpoint = kubernetes.endpoint;
  view.hasKubernetes = view.machines.some((machine) => machine.role === "controlplane");
  view.objects = {
    save: () => kubernetes.api.store.save(),
    load: (saved) => {
      kubernetes.api.store.load(saved ?? "[]");
      if (saved !== undefined) return;
      seedCluster(kubernetes.api, view.machines);
      kubernetes.apply(newClusterMark);
    },
  };
  view.workloadFolders = trackWorkloadFolders(kubernetes.api.store, view.machines);
  view.drain = (machine, done) => drainSelf(kubernetes.api, machine, { canWrite: () => kubernetes.canWrite, done });
  view.applyNode = (machine) => {
    const answers = machine.role === "controlplane" ? machine.servesApi : kubernetes.canWrite;
    return answers ? applyNode(kubernetes.api, machine) : refuseConnection(machine);
  };
  return kubernetes;
}

/** A control plane node asks its own API server, and a worker asks KubePrism. */
function refuseConnection({ role, nodeName }: Machine): NodeFailure {
  const port = role === "controlplane" ? 6443 : 7445;
  const url = `https://localhost:${port}/api/v1/nodes/${nodeName}?timeout=30s`;
  return { kind: "unavailable", message: `Get "${url}": dial tcp [::1]:${port}: connect: connection refused` };
}

/** An API server uses only its local etcd member, which must not be a learner. */
function etcdAnswers(etcd: Etcd, name: string): boolean {
  return (
    etcd.leader !== 0n && etcd.isActive(name) && !etcd.isDefragmenting(name) && etcd.member(name)?.learner === false
  );
}
