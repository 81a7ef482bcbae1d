/** An in-memory cluster on a virtual clock: nodes, etcd, Kubernetes and the lock. */

import { viewConfig } from "../../../simulators/config-view.ts";
import { BrokenParts, type Defect, defectsIn, type Part, settingsOf } from "../../../simulators/defects.ts";
import type { InvariantRule } from "../../../simulators/invariants/cluster-invariants.ts";
import { type ChangeKind, GateWatch } from "../../../simulators/invariants/gate-watch.ts";
import { namesPod, type ShownPlan } from "../../../simulators/invariants/listed-writes.ts";
import { inlineManifests } from "../../../simulators/kubernetes/inline-manifests.ts";
import { readEtcdSettings } from "../../../simulators/talos/controllers/etcd-controllers.ts";
import { partitionsOf } from "../../../simulators/talos/state/partitions.ts";
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import type { InstallRecord } from "../../../src/diff/install-record.ts";
import type { KernelFacts } from "../../../src/diff/live-nodes.ts";
import type {
  CordonMark,
  DisruptionBudget,
  KubernetesPod,
  NodeFacts,
  StaticPodFacts,
  UpgradersReading,
} from "../../../src/health/observation.ts";
import type {
  ControllerFailure,
  Manifest,
  ManifestObject,
  PodRequest,
  TalosResource,
} from "../../../src/health/probes.ts";
import type { LockHolder } from "../../../src/operations/ports/cluster-lock.ts";
import type { JobState } from "../../../src/operations/ports/job-control.ts";
import type { BadChange } from "../../../src/operations/state/bad-changes.ts";
import { journalSchema } from "../../../src/operations/state/journal-schema.ts";
import type { MergeState } from "../../../src/operations/state/merge-schema.ts";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { staticPods } from "../../../src/talos/images/kubernetes-images.ts";
import { atLeast } from "../../../src/talos/images/talos-version.ts";
import type { Role } from "../../../src/talos/role.ts";
import { AppScheduler } from "./app-scheduler.ts";
import { NodeWork } from "./node-work.ts";
import { ProxyPods } from "./proxy-pods.ts";
import { type Disruption, type Loss, matchesQuery, type ResourceQuery, type StorageSystem } from "./storage-system.ts";
import { TestPods } from "./test-pods.ts";
import { VirtualTime } from "./virtual-time.ts";

export interface JobScript {
  /** Default: 5 seconds. */
  readonly ms?: number;
  /** Its state after that time. Default: passed. */
  readonly end?: JobState;
  readonly log?: readonly string[];
  /** How long its pod takes to stop if it is deleted early. Default: 30 seconds. */
  readonly stopMs?: number;
}

export interface WorldJob extends JobScript {
  readonly manifest: ManifestObject;
  readonly endsAt: number;
  isDeleted?: boolean;
}

/** Each fault happens once. */
export type Fault =
  | "comes-back-late"
  | "config-rejected"
  | "drain-stuck"
  | "install-fails"
  | "kubelet-down"
  /** A static pod or kubelet with a new image never becomes ready. */
  | "never-ready"
  | "never-returns"
  | "pull-fails"
  | "reboot-refused"
  /** The entry that the node switches to fails, at this boot and every later one. */
  | "rolls-back";

export type WorldRule = Exclude<InvariantRule, "machine-wiped"> | "booted-invalid-config" | "went-undrained";

export interface System {
  readonly version: string;
  readonly schematicId: string;
}

export interface WorldNode {
  /** How often a static pod has restarted. */
  crashes?: (name: string) => number;
  readonly node: Node;
  /** The value of its label `topology.kubernetes.io/zone`. */
  zone?: string;
  sideroLink?: NodeFacts["sideroLink"];
  /** The address of its Node, if that isn't the one in the settings. */
  kubernetesAddress?: string;
  /** How long it is down in a reboot. */
  bootMs?: number;
  /** How long each of its components takes to start with new settings, by name. Default: 12 seconds. */
  startMs?: Readonly<Record<string, number>>;
  /** How long its evicted pods take to terminate, within their grace period. Default: 2 seconds. */
  terminationMs?: number;
  /** An operation has taken it down, and it isn't Ready again yet. */
  isTakenDown?: boolean;
  phase: "booting" | "down" | "maintenance" | "off" | "running";
  /** Unix seconds. */
  bootTime: number;
  runs: System;
  /** The boot entry that Talos reports. */
  entry?: string;
  /** The other boot entry. */
  other: System | undefined;
  /** An installer wrote the other entry, which hasn't been booted yet. */
  isPending: boolean;
  /** An installer has started in this boot, even if it has failed. */
  hasRunInstaller?: boolean;
  /** The entry that fails at every boot. */
  badEntry: System | undefined;
  /** META's fallback tag. An installer sets it only on the disk, and the next boot loads it. */
  fallback: "loaded" | "on-disk" | undefined;
  install: InstallRecord | undefined;
  config: Uint8Array;
  /** How many configs it has saved in this boot. */
  saves?: number;
  /** The config on disk, if it isn't the active one. */
  staged: Uint8Array | undefined;
  endTry: (() => void) | undefined;
  memberId: string | undefined;
  /** The number of the etcd cluster whose data is on its disk. */
  etcdData: number | undefined;
  /** The settings that etcd has started with. Since Talos 1.15, it restarts when they change. */
  etcdStart: { readonly settings: string; readonly isStarting?: true };
  uploadedSnapshot: boolean;
  /** Labels of the partitions that another system left on its disk. */
  partitions: readonly string[];
  /** Whether Kubernetes has its Node object. */
  registered: boolean;
  kubeletReady: boolean;
  cordon: CordonMark | "other" | undefined;
  pods: readonly KubernetesPod[];
  volumes: { readonly attached: readonly string[]; readonly inUse: readonly string[] };
  /** The kubelet and the static pods, by component. */
  components: ReadonlyMap<string, RunningComponent>;
  /** The static pods when Talos last asked the kubelet. Undefined if nothing has changed since. */
  staleStatus?: readonly StaticPodFacts[];
  /** Talos can't ask the kubelet. It sees only whether a static pod's container runs. */
  isKubeletUnreadable?: boolean;
  readonly broken: BrokenParts;
  /** Default: its name in the settings. */
  hostname?: string;
  fault: Fault | undefined;
}

export interface RunningComponent {
  readonly image: string;
  readonly ready: boolean;
  /** Its part of the config with which it was started. */
  readonly settings?: string;
  /** As its mirror pod shows them. */
  readonly restarts?: number;
}

export interface WorldOptions {
  /** The clock of another world, for several clusters. */
  readonly time?: VirtualTime;
  readonly nodes?: readonly { readonly name: string; readonly role: Role; readonly zone?: string }[];
  readonly version?: string;
  readonly schematicId?: string;
  /** What every node reports, also after an install. Default: it boots a UKI. */
  readonly kernel?: KernelFacts;
  readonly config?: string;
  readonly faults?: Readonly<Record<string, Fault>>;
  /** Name of the etcd leader. Default: the first control plane node. */
  readonly leader?: string;
}

/** After a process is killed, its calls never return. */
export interface Process {
  readonly holder: LockHolder;
  dead: boolean;
  writes: number;
  /** Killed at this write, counted from 1: before it takes effect, or right after. */
  readonly killAt: number | undefined;
  readonly killAfter: boolean;
  /** The nodes to which it has an open connection. */
  readonly connected?: Set<string>;
  /** Called when a write has taken effect. If it throws, the answer is lost. */
  afterWrite?: (what: string) => void;
  /** How many milliseconds a write is on its way. */
  slowWrite?: (what: string) => number;
  /** How many milliseconds the observation of a node is on its way back. */
  slowRead?: (node: string) => number;
  /** Decides whether a single observation of `kubernetes` or of a node fails. */
  failsRead?: (api: string) => boolean;
  /** Saves CPU time by polling less often. */
  shortestSleepMs?: number;
}

const componentMs = 12_000;
const etcdRestartMs = 8_000;

const etcdSettingsOf = (config: Uint8Array) => JSON.stringify(readEtcdSettings(viewConfig(config)));
const podStatusMs = 15_000;
const lateMs = 300_000;
const leaseMs = 15_000;
const storageTickMs = 5_000;
export const threeAndOne = [
  { name: "m1", role: "controlplane" },
  { name: "m2", role: "controlplane" },
  { name: "m3", role: "controlplane" },
  { name: "w1", role: "worker" },
] as const;

/** Pins Kubernetes, so that upgrades need no consent. The world runs no pods for these images. */
export const plainConfig = `machine: { kubelet: { image: pinned:v1.34.1 } }
cluster:
  apiServer: { image: pinned:v1.34.1 }
  controllerManager: { image: pinned:v1.34.1 }
  scheduler: { image: pinned:v1.34.1 }
  proxy: { image: pinned:v1.34.1 }
`;

export class World {
  readonly time: VirtualTime;
  readonly kernel: KernelFacts;
  readonly nodes: readonly WorldNode[];
  /** The safety rules that an operation broke. */
  readonly violations: { readonly rule: WorldRule; readonly message: string }[] = [];
  readonly log: string[] = [];
  /** The plan that each operation started with, by its id. */
  readonly plans = new Map<string, ShownPlan>();
  /** Tracks what changed since it was last read. */
  readonly watch = new GateWatch();
  leaderId: string | undefined;
  members: ReadonlyMap<string, string>;
  lease: { process: Process; lost: AbortController; abort: AbortController } | undefined;
  abortedAt: number | undefined;
  badChanges: readonly BadChange[] | undefined;
  merges: MergeState = {};
  #record: OperationRecord | undefined;
  #apiBackAt = 0;
  #isSerialized = true;
  /** Each bootstrap starts a cluster with the next number. */
  etcdCluster = 1;
  /** Whether all members have run etcd 3.7, which comes with Talos 1.14. An older etcd doesn't start after that. */
  isEtcdUpgraded = false;
  snapshots = 0;
  readonly snapshotFiles = new Map<string, Uint8Array>();
  /** APIs that run but can't be reached: `kubernetes`, or names of nodes. */
  readonly unreachable = new Set<string>();
  /** The name of the node in each reboot. */
  readonly reboots: string[] = [];
  /** The mode of each reboot and upgrade call. */
  readonly rebootModes: string[] = [];
  /** The objects applied to Kubernetes, by kind and name. */
  readonly objects = new Map<string, ManifestObject>();
  /** The kube-proxy pods, which follow their DaemonSet. */
  readonly proxy: ProxyPods;
  readonly work = new NodeWork(this);
  readonly apps = new AppScheduler(this);
  readonly testPods = new TestPods(this);
  /** What the settings allow. A scene sets it. */
  limit = { workers: 1, hasZones: false };
  /** The most workers that operations had down at once. */
  mostDown = 0;
  /** One that allows no disruption blocks evictions. */
  budgets: readonly DisruptionBudget[] = [];
  /** The message with which an admission webhook refuses every eviction. */
  evictionDenial: string | undefined;
  upgraders: UpgradersReading = { kind: "read", found: [] };
  /** By pod. Its replacement starts when its node is uncordoned. */
  readonly disruptions = new Map<string, Pick<WorldNode, "cordon"> & { budget: DisruptionBudget; from: WorldNode }>();
  /** How long a node takes to pull an image that it doesn't have yet. */
  pullMs = 0;
  /** The images that nodes have, as the node's name and the image. */
  readonly pulled = new Set<string>();
  /** How long a node is down in a reboot. */
  bootMs = 30_000;
  raftIndex = 100n;
  /** The Jobs that exist, or whose pods haven't stopped, by name. */
  readonly jobs = new Map<string, WorldJob>();
  /** What a new Job will do, by the name in its manifest. */
  runsJob: (name: string) => JobScript = () => ({});
  /** The objects that the checks of the settings find. */
  resources: (query: ResourceQuery) => readonly unknown[] = () => [];
  /** The API paths by which storage systems are detected. */
  readonly apiPaths = new Set<string>();
  /** What pods answer through the API server's proxy. Throw a UserError for a pod that doesn't answer. */
  answersOfPods: (request: PodRequest) => unknown = () => undefined;
  /** The stand-ins for replicated storage. See `addStorage`. */
  readonly storage: StorageSystem[] = [];
  /** The last copies that operations have stopped or wiped. They aren't violations, because a user can accept them. */
  readonly losses: Loss[] = [];
  /** Called with each loss, just before the disruption takes effect. */
  onLoss: (loss: Loss) => void = () => undefined;
  /** What breaks on a node, such as with one Talos version. The defects of its config are added: see `defectsIn`. */
  defects: (one: WorldNode) => readonly Defect[] = () => [];
  /** The YAML of schematics, by id. Default: one without extensions. */
  readonly schematics = new Map<string, string>();
  /** The controllers that fail on a node for another reason than a defect. */
  controllers: (one: WorldNode) => readonly ControllerFailure[] = () => [];
  /** A node's resources of one type. Default: none, so that everything is in effect. */
  talosResources: (one: WorldNode, type: string) => readonly TalosResource[] = () => [];
  /** How often a broken kubelet has exited right after its start. Default: it hangs instead. */
  failedStarts: number | undefined;
  /** Lines that every log ends with. */
  logLines: readonly string[] = [];
  /** Called when a node tries a config. */
  onTry: (one: WorldNode) => void = () => undefined;
  /** Called with each journal that is saved. */
  onSave: (record: OperationRecord) => void = () => undefined;

  readonly #byName: ReadonlyMap<string, WorldNode>;
  /** The uids of the pods that were evicted or deleted. */
  readonly #stopping = new Set<string>();

  constructor(options: WorldOptions = {}) {
    this.time = options.time ?? new VirtualTime();
    this.kernel = options.kernel ?? { bootsUki: true };
    const runs = { version: options.version ?? "v1.13.8", schematicId: options.schematicId ?? "a".repeat(64) };
    const nodes: WorldOptions["nodes"] = options.nodes ?? threeAndOne;
    this.nodes = nodes.map(({ name, role, zone }, index) => ({
      node: { name, role, address: `10.0.${Math.floor(index / 250)}.${(index % 250) + 1}` },
      zone,
      phase: "running",
      bootTime: Math.floor(this.time.now() / 1000) - 86_400,
      runs,
      other: { ...runs, version: "v1.13.7" },
      isPending: false,
      badEntry: undefined,
      fallback: undefined,
      install: undefined,
      config: Buffer.from(options.config ?? plainConfig),
      staged: undefined,
      endTry: undefined,
      memberId: role === "controlplane" ? `000000000000000${index + 1}` : undefined,
      etcdData: role === "controlplane" ? 1 : undefined,
      etcdStart: { settings: etcdSettingsOf(Buffer.from(options.config ?? plainConfig)) },
      uploadedSnapshot: false,
      partitions: [],
      registered: true,
      kubeletReady: true,
      cordon: undefined,
      volumes: { attached: [], inUse: [] },
      pods: [pod(name, "app"), pod(name, "agent", "DaemonSet")],
      components: new Map(
        imagesIn(options.config ?? "", role).map(([component, image]) => [
          component,
          { image, ready: true, settings: settingsOf(Buffer.from(options.config ?? ""), component) },
        ]),
      ),
      broken: new BrokenParts(
        (ms, action) => this.time.after(ms, () => this.#changePods(this.at(name), action)),
        () => this.#elect(),
      ),
      fault: options.faults?.[name],
    }));
    this.#byName = new Map(this.nodes.map((one) => [one.node.name, one]));
    this.members = new Map(
      this.nodes.flatMap(({ memberId, node }) => (memberId === undefined ? [] : [[memberId, node.name] as const])),
    );
    this.proxy = new ProxyPods(this, proxyImageIn(options.config ?? ""));
    const manifests = this.nodes.slice(0, 1).flatMap((one) => this.manifestsOf(one));
    for (const object of manifests.flatMap(({ objects }) => objects)) {
      this.objects.set(`${object.kind} ${object.metadata.name}`, object);
    }
    this.leaderId = options.leader === undefined ? [...this.members.keys()][0] : this.at(options.leader).memberId;
  }

  get record(): OperationRecord | undefined {
    if (!this.#isSerialized) this.record = asStored(this.#record);
    return this.#record;
  }

  set record(record: OperationRecord | undefined) {
    this.#record = record;
    this.#isSerialized = true;
  }

  /** Stores a journal as the Lease would. Most are replaced unread, so that waits for the next read. */
  saveRecord(record: OperationRecord): void {
    this.onSave(record);
    this.#record = record;
    this.#isSerialized = false;
  }

  at(name: string): WorldNode {
    const found = this.#byName.get(name);
    if (found === undefined) throw new Error(`there is no node ${name}`);
    return found;
  }

  workerNamed(name: string): string | undefined {
    return this.nodes.find(({ node }) => node.name === name && node.role === "worker")?.node.name;
  }

  /** The budgets, less the evicted pods that haven't been replaced. */
  get currentBudgets(): readonly DisruptionBudget[] {
    const open = [...this.disruptions.values()].filter(({ from, cordon }) => from.cordon === cordon);
    return this.budgets.map((budget) => {
      const used = open.filter((disruption) => disruption.budget === budget).length;
      return { ...budget, disruptionsAllowed: Math.max(0, budget.disruptionsAllowed - used), lacksPods: used > 0 };
    });
  }

  /** Ids of the running members. */
  get healthy(): readonly string[] {
    return [...this.members.keys()].filter((id) =>
      this.nodes.some((one) => one.memberId === id && one.phase === "running" && !one.broken.has("etcd")),
    );
  }

  get hasQuorum(): boolean {
    return this.healthy.length >= Math.floor(this.members.size / 2) + 1;
  }

  get hasApi(): boolean {
    return !this.unreachable.has("kubernetes") && this.runsApi;
  }

  /** Whether any client could reach the API. */
  get runsApi(): boolean {
    return this.hasQuorum && this.nodes.some(servesApi);
  }

  /** A firewall lets the connections of a process go on, if they were open before. Default: a new process. */
  isCutOff(name: string, process?: Process): boolean {
    const { broken } = this.at(name);
    if (this.unreachable.has(name) || broken.has("network")) return true;
    if (broken.has("new-connections")) return !process?.connected?.has(name);

    process?.connected?.add(name);
    return false;
  }

  /** Makes an API unreachable for a while. */
  cutOff(api: string, ms: number): void {
    this.unreachable.add(api);
    this.time.after(ms, () => {
      this.unreachable.delete(api);
      if (this.hasApi) this.#apiBackAt = this.time.now();
    });
    this.#expireLease();
  }

  /** Installs a storage system, which then answers the queries for its own objects. */
  addStorage(system: StorageSystem): void {
    if (this.storage.length === 0) this.#followStorageRegularly();
    this.storage.push(system);

    const others = this.resources;
    this.resources = (query) => {
      this.followStorage();
      const lists = this.storage.map((one) => one.list(query)).filter((objects) => objects !== undefined);
      return lists.length === 0 ? others(query) : lists.flat().filter((object) => matchesQuery(object, query));
    };
  }

  /** Lets the storage catch up with what has happened to nodes and pods. */
  followStorage(): void {
    for (const system of this.storage) system.follow();
  }

  #followStorageRegularly(): void {
    this.time.after(storageTickMs, () => {
      this.apps.schedule();
      this.followStorage();
      this.#followStorageRegularly();
    });
  }

  /** Records the last copies that an operation is about to stop or wipe. */
  #recordLosses(one: WorldNode, disruption: Disruption): void {
    this.followStorage();
    for (const system of this.storage) {
      for (const volume of system.endangeredBy(one, disruption)) {
        const loss = { system: system.name, volume, node: one.node.name, how: disruption.how };
        this.losses.push(loss);
        this.onLoss(loss);
      }
    }
  }

  /** An operation evicts or deletes a pod. A storage daemon stops serving at once. */
  stopPod(pod: KubernetesPod, host: WorldNode): void {
    if (this.isStopping(pod)) return;
    this.#recordLosses(host, { how: "evicted", pod });
    this.#stopping.add(pod.uid);
    this.followStorage();
  }

  isStopping({ uid }: KubernetesPod): boolean {
    return this.#stopping.has(uid);
  }

  /** An operation wipes partitions of a node. */
  wipe(one: WorldNode, partitions: readonly string[]): void {
    this.#recordLosses(one, { how: "wiped", partitions });
    for (const system of this.storage) system.wipe(one, partitions);
  }

  violate(rule: WorldRule, message: string): void {
    this.violations.push({ rule, message });
  }

  /** The same process must have observed the other members and Kubernetes, if they answer. */
  requireGate(process: Process, what: string, subject: string, since: ChangeKind): void {
    const others = this.nodes.filter(
      ({ node, phase, memberId = "" }) => node.name !== subject && phase === "running" && this.members.has(memberId),
    );
    const needed = [
      ...(this.hasQuorum ? others.map(({ node }) => seenBy(process, node.name)) : []),
      ...(this.hasApi ? [seenBy(process, "Kubernetes")] : []),
    ];
    const unseen = this.watch.unseen(needed, since, this.limit.workers > 1 ? this.workerNamed(subject) : undefined);
    if (unseen.length > 0)
      this.violate("write-before-gate", `${what} without a fresh observation of ${unseen.join(", ")}`);
  }

  manifestsOf({ config, runs }: WorldNode): readonly Manifest[] {
    const image = proxyImageIn(Buffer.from(config).toString());
    const proxy = {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata: { name: "kube-proxy", namespace: "kube-system" },
    };
    const dns = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "coredns", namespace: "kube-system" } };
    const generated = [
      { id: "10-kube-proxy", objects: [{ ...proxy, spec: { image } }] },
      { id: "11-core-dns", objects: [{ ...dns, data: { talos: runs.version.replace(/\.\d+$/, "") } }] },
    ];
    // `inlineManifests` has checked their kind and name.
    const inline = inlineManifests(config).map(({ name, objects }) => ({ id: name, objects }) as unknown as Manifest);
    return [...(image === undefined ? [] : generated), ...inline];
  }

  keep(object: ManifestObject): "changed" | "unchanged" {
    const key = `${object.kind} ${object.metadata.name}`;
    const isSame = JSON.stringify(this.objects.get(key)) === JSON.stringify(object);
    this.objects.set(key, object);
    if (key === "DaemonSet kube-proxy") {
      const { image } = object["spec"] as { readonly image: string }; // as `manifestsOf` makes it
      this.proxy.roll(image);
    }
    return isSame ? "unchanged" : "changed";
  }

  process(name: string, kill: { readonly at?: number; readonly after?: boolean } = {}): Process {
    return {
      holder: { name, identity: name },
      dead: false,
      writes: 0,
      killAt: kill.at,
      killAfter: kill.after ?? false,
      connected: new Set(),
    };
  }

  /** Reboots a node, unless a fault prevents it from returning. */
  reboot(one: WorldNode, boots: System = defaultEntry(one)): void {
    this.reboots.push(one.node.name);
    this.takeDown(one, "down");
    this.boot(one, boots);
  }

  boot(one: WorldNode, boots: System = defaultEntry(one)): void {
    const fault = takeFault(one, "never-returns", "rolls-back", "comes-back-late", "kubelet-down");
    if (fault === "rolls-back" && boots !== one.runs) one.badEntry = boots;
    const needsFallback = boots === one.badEntry || (one.isPending && boots !== one.runs);
    if (needsFallback && !one.fallback)
      this.violate("boot-entry-lost", `${one.node.name} boots ${boots.version} without a fallback`);
    if (fault === "never-returns") return;
    this.time.after(fault === "comes-back-late" ? lateMs : (one.bootMs ?? this.bootMs), () => {
      one.phase = "booting";
      one.bootTime = Math.floor(this.time.now() / 1000) - 5;
      this.time.after(5_000, () =>
        this.#comeUp(one, boots === one.badEntry ? one.runs : boots, fault !== "kubelet-down"),
      );
    });
  }

  /** Runs an installer, which keeps only the default entry. */
  install(one: WorldNode, system: System): void {
    if (one.isPending)
      this.violate("boot-entry-lost", `a second install deleted the system that ${one.node.name} runs`);
    one.other = system;
    one.isPending = true;
    one.hasRunInstaller = true;
    one.fallback ??= "on-disk";
  }

  /** Swaps the hardware for a new machine in maintenance mode. */
  swapMachine(one: WorldNode, partitions: readonly string[] = []): void {
    one.hasRunInstaller = false;
    Object.assign(one, { partitions, install: undefined, etcdData: undefined, pods: [], bootTime: one.bootTime + 1 });
    for (const system of this.storage) system.wipe(one, partitionsOf(one.config));
    this.goDown(one, "maintenance");
  }

  /** Starts a new etcd cluster, which has no lock and no journal. */
  bootstrap(one: WorldNode): void {
    if (this.nodes.some(({ etcdData }) => etcdData)) this.violate("etcd-split", `${one.node.name} was bootstrapped`);
    one.etcdData = ++this.etcdCluster;
    this.raftIndex = 4n;
    this.members = new Map([[one.memberId ?? "", one.node.name]]);
    this.lease?.lost.abort();
    this.lease = undefined;
    this.record = undefined;
    this.time.after(6_000, () => one.phase === "booting" && this.#comeUp(one, one.runs, true));
  }

  /** Caused by an operation, so the safety rules apply. */
  takeDown(one: WorldNode, phase: "down" | "maintenance" | "off"): void {
    const { hasQuorum } = this;
    const couldDrain = this.hasApi && one.kubeletReady && !one.broken.has("kubelet") && !one.broken.has("node");
    this.watch.takeDown(this.workerNamed(one.node.name));
    if (phase === "down" && couldDrain) this.#checkLimit(one);
    if (one.phase === "running") this.#recordLosses(one, { how: "down" });
    this.goDown(one, phase);
    // A restore wipes the survivors of a lost quorum.
    if (hasQuorum || one.etcdData) this.#check(one, couldDrain);
  }

  /** Restarts the components whose settings changed, and breaks or repairs what the node's defects name. */
  follow(one: WorldNode): void {
    const applies = ({ part }: Defect) => hasPart(one.node, part);
    const defects = [...defectsIn(one.config), ...this.defects(one)].filter(applies);
    const hasNewEtcd = ({ node, runs, config }: WorldNode) =>
      node.role === "worker" || atLeast(runs.version, "1.14") || Buffer.from(config).includes("etcd:v3.7");
    this.isEtcdUpgraded ||= this.nodes.every(hasNewEtcd) && defects.every(({ part }) => part !== "etcd");
    if (this.isEtcdUpgraded && !hasNewEtcd(one)) defects.push({ part: "etcd" });

    this.#followEtcd(one);
    if (one.etcdStart.isStarting) defects.unshift({ part: "etcd" });

    this.#changePods(one, () => one.broken.follow(defects));
    if (this.leaderId === undefined) this.#elect();

    for (const [component, image] of imagesIn(Buffer.from(one.config).toString(), one.node.role)) {
      const starting = { image, settings: settingsOf(one.config, component), ready: false };
      const running = one.components.get(component);
      if (running?.image === image && (running.settings ?? starting.settings) === starting.settings) continue;
      this.#setComponent(one, component, starting);
      this.#checkApi();
      if (takeFault(one, "never-ready") !== undefined) continue;
      this.time.after(one.startMs?.[component] ?? componentMs, () => {
        if (one.components.get(component) === starting)
          this.#setComponent(one, component, { ...starting, ready: true });
      });
    }
  }

  #followEtcd(one: WorldNode): void {
    const settings = etcdSettingsOf(one.config);
    if (settings === one.etcdStart.settings) return;

    const restarts = one.phase === "running" && one.memberId !== undefined && atLeast(one.runs.version, "1.15");
    const start = { settings, isStarting: restarts || undefined };
    one.etcdStart = start;
    if (!restarts) return;

    const others = this.healthy.filter((id) => id !== one.memberId);
    const losesQuorum = this.hasQuorum && others.length <= this.members.size / 2;
    if (this.members.size > 1 && losesQuorum) this.violate("quorum-lost", `etcd restarted on ${one.node.name}`);

    const forgetEtcdDefect = () =>
      one.broken.follow(
        [...defectsIn(one.config), ...this.defects(one)].filter(
          ({ part }) => part !== "etcd" && hasPart(one.node, part),
        ),
      );
    if (!one.broken.has("etcd")) forgetEtcdDefect();
    this.time.after(etcdRestartMs, () => {
      if (one.etcdStart !== start) return;
      one.etcdStart = { settings };
      if (one.phase !== "running") return;
      forgetEtcdDefect();
      this.follow(one);
    });
  }

  #setComponent(one: WorldNode, component: string, running: RunningComponent): void {
    this.#changePods(one, () => {
      one.components = new Map([...one.components, [component, running]]);
    });
  }

  /** Talos notices a change of the static pods only when it next asks the kubelet. */
  #changePods(one: WorldNode, change: () => void): void {
    const before = podStatusOf(one);
    change();
    if (JSON.stringify(before) === JSON.stringify(podStatusOf(one))) return;

    this.#expireLease();
    if (one.staleStatus !== undefined) return;
    one.staleStatus = before;
    this.time.after(podStatusMs, () => {
      one.staleStatus = undefined;
    });
  }

  /** At most one API server may be down. */
  #checkApi(): void {
    const unreachable = this.nodes.filter(({ components }) => components.get("kube-apiserver")?.ready === false);
    if (unreachable.length > 1)
      this.violate(
        "control-planes-down",
        `API servers unreachable: ${unreachable.map(({ node }) => node.name).join(", ")}`,
      );
  }

  /** A failure that no operation caused. */
  goDown(one: WorldNode, phase: "down" | "maintenance" | "off"): void {
    // Neither etcd nor Kubernetes can see one machine in maintenance mode replace another.
    const staysInMaintenance = one.phase === "maintenance" && phase === "maintenance";
    if (!staysInMaintenance) this.watch.change(this.workerNamed(one.node.name));
    one.phase = phase;
    one.broken.follow([]);
    one.endTry?.();
    one.endTry = undefined;
    this.time.after(8_000, () => {
      if (one.phase !== "running") one.kubeletReady = false;
    });
    this.#elect();
  }

  #comeUp(one: WorldNode, boots: System, kubeletComes: boolean): void {
    this.watch.change(this.workerNamed(one.node.name));
    if (boots !== one.runs) one.other = one.runs;
    one.runs = boots;
    one.isPending = false;
    one.hasRunInstaller = false;
    one.fallback = undefined;
    if (one.staged !== undefined) one.config = one.staged;
    one.staged = undefined;
    one.saves = undefined;
    const problem = whyRejected(one.config, one.node.role, boots.version);
    if (problem !== undefined) this.violate("booted-invalid-config", `${one.node.name}: ${problem}`);
    this.follow(one);
    // A control plane node without etcd data joins as soon as there is a quorum. One with old data never does.
    if (one.memberId !== undefined && this.hasQuorum) one.etcdData ??= this.etcdCluster;
    if (one.memberId !== undefined && one.etcdData !== this.etcdCluster) return;
    if (one.memberId !== undefined) this.members = new Map([...this.members, [one.memberId, one.node.name]]);
    one.phase = "running";
    one.registered = true;
    this.proxy.release();
    one.kubeletReady = false;
    if (kubeletComes) {
      this.time.after(3_000, () => {
        one.kubeletReady = one.phase === "running";
        one.isTakenDown &&= !one.kubeletReady;
        this.watch.change(this.workerNamed(one.node.name));
      });
    }
    this.#elect();
    const isWaiting = ({ phase, memberId, etcdData }: WorldNode) => phase === "booting" && memberId && !etcdData;
    const next = this.nodes.find(isWaiting);
    if (next) this.time.after(16_000, () => isWaiting(next) && this.#comeUp(next, next.runs, true));
  }

  #elect(): void {
    if (this.leaderId !== undefined && this.healthy.includes(this.leaderId)) return;
    this.leaderId = this.hasQuorum ? this.healthy[0] : undefined;
    this.#expireLease();
  }

  #expireLease(): void {
    if (this.hasApi) return;
    const [lease, since] = [this.lease, this.time.now()];
    this.time.after(leaseMs, () => {
      // Between two short outages, the holder has renewed it.
      if (!this.hasApi && this.#apiBackAt <= since) lease?.lost.abort();
    });
  }

  /** Judges the reboot of a working node. Workers that the operation leaves out don't count. */
  #checkLimit(one: WorldNode): void {
    one.isTakenDown = true;
    const isLeftOut = ({ node }: WorldNode) => this.#record?.digestParts[`absent/${node.name}`] !== undefined;
    const down = this.nodes.filter((other) => other.isTakenDown && !isLeftOut(other));
    const workers = down.filter(({ node }) => node.role === "worker");
    const zones = new Set(workers.map(({ zone, node }) => zone ?? node.name));
    this.mostDown = Math.max(this.mostDown, workers.length);

    const isMixed = workers.length > 0 && workers.length < down.length;
    if (isMixed || workers.length > this.limit.workers || (this.limit.hasZones && zones.size > 1))
      this.violate("too-many-down", down.map(({ node }) => node.name).join(", "));
  }

  #check(one: WorldNode, couldDrain: boolean): void {
    const down = this.nodes.filter(({ node, phase, memberId }) => {
      const isMember = memberId !== undefined && this.members.has(memberId);
      return node.role === "controlplane" && isMember && phase !== "running";
    });
    if (down.length > 1) this.violate("control-planes-down", down.map(({ node }) => node.name).join(", "));
    if (this.members.size > 1 && !this.hasQuorum) this.violate("quorum-lost", `${one.node.name} went down`);
    const plan = this.plans.get(this.#record?.id ?? "");
    const mayStay = ({ namespace, name }: KubernetesPod) =>
      plan && namesPod(plan, "drain_skipped", `${namespace}/${name}`);
    const isLeft = one.pods.some((pod) => pod.owner !== "DaemonSet" && !mayStay(pod));
    if (couldDrain && isLeft) this.violate("went-undrained", `${one.node.name} had pods on it`);
  }
}

export function hasPart({ role }: Node, part: Part): boolean {
  return role === "controlplane" || ["controller", "kubelet", "network", "new-connections", "node"].includes(part);
}

export function isRunning({ components, broken }: WorldNode, component: string): boolean {
  return components.get(component)?.ready !== false && !broken.has(component);
}

export function servesApi(one: WorldNode): boolean {
  const isUp = one.node.role === "controlplane" && one.phase === "running";
  return isUp && ["api", "etcd", "kube-apiserver", "network"].every((part) => isRunning(one, part));
}

/** A node has the static pods whose images its config names. */
export function podStatusOf(one: WorldNode): readonly StaticPodFacts[] {
  return staticPods
    .filter((name) => one.components.has(name))
    .map((name) => {
      const state = isRunning(one, name) ? "ready" : "not ready";
      return { name, state: one.broken.isAbsent(name) ? "absent" : state, restarts: one.crashes?.(name) ?? 0 };
    });
}

const defaultEntry = ({ isPending, other, runs }: WorldNode): System => (isPending && other ? other : runs);

export const seenBy = ({ holder }: Process, what: string): string => `${what} by ${holder.identity}`;

/** A worker has only the kubelet. */
export function imagesIn(config: string, role: Role): readonly (readonly [component: string, image: string])[] {
  const named = [
    ...config.matchAll(/image: (\S+\/(kube-apiserver|kube-controller-manager|kube-scheduler|kubelet):\S+)/g),
  ];
  return named.flatMap(([, image = "", component = ""]) =>
    role === "controlplane" || component === "kubelet" ? [[component, image] as const] : [],
  );
}

/** Talos 1.13 runs Kubernetes 1.31 to 1.36, and each minor version moves that range by one. */
export function whyRejected(config: Uint8Array, role: Role, talosVersion: string): string | undefined {
  const text = Buffer.from(config).toString();
  const minorOf = (version: string) => Number(/v1\.(\d+)/.exec(version)?.[1]);
  const talos = minorOf(talosVersion);
  if (talos < 12 && text.includes("kind: ResolverConfig")) return "ResolverConfig is not registered";
  const unsupported = imagesIn(text, role).find(
    ([, image]) => minorOf(image) < talos + 18 || minorOf(image) > talos + 23,
  );
  return unsupported && `Talos ${talosVersion} can't run ${unsupported[1]}`;
}

/** A fault is used up when it happens. */
export function takeFault(one: WorldNode, ...kinds: readonly Fault[]): Fault | undefined {
  const { fault } = one;
  if (fault === undefined || !kinds.includes(fault)) return undefined;
  one.fault = undefined;
  return fault;
}

/** Describes a ready pod. Its address ends with the name of its node. */
export function pod(node: string, name: string, owner = "ReplicaSet"): KubernetesPod {
  return {
    namespace: "default",
    name: `${name}-${node}`,
    uid: `uid-${name}-${node}`,
    node,
    phase: "Running",
    ready: true,
    labels: {},
    owner,
    ownerName: name,
    address: `${name}@${node}`,
    mirror: false,
    deleting: false,
    images: { [name]: `registry.example.com/${name}:1` },
  };
}

/** Returns the journal as a later process reads it from the Lease. Throws if that process couldn't read it. */
export function asStored(record: OperationRecord | undefined): OperationRecord | undefined {
  return record && journalSchema.parse(JSON.parse(JSON.stringify(record)));
}

/** A disabled kube-proxy has no pods. */
function proxyImageIn(config: string): string | undefined {
  const [, image, disabled] = /image: (\S+\/kube-proxy:\S+)(\s+disabled: true)?/.exec(config) ?? [];
  return disabled ? undefined : image;
}
