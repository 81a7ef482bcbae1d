/** The state of one simulated machine. Its sequences are in lifecycle/, and its network code is in server/. */

import { randomUUID } from "node:crypto";
import type { Authority } from "../../certificates/authority.ts";
import type { Clock } from "../../clock.ts";
import { isMissing, objectsIn, valueAt, viewConfig } from "../../config-view.ts";
import { BrokenParts, type Defect, defectsIn } from "../../defects.ts";
import type { NodeFailure } from "../../kubernetes/controllers/apply-node.ts";
import type { PodManifest } from "../../kubernetes/controllers/machine-view.ts";
import type { PodStatus } from "../../kubernetes/controllers/static-pods.ts";
import { asObject, asText, type JsonObject } from "../../kubernetes/objects/json.ts";
import { staticPods } from "../controllers/control-plane-controllers.ts";
import { ControllerRuntime } from "../controllers/controller-runtime.ts";
import { controllers } from "../controllers/index.ts";
import { kubeletSpecs } from "../controllers/kubelet-controllers.ts";
import type { WrittenOutput } from "../controllers/outputs.ts";
import { listUserPods } from "../controllers/pod-controllers.ts";
import { Sequencer } from "../lifecycle/sequencer.ts";
import { stageAtPhase, stageAtStart } from "../lifecycle/stages.ts";
import type { Timing } from "../lifecycle/timing.ts";
import { type ResourceDescription, ResourceStore } from "../resources/resource-store.ts";
import { isAtLeast, type VersionProfile, versionProfile } from "../version-profile.ts";
import { type UnmetCondition, unmetConditions } from "./conditions.ts";
import { type BootEntry, Disk, imageKey, metaTags } from "./disk.ts";
import type { Etcd, EtcdAlarm, EtcdProcess } from "./etcd.ts";
import { EventLog } from "./event-log.ts";
import type { ImageSource } from "./image-source.ts";
import { ImageStore } from "./image-store.ts";
import { chooseKernelArguments } from "./kernel-arguments.ts";
import {
  type BlockDevice,
  blockDevices,
  type MachineDescription,
  type MachineExtension,
  type MachineRole,
  type MachineSchematic,
  type MachineStage,
  uuidOf,
} from "./machine-description.ts";
import { publishService, publishStatus } from "./machine-events.ts";
import { MachineFaults } from "./machine-faults.ts";
import { createServices, type ServicePhase, type ServiceState, withEvents } from "./services.ts";
import { readSearchDomains, whyNoRegistry, whyUnresolved } from "./way-out.ts";
import type { WriteLog } from "./write-log.ts";

/** What a machine sees of its cluster. */
export interface ClusterView {
  readonly name: string;
  readonly id: string;
  /** The etcd cluster that new members join. A bootstrap replaces it only if it has no quorum. */
  etcd: Etcd;
  readonly machines: readonly Machine[];
  readonly images: ImageSource;
  /** The nameservers, time servers, registries and mirrors that answer no machine: `192.0.2.1`, `ghcr.io`. */
  readonly deadHosts: Set<string>;
  readonly writes: WriteLog;
  /** Signs the client certificates in kubeconfigs. */
  readonly kubernetesAuthority: Authority;
  /** Replaces the config's unreachable endpoint in kubeconfigs: `https://127.4.5.6:6443`. */
  kubernetesEndpoint?: string;
  /** If true, the Kubernetes simulator reports the readiness of Nodes and static pods. */
  hasKubernetes?: boolean;
  /** The Kubernetes objects in etcd. Loading nothing gives those of a new cluster. */
  objects?: { save(): string; load(saved: string | undefined): void };
  /** Set if a real Kubernetes runs on the machines. */
  programs?: RealPrograms;
  /** Set if a real etcd member stands behind each control plane node. */
  members?: RealMembers;
  /** Refreshes every machine, because each lists the others as members. */
  refresh(): void;
  /** Set by the Kubernetes simulator. Calls back when the node's own drain is done, with a reason if it failed. */
  drain?: (machine: Machine, done: (failure?: string) => void) => void;
  /** Set by the Kubernetes simulator. Writes the labels, annotations and taints of the machine's Node. */
  applyNode?: (machine: Machine) => NodeFailure | undefined;
  /** Set by the Kubernetes simulator. Lists the folders that pods have created on the machine. */
  workloadFolders?: (machine: Machine) => readonly string[];
}

/** What Talos asks of a real etcd and of real kubelets. */
export interface RealPrograms {
  takeSnapshot(): Promise<Uint8Array>;
  /** Replaces etcd's data with a snapshot, or with nothing. */
  loadEtcd(snapshot: Uint8Array | undefined): void;
  /** Returns what a static pod's newest container has printed. */
  readLog(machine: Machine, pod: string): readonly string[];
}

/** What Talos asks of the real etcd member on a node. Members have their simulated ids. */
export interface RealMembers {
  status(
    node: string,
  ): Promise<
    Record<"dbSize" | "dbSizeInUse" | "leader" | "raftIndex" | "raftAppliedIndex", bigint> & { errors: string[] }
  >;
  alarms(node: string): Promise<readonly EtcdAlarm[]>;
  defragment(node: string): Promise<void>;
  disarm(node: string): Promise<void>;
}

/** What a machine needs from outside. */
export interface MachineContext {
  readonly clock: Clock;
  /** How much faster `clock` runs than the clocks of clients. */
  readonly speed: number;
  readonly timing: Timing;
  cluster(): ClusterView;
  /** Builds a machine's resources of one type. */
  describe(machine: Machine, type: string): readonly ResourceDescription[];
}

/** A machine stays `off` until `powerOn` is called. */
export type Power = "on" | "restarting" | "off";

export class Machine {
  readonly name: string;
  readonly role: MachineRole;
  readonly platform: string;
  readonly address: string;
  readonly uuid: string;
  readonly secureBoot: boolean;
  readonly bootsWithGrub: boolean;
  readonly enforcesSelinux: boolean;
  readonly factory: string;
  readonly clock: Clock;
  readonly timing: Timing;
  readonly disk = new Disk();
  disks: readonly BlockDevice[];
  /** The disks whose data a reset or an install has destroyed, other than that of Talos. */
  wipedDisks: readonly string[] = [];
  readonly imageStore: ImageStore;
  readonly events: EventLog;
  readonly resources: ResourceStore;
  readonly sequencer: Sequencer;
  /** What its DHCP server offers. */
  dhcpSearchDomains: readonly string[] = [];
  readonly faults: MachineFaults;
  readonly #surroundings: MachineContext;
  readonly #listeners = new Set<(machine: Machine) => void>();
  readonly #timers = new Set<() => void>();
  /** Each boot has its own. */
  controllers: ControllerRuntime;
  power: Power = "on";
  /** Whether apid is running. */
  apiUp = true;
  /** The running system. */
  booted: BootEntry;
  bootedBy: "firmware" | "kexec" = "kexec";
  /** machined's copy of META. It doesn't see what an installer writes to the disk. */
  meta: ReadonlyMap<number, string> = new Map();
  /** How the last boot of each image ended, by `imageKey`. */
  readonly boots = new Map<string, "failed" | "worked">();
  stage: MachineStage;
  services: readonly ServiceState[];
  /** Whether the static pods are ready. */
  podsReady: boolean;
  /** The static pods when Talos last asked the kubelet. Undefined: all exist, and `podsReady` applies to each. */
  podStatuses: readonly PodStatus[] | undefined;
  readonly broken = new BrokenParts(
    (delayMs, action) => this.later(delayMs, action),
    () => this.changed(),
  );
  /** What the machine sees of its Node: Ready, cordoned. */
  nodeReady: boolean;
  unschedulable = false;
  /** Whether its own API server runs. */
  servesApi = false;
  /** No API server has answered since its boot. */
  awaitsApi = false;
  /** The address that it has in the network of its first config, which `address` may not be in. */
  leasedAddress: string | undefined;
  /** The first config that was ever active on it. */
  firstConfig: Uint8Array | undefined;
  /** The virtual IPs that this machine holds. An election decides about those that a config names. */
  virtualAddresses: readonly string[] = [];
  bootId: string = randomUUID();
  bootTime: Date;
  /** An apply that reboots was accepted; cleared by the boot. */
  rebootPending = false;
  /** LifecycleService runs an installer. */
  installing = false;
  /** An installer has started in this boot, so machined's copy of META may be older than the disk's. */
  hasRunInstaller = false;
  /** Whether etcd should run. Set during boot and cleared when the service is stopped. */
  etcdEnabled: boolean;
  /** The etcd cluster that its data belongs to. */
  etcd: Etcd;
  etcdProcess: EtcdProcess = {};
  /** Talos has a `persistent` MachineConfig only after a config was stored in this boot. */
  savesSinceBoot = 0;
  /** Version of the active MachineConfig. It counts changes that nobody has read, too. */
  configVersion = 1;
  /** What machined has logged about try mode in this boot. */
  tryLog: string[] = [];
  /** Set if it has joined Omni. The simulator has no such server. */
  sideroLink: { readonly host: string; readonly connected: boolean } | undefined;
  /** When the active MachineConfig was created and last updated. */
  configTimes: { readonly created: Date; readonly updated: Date };
  /** The boot medium, used while nothing is installed. */
  medium: BootEntry | undefined;
  #active: Uint8Array | undefined;
  #cancelRevert: (() => void) | undefined;
  #configBeforeTry: Uint8Array | undefined;
  #toldStatus = "";
  #lastStampMs: number;
  #isSettingUp = true;

  constructor(description: MachineDescription, surroundings: MachineContext) {
    const { clock } = surroundings;
    const { version, schematic, extensions, config } = description;
    this.name = description.name;
    this.role = description.role;
    this.platform = description.platform;
    this.address = description.address;
    this.secureBoot = description.secureBoot;
    this.bootsWithGrub = description.bootsWithGrub ?? false;
    this.enforcesSelinux = description.enforcesSelinux ?? false;
    this.factory = description.factory;
    this.uuid = uuidOf(description.name);
    this.clock = clock;
    this.timing = surroundings.timing;
    this.#surroundings = surroundings;
    this.etcd = this.cluster.etcd;
    const kernelArguments = chooseKernelArguments({ bootsWithGrub: this.bootsWithGrub, config, schematic });
    this.booted = { version, schematic, extensions, kernelArguments, label: `Talos-${version}.efi` };
    const configured = config !== undefined;
    // A machine in maintenance mode starts from a boot medium, with an empty disk.
    this.medium = configured ? undefined : this.booted;
    if (configured) this.booted = this.disk.install(this.booted, undefined);
    if (configured) this.boots.set(imageKey(this.booted), "worked");
    if (configured) this.writeMeta(metaTags.stateEncryption, "null");
    this.etcdEnabled = configured && this.role === "controlplane";
    this.disk.config = config;
    this.disk.etcdData = configured && this.role === "controlplane";
    this.disks = blockDevices(description);
    this.#active = config;
    this.firstConfig = config;
    this.stage = configured ? "running" : "maintenance";
    this.podsReady = configured;
    this.nodeReady = configured;
    // A day of uptime before the simulation began.
    this.bootTime = new Date(clock.now().getTime() - 86_400_000);
    this.#lastStampMs = this.bootTime.getTime();
    this.configTimes = { created: this.bootTime, updated: this.bootTime };
    this.services = createServices(this, new Date(this.bootTime.getTime() + this.timing.startMs));
    this.events = new EventLog(clock);
    this.resources = new ResourceStore(clock, (type) => surroundings.describe(this, type));
    this.imageStore = new ImageStore(clock);
    this.faults = new MachineFaults(() => this.changed());
    this.sequencer = this.#createSequencer();
    this.controllers = new ControllerRuntime(this, controllers);
    this.controllers.follow();
    this.#isSettingUp = false;
    this.#toldStatus = this.#status();
  }

  get version(): string {
    return this.booted.version;
  }

  get schematic(): MachineSchematic | undefined {
    return this.booted.schematic;
  }

  get extensions(): readonly MachineExtension[] {
    return this.booted.extensions;
  }

  get profile(): VersionProfile {
    return versionProfile(this.version);
  }

  get cluster(): ClusterView {
    return this.#surroundings.cluster();
  }

  /** The hostname and domain in its config. Without one, `name` stands for the hostname from DHCP. */
  get fullName(): string {
    return asText(viewConfig(this.#active).section("HostnameConfig", "machine.network")["hostname"]) || this.name;
  }

  /** The kernel's hostname, which has no domain. */
  get hostname(): string {
    return this.fullName.replace(/\..*/, "");
  }

  /** Name of its Kubernetes Node. See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/nodename.go. */
  get nodeName(): string {
    const { registerWithFQDN } = viewConfig(this.#active).section("KubeNodeConfig", "machine.kubelet");
    return (registerWithFQDN === true ? this.fullName : this.hostname).toLowerCase();
  }

  /** Byte for byte as it was submitted. */
  get activeConfig(): Uint8Array | undefined {
    return this.#active;
  }

  /** The config on disk, used by the next boot. */
  get persistentConfig(): Uint8Array | undefined {
    return this.disk.config;
  }

  get inMaintenance(): boolean {
    return this.#active === undefined;
  }

  get unmet(): readonly UnmetCondition[] {
    return unmetConditions(this);
  }

  /** As in Talos, this is true in stages that have no conditions. */
  get ready(): boolean {
    return this.unmet.length === 0;
  }

  /** Running, ready and reachable. Unlike Talos, this waits for the API server after a boot. */
  get isUp(): boolean {
    const isEarly = this.awaitsPodStatuses && !this.servesApi;
    return this.power === "on" && this.stage === "running" && this.ready && !isEarly;
  }

  /** Talos hasn't heard of a static pod since the boot. So it finds none that isn't ready. */
  get awaitsPodStatuses(): boolean {
    return this.role === "controlplane" && this.readsPods && this.podStatuses?.length === 0;
  }

  get kubeletRunning(): boolean {
    return this.power === "on" && this.services.some(({ id, state }) => id === "kubelet" && state === "Running");
  }

  /** Whether the kubelet tells Talos about the static pods. It needs an API server to authorize the first request. */
  get readsPods(): boolean {
    return this.kubeletRunning && !this.awaitsApi && !this.isKubeletUnreadable;
  }

  get isKubeletUnreadable(): boolean {
    return this.faults.has("kubelet-unreadable");
  }

  /** The user's own static pods, as the kubelet lists them. */
  get userPods(): readonly JsonObject[] {
    return listUserPods(this);
  }

  /** What the kubelet starts with. Undefined until a controller has accepted its settings in this boot. */
  get kubeletSpec(): WrittenOutput | undefined {
    return this.controllers.outputs.get(kubeletSpecs, "kubelet");
  }

  get kubeletImage(): string | undefined {
    return this.kubeletSpec && asText(this.kubeletSpec.spec["image"]);
  }

  get hasNameserver(): boolean {
    return whyUnresolved(this, "example.org") === undefined;
  }

  get searchDomains(): readonly string[] {
    return readSearchDomains(this, this.dhcpSearchDomains);
  }

  /** Pulls a pod's image unless the machine has it, and returns whether it has it now. */
  pullImage(reference: string): boolean {
    if (this.imageStore.find("cri", reference) !== undefined) return true;
    if (isMissing(reference) || whyNoRegistry(this, reference) !== undefined) return false;

    this.imageStore.add("cri", reference, { kind: "other" });
    return true;
  }

  manifestOf(pod: string): PodManifest | undefined {
    const manifest = this.controllers.outputs.get(staticPods, pod)?.spec;
    if (manifest === undefined) return undefined;

    const { labels, annotations } = asObject(manifest["metadata"]);
    const image = asText(objectsIn(valueAt(manifest, "spec.containers"))[0]?.["image"]);
    return { image, labels: asObject(labels), annotations: asObject(annotations) };
  }

  /** Writes the labels, annotations and taints of its Node, if the cluster has Kubernetes. */
  applyNode(): NodeFailure | undefined {
    return this.cluster.applyNode?.(this);
  }

  /**
   * Returns the time for a resource or a log line. Each is later than the last, so that an effect always follows its
   * cause, even if the clock stands still or a timer runs late.
   */
  stamp(): Date {
    const now = this.#isSettingUp ? this.bootTime : this.clock.now();
    this.#lastStampMs = Math.max(now.getTime(), this.#lastStampMs + 1);
    return new Date(this.#lastStampMs);
  }

  /** Calls `listener` when the stage, power, services or config change. Returns a function that unsubscribes. */
  onChange(listener: (machine: Machine) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Call this after every change, to notify watchers and listeners. */
  changed(): void {
    this.broken.follow(this.#defects());
    this.controllers.follow();
    const status = this.#status();
    if (status !== this.#toldStatus && this.power === "on") publishStatus(this.events, this);
    this.#toldStatus = status;
    this.cluster.refresh();
    for (const listener of this.#listeners) listener(this);
    this.sequencer.resume();
  }

  /** Notifies resource watchers. */
  refresh(): void {
    this.resources.refresh();
  }

  /** Clients get no more events after this. */
  stopApi(): void {
    this.apiUp = false;
    this.events.hangUp();
    this.changed();
  }

  enter(stage: MachineStage): void {
    this.stage = stage;
    this.changed();
  }

  /** Sets a service's state and emits an event. Pass no state to remove the service. */
  setService(id: string, state: ServicePhase | undefined, healthy?: boolean, problem = ""): void {
    const others = this.services.filter((service) => service.id !== id);
    const message = healthy === true ? "Health check successful" : problem;
    const startedAt = this.services.find((one) => one.id === id && one.state === state)?.startedAt ?? this.stamp();
    const old = this.services.find((service) => service.id === id);
    const service = state && withEvents(old, { id, state, healthy, message, since: this.clock.now(), startedAt });
    this.services = service === undefined ? others : [...others, service].toSorted((a, b) => (a.id < b.id ? -1 : 1));
    if (state === undefined) return;
    publishService(this.events, { id, state, healthy, message });
  }

  /** Sets or deletes a tag. Like machined, it overwrites all of META with its own copy. */
  writeMeta(tag: number, value: string | undefined): void {
    this.disk.meta = this.meta;
    this.disk.setMeta(tag, value);
    this.meta = this.disk.meta;
  }

  /** Stores and activates. */
  setConfig(config: Uint8Array): void {
    this.disk.config = config;
    this.savesSinceBoot++;
    this.activate(config);
  }

  /** Stores for the next boot. */
  stageConfig(config: Uint8Array): void {
    this.disk.config = config;
    this.savesSinceBoot++;
    this.changed();
  }

  /**
   * Activates without storing. After `timeoutMs`, it restores the config that was active before.
   *
   * Since Talos 1.14.3, that is the config before the first of several overlapping tries.
   * See Talos v1.14.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_runtime.go.
   */
  tryConfig(config: Uint8Array, timeoutMs: number): void {
    const keepsFirst = isAtLeast(this.profile, "1.14") && !/^v1\.14\.[0-2]\b/.test(this.version);
    const before = keepsFirst && this.#cancelRevert ? this.#configBeforeTry : this.#active;
    this.#configBeforeTry = before;
    this.cancelRevert();
    this.tryLog.push("apply config request: mode try");
    // The client chose this timeout and counts it in its own time.
    this.#cancelRevert = this.later(timeoutMs * this.#surroundings.speed, () => {
      this.#cancelRevert = undefined;
      this.tryLog.push("rolling back the configuration");
      if (before !== undefined) this.activate(before);
    });
    this.activate(config);
  }

  /** Keeps the active config. */
  cancelRevert(): void {
    this.#cancelRevert?.();
    this.#cancelRevert = undefined;
  }

  /** Undefined brings back maintenance mode. */
  activate(config: Uint8Array | undefined): void {
    if (config !== this.#active) this.#countConfig();
    this.#active = config;
    this.firstConfig ??= config;
    this.changed();
  }

  /** Schedules an action. It is dropped if the machine goes down first. */
  later(delayMs: number, action: () => void): () => void {
    const cancel = this.clock.after(delayMs, () => {
      this.#timers.delete(cancel);
      action();
    });
    this.#timers.add(cancel);
    return () => {
      this.#timers.delete(cancel);
      cancel();
    };
  }

  /** Stops everything immediately, without events. */
  goDown(power: "restarting" | "off"): void {
    this.power = power;
    this.apiUp = false;
    this.events.hangUp();
    this.sequencer.halt();
    for (const cancel of this.#timers) cancel();
    this.#timers.clear();
    this.#cancelRevert = undefined;
    this.services = [];
    this.podsReady = false;
    this.podStatuses = undefined;
    this.nodeReady = false;
    this.servesApi = false;
    this.installing = false;
    this.etcdEnabled = false;
    this.etcdProcess = {};
    this.etcd.stop(this.name);
    this.changed();
  }

  /** Starts a boot with new ids and logs. Only the disk survives from the last one. */
  startKernel(entry: BootEntry): void {
    this.power = "on";
    this.booted = entry;
    this.meta = this.disk.meta;
    this.hasRunInstaller = false;
    this.bootId = randomUUID();
    this.bootTime = this.clock.now();
    this.rebootPending = false;
    this.savesSinceBoot = 0;
    this.tryLog = [];
    this.#active = undefined;
    this.imageStore.forget(["inmem"]);
    this.events.clear();
    this.resources.clear();
    this.controllers = new ControllerRuntime(this, controllers);
    this.#toldStatus = "";
    this.stage = "booting";
  }

  #countConfig(): void {
    const updated = this.stamp();
    this.configVersion = this.inMaintenance ? 1 : this.configVersion + 1;
    this.configTimes = { created: this.inMaintenance ? updated : this.configTimes.created, updated };
  }

  #defects(): readonly Defect[] {
    if (this.power !== "on" || this.inMaintenance) return [];
    const fault = this.faults.get("defect");
    const applies = fault !== undefined && (fault.version ?? this.version) === this.version;
    return [...defectsIn(this.#active), ...(applies ? [fault] : [])];
  }

  #createSequencer(): Sequencer {
    return new Sequencer({
      clock: this.clock,
      publish: (schema, payload, actorId) => this.events.publish(schema, payload, actorId),
      onStart: (sequence) => this.#enterIf(stageAtStart(sequence)),
      onPhase: (sequence, phase) => this.#enterIf(stageAtPhase(sequence, phase)),
      isStuck: (task) => this.faults.get("stuck")?.task === task,
    });
  }

  #enterIf(stage: MachineStage | undefined): void {
    if (stage !== undefined) this.enter(stage);
  }

  #status(): string {
    return JSON.stringify([this.stage, this.unmet]);
  }
}
