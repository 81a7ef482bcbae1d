/**
 * Longhorn v1.12.1. Its objects have the fields of a real cluster, and follow the world without delay.
 *
 * The rules are from controller/volume_controller.go and controller/instance_manager_controller.go. All options name
 * nodes as the settings do, and the objects name them as Kubernetes does.
 */
import { createHash } from "node:crypto";
import type { DisruptionBudget, KubernetesPod } from "../../../src/health/observation.ts";
import {
  type Disruption,
  isNodeReady,
  kubernetesName,
  type Loss,
  type ResourceQuery,
  type StorageObject,
  type StorageSystem,
  startsContainers,
  timestamp,
} from "./storage-system.ts";
import { pod, type World, type WorldNode } from "./world.ts";

const namespace = "longhorn-system";
export const volumeName = "pvc-3f9c1a52-7b0e-4d68-9a41-c5e2d7f80b63";

/** A user's own check of the storage, which applies in addition to the storage rule. */
export const longhornCheck = {
  description: "Longhorn's volumes are healthy",
  apiVersion: "longhorn.io/v1beta2",
  kind: "Volume",
  expr: 'status.robustness == "healthy" || (status.state == "detached" && status.robustness != "faulted")',
  timeout: "1h",
  allowEmpty: true,
};

export interface LonghornVolume {
  readonly volumeName: string;
  /** The name of its claim in the namespace `media`. */
  readonly claim: string;
  numberOfReplicas: number;
  /** The nodes that have a replica. A replica starts out healthy. */
  replicaNodes: string[];
  /** Whether an app uses the volume. Unless that app is pinned, it moves at once to a node that can run it. */
  isUsed: boolean;
  /** The only node that can run its app. The app has a pod there, whose eviction detaches the volume. */
  readonly pinnedTo?: string;
  /** Adds fields to the volume's spec. */
  spec: Readonly<Record<string, unknown>>;
  /** Replaces fields of the volume's status. The state `detached` also detaches the volume. */
  status: Readonly<Record<string, unknown>>;
}

interface Replica {
  readonly node: string;
  /** A `salvageable` replica was the last one when it failed, so it still has the volume's data. */
  state: "failed" | "healthy" | "rebuilding" | "salvageable";
  /** When it entered that state. */
  since: number;
  diskId: string;
  lastHealthyAt?: number;
  lastFailedAt?: number;
}

/** The instance is also its own first volume, which is attached and has a replica on m1, m2 and m3. */
export class Longhorn implements StorageSystem, LonghornVolume {
  readonly name = "Longhorn";
  readonly volumeName = volumeName;
  readonly claim = "photos";
  numberOfReplicas = 3;
  replicaNodes = ["m1", "m2", "m3"];
  isUsed = true;
  spec: LonghornVolume["spec"] = {};
  status: LonghornVolume["status"] = {};

  volumes: LonghornVolume[] = [this];
  /** How long a node's replica takes to rebuild after the uncordon. */
  rebuildMs = 180_000;
  /** How long a failed replica may wait before another node gets a new one. Longhorn's default is ten minutes. */
  replenishMs = Number.POSITIVE_INFINITY;
  /** The nodes whose replica can't be rebuilt, although their disk looks ready. */
  readonly brokenDisks = new Set<string>();
  /** Only a path below /var/mnt is outside the EPHEMERAL partition. Longhorn's default is /var/lib/longhorn/. */
  diskPath = "/var/mnt/longhorn";
  /** Undefined until the manager has written its default settings. */
  drainPolicy: string | undefined = "block-if-contains-last-replica";
  /** Whether each node has an instance manager pod, whose eviction stops the node's replicas. */
  hasInstanceManagers = false;
  /** Whether those pods have disruption budgets. The `block-for-eviction` policies move no replica here. */
  hasBudgets = false;
  /** The setting `offline-replica-rebuilding`, which attaches an unused volume while it lacks a replica. */
  rebuildsOffline = false;
  /** Empty for a replica that has never had data. */
  healthyAt = "2026-11-01T00:00:00Z";
  /** The conditions that are false, as their reasons by node: a disk's `Ready`, and a Longhorn Node's `Ready`. */
  readonly unready = { disks: new Map<string, string>(), nodes: new Map<string, string>() };
  /** Whether Longhorn may schedule replicas on the disks, and on the nodes. */
  allowScheduling = { disks: true, nodes: true };
  /** The pinned volumes whose instance manager stopped before they were detached. */
  readonly crashedVolumes = new Set<string>();

  readonly #world: World;
  /** Where and when the app of each pinned volume last ran. */
  readonly #lastUses = new Map<LonghornVolume, { readonly host: WorldNode; readonly at: number }>();
  /** By volume and node. */
  readonly #replicas = new Map<string, Replica>();
  /** The ids of the disks that were wiped or replaced, by node. */
  readonly #newDiskIds = new Map<string, string>();
  /** The nodes whose instance manager runs. */
  readonly #serving = new Set<string>();
  /** The nodes whose manager isn't ready. */
  readonly #notReady = new Set<string>();
  /** The cordoned nodes whose instance manager has lost its budget. */
  readonly #unguarded = new Set<string>();
  #serial = 0;
  /** While no manager runs: the objects as they were last updated, by kind. */
  #frozen: ReadonlyMap<string, readonly StorageObject[]> | undefined;

  constructor(world: World) {
    this.#world = world;
    for (const one of world.nodes) {
      this.#startPods(one);
      if (one.phase === "running") this.#serving.add(one.node.name);
    }
    world.addStorage(this);
  }

  get losses(): readonly Loss[] {
    return this.#world.losses.filter(({ system }) => system === this.name);
  }

  /** The nodes that have a healthy replica of the first volume. */
  get healthyNodes(): readonly string[] {
    return this.healthyNodesOf(this);
  }

  /** The answer is up to five seconds old. Right after a node went down, it is the one from before. */
  healthyNodesOf(volume: LonghornVolume): readonly string[] {
    return this.#replicasOf(volume, "healthy").map(({ node }) => node);
  }

  /** Adds a volume named `pvc-<claim>`. By default, it is attached and has all the replicas that it should have. */
  addVolume(options: Pick<LonghornVolume, "claim" | "replicaNodes"> & Partial<LonghornVolume>): LonghornVolume {
    const { claim, replicaNodes, pinnedTo } = options;
    const defaults = { volumeName: `pvc-${claim}`, numberOfReplicas: replicaNodes.length, isUsed: true };
    const volume = { ...defaults, spec: {}, status: {}, ...options };
    this.volumes.push(volume);
    if (pinnedTo === undefined) return volume;

    const { apps } = this.#world;
    const { isPinned } = apps;
    const host = this.#world.at(pinnedTo);
    host.pods = [...host.pods, { ...pod(pinnedTo, claim), namespace: "media", claims: [`media/${claim}`] }];
    apps.isPinned = (one) => usesClaim(one, volume) || isPinned(one);
    return volume;
  }

  /** The volumes whose pod has left the node, but which are still attached to it. */
  detachingFrom(node: string): readonly string[] {
    const detaching = this.volumes.filter((volume) => this.#detachingFrom(volume)?.node.name === node);
    return detaching.map(({ volumeName }) => volumeName);
  }

  /** Fails a replica once, as a network timeout would. It is rebuilt as soon as it can be. */
  failReplica(node: string, volume: LonghornVolume = this): void {
    for (const replica of this.#replicasOf(volume, "healthy", "rebuilding")) {
      if (replica.node === node) this.#fail(volume, replica);
    }
  }

  /** Destroys a node's disk. Longhorn only marks the replicas of attached volumes as failed. */
  killDisk(node: string): void {
    this.unready.disks.set(node, "DiskFilesystemChanged");
    this.#renewDisk(node);
  }

  /** Gives the node an empty disk after `killDisk`. */
  replaceDisk(node: string): void {
    this.unready.disks.delete(node);
  }

  get isOperatorUp(): boolean {
    return this.#frozen === undefined;
  }

  /** Stops the managers on all nodes. Volumes keep serving, but no object changes, and no rebuild starts or ends. */
  stopManagers(): void {
    this.follow();
    const kinds = ["Volume", "Engine", "Node", "Replica"];
    this.#frozen ??= new Map(kinds.map((kind) => [kind, this.list({ ...longhornCheck, kind }) ?? []]));
  }

  startManagers(): void {
    this.#frozen = undefined;
  }

  setManager(node: string, changes: Partial<KubernetesPod>): void {
    const one = this.#world.at(node);
    one.pods = one.pods.map((old) => (isManager(old) ? { ...old, ...changes } : old));
  }

  follow(): void {
    for (const one of this.#world.nodes) this.#followNode(one);
    for (const volume of this.volumes) this.#followVolume(volume);
    if (this.hasBudgets && this.isOperatorUp) this.#followBudgets();
  }

  endangeredBy({ node: { name } }: WorldNode, disruption: Disruption): readonly string[] {
    if (disruption.how === "evicted" && !isInstanceManager(disruption.pod)) return [];
    if (disruption.how === "wiped" && !this.#isOn(disruption.partitions)) return [];

    const isWipe = disruption.how === "wiped";
    const hasLastCopy = (volume: LonghornVolume) => {
      const states = isWipe ? (["healthy", "salvageable"] as const) : (["healthy"] as const);
      const copies = this.#replicasOf(volume, ...states).filter((replica) => this.#hasData(replica));
      const hasOther = copies.some(({ node }) => node !== name && this.#world.at(node).phase === "running");
      return copies.some(({ node }) => node === name) && !hasOther;
    };
    return this.volumes
      .filter((volume) => (isWipe || volume.numberOfReplicas > 1) && hasLastCopy(volume))
      .map(({ volumeName }) => volumeName);
  }

  wipe({ node }: WorldNode, partitions: readonly string[]): void {
    if (this.#isOn(partitions)) this.#renewDisk(node.name);
  }

  foldersOn({ node: { name } }: WorldNode): readonly string[] {
    return this.volumes.flatMap((volume) =>
      this.#replicasOf(volume)
        .filter(({ node, diskId }) => node === name && diskId === this.#diskId(name))
        .map(() => `${this.diskPath.replace(/\/$/, "")}/replicas/${volume.volumeName}-${suffixOf(volume, name)}`),
    );
  }

  list({ apiVersion, kind }: ResourceQuery): readonly StorageObject[] | undefined {
    if (apiVersion !== longhornCheck.apiVersion) return undefined;

    if (this.#frozen?.has(kind)) return this.#frozen.get(kind);
    if (kind === "Volume") return this.volumes.map((volume) => this.#volumeObject(volume));
    if (kind === "Engine") return this.volumes.map((volume) => this.#engineObject(volume));
    if (kind === "Node") return this.#world.nodes.map((one) => this.#nodeObject(one));
    if (kind === "Setting") return this.#settingObjects();
    if (kind !== "Replica") return [];
    return this.volumes.flatMap((volume) => this.#replicasOf(volume).map((one) => this.#replicaObject(volume, one)));
  }

  #startPods(one: WorldNode): void {
    const { name } = one.node;
    if (!one.pods.some(isManager)) {
      const labels = { app: "longhorn-manager" };
      one.pods = [...one.pods, { ...pod(name, "longhorn-manager", "DaemonSet"), namespace, labels }];
    }
    if (!this.hasInstanceManagers || one.cordon !== undefined || one.pods.some(isInstanceManager)) return;

    const started = { ...pod(name, "instance-manager", "InstanceManager"), namespace, labels: labelsOn(one) };
    one.pods = [...one.pods, { ...started, ownerName: started.name, uid: `instance-manager-${++this.#serial}` }];
  }

  #followNode(one: WorldNode): void {
    const { name } = one.node;
    if (startsContainers(one)) this.#startPods(one);

    const hasPod = one.pods.some((pod) => isInstanceManager(pod) && !this.#world.isStopping(pod));
    if (one.phase !== "running" || (this.hasInstanceManagers && !hasPod)) this.#serving.delete(name);
    else if (startsContainers(one)) this.#serving.add(name);

    const ready = isNodeReady(one) && this.isOperatorUp;
    if (ready !== this.#notReady.has(name)) return;
    if (ready) this.#notReady.delete(name);
    else this.#notReady.add(name);
    this.setManager(name, { ready, readyChangedAt: this.#world.time.now() });
  }

  #followVolume(volume: LonghornVolume): void {
    const host = this.#world.nodes.find(({ pods }) => pods.some((one) => usesClaim(one, volume)));
    if (host !== undefined && volume.isUsed) this.#lastUses.set(volume, { host, at: this.#world.time.now() });
    const detaching = host === undefined ? this.#detachingFrom(volume) : undefined;
    if (detaching && !this.#serving.has(detaching.node.name)) this.crashedVolumes.add(volume.volumeName);

    const canRun = (replica: Replica) => this.#serving.has(replica.node) && this.#isOnDisk(replica);
    const salvageable = this.isOperatorUp ? this.#replicasOf(volume, "salvageable") : [];
    for (const replica of salvageable.filter(canRun)) this.#enter(replica, "healthy");

    if (this.#hostOf(volume) === undefined) {
      for (const replica of this.#replicasOf(volume, "rebuilding")) this.#fail(volume, replica);
      return;
    }

    const stopped = this.#replicasOf(volume, "healthy", "rebuilding").filter((replica) => !canRun(replica));
    for (const replica of stopped) this.#fail(volume, replica);
    if (this.#replicasOf(volume, "healthy").length > 0 && this.isOperatorUp) this.#rebuild(volume);
  }

  #rebuild(volume: LonghornVolume): void {
    const now = this.#world.time.now();
    for (const replica of this.#replicasOf(volume, "failed")) {
      const isOverdue = now - replica.since >= this.replenishMs;
      const spares = this.#world.nodes.map(({ node }) => node.name).filter((one) => !volume.replicaNodes.includes(one));
      const node = [replica.node, ...(isOverdue ? spares : [])].find((one) => this.#takesReplicas(one));
      if (node === undefined) continue;

      volume.replicaNodes = volume.replicaNodes.map((old) => (old === replica.node ? node : old));
      const rebuilding = { node, state: "rebuilding", since: now, diskId: this.#diskId(node) } as const;
      this.#replicas.set(`${volume.volumeName} ${node}`, { ...(node === replica.node && replica), ...rebuilding });
    }

    for (const replica of this.#replicasOf(volume, "rebuilding")) {
      if (this.brokenDisks.has(replica.node)) this.#fail(volume, replica);
      else if (now >= replica.since + this.rebuildMs) this.#enter(replica, "healthy");
    }
  }

  #takesReplicas(node: string): boolean {
    const one = this.#world.at(node);
    const hasDisk = !this.brokenDisks.has(node) && !this.unready.disks.has(node);
    return hasDisk && this.#serving.has(node) && isNodeReady(one) && one.cordon === undefined;
  }

  #fail(volume: LonghornVolume, replica: Replica): void {
    const copies = this.#replicasOf(volume, "healthy", "salvageable").filter((one) => this.#isOnDisk(one));
    const isLast = replica.state === "healthy" && copies.every((one) => one === replica);
    this.#enter(replica, isLast ? "salvageable" : "failed");
    if (isLast) for (const other of this.#replicasOf(volume, "rebuilding")) this.#enter(other, "failed");
  }

  #enter(replica: Replica, state: Replica["state"]): void {
    const now = this.#world.time.now();
    Object.assign(replica, { state, since: now });
    // The objects only have seconds, and a replica is only safe if it became healthy after it last failed.
    if (state === "healthy") replica.lastHealthyAt = Math.max(now, (replica.lastFailedAt ?? 0) + 1000);
    else replica.lastFailedAt = now;
  }

  /** Returns the node on which the volume is attached, or would be if it weren't faulted. */
  #hostOf(volume: LonghornVolume): WorldNode | undefined {
    if (volume.status["state"] === "detached") return undefined;

    const serving = this.#world.nodes.filter(({ node }) => this.#serving.has(node.name));
    const anyHost = serving.find(({ cordon }) => cordon === undefined);
    const runsApp = ({ pods }: WorldNode) => pods.some((one) => usesClaim(one, volume));
    const appHost = volume.pinnedTo === undefined ? anyHost : serving.find(runsApp);
    if (volume.isUsed && appHost !== undefined) return appHost;

    const detaching = serving.find((one) => one === this.#detachingFrom(volume));
    if (detaching !== undefined) return detaching;

    const healthy = this.#replicasOf(volume, "healthy").filter((replica) => this.#isOnDisk(replica));
    return this.rebuildsOffline && healthy.length < volume.numberOfReplicas ? anyHost : undefined;
  }

  /** A volume stays attached for a few seconds after its app's pod is gone. */
  #detachingFrom(volume: LonghornVolume): WorldNode | undefined {
    const last = this.#lastUses.get(volume);
    return last !== undefined && this.#world.time.now() < last.at + 5000 ? last.host : undefined;
  }

  /** See `canDeleteInstanceManagerPDB`. A budget that was lifted only returns after the uncordon. */
  #followBudgets(): void {
    const world = this.#world;
    for (const one of world.nodes) {
      if (one.cordon === undefined) this.#unguarded.delete(one.node.name);
      else if (this.volumes.every((volume) => this.#allowsDrain(volume, one))) this.#unguarded.add(one.node.name);
    }

    const guarded = world.nodes.filter(({ node }) => this.#serving.has(node.name) && !this.#unguarded.has(node.name));
    world.budgets = [...world.budgets.filter((budget) => budget.namespace !== namespace), ...guarded.map(budgetOf)];
  }

  #allowsDrain(volume: LonghornVolume, one: WorldNode): boolean {
    const host = this.#hostOf(volume);
    if (host === one) return false;
    if (this.drainPolicy === "always-allow") return true;
    if (this.drainPolicy === "allow-if-replica-is-stopped" && host === undefined) return true;

    const healthy = this.#replicasOf(volume, "healthy").map(({ node }) => this.#world.at(node));
    const isGuarded = ({ node, cordon }: WorldNode) => cordon === undefined && this.#serving.has(node.name);
    return !healthy.includes(one) || healthy.some(isGuarded);
  }

  /** Lists a volume's replicas in the given states. Default: all of them. */
  #replicasOf(volume: LonghornVolume, ...states: readonly Replica["state"][]): Replica[] {
    const present = volume.replicaNodes.filter((name) => this.#world.nodes.some(({ node }) => node.name === name));
    const replicas = present.map((node) => {
      const key = `${volume.volumeName} ${node}`;
      const replica = this.#replicas.get(key) ?? { node, state: "healthy", since: 0, diskId: this.#diskId(node) };
      this.#replicas.set(key, replica);
      return replica;
    });
    return replicas.filter(({ state }) => states.length === 0 || states.includes(state));
  }

  #diskId(node: string): string {
    return this.#newDiskIds.get(node) ?? `disk-${node}`;
  }

  #renewDisk(node: string): void {
    // A replica gets its disk's id when it is first listed.
    for (const volume of this.volumes) this.#replicasOf(volume);
    this.#newDiskIds.set(node, `disk-${node}-${++this.#serial}`);
  }

  #isOnDisk({ node, diskId }: Replica): boolean {
    return diskId === this.#diskId(node);
  }

  #hasData(replica: Replica): boolean {
    const isDiskUsable = [undefined, "NodeNotReady"].includes(this.unready.disks.get(replica.node));
    return this.healthyAt !== "" && this.#isOnDisk(replica) && isDiskUsable;
  }

  #isOn(partitions: readonly string[]): boolean {
    const userVolume = /^\/var\/mnt\/([^/]+)/.exec(this.diskPath)?.[1];
    return partitions.includes(userVolume === undefined ? "EPHEMERAL" : `u-${userVolume}`);
  }

  #isFaulted(volume: LonghornVolume): boolean {
    return this.#replicasOf(volume, "salvageable").length > 0;
  }

  #attachmentOf(volume: LonghornVolume): WorldNode | undefined {
    return this.#isFaulted(volume) ? undefined : this.#hostOf(volume);
  }

  #volumeObject(volume: LonghornVolume) {
    const { numberOfReplicas } = volume;
    const host = this.#attachmentOf(volume);
    const owner = [host, ...this.#world.nodes].find((one) => one && isNodeReady(one));
    const inUse = this.#replicasOf(volume, "healthy").length >= numberOfReplicas ? "healthy" : "degraded";
    const unused = this.#isFaulted(volume) ? "faulted" : "unknown";

    const canSchedule = volume.replicaNodes.length >= numberOfReplicas;
    const status = {
      state: host ? "attached" : "detached",
      robustness: host ? inUse : unused,
      ownerID: owner ? kubernetesName(owner) : "",
      currentNodeID: host ? kubernetesName(host) : "",
      kubernetesStatus: { namespace: "media", pvcName: volume.claim },
      conditions: [conditionOf("Scheduled", canSchedule ? "" : "ReplicaSchedulingFailure")],
    };
    return {
      metadata: { namespace, name: volume.volumeName },
      spec: { numberOfReplicas, ...volume.spec },
      status: { ...status, ...volume.status },
    };
  }

  #engineObject(volume: LonghornVolume) {
    const host = this.#attachmentOf(volume);
    const running = host ? this.#replicasOf(volume, "healthy", "rebuilding") : [];
    const modes = running.map(({ node, state }) => [replicaNameOf(volume, node), state === "healthy" ? "RW" : "WO"]);
    return {
      metadata: { namespace, name: engineNameOf(volume) },
      spec: { volumeName: volume.volumeName, nodeID: host ? kubernetesName(host) : "", active: true },
      status: { currentState: instanceStateOn(host), replicaModeMap: host ? Object.fromEntries(modes) : null },
    };
  }

  /** A failed replica keeps its `healthyAt` until its rebuild starts. */
  #replicaObject(volume: LonghornVolume, { node, state, diskId, lastHealthyAt, lastFailedAt }: Replica) {
    const one = this.#world.at(node);
    const healthyAt = this.healthyAt && lastHealthyAt ? timestamp(lastHealthyAt) : this.healthyAt;
    const failedAt = lastFailedAt ? timestamp(lastFailedAt) : "";
    const hasFailed = state === "failed" || state === "salvageable";
    return {
      metadata: { namespace, name: replicaNameOf(volume, node) },
      spec: {
        volumeName: volume.volumeName,
        engineName: engineNameOf(volume),
        nodeID: kubernetesName(one),
        diskID: diskId,
        diskPath: this.diskPath,
        active: true,
        healthyAt: state === "rebuilding" ? "" : healthyAt,
        failedAt: hasFailed ? failedAt : "",
        lastHealthyAt: healthyAt,
        lastFailedAt: failedAt,
      },
      status: { currentState: instanceStateOn(this.#attachmentOf(volume) && !hasFailed ? one : undefined) },
    };
  }

  #nodeObject(one: WorldNode) {
    const { name } = one.node;
    const nodeReason = isNodeReady(one) ? this.unready.nodes.get(name) : "KubernetesNodeNotReady";
    const diskReason = isNodeReady(one) ? this.unready.disks.get(name) : "NodeNotReady";
    const conditionsOf = (reason = "") => [conditionOf("Schedulable", ""), conditionOf("Ready", reason)];

    const disk = { allowScheduling: this.allowScheduling.disks, path: this.diskPath };
    return {
      metadata: { namespace, name: kubernetesName(one) },
      spec: { allowScheduling: this.allowScheduling.nodes, disks: { "default-disk": disk } },
      status: {
        conditions: conditionsOf(nodeReason),
        diskStatus: { "default-disk": { diskUUID: this.#diskId(name), conditions: conditionsOf(diskReason) } },
      },
    };
  }

  #settingObjects() {
    if (this.drainPolicy === undefined) return [];

    const offline = `${this.rebuildsOffline}`;
    return [
      { metadata: { namespace, name: "node-drain-policy" }, value: this.drainPolicy },
      {
        metadata: { namespace, name: "offline-replica-rebuilding" },
        value: JSON.stringify({ v1: offline, v2: offline }),
      },
    ];
  }
}

const isManager = ({ ownerName }: KubernetesPod) => ownerName === "longhorn-manager";
const isInstanceManager = ({ owner }: KubernetesPod) => owner === "InstanceManager";
const usesClaim = ({ claims }: KubernetesPod, { claim }: LonghornVolume) => claims?.includes(`media/${claim}`) === true;

const engineNameOf = ({ volumeName }: LonghornVolume) => `${volumeName}-e-0`;
const replicaNameOf = (volume: LonghornVolume, node: string) => `${volume.volumeName}-r-${suffixOf(volume, node)}`;

function suffixOf({ volumeName }: LonghornVolume, node: string): string {
  return createHash("sha256").update(`${volumeName} ${node}`).digest("hex").slice(0, 8);
}

function labelsOn(one: WorldNode) {
  return { "longhorn.io/component": "instance-manager", "longhorn.io/node": kubernetesName(one) };
}

function budgetOf(one: WorldNode): DisruptionBudget {
  const selector = { matchLabels: labelsOn(one), matchExpressions: [] };
  const counts = { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1 };
  return { namespace, name: `instance-manager-${one.node.name}`, selector, ...counts };
}

/** Without a kubelet, an engine or a replica keeps running, but Longhorn can't tell. See instance_handler.go. */
function instanceStateOn(host: WorldNode | undefined): string {
  if (host === undefined) return "stopped";
  return isNodeReady(host) ? "running" : "unknown";
}

/** The condition is false if it has a reason. */
function conditionOf(type: string, reason: string) {
  return { type, status: reason ? "False" : "True", reason };
}
