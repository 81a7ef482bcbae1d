/**
 * Starts a Kubernetes simulator: an API server per control plane node, a store and controllers.
 */

import type { Authority } from "../certificates/authority.ts";
import { type Clock, systemClock } from "../clock.ts";
import type { Listener } from "../talos/server/bind-listeners.ts";
import type { ApiState } from "./api/api-state.ts";
import { ClusterLife, type NodeState } from "./controllers/cluster-life.ts";
import type { MachineView } from "./controllers/machine-view.ts";
import { versionOfImage } from "./controllers/read-components.ts";
import { type KubernetesTiming, usualTiming } from "./controllers/timing.ts";
import { createKindRegistry } from "./objects/kind-registry.ts";
import type { KubeObject } from "./objects/kube-object.ts";
import { ObjectStore } from "./objects/object-store.ts";
import { seedCluster } from "./seed-cluster.ts";
import { answerRequest, type ServingOptions } from "./server/answer-request.ts";
import { ApiServer } from "./server/api-server.ts";
import { ApiFaults } from "./server/faults.ts";
import { RequestLog } from "./server/request-log.ts";
import { listenOn, openVirtualEndpoint } from "./server/virtual-endpoint.ts";
import { type PlacedServer, SimulatedKubernetes } from "./simulated-kubernetes.ts";

/** A machine and its loopback address. */
export interface PlacedMachine {
  readonly machine: MachineView;
  readonly host: string;
}

export interface KubernetesOptions {
  readonly machines: readonly PlacedMachine[];
  /** The cluster's Kubernetes CA, for server and client certificates. */
  readonly authority: () => Authority;
  readonly name?: string;
  readonly clock?: Clock;
  /** The clock for delayed responses, their Date header and the expiry of Jobs. Default: `clock`. */
  readonly networkClock?: Clock;
  /** Pass 6443 if clients can't use another port. Default: 6443 if it is free. */
  readonly port?: number;
  readonly timing?: Partial<KubernetesTiming>;
  /** Whether a machine's etcd member is available. Default: always. */
  readonly etcdAnswers?: (machineName: string) => boolean;
  /** Whether the cluster's endpoint leads to a machine. Default: always. */
  readonly isBehindEndpoint?: (machineName: string) => boolean;
  /** Whether etcd has the NOSPACE alarm. Default: never. */
  readonly isEtcdFull?: () => boolean;
  /** Subscribes to changes of `etcdAnswers`. */
  readonly onEtcdChange?: (listener: () => void) => () => void;
  /** Called when the state of a machine's Node changes. */
  readonly onNode?: (nodeName: string, state: NodeState) => void;
}

const usualPort = 6443;

/** Starts the servers and waits for a steady state. */
export async function startSimulatedKubernetes(options: KubernetesOptions): Promise<SimulatedKubernetes> {
  const { clock = systemClock, etcdAnswers = () => true, name = "main" } = options;
  const store = new ObjectStore();
  const api: ApiState = { store, kinds: createKindRegistry(store), clock };
  const machines = options.machines.map(({ machine }) => machine);
  const shared = {
    faults: new ApiFaults(),
    log: new RequestLog(),
    readers: new Set<string>(),
    logOf: (pod: KubeObject) => life.programs.logOf(pod),
    podUrls: new Map<string, string>(),
  };
  const servers = await placeServers(options, api, (machine) => ({
    ...shared,
    machines,
    authorizers: () => life.kubelet(machine)?.static.authorizers ?? [],
    version: () => versionOfImage(life.kubelet(machine)?.static.imageOf("kube-apiserver") ?? ""),
  }));
  const endpoint = await openEndpoint(options, servers);
  const isServing = (machine: MachineView) =>
    life.kubelet(machine)?.static.isRunning("kube-apiserver") === true && !machine.broken?.has("api");
  const canWrite = () => servers.some(({ machine }) => isServing(machine) && etcdAnswers(machine.name));
  const life: ClusterLife = new ClusterLife({
    api,
    machines,
    timing: { ...usualTiming, ...options.timing },
    networkClock: options.networkClock ?? clock,
    canWrite,
    onMachines: () => {
      for (const { machine, server } of servers) void server.setRunning(isServing(machine));
    },
    ...(options.onNode !== undefined && { onNode: options.onNode }),
  });
  shared.log.onRequest(({ verb, resource, namespace }) => {
    const readsLease = ["get", "list"].includes(verb) && resource === "leases.coordination.k8s.io";
    if (readsLease && ["", "kube-system"].includes(namespace)) life.renewLeases();
  });
  const stopEtcd = options.onEtcdChange?.(() => life.wake());
  const stop = async () => {
    stopEtcd?.();
    await endpoint?.close();
  };
  seedCluster(api, machines);
  life.settle();
  return new SimulatedKubernetes({
    ...shared,
    name,
    api,
    life,
    servers,
    endpoint,
    stop,
    canWrite,
    authority: options.authority,
  });
}

type SharedOptions = Pick<
  ServingOptions,
  "faults" | "log" | "readers" | "logOf" | "podUrls" | "machines" | "version" | "authorizers"
>;

async function placeServers(
  options: KubernetesOptions,
  api: ApiState,
  shared: (machine: MachineView) => SharedOptions,
) {
  const { etcdAnswers = () => true, networkClock = api.clock, authority, timing } = options;
  const places = options.machines.filter(({ machine }) => machine.role === "controlplane");
  const listeners = await listen(places, options.port ?? usualPort);
  return places.map(({ machine, host }, index) => {
    const listener = at(listeners, index);
    const { port } = listener;
    const serving: ServingOptions = {
      ...shared(machine),
      api,
      networkClock,
      server: machine.name,
      address: `${host}:${port}`,
      etcdAnswers: () => etcdAnswers(machine.name),
      isEtcdFull: options.isEtcdFull ?? (() => false),
      etcdTimeoutMs: timing?.etcdTimeoutMs ?? usualTiming.etcdTimeoutMs,
    };
    const server = new ApiServer({
      listener,
      tls: () => serverTls(authority(), host, machine),
      onRequest: (request, response) => void answerRequest(serving, request, response),
    });
    return { machine, server, host, port };
  });
}

/** Uses a separate loopback address if the operating system has more than one. */
async function openEndpoint(options: KubernetesOptions, servers: readonly PlacedServer[]) {
  const { port = usualPort, isBehindEndpoint = () => true } = options;
  const [first, second] = servers;
  if (first === undefined) return undefined;
  const host = first.host === second?.host ? first.host : virtualHost(first.host);
  const behind = () => servers.filter(({ machine }) => isBehindEndpoint(machine.name)).map(({ server }) => server);
  return await openVirtualEndpoint(host, port, behind);
}

const virtualHost = (host: string): string => host.replace(/\d+$/, "254");

function serverTls(authority: Authority, host: string, machine: MachineView) {
  const request = { commonName: "kube-apiserver", alternativeNames: serverNames(host, machine) };
  return { ...authority.issueServer(request), clientAuthority: authority.certificate };
}

function at(listeners: readonly Listener[], index: number): Listener {
  const listener = listeners[index];
  if (listener === undefined) throw new RangeError(`No listener ${index}`);
  return listener;
}

/** Prefers the usual port, then one port that is free on all addresses. */
async function listen(places: readonly PlacedMachine[], port: number): Promise<readonly Listener[]> {
  const listeners: Listener[] = [];
  for (const { host } of places) listeners.push(await listenOn(host, port));
  return listeners;
}

function serverNames(host: string, { address, nodeName }: MachineView): readonly string[] {
  const service = [
    "kubernetes",
    "kubernetes.default",
    "kubernetes.default.svc",
    "kubernetes.default.svc.cluster.local",
  ];
  return [...new Set([host, virtualHost(host), address, nodeName, "127.0.0.1", "localhost", "10.96.0.1", ...service])];
}
