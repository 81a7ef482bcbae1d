/** The pods of a storage system that has a REST API: controllers that a drain moves, and an agent on each node. */
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { matchesQuery, startsContainers, timestamp } from "./storage-system.ts";
import { pod, type World, type WorldNode } from "./world.ts";

type Labels = Readonly<Record<string, string>>;

export class StoragePods {
  /** How long a controller needs to become ready on a new node. */
  startMs = 60_000;
  /** The ports that each pod declares. */
  ports: readonly number[] = [];
  /** The nodes on which the agent isn't ready, although the node is. */
  readonly brokenAgents = new Set<string>();
  readonly #world: World;
  readonly #namespace: string;
  /** When each node last became Ready. A node that isn't Ready has no entry. */
  readonly #upSince = new Map<string, number>();

  /** @param follow is called every second of the world's time */
  constructor(world: World, namespace: string, follow: () => void) {
    this.#world = world;
    this.#namespace = namespace;
    for (const { node } of world.nodes) this.#upSince.set(node.name, 0);

    const others = world.resources;
    world.resources = (query) =>
      query.kind === "Pod" ? this.#list().filter((object) => matchesQuery(object, query)) : others(query);

    const tick = () => {
      for (const one of world.nodes) {
        if (!startsContainers(one)) this.#upSince.delete(one.node.name);
        else if (!this.#upSince.has(one.node.name)) this.#upSince.set(one.node.name, world.time.now());
      }
      world.apps.schedule();
      follow();
      world.time.after(1_000, tick);
    };
    world.time.after(1_000, tick);
  }

  add(node: string, name: string, labels: Labels, owner = "ReplicaSet"): void {
    const host = this.#world.at(node);
    host.pods = [...host.pods, { ...pod(node, name, owner), name, namespace: this.#namespace, labels }];
  }

  /** Deletes the pods whose name starts like this. */
  remove(prefix: string): void {
    for (const one of this.#world.nodes) one.pods = one.pods.filter(({ name }) => !name.startsWith(prefix));
  }

  /** Returns for how long a node has been Ready, or -1. */
  upMs(node: string): number {
    const since = this.#upSince.get(node);
    return since === undefined || this.#world.at(node).phase !== "running" ? -1 : this.#world.time.now() - since;
  }

  /** Returns for how long the pod with this name has been ready, or -1. */
  readyMs(name: string): number {
    const [found] = this.#placed().filter((one) => one.pod.name === name);
    const readyAt = found && this.#readyAt(found.pod, found.host);
    return readyAt === undefined ? -1 : this.#world.time.now() - readyAt;
  }

  #placed() {
    const all = this.#world.nodes.flatMap((host) => host.pods.map((pod) => ({ pod, host })));
    return all.filter(({ pod }) => pod.namespace === this.#namespace);
  }

  #readyAt(placed: KubernetesPod, { node }: WorldNode): number | undefined {
    const upSince = this.#upSince.get(node.name);
    if (upSince === undefined || this.#world.isStopping(placed)) return undefined;
    if (placed.owner === "DaemonSet") return this.brokenAgents.has(node.name) ? undefined : upSince;

    const readyAt = Math.max(upSince, placed.startedAt ?? 0) + this.startMs;
    return readyAt <= this.#world.time.now() ? readyAt : undefined;
  }

  #list() {
    const waiting = this.#world.apps.waiting.filter(({ namespace }) => namespace === this.#namespace);
    return [
      ...this.#placed().map(({ pod, host }) => this.#toObject(pod, this.#readyAt(pod, host))),
      ...waiting.map((pod) => this.#toObject(pod, undefined)),
    ];
  }

  #toObject({ namespace, name, labels, node }: KubernetesPod, readyAt: number | undefined) {
    const ready = { type: "Ready", status: readyAt === undefined ? "False" : "True" };
    return {
      metadata: { namespace, name, labels },
      spec: { nodeName: node, containers: [{ ports: this.ports.map((containerPort) => ({ containerPort })) }] },
      status: { conditions: [{ ...ready, lastTransitionTime: timestamp(readyAt ?? 0) }] },
    };
  }
}

export const refusal = (reason: string) =>
  new UserError(`Cannot reach the pod: ${reason}`, { code: "kubernetes_failed" });
