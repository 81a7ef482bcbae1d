/** Replaces the evicted pods of a world, as their controllers and the scheduler would. */
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { pod, type World, type WorldNode } from "./world.ts";

type PodState = Partial<KubernetesPod>;

export const starting: PodState = { phase: "Pending", ready: false };

export class AppScheduler {
  /** How long a new pod needs to become ready. */
  startMs = 0;
  /** Says how a new pod differs from one that simply runs. */
  stateOf: (pod: KubernetesPod, host: WorldNode) => PodState | undefined = () => undefined;
  /** Says whether the pod can run only on the node that it was evicted from, as with a local volume. */
  isPinned: (pod: KubernetesPod) => boolean = () => false;
  /** Returns the pods that a controller creates for an evicted one. A test's own kinds of pod are left to that test. */
  replace = (evicted: KubernetesPod): readonly KubernetesPod[] =>
    evicted.owner === "ReplicaSet" && evicted.uid.startsWith("uid-") ? [evicted] : [];
  readonly #world: World;
  /** Each still names the node that it was evicted from. */
  #unplaced: readonly KubernetesPod[] = [];
  /** Names of the pods that ran on a tainted node, and so tolerate its taint. */
  readonly #tolerating = new Set<string>();
  #serial = 0;
  #pausedUntil = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /** Gives each node one app of its own, such as `web-m1`. */
  addToEachNode(name: string, more: PodState = {}): void {
    for (const one of this.#world.nodes)
      one.pods = [...one.pods, { ...pod(one.node.name, name), ownerName: `${name}-${one.node.name}`, ...more }];
  }

  /** Has to be called when an evicted pod is gone. */
  noteGone(evicted: KubernetesPod, host: WorldNode): void {
    if (this.#world.work.isTainted(host)) this.#tolerating.add(evicted.name);
    const renew = (old: KubernetesPod) => ({ ...old, uid: `uid-${++this.#serial}`, deleting: false, grace: undefined });
    this.#unplaced = [...this.#unplaced, ...this.replace(evicted).map(renew)];
    this.schedule();
  }

  /** Places no pod for this long, as while no scheduler holds the Lease. */
  pause(ms: number): void {
    this.#pausedUntil = this.#world.time.now() + ms;
    this.#world.time.after(ms, () => this.schedule());
  }

  /** Starts each waiting pod on the emptiest node that takes it. */
  schedule(): void {
    if (this.#world.time.now() < this.#pausedUntil) return;
    this.#unplaced = this.#unplaced.filter((waiting) => {
      const hosts = this.#world.nodes.filter((one) => this.#takes(one, waiting));
      const [host] = hosts.sort((one, other) => one.pods.length - other.pods.length);
      if (host === undefined) return true;

      const node = host.node.name;
      const placed = { ...waiting, node, address: `${waiting.ownerName}@${node}`, startedAt: this.#world.time.now() };
      host.pods = [...host.pods, placed];
      return false;
    });
  }

  #takes(one: WorldNode, waiting: KubernetesPod): boolean {
    const isUp = one.registered && one.phase === "running" && one.kubeletReady;
    if (!isUp || one.cordon !== undefined || one.broken.has("kubelet") || one.broken.has("node")) return false;

    if (one.pods.length >= this.#world.testPods.maxPods(one)) return false;

    const isHome = waiting.node === one.node.name;
    const isTolerated = isHome && this.#tolerating.has(waiting.name);
    return (isTolerated || !this.#world.work.isTainted(one)) && (isHome || !this.isPinned(waiting));
  }

  /** The pods that no node takes. */
  get waiting(): readonly KubernetesPod[] {
    return this.#unplaced.map((one) => ({
      ...one,
      ...starting,
      node: undefined,
      address: undefined,
      trouble: "no-node",
    }));
  }

  /** Returns the pod as its kubelet reports it now. */
  withStatus(placed: KubernetesPod, host: WorldNode): KubernetesPod {
    if (placed.startedAt === undefined) return placed;

    const isStarting = this.#world.time.now() < placed.startedAt + this.startMs;
    return { ...placed, ...(isStarting ? starting : this.stateOf(placed, host)) };
  }
}
