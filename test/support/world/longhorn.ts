/** Longhorn v1.12.1 with one attached volume. Its objects have the fields that we observed on a real cluster. */
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { pod, type World } from "./world.ts";

const namespace = "longhorn-system";
export const volumeName = "pvc-3f9c1a52-7b0e-4d68-9a41-c5e2d7f80b63";

export class Longhorn {
  /** How long a node's replica takes to rebuild after the uncordon. */
  rebuildMs = 180_000;
  numberOfReplicas = 3;
  /** The nodes that have a replica. */
  replicaNodes = ["m1", "m2", "m3"];
  /** The nodes whose replica can't be rebuilt. */
  readonly brokenDisks = new Set<string>();
  /** Undefined until the manager has written its default settings. */
  drainPolicy: string | undefined = "block-if-contains-last-replica";
  /** Adds fields to the volume's spec. */
  spec: Readonly<Record<string, unknown>> = {};
  /** Replaces fields of the volume's status. */
  status: Readonly<Record<string, unknown>> = {};
  /** Empty for a replica that has never had data. */
  healthyAt = "2026-11-01T00:00:00Z";
  /** The conditions that are false, as their reasons by node: a disk's `Ready`, and a Longhorn Node's `Ready`. */
  readonly unready = { disks: new Map<string, string>(), nodes: new Map<string, string>() };
  /** Whether Longhorn may schedule replicas on the disks, and on the nodes. */
  allowScheduling = { disks: true, nodes: true };
  readonly #world: World;
  /** When each failed replica will be healthy again. */
  readonly #rebuiltAt = new Map<string, number>();

  constructor(world: World) {
    this.#world = world;
    const labels = { app: "longhorn-manager" };
    for (const one of world.nodes) {
      one.pods = [...one.pods, { ...pod(one.node.name, "longhorn-manager", "DaemonSet"), namespace, labels }];
    }
    world.resources = ({ kind }) => this.#list(kind);
    this.#watchNodes();
  }

  get healthyNodes(): readonly string[] {
    const now = this.#world.time.now();
    return this.replicaNodes.filter((name) => now >= (this.#rebuiltAt.get(name) ?? 0));
  }

  setManager(node: string, changes: Partial<KubernetesPod>): void {
    const one = this.#world.at(node);
    one.pods = one.pods.map((old) => (old.namespace === namespace ? { ...old, ...changes } : old));
  }

  #watchNodes(): void {
    const { nodes, time } = this.#world;
    for (const { node, phase, cordon } of nodes) {
      const hasFailed = time.now() < (this.#rebuiltAt.get(node.name) ?? 0);
      const cannotRebuild = hasFailed && (cordon !== undefined || this.brokenDisks.has(node.name));
      if (phase !== "running" || cannotRebuild) this.#rebuiltAt.set(node.name, time.now() + this.rebuildMs);
    }
    time.after(5_000, () => this.#watchNodes());
  }

  #list(kind: string): readonly unknown[] {
    if (kind === "Volume") return [this.#volume()];
    if (kind === "Setting") return this.drainPolicy === undefined ? [] : [{ value: this.drainPolicy }];
    if (kind === "Node") return this.#world.nodes.map(({ node }) => this.#node(node.name));
    return kind === "Replica" ? this.replicaNodes.map((name) => this.#replica(name)) : [];
  }

  /** A failed replica keeps its `healthyAt`. */
  #replica(nodeID: string) {
    const failedAt = this.healthyNodes.includes(nodeID) ? "" : "2026-11-02T00:00:00Z";
    return { spec: { volumeName, nodeID, diskID: `disk-${nodeID}`, healthyAt: this.healthyAt, failedAt } };
  }

  #node(name: string) {
    const conditionsOf = (reason = "") => [
      { type: "Schedulable", status: "True", reason: "" },
      { type: "Ready", status: reason ? "False" : "True", reason },
    ];
    const disk = { allowScheduling: this.allowScheduling.disks, path: "/var/mnt/longhorn" };
    return {
      metadata: { namespace, name },
      spec: { allowScheduling: this.allowScheduling.nodes, disks: { "default-disk": disk } },
      status: {
        conditions: conditionsOf(this.unready.nodes.get(name)),
        diskStatus: {
          "default-disk": { diskUUID: `disk-${name}`, conditions: conditionsOf(this.unready.disks.get(name)) },
        },
      },
    };
  }

  #volume() {
    const { numberOfReplicas } = this;
    const canSchedule = this.replicaNodes.length >= numberOfReplicas;
    const scheduled = canSchedule
      ? { status: "True", reason: "" }
      : { status: "False", reason: "ReplicaSchedulingFailure" };
    const status = {
      state: "attached",
      robustness: this.healthyNodes.length >= numberOfReplicas ? "healthy" : "degraded",
      ownerID: "m1",
      currentNodeID: "m1",
      kubernetesStatus: { namespace: "media", pvcName: "photos" },
      conditions: [{ type: "Scheduled", ...scheduled }],
    };
    return {
      metadata: { namespace, name: volumeName },
      spec: { numberOfReplicas, ...this.spec },
      status: { ...status, ...this.status },
    };
  }
}
