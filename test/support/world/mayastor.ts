/** Mayastor v2.12.2 with volumes that are all alike. A test validates the answers against `mayastor-openapi.json`. */
import { refusal, StoragePods } from "./storage-pods.ts";
import type { World } from "./world.ts";

const namespace = "openebs";
const etcdLabels = { app: "etcd", "openebs.io/logging": "true" };

export const uuidOf = (index: number) => `00000000-0000-4000-8000-${String(index).padStart(12, "0")}`;

export class Mayastor {
  volumeCount = 1;
  wanted = 2;
  replicas: readonly string[] = ["m2", "m3"];
  /** The node of the target. Undefined if the volumes are unpublished. */
  target: string | undefined = "m2";
  /** Releases since v2.9 say which replicas the last target has left current. */
  reportsHealth = true;
  /** The last target has crashed, and no other has started since. */
  hasLostTarget = false;
  rebuildMs = 10 * 60_000;
  /** The nodes whose replica has failed for good, because its pool is full. */
  readonly full = new Set<string>();
  /** The nodes that have gone down with the last current copy. */
  readonly losses = new Set<string>();
  readonly pods: StoragePods;
  readonly #world: World;
  readonly #currentAt = new Map<string, number>();

  constructor(world: World, controllerNode = "m1") {
    this.#world = world;
    this.pods = new StoragePods(world, namespace, () => this.#follow());
    this.pods.ports = [8080, 8081];
    const labelled = (app: string) => ({ app, "openebs.io/release": "openebs" });
    for (const app of ["api-rest", "agent-core"]) this.pods.add(controllerNode, `openebs-${app}-1`, labelled(app));
    for (const { node } of world.nodes)
      this.pods.add(node.name, `openebs-io-engine-x7k${node.name}`, labelled("io-engine"), "DaemonSet");

    world.apiPaths.add("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/diskpools.openebs.io");
    world.answersOfPods = ({ pod, port, usesTls = false, path, query }) => {
      if (this.pods.readyMs(pod.name) < 0 || !this.pods.ports.includes(port)) throw refusal("connection refused");
      if (usesTls !== (port === 8080) || path !== "/v0/volumes") throw refusal("the response has the status 404");
      if (this.pods.readyMs("openebs-agent-core-1") < 0) throw refusal("the response has the status 503");
      return this.listVolumes(Number(query?.["starting_token"]), Number(query?.["max_entries"]));
    };
  }

  /** Adds an etcd of three members, of which only those on these nodes exist. Each is tied to its node's disk. */
  addEtcd(nodes: readonly string[]): void {
    const { apps, resources } = this.#world;
    for (const [index, node] of nodes.entries()) this.pods.add(node, `openebs-etcd-${index}`, etcdLabels);
    apps.isPinned = ({ labels }) => labels["app"] === "etcd";
    const set = {
      metadata: { name: "openebs-etcd" },
      spec: { replicas: 3, template: { metadata: { labels: etcdLabels } } },
    };
    this.#world.resources = (query) => (query.kind === "StatefulSet" ? [set] : resources(query));
  }

  rebuild(node: string): void {
    this.#currentAt.set(node, this.#world.time.now() + this.rebuildMs);
  }

  #isUp = (node: string) => this.pods.upMs(node) >= 0;
  #isCurrent = (node: string) => !this.full.has(node) && (this.#currentAt.get(node) ?? 0) <= this.#world.time.now();
  #isServed = () => this.target !== undefined && !this.hasLostTarget;

  #follow(): void {
    if (this.target === undefined || this.wanted === 1) return;

    const serving = this.replicas.filter((node) => this.#isUp(node) && this.#isCurrent(node));
    if (!this.#isUp(this.target)) this.target = serving[0] ?? this.target;
    for (const node of this.replicas.filter((node) => !this.#isUp(node))) {
      if (this.#isCurrent(node) && serving.length === 0) this.losses.add(node);
      this.rebuild(node);
    }
  }

  listVolumes(offset: number, limit: number) {
    const end = Math.min(offset + limit, this.volumeCount);
    const entries = Array.from({ length: Math.max(0, end - offset) }, (_, index) =>
      this.#volume(uuidOf(offset + index)),
    );
    return { entries, next_token: end < this.volumeCount ? end : undefined };
  }

  #volume(uuid: string) {
    const { target: node, wanted } = this;
    const current = this.replicas.filter((node) => this.#isUp(node) && this.#isCurrent(node));
    const whileServing = current.length < wanted ? "Degraded" : "Online";
    const status = current.length === 0 ? "Faulted" : whileServing;
    const common = { uuid, size: 2 ** 30 };
    const spec = { ...common, num_replicas: wanted, status: "Created", policy: { self_heal: true }, thin: false };
    const nexus = { ...common, node, state: status, children: [], deviceUri: "", rebuilds: 0, protocol: "nvmf" };
    const topology = Object.fromEntries(this.replicas.map((node, index) => [uuidOf(index), this.#replica(node)]));
    const health = this.reportsHealth ? this.#health(current.length) : undefined;
    const served = this.hasLostTarget ? { status: "Degraded" } : { status, target: node && nexus };
    return {
      spec: { ...spec, num_snapshots: 0, encrypted: false, target: node && { node, protocol: "nvmf" } },
      state: { ...common, ...served, replica_topology: topology, health },
    };
  }

  /** A running target hasn't shut down cleanly either. See `volume_state_with_replicas`. */
  #health(online: number) {
    const isClean = this.target === undefined && !this.hasLostTarget;
    const healthy = this.replicas.filter(this.#isCurrent).length;
    return {
      cleanShutdown: isClean,
      healthyReplicas: healthy,
      cleanReplicas: isClean ? healthy : Math.min(healthy, 1),
      onlineHealthyReplicas: online,
      onlineCleanReplicas: isClean ? online : Math.min(online, 1),
      liveHealthyReplicas: this.#isServed() ? online : 0,
      allHealthyReplicasClean: isClean,
    };
  }

  #replica(node: string) {
    const isCurrent = this.#isCurrent(node);
    const whileUp = isCurrent ? "Online" : "Degraded";
    const childStatus = this.#isUp(node) && !this.full.has(node) ? whileUp : "Faulted";
    return {
      node,
      state: this.#isUp(node) ? "Online" : "Unknown",
      "child-status": this.#isServed() ? childStatus : undefined,
      "child-status-reason": this.#isServed() && this.full.has(node) ? "OutOfSpace" : undefined,
      healthy: this.reportsHealth ? isCurrent : undefined,
    };
  }
}
