/**
 * miroir 0.12.17 with one volume. Each agent reports on its own replica, and its report stays while it is down.
 * The rules are from reconciler.go and startupgate.go in internal/agent, and from the replication guide.
 */
import {
  type Disruption,
  type ResourceQuery,
  type StorageSystem,
  startsContainers,
  timestamp,
} from "./storage-system.ts";
import type { World, WorldNode } from "./world.ts";

export const sharedSecret = "c2hhcmVkLXNlY3JldC1vZi10aGUtcGVlcnM";

export interface MiroirLayout {
  /** Default: m2 and m3. */
  readonly dataNodes?: readonly string[];
  readonly tieBreaker?: string;
  /** Default: `freeze` with a tie-breaker, and otherwise `last-man-standing`. */
  readonly quorumPolicy?: "freeze" | "last-man-standing";
  /** The folder of a loopfile pool. Default: the pool is on a disk. */
  readonly baseDir?: string;
}

export class Miroir implements StorageSystem {
  readonly name = "miroir";
  /** How long after its node's start an agent first reports, and DRBD connects. */
  startMs = 10_000;
  resyncMs = 20_000;
  /** How long a starting agent stays unready at most, while its replica isn't current. It is 0 in 0.11.22. */
  settleMs = 120_000;
  /** The nodes whose agent has crashed. DRBD keeps running. */
  readonly stoppedAgents = new Set<string>();
  readonly failedDisks = new Set<string>();
  /** Replaces fields of a node's report. */
  readonly overrides = new Map<string, object>();
  readonly #world: World;
  readonly #layout: MiroirLayout;
  readonly #dataNodes: readonly string[];
  readonly #nodes: readonly string[];
  /** When DRBD connects on each running node, and when its data is current. */
  readonly #started = new Map<string, { readonly connectsAt: number; readonly currentAt: number }>();
  readonly #reports = new Map<string, { readonly state: object; readonly at: number }>();

  constructor(world: World, layout: MiroirLayout = {}) {
    this.#world = world;
    this.#layout = layout;
    this.#dataNodes = layout.dataNodes ?? ["m2", "m3"];
    this.#nodes = [...this.#dataNodes, ...(layout.tieBreaker ? [layout.tieBreaker] : [])];
    for (const node of this.#nodes) this.#started.set(node, { connectsAt: 0, currentAt: 0 });
    world.apiPaths.add("/apis/miroir.home-operations.com");
    world.addStorage(this);
    this.follow();
  }

  resync(node: string): void {
    this.#started.set(node, { connectsAt: 0, currentAt: this.#world.time.now() + this.resyncMs });
  }

  follow(): void {
    const now = this.#world.time.now();
    for (const node of this.#nodes) {
      const connectsAt = now + this.startMs;
      if (this.#world.at(node).phase !== "running") this.#started.delete(node);
      else if (!this.#started.has(node)) this.#started.set(node, { connectsAt, currentAt: connectsAt + this.resyncMs });
    }

    for (const node of this.#nodes.filter((one) => this.#isConnected(one) && this.#hasAgent(one))) {
      const state = this.#probe(node);
      const last = this.#reports.get(node);
      const isRecent = last !== undefined && now - last.at < 300_000 && last.at >= this.#world.at(node).bootTime * 1000;
      if (!isRecent || JSON.stringify(last.state) !== JSON.stringify(state))
        this.#reports.set(node, { state, at: now });
    }
  }

  list({ kind }: ResourceQuery) {
    if (kind === "MiroirVolume") return [this.#volume()];
    if (kind === "Pod") return this.#nodes.map((node) => this.#agent(node));
    if (kind !== "MiroirNode") return undefined;

    const pools = [{ name: "default", loopfile: { baseDir: this.#layout.baseDir } }];
    return this.#nodes.map((name) => ({ metadata: { namespace: "", name }, spec: { pools } }));
  }

  endangeredBy({ node: { name } }: WorldNode, { how }: Disruption): readonly string[] {
    if (how === "evicted" || !this.#isConnected(name)) return [];

    const others = this.#nodes.filter((node) => node !== name && this.#isConnected(node));
    const losesData = this.#isCurrent(name) && !others.some((node) => this.#isCurrent(node));
    const votes = others.filter((node) => !this.failedDisks.has(node));
    const losesQuorum = this.#layout.tieBreaker !== undefined && votes.length < 2;
    return losesData || losesQuorum ? ["pvc-photos"] : [];
  }

  wipe(): void {}

  foldersOn({ node: { name } }: WorldNode): readonly string[] {
    const { baseDir } = this.#layout;
    if (!this.#nodes.includes(name)) return [];
    return [`/var/log/pods/miroir-system_miroir-agent-${name}_1/agent`, ...(baseDir ? [`${baseDir}/volumes`] : [])];
  }

  #hasAgent(node: string): boolean {
    return startsContainers(this.#world.at(node)) && !this.stoppedAgents.has(node);
  }

  #isConnected(node: string): boolean {
    return this.#world.time.now() >= (this.#started.get(node)?.connectsAt ?? Infinity);
  }

  #isCurrent(node: string): boolean {
    const hasDisk = this.#dataNodes.includes(node) && !this.failedDisks.has(node);
    return hasDisk && this.#world.time.now() >= (this.#started.get(node)?.currentAt ?? Infinity);
  }

  #probe(node: string) {
    if (this.#nodes.length === 1) return { deviceCreated: true, connected: true };

    const deviceCreated = this.#dataNodes.includes(node);
    const diskFailed = this.failedDisks.has(node);
    const stateOfDisk = this.#isCurrent(node) ? "UpToDate" : "Inconsistent";
    const diskState = deviceCreated && !diskFailed ? stateOfDisk : "Diskless";
    const connected = this.#dataNodes.every((peer) => this.#isConnected(peer));
    return { deviceCreated, diskState, connected, splitBrain: false, diskFailed };
  }

  #volume() {
    const { tieBreaker, baseDir, quorumPolicy = tieBreaker ? "freeze" : "last-man-standing" } = this.#layout;
    const backend = baseDir ? "loopfile" : "lvmthin";
    const replicas = this.#nodes.map((node) => (node === tieBreaker ? { node, diskless: true } : { node, backend }));
    const replication = replicas.length > 1 ? { quorumPolicy, drbd: { port: 7000, sharedSecret } } : {};
    const reports = [...this.#reports].map(([node, { state, at }]) => [
      node,
      { ...state, lastProbedAt: timestamp(at), ...this.overrides.get(node) },
    ]);
    return {
      metadata: { namespace: "", name: "pvc-photos" },
      spec: { sizeBytes: 2 ** 30, replicas, ...replication },
      // The phase never changes, so that nothing can rely on it.
      status: { phase: "Ready", activated: true, perNode: Object.fromEntries(reports) },
    };
  }

  #agent(node: string) {
    const labels = { "app.kubernetes.io/name": "miroir", "app.kubernetes.io/component": "agent" };
    const readyAt = this.#readyAt(node);
    const isReady = this.#hasAgent(node) && this.#world.time.now() >= readyAt;
    const lastTransitionTime = timestamp(isReady ? readyAt : this.#world.at(node).bootTime * 1000);
    return {
      metadata: { namespace: "miroir-system", name: `miroir-agent-${node}`, labels },
      spec: { nodeName: node },
      status: { conditions: [{ type: "Ready", status: isReady ? "True" : "False", lastTransitionTime }] },
    };
  }

  #readyAt(node: string): number {
    const bootedAt = this.#world.at(node).bootTime * 1000;
    const { connectsAt = 0, currentAt = 0 } = this.#started.get(node) ?? {};
    // Once an agent is ready, a later resync doesn't change that.
    if (connectsAt === 0 || this.#nodes.length === 1) return bootedAt;

    const settlesAt = this.#dataNodes.includes(node) ? currentAt : connectsAt;
    return Math.min(settlesAt, connectsAt - this.startMs + this.settleMs);
  }
}
