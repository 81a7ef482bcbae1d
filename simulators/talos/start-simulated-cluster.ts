/** Starts simulated nodes for any Talos client. Each is a real server on a loopback address. */
import { createHash } from "node:crypto";
import { type Authority, type ClientRequest, createAuthority } from "../certificates/authority.ts";
import { accelerate, type Clock, systemClock } from "../clock.ts";
import { type Invariants, watchInvariants } from "../invariants/cluster-invariants.ts";
import { noteKubernetesWrites } from "../invariants/lock-invariants.ts";
import type { KubernetesTiming } from "../kubernetes/controllers/timing.ts";
import type { SimulatedKubernetes } from "../kubernetes/simulated-kubernetes.ts";
import { attachKubernetes } from "./attach-kubernetes.ts";
import { waitForConfig } from "./lifecycle/boot.ts";
import { syncEtcd } from "./lifecycle/etcd-member.ts";
import { restartEtcdOnChange } from "./lifecycle/restart-etcd.ts";
import { type Timing, usualTiming } from "./lifecycle/timing.ts";
import { followVirtualIps } from "./lifecycle/virtual-ips.ts";
import { describeMachine } from "./resources/describe-machine.ts";
import { bindListeners, bindOn, type Listener } from "./server/bind-listeners.ts";
import { createConnections } from "./server/node-connections.ts";
import { SimulatedNode } from "./simulated-node.ts";
import { kubernetesAuthority, readDiskSelector } from "./state/cluster-config.ts";
import { createEtcd, type Etcd, type EtcdOptions } from "./state/etcd.ts";
import { ImageSource, type ImageSourceOptions } from "./state/image-source.ts";
import { type ClusterView, Machine } from "./state/machine.ts";
import type {
  BlockDevice,
  MachineDescription,
  MachineExtension,
  MachineRole,
  MachineSchematic,
} from "./state/machine-description.ts";
import { minimalConfig } from "./state/minimal-config.ts";
import { type RecordedWrite, WriteLog } from "./state/write-log.ts";
import { formatTalosconfig } from "./talosconfig.ts";
import { versionProfile } from "./version-profile.ts";

export interface NodeOptions {
  readonly name: string;
  readonly role: MachineRole;
  /** `version-profile.ts` has the minor versions. Default: `v1.13.8`. */
  readonly version?: string;
  /** Stored byte for byte. Default: a minimal config for the role. */
  readonly config?: string | Uint8Array;
  /** Starts empty, in maintenance mode. `config` then only describes its disk and the cluster's CA. */
  readonly maintenance?: boolean;
  /** The address that the settings and other nodes use. Default: its loopback address. */
  readonly address?: string;
  /** Default: `metal`. */
  readonly platform?: string;
  readonly schematic?: MachineSchematic;
  readonly extensions?: readonly MachineExtension[];
  readonly secureBoot?: boolean;
  /** Only affects the kernel's command line. Default: the node boots a UKI with systemd-boot. */
  readonly bootsWithGrub?: boolean;
  /** Default: SELinux is permissive. */
  readonly enforcesSelinux?: boolean;
  /** The system disk. Default: an empty one that the config selects. */
  readonly disk?: Partial<Omit<BlockDevice, "device">>;
  /** Disks in addition to the system disk, `/dev/nvme0n1`. */
  readonly userDisks?: readonly BlockDevice[];
  /** Set to false on Talos 1.11 to give every valid certificate admin access. */
  readonly rbac?: boolean;
}

export interface ClusterOptions {
  readonly nodes: readonly NodeOptions[];
  /** Also names the talosconfig context. Default: `main`. */
  readonly name?: string;
  /** The Talos API's CA. Default: a new one. */
  readonly authority?: Authority;
  /** The port of all nodes. Pass 50000 if clients can't use another. Default: a free port. */
  readonly port?: number;
  /** Listens on each node's `address`, which this host must have, instead of on loopback. */
  readonly ownAddresses?: boolean;
  /** Default: the system clock. */
  readonly clock?: Clock;
  /** How much faster than `clock` boots, installs and elections run. Default: 1. */
  readonly speed?: number;
  /** Durations in the machines' time. */
  readonly timing?: Partial<Timing>;
  /** The images in the registries and the factory. Default: every image exists. */
  readonly images?: ImageSourceOptions;
  readonly etcd?: Pick<EtcdOptions, "dbSize" | "snapshotChunkBytes">;
  /** The longest delay before a control plane node reconnects to another node. Default: 15 s, like Talos. */
  readonly maxBackOffMs?: number;
  /** Base URL in the `schematic` extension. */
  readonly factory?: string;
  readonly kubernetes?: {
    /** The port of all API servers. Default: 6443 if it is free. */
    readonly port?: number;
    /** Durations in the machines' time. */
    readonly timing?: Partial<KubernetesTiming>;
    /** The endpoint leads to any API server that runs, even if the configs make it a virtual IP. */
    readonly balancesLoad?: boolean;
  };
}

export interface TalosconfigOptions extends Partial<ClientRequest> {
  /** `host:port`. Default: all control plane nodes. */
  readonly endpoints?: readonly string[];
  readonly nodes?: readonly string[];
  /** The CA that verifies servers. Default: the cluster's. */
  readonly authority?: Authority;
  /** The CA that signs the client certificate. Default: the cluster's. */
  readonly signer?: Authority;
}

export interface SimulatedTalos {
  readonly name: string;
  /** The Talos API's CA. */
  readonly authority: Authority;
  /** Taken from the first config that has a real CA. */
  readonly kubernetesAuthority: Authority;
  /** An admin talosconfig with the control plane nodes as endpoints. */
  readonly talosconfig: string;
  /** The value for the setting of that name. Without it, clients would dial the addresses in the configs. */
  readonly maintenanceAddresses: Readonly<Record<string, string>>;
  readonly nodes: readonly SimulatedNode[];
  readonly etcd: Etcd;
  readonly images: ImageSource;
  /** Add the name or address of a nameserver, time server, registry or mirror, and it answers no node. */
  readonly deadHosts: Set<string>;
  /** The machines' clock. */
  readonly clock: Clock;
  readonly view: ClusterView;
  /** Every write, in the order that the nodes received them. */
  writes(): readonly RecordedWrite[];
  readonly invariants: Invariants;
  /** @throws RangeError for an unknown name */
  node(name: string): SimulatedNode;
  /** Creates a talosconfig with other roles, validity or CA. */
  createTalosconfig(options: TalosconfigOptions): string;
  stop(): Promise<void>;
}

export interface SimulatedCluster extends SimulatedTalos {
  readonly kubernetes: SimulatedKubernetes;
}

const defaultVersion = "v1.13.8";

/** Where a firewall sees the clients: in the network that examples use for their nodes. */
const clientAddress = "192.0.2.254";

/** Rejects with a RangeError for an unsupported version. Also rejects if it can't bind a loopback address. */
export async function startSimulatedCluster(options: ClusterOptions): Promise<SimulatedCluster> {
  const talos = await startSimulatedTalos(options);
  const { view, nodes, clock, invariants, stop: stopNodes } = talos;
  const networkClock = options.clock ?? systemClock;
  const kubernetes = await attachKubernetes(view, nodes, { ...options.kubernetes, clock, networkClock });
  noteKubernetesWrites(invariants, kubernetes);

  const stop = async () => {
    invariants.end();
    await kubernetes.stop();
    await stopNodes();
  };
  // A copy would freeze the getters.
  return Object.assign(talos, { kubernetes, stop });
}

/** Like `startSimulatedCluster`, but leaves Kubernetes to the caller. */
export async function startSimulatedTalos(options: Omit<ClusterOptions, "kubernetes">): Promise<SimulatedTalos> {
  const { name = "main", clock = systemClock } = options;
  for (const { version = defaultVersion } of options.nodes) versionProfile(version);
  const authority = options.authority ?? createAuthority({ organization: "talos" });
  const life = options.speed === undefined ? clock : accelerate(clock, options.speed);
  const connections = createConnections(authority, { dial: clock, backOff: life }, options.maxBackOffMs ?? 15_000);
  const places = await placeNodes(options);
  const view = createMachines(places, options, life);
  const { machines, images, writes } = view;
  const invariants = watchInvariants(view, () => life.now());
  const addresses = new Map(places.map(({ listener, address }) => [listener.host, address]));
  // Clients connect from 127.0.0.1, and so do the nodes on a system that has no other loopback address.
  const addressOf = (host: string) => (host === "127.0.0.1" ? clientAddress : (addresses.get(host) ?? host));
  const nodes: readonly SimulatedNode[] = machines.map((machine, index) => {
    const backend = (from: SimulatedNode, target: string) => connections.connect(nodes, from, target);
    const goSilent = (to: SimulatedNode, isBack: Promise<void>) => connections.goSilent(nodes, to, isBack);
    const { listener, rbac = true } = placeOf(places, index);
    return new SimulatedNode({
      listener,
      machine,
      authority,
      clock,
      rbac,
      neighbours: { backend, addressOf, goSilent },
    });
  });
  const endpoints = nodes.filter((node) => node.role === "controlplane").map((node) => node.endpoint);
  const createTalosconfig = (config: TalosconfigOptions) => writeTalosconfig(name, authority, { endpoints, ...config });
  return {
    name,
    authority,
    get etcd() {
      return view.etcd;
    },
    images,
    deadHosts: view.deadHosts,
    nodes,
    view,
    get kubernetesAuthority() {
      return view.kubernetesAuthority;
    },
    clock: life,
    writes: () => writes.all,
    invariants,
    talosconfig: createTalosconfig({}),
    maintenanceAddresses: Object.fromEntries(nodes.map((node) => [node.name, node.endpoint])),
    createTalosconfig,
    node: (wanted) => findNode(nodes, wanted),
    stop: async () => {
      invariants.end();
      connections.close();
      await Promise.all(nodes.map((node) => node.stop()));
    },
  };
}

type PlacedNode = NodeOptions & { readonly address: string; readonly listener: Listener };

async function placeNodes({ nodes, port = 0, ownAddresses }: ClusterOptions): Promise<readonly PlacedNode[]> {
  const listeners = ownAddresses
    ? await bindOn((index) => nodes[index]?.address ?? "", nodes.length, port)
    : await bindListeners(nodes.length, port);
  const haveOwnHosts = new Set(listeners.map(({ host }) => host)).size === listeners.length;
  return listeners.flatMap((listener, index) => {
    const node = nodes[index];
    const address = haveOwnHosts ? listener.host : `192.0.2.${index + 1}`;
    return node === undefined ? [] : [{ address, ...node, listener }];
  });
}

function placeOf(places: readonly PlacedNode[], index: number): PlacedNode {
  const place = places[index];
  if (place === undefined) throw new RangeError(`No node ${index}`);
  return place;
}

function createMachines(places: readonly PlacedNode[], options: ClusterOptions, clock: Clock): ClusterView {
  const { name = "main" } = options;
  const timing = { ...usualTiming, ...options.timing };
  const first = places.filter((node) => node.role === "controlplane" && node.maintenance !== true);
  const etcd = createEtcd(first, { clock, electionMs: timing.electionMs, ...options.etcd });
  const machines: Machine[] = [];
  const refresh = () => {
    for (const machine of machines) machine.refresh();
  };
  const id = createHash("sha256").update(name).digest("base64");
  const images = createImages(places, options);
  let authority: Authority | undefined;
  const view: ClusterView = {
    ...{ name, id, etcd, machines, images, refresh, deadHosts: new Set<string>(), writes: new WriteLog() },
    // Lazy, because it parses configs and only kubeconfigs need it.
    get kubernetesAuthority() {
      authority ??= kubernetesAuthority(places.map(({ config }) => toBytes(config)));
      return authority;
    },
  };
  const surroundings = { clock, speed: options.speed ?? 1, timing, cluster: () => view, describe: describeMachine };
  machines.push(...places.map((node) => new Machine(describe(node, options), surroundings)));
  for (const machine of machines) {
    restartEtcdOnChange(machine);
    machine.onChange(() => syncEtcd(machine));
    if (machine.inMaintenance) waitForConfig(machine);
  }
  etcd.onChange(() => {
    for (const machine of machines) syncEtcd(machine);
  });
  followVirtualIps(view);
  return view;
}

/** The registries always include the images that the nodes run. */
function createImages(places: readonly PlacedNode[], options: ClusterOptions): ImageSource {
  const images = new ImageSource(options.images ?? {});
  for (const { schematic, extensions } of places) {
    if (schematic !== undefined) images.add({ ...schematic, ...(extensions !== undefined && { extensions }) });
  }
  return images;
}

function describe(node: PlacedNode, { factory }: ClusterOptions): MachineDescription {
  const { config = minimalConfig(node.role) } = node;
  return {
    name: node.name,
    role: node.role,
    version: node.version ?? defaultVersion,
    platform: node.platform ?? "metal",
    address: node.address,
    config: node.maintenance === true ? undefined : toBytes(config),
    schematic: node.schematic,
    extensions: node.extensions ?? [],
    secureBoot: node.secureBoot ?? false,
    bootsWithGrub: node.bootsWithGrub,
    enforcesSelinux: node.enforcesSelinux,
    disk: { ...readDiskSelector(toBytes(config)), ...node.disk },
    userDisks: node.userDisks ?? [],
    factory: factory ?? "https://factory.talos.dev",
  };
}

function toBytes(config: NodeOptions["config"]): Uint8Array | undefined {
  return typeof config === "string" ? Buffer.from(config) : config;
}

function writeTalosconfig(name: string, own: Authority, options: TalosconfigOptions): string {
  const { roles = ["os:admin"], endpoints = [], nodes, authority = own, signer = own, notBefore, notAfter } = options;
  const client = signer.issueClient({ roles, ...(notBefore && { notBefore }), ...(notAfter && { notAfter }) });
  return formatTalosconfig([{ name, endpoints, authority: authority.certificate, client, ...(nodes && { nodes }) }]);
}

function findNode(nodes: readonly SimulatedNode[], name: string): SimulatedNode {
  const found = nodes.find((node) => node.name === name);
  if (found === undefined) throw new RangeError(`Cannot find the simulated node ${name}`);
  return found;
}
