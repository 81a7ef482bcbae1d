/**
 * Rook v1.20.6 with Ceph 20.2.4, as it behaves in a real cluster.
 *
 * It has one pool whose failure domain is the host, and a placement group on every combination of OSDs. All options name
 * nodes as the settings do.
 */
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

/** A user's own check of the storage, which applies in addition to the storage rule. */
export const cephCheck = {
  description: "Ceph is healthy",
  apiVersion: "ceph.rook.io/v1",
  kind: "CephCluster",
  expr: 'has(status.ceph) && status.ceph.health == "HEALTH_OK"',
  timeout: "30m",
};

export interface RookLayout {
  /** Default: all nodes. */
  readonly osdNodes?: readonly string[];
  /** Default: 1. */
  readonly osdsPerNode?: number;
  /** Default: none. */
  readonly monNodes?: readonly string[];
}

interface Daemon {
  readonly type: "mon" | "osd";
  /** A number for an OSD, and a letter for a monitor. */
  readonly id: string;
  readonly host: WorldNode;
  /** Undefined while it is down. */
  upSince: number | undefined;
  /** Since when it has had no ready pod. */
  unreadySince?: number | undefined;
}

export class Rook implements StorageSystem {
  readonly name = "Ceph";
  /** While the operator is down, the CephCluster keeps its last status, and the budgets stay as they are. */
  isOperatorUp = true;
  /** How long Ceph stays degraded after an OSD's pod is ready again. */
  recoveryMs = 15_000;
  /** How far the operator's clock is ahead of the runner's. */
  clockAheadMs = 0;
  /** The pool's number of copies. As by Ceph's default, I/O needs half of them, rounded up. */
  size = 3;
  /** The setting `managePodBudgets`. */
  hasBudgets = false;
  /** The daemons whose pods are in a crash loop, such as `osd-0` or `mon-a`. A node's name stands for all its OSDs. */
  readonly crashed = new Set<string>();
  /** Like `crashed`, but their pods stay ready, so only the CephCluster's next status shows that they are down. */
  readonly hung = new Set<string>();
  /** The daemons that serve, but haven't passed their startup probe. Real OSDs do that for several seconds. */
  readonly starting = new Set<string>();
  healthWithAllOsds = () => "HEALTH_OK";
  /** Returns further health codes, each with its message. */
  messages = (): Readonly<Record<string, string>> => ({});
  /** When the operator last copied Ceph's health, by the world's clock. */
  refreshedAt = 0;

  readonly #world: World;
  readonly #namespace: string;
  readonly #intervalSeconds: number;
  readonly #osds: readonly Daemon[];
  readonly #mons: readonly Daemon[];
  #status = {};
  /** The failure domain that Rook's budgets allow to be down. */
  #draining: WorldNode | undefined;

  constructor(world: World, intervalSeconds = 60, namespace = "rook-ceph", layout: RookLayout = {}) {
    const { osdNodes = world.nodes.map(({ node }) => node.name), osdsPerNode = 1, monNodes = [] } = layout;
    const daemonOn = (name: string, type: Daemon["type"], id: string) => ({
      type,
      id,
      host: world.at(name),
      upSince: 0,
    });
    this.#world = world;
    this.#namespace = namespace;
    this.#intervalSeconds = intervalSeconds;
    this.#osds = osdNodes
      .flatMap((name) => Array<string>(osdsPerNode).fill(name))
      .map((name, index) => daemonOn(name, "osd", `${index}`));
    this.#mons = monNodes.map((name, index) => daemonOn(name, "mon", String.fromCharCode(97 + index)));

    for (const daemon of this.#daemons) daemon.host.pods = [...daemon.host.pods, this.#newPod(daemon)];
    const { isPinned } = world.apps;
    world.apps.isPinned = (one) => one.namespace === namespace || isPinned(one);
    world.addStorage(this);
    this.#refreshRegularly();
  }

  get losses(): readonly Loss[] {
    return this.#world.losses.filter(({ system }) => system === this.name);
  }

  /** What `ceph health` would print now. */
  get health(): string {
    this.follow();
    return Object.keys(this.#faults()).length === 0 ? this.healthWithAllOsds() : "HEALTH_WARN";
  }

  follow(): void {
    for (const daemon of this.#daemons) this.#followDaemon(daemon);
    if (this.hasBudgets && this.isOperatorUp) this.#followBudgets();
  }

  /** Answers as `ceph osd ok-to-stop` and `ceph mon ok-to-stop` would. A wipe leaves the OSDs' own disks alone. */
  endangeredBy(one: WorldNode, disruption: Disruption): readonly string[] {
    if (disruption.how === "wiped") return [];

    const stops = (daemon: Daemon) => {
      const isTarget = disruption.how === "down" || this.#isPodOf(daemon, disruption.pod);
      return daemon.host === one && isUp(daemon) && isTarget;
    };
    const impaired = new Set([one, ...this.#osds.filter((osd) => !this.#isCurrent(osd)).map(({ host }) => host)]);
    const stopsIo = this.#osds.some(stops) && this.size > 1 && impaired.size > Math.floor(this.size / 2);

    const monsLeft = this.#mons.filter((mon) => isUp(mon) && !stops(mon)).length;
    const losesQuorum = this.#mons.some(stops) && this.#mons.length > 1 && monsLeft <= this.#mons.length / 2;
    return [...(stopsIo ? ["pool"] : []), ...(losesQuorum ? ["monitors"] : [])];
  }

  /** A monitor copies its data from the others when it starts again. */
  wipe(): void {}

  foldersOn(one: WorldNode): readonly string[] {
    return this.#mons.filter(({ host }) => host === one).map(({ id }) => `/var/lib/rook/mon-${id}/data`);
  }

  list({ apiVersion, kind, namespace, labels }: ResourceQuery): readonly StorageObject[] | undefined {
    const isForRook = namespace === this.#namespace || labels?.includes("rook") === true;
    if (apiVersion === "apps/v1" && kind === "Deployment" && isForRook) {
      return this.#daemons.map((daemon) => this.#deploymentObject(daemon));
    }
    if (apiVersion !== cephCheck.apiVersion) return undefined;

    if (kind === "CephCluster") return [this.#clusterObject()];
    return kind === "CephBlockPool" ? [this.#poolObject()] : [];
  }

  get #daemons(): readonly Daemon[] {
    return [...this.#osds, ...this.#mons];
  }

  #newPod(daemon: Daemon): KubernetesPod {
    const created = pod(daemon.host.node.name, deploymentNameOf(daemon));
    const uid = `${created.uid}-${this.#namespace}`;
    return { ...created, namespace: this.#namespace, uid, labels: this.#labelsOf(daemon), ownerName: created.name };
  }

  #labelsOf({ type, id, host }: Daemon): Readonly<Record<string, string>> {
    const labels = { app: `rook-ceph-${type}`, rook_cluster: this.#namespace, [type]: id };
    return type === "osd" ? { ...labels, "ceph-osd-id": id, "topology-location-host": kubernetesName(host) } : labels;
  }

  #isPodOf({ type, id }: Daemon, { namespace, labels }: KubernetesPod): boolean {
    return namespace === this.#namespace && labels[type] === id;
  }

  /** A daemon outlives its kubelet, but Kubernetes then shows its pod as not ready. */
  #followDaemon(daemon: Daemon): void {
    const { host } = daemon;
    const now = this.#world.time.now();
    const placed = host.pods.find((one) => this.#isPodOf(daemon, one));
    const hasCrashed = isIn(this.crashed, daemon);

    const hasProcess = placed !== undefined && !this.#world.isStopping(placed) && host.phase === "running";
    if (!hasProcess || hasCrashed || isIn(this.hung, daemon)) daemon.upSince = undefined;
    else if (startsContainers(host)) daemon.upSince ??= now;

    const ready = placed !== undefined && isNodeReady(host) && !hasCrashed && !isIn(this.starting, daemon);
    daemon.unreadySince = ready ? undefined : (daemon.unreadySince ?? now);
    if (placed === undefined) return;

    const isNew = (placed.startedAt ?? 0) > (placed.readyChangedAt ?? 0);
    if (placed.ready === ready && !isNew) return;
    // A pod stays pending until its node can start containers.
    const phase = isNew && !startsContainers(host) ? "Pending" : "Running";
    const status = { ready, phase, readyChangedAt: now, trouble: hasCrashed ? ("crashes" as const) : undefined };
    host.pods = host.pods.map((one) => (one === placed ? { ...one, ...status } : one));
  }

  #isCurrent({ upSince }: Daemon): boolean {
    return upSince !== undefined && this.#world.time.now() >= upSince + this.recoveryMs;
  }

  /** See pkg/operator/ceph/disruption/clusterdisruption/osd.go, and pkg/operator/ceph/cluster/mon/drain.go. */
  #followBudgets(): void {
    const down = this.#osds.filter((osd) => !isUp(osd)).map(({ host }) => host);
    if (this.#osds.every((osd) => this.#isCurrent(osd))) this.#draining = undefined;
    else if (down.length > 0 && !down.some((host) => host === this.#draining)) [this.#draining] = down;

    const blocked = [...new Set(this.#osds.map(({ host }) => host))].filter((host) => host !== this.#draining);
    const osdBudgets = this.#draining
      ? blocked
          .map(kubernetesName)
          .map((host) => this.#budget(`osd-host-${host}`, { "topology-location-host": host }, 0))
      : [this.#budget("osd", { app: "rook-ceph-osd" }, 1)];
    const monBudgets =
      this.#mons.length > 2 ? [this.#budget("mon-pdb", { app: "rook-ceph-mon" }, Number(this.#mons.every(isUp)))] : [];

    const others = this.#world.budgets.filter(({ namespace }) => namespace !== this.#namespace);
    this.#world.budgets = [...others, ...osdBudgets, ...monBudgets];
  }

  #budget(suffix: string, matchLabels: Record<string, string>, disruptionsAllowed: number): DisruptionBudget {
    const counts = { disruptionsAllowed, currentHealthy: 1 + disruptionsAllowed, desiredHealthy: 1 };
    const selector = { matchLabels, matchExpressions: [] };
    return { namespace: this.#namespace, name: `rook-ceph-${suffix}`, selector, ...counts };
  }

  /** Returns the message of each health code that the daemons cause. */
  #faults(): Readonly<Record<string, string>> {
    const osdsDown = this.#osds.filter((osd) => !isUp(osd)).length;
    const monsDown = this.#mons.filter((mon) => !isUp(mon)).length;
    const impaired = new Set(this.#osds.filter((osd) => !this.#isCurrent(osd)).map(({ host }) => host)).size;
    return {
      ...(osdsDown > 0 && { OSD_DOWN: `${osdsDown} osds down` }),
      ...(monsDown > 0 && { MON_DOWN: `${monsDown}/${this.#mons.length} mons down` }),
      ...(impaired > 0 && { PG_DEGRADED: "Degraded data redundancy: 33 pgs degraded" }),
      ...(impaired > this.size / 2 && { PG_AVAILABILITY: "Reduced data availability: 33 pgs inactive" }),
    };
  }

  #refreshRegularly(): void {
    const { time } = this.#world;
    time.after(this.#intervalSeconds * 1000, () => this.#refreshRegularly());
    if (!this.isOperatorUp) return;

    const { health } = this;
    const messages = Object.entries({ ...this.#faults(), ...this.messages() });
    const details = Object.fromEntries(messages.map(([code, message]) => [code, { message, severity: health }]));
    this.refreshedAt = time.now();
    this.#status = {
      phase: "Ready",
      ceph: { health, lastChecked: timestamp(time.now() + this.clockAheadMs), details },
    };
  }

  #clusterObject() {
    const spec = {
      dataDirHostPath: "/var/lib/rook",
      disruptionManagement: { managePodBudgets: this.hasBudgets },
      healthCheck: { daemonHealth: { status: { interval: `${this.#intervalSeconds}s` } } },
    };
    return { metadata: { name: "rook-ceph", namespace: this.#namespace }, spec, status: this.#status };
  }

  #poolObject() {
    const spec = { failureDomain: "host", replicated: { size: this.size } };
    return { metadata: { name: "blocks", namespace: this.#namespace }, spec };
  }

  #deploymentObject(daemon: Daemon) {
    const labels = this.#labelsOf(daemon);
    const nodeSelector = { "kubernetes.io/hostname": kubernetesName(daemon.host) };
    const since = daemon.unreadySince;
    const lastTransitionTime = timestamp(since ?? 0);
    return {
      metadata: { name: deploymentNameOf(daemon), namespace: this.#namespace, labels },
      spec: { replicas: 1, template: { metadata: { labels }, spec: { nodeSelector } } },
      status: { conditions: [{ type: "Available", status: since ? "False" : "True", lastTransitionTime }] },
    };
  }
}

const isUp = ({ upSince }: Daemon) => upSince !== undefined;
const deploymentNameOf = ({ type, id }: Daemon) => `rook-ceph-${type}-${id}`;

function isIn(names: ReadonlySet<string>, { type, id, host }: Daemon): boolean {
  return names.has(`${type}-${id}`) || (type === "osd" && names.has(host.node.name));
}
