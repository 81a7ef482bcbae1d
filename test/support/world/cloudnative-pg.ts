/**
 * CloudNativePG v1.30.0 with one database, whose replicas are ready before they have caught up.
 * The rules are from internal/controller/replicas.go, and the answers from pkg/management/postgres/probes.go.
 */
import type { PodRequest } from "../../../src/health/probes.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { type Disruption, isNodeReady, type ResourceQuery, type StorageSystem } from "./storage-system.ts";
import { pod, type World, type WorldNode } from "./world.ts";

const mebibyte = 2 ** 20;

export class CloudNativePg implements StorageSystem {
  readonly name = "CloudNativePG";
  primary = "db-1";
  /** Set during a switchover. */
  targetPrimary: string | undefined;
  annotations: Readonly<Record<string, string>> = {};
  isReplicaCluster = false;
  /** How long a restarted replica is far behind. */
  catchUpMs = 20_000;
  bytesPerSecond = 0;
  /** How far the current replicas trail the primary. */
  lagBytes = 0;
  /** The instances that can't reach the primary. */
  readonly cutOff = new Set<string>();
  /** The instances that the API server can't reach. */
  readonly unreachable = new Set<string>();
  /** The instances whose PostgreSQL doesn't run. */
  readonly stopped = new Set<string>();
  readonly #world: World;
  readonly #names: readonly string[];
  readonly #startMs: number;
  /** When each running instance has caught up. */
  readonly #currentAt = new Map<string, number>();

  /** @param nodes the nodes of db-1, db-2 and so on. Their volumes are local, unless a test changes `isPinned`. */
  constructor(world: World, nodes: readonly string[] = ["m2", "m3"]) {
    this.#world = world;
    this.#startMs = world.time.now();
    this.#names = nodes.map((node, index) => {
      const name = `db-${index + 1}`;
      const host = world.at(node);
      host.pods = [...host.pods, { ...pod(node, "db", "Cluster"), name, uid: `uid-${name}` }];
      this.#currentAt.set(name, 0);
      return name;
    });

    const { replace } = world.apps;
    world.apps.replace = (evicted) => (evicted.owner === "Cluster" ? [evicted] : replace(evicted));
    world.apps.isPinned = ({ owner }) => owner === "Cluster";
    world.apiPaths.add("/apis/postgresql.cnpg.io/v1");
    world.answersOfPods = (request) => this.#answer(request);
    world.addStorage(this);
  }

  fallBehind(name: string): void {
    this.#currentAt.set(name, this.#world.time.now() + this.catchUpMs);
  }

  follow(): void {
    for (const name of this.#names) {
      if (!this.#runs(name)) this.#currentAt.delete(name);
      else if (!this.#currentAt.has(name)) this.fallBehind(name);
    }

    if (this.#runs(this.primary) && !this.#hostOf(this.primary)?.cordon) return;
    this.primary = this.#names.find((name) => this.#isCurrent(name) && !this.#hostOf(name)?.cordon) ?? this.primary;
  }

  list({ apiVersion, kind }: ResourceQuery) {
    if (kind === "Pod") return this.#names.map((name) => this.#pod(name));
    if (apiVersion !== "postgresql.cnpg.io/v1") return undefined;

    const { primary: currentPrimary, targetPrimary = currentPrimary, annotations } = this;
    const readyInstances = this.#names.filter((name) => this.#runs(name)).length;
    const status = { currentPrimary, targetPrimary, readyInstances };
    const metadata = { namespace: "default", name: "db", annotations };
    return [{ metadata, spec: { instances: this.#names.length }, status }];
  }

  endangeredBy(one: WorldNode, disruption: Disruption): readonly string[] {
    const isHit = (name: string) =>
      disruption.how === "evicted" ? disruption.pod.name === name : this.#hostOf(name) === one;
    const current = this.#names.filter((name) => this.#isCurrent(name));
    return current.length > 0 && current.every(isHit) ? ["db"] : [];
  }

  wipe(): void {}

  foldersOn(one: WorldNode): readonly string[] {
    const own = this.#names.filter((name) => this.#hostOf(name) === one);
    return own.map((name) => `/var/log/pods/default_${name}_1/bootstrap-controller`);
  }

  #hostOf(name: string): WorldNode | undefined {
    return this.#world.nodes.find(({ pods }) => pods.some((one) => one.name === name && !this.#world.isStopping(one)));
  }

  #runs(name: string): boolean {
    return this.#hostOf(name)?.phase === "running" && !this.stopped.has(name);
  }

  #isCurrent(name: string): boolean {
    if (name === this.primary) return this.#runs(name);
    return !this.cutOff.has(name) && this.#world.time.now() >= (this.#currentAt.get(name) ?? Infinity);
  }

  #pod(name: string) {
    const host = this.#hostOf(name);
    const condition = (type: string, isTrue = false) => ({ type, status: isTrue ? "True" : "False" });
    const runs = this.#runs(name);
    return {
      metadata: { namespace: "default", name, labels: { "cnpg.io/cluster": "db", "cnpg.io/podRole": "instance" } },
      spec: { nodeName: host?.node.name, containers: [{ command: ["/controller/manager"] }] },
      status: {
        conditions: [condition("Ready", runs && host && isNodeReady(host)), condition("ContainersReady", runs)],
      },
    };
  }

  #answer({ pod: { name }, port, usesTls, path }: PodRequest) {
    if (this.unreachable.has(name) || !this.#runs(name) || !usesTls || `${port}${path}` !== "8000/pg/status")
      throw new UserError(`Cannot reach the pod default/${name} on port ${port}`, { code: "kubernetes_failed" });

    const streams = (one: string) => one !== this.primary && this.#runs(one) && !this.cutOff.has(one);
    if (name !== this.primary || this.isReplicaCluster)
      return { isPrimary: false, isWalReceiverActive: streams(name), replayLsn: this.#positionOf(name) };

    const replicationInfo = this.#names
      .filter(streams)
      .map((one) => ({ applicationName: one, state: "streaming", replayLsn: this.#positionOf(one) }));
    return { isPrimary: true, isWalReceiverActive: false, currentLsn: this.#positionOf(name), replicationInfo };
  }

  /** The log starts just past 4 GiB, so that a lag spans both halves of a position. */
  #positionOf(name: string): string {
    const written =
      2 ** 32 + mebibyte + Math.floor((this.#world.time.now() - this.#startMs) / 1000) * this.bytesPerSecond;
    const lagOfReplica = this.#isCurrent(name) || this.cutOff.has(name) ? this.lagBytes : 900 * mebibyte;
    const bytes = name === this.primary ? written : written - lagOfReplica;
    return `${Math.floor(bytes / 2 ** 32).toString(16)}/${(bytes % 2 ** 32).toString(16)}`.toUpperCase();
  }
}
