/** Rook v1.20.6 with Ceph 20.2.4 and one OSD on each node, as observed in a real cluster. */
import { pod, type World } from "./world.ts";

export class Rook {
  /** While the operator is down, the CephCluster keeps its last status. */
  isOperatorUp = true;
  /** How long Ceph stays degraded after an OSD's pod is ready again. */
  recoveryMs = 15_000;
  /** How far the operator's clock is ahead of the runner's. */
  clockAheadMs = 0;
  healthWithAllOsds = () => "HEALTH_OK";
  /** Returns the message of each health code. */
  messages = (): Readonly<Record<string, string>> => ({});
  readonly #world: World;
  readonly #namespace: string;
  #status = {};

  constructor(world: World, intervalSeconds = 60, namespace = "rook-ceph") {
    this.#world = world;
    this.#namespace = namespace;
    for (const one of world.nodes) {
      const osd = { ...pod(one.node.name, "rook-ceph-osd"), namespace, labels: { app: "rook-ceph-osd" } };
      one.pods = [...one.pods, { ...osd, ownerName: osd.name }];
    }
    world.apps.isPinned = (one) => one.namespace === namespace;
    world.apps.stateOf = ({ startedAt }) => ({ readyChangedAt: startedAt });

    const spec = { healthCheck: { daemonHealth: { status: { interval: `${intervalSeconds}s` } } } };
    world.resources = ({ kind }) =>
      kind === "CephCluster" ? [{ metadata: { name: "rook-ceph", namespace }, spec, status: this.#status }] : [];
    this.#refreshEvery(intervalSeconds * 1000);
  }

  /** What `ceph health` would print now. */
  get health(): string {
    const { nodes, time } = this.#world;
    const osds = nodes.flatMap(({ pods }) => pods.filter((one) => one.namespace === this.#namespace && !one.deleting));
    const recovered = osds.filter(({ startedAt = 0 }) => time.now() >= startedAt + this.recoveryMs);
    return recovered.length === nodes.length ? this.healthWithAllOsds() : "HEALTH_WARN";
  }

  #refreshEvery(ms: number): void {
    const { time } = this.#world;
    const lastChecked = new Date(time.now() + this.clockAheadMs).toISOString().replace(/\.\d+/, "");
    const entries = Object.entries(this.messages()).map(([code, message]) => [
      code,
      { message, severity: this.health },
    ]);
    const ceph = { health: this.health, lastChecked, details: Object.fromEntries(entries) };
    if (this.isOperatorUp) this.#status = { phase: "Ready", ceph };
    time.after(ms, () => this.#refreshEvery(ms));
  }
}
