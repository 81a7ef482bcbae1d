/**
 * Piraeus v2.6 with LINSTOR's REST API 1.28.0, and one volume. The answers follow `Json.apiToResourceWithVolumes`.
 * LINSTOR's OpenAPI document is under the GPL, so this repository has no extract of it.
 */
import { refusal, StoragePods } from "./storage-pods.ts";
import type { World } from "./world.ts";

export const drbdSecret = "hunter2-of-drbd";
const controller = "linstor-controller-1";
/** How long a new controller needs to connect to the satellites. */
const connectMs = 10_000;

export class Linstor {
  disks: readonly string[] = ["m2", "m3"];
  diskless: readonly string[] = ["m1"];
  /** The node on which the volume is in use. */
  writer: string | undefined;
  hasDrbd = true;
  resyncMs = 10 * 60_000;
  requiresCertificate = false;
  /** The state of a node's disk, if it is neither current nor being resynced. */
  readonly diskStates = new Map<string, string>();
  /** The nodes that have lost all their connections, with the state of those. */
  readonly isolated = new Map<string, "Connecting" | "StandAlone">();
  /** The flags that a node's resource has besides those for being diskless. */
  readonly flags = new Map<string, readonly string[]>();
  /** The nodes that have gone down with the last current copy. */
  readonly losses = new Set<string>();
  readonly pods: StoragePods;
  readonly #world: World;
  readonly #currentAt = new Map<string, number>();

  constructor(world: World, controllerNode = "m1") {
    this.#world = world;
    this.pods = new StoragePods(world, "piraeus", () => this.#follow());
    this.pods.ports = [3370];
    const labelled = (component: string) => ({ "app.kubernetes.io/component": component });
    this.pods.add(controllerNode, controller, labelled("linstor-controller"));
    for (const { node } of world.nodes)
      this.pods.add(node.name, `linstor-satellite.${node.name}-x7k2p`, labelled("linstor-satellite"), "DaemonSet");

    world.apiPaths.add("/apis/storage.k8s.io/v1/csidrivers/linstor.csi.linbit.com");
    world.answersOfPods = ({ pod, port, usesTls = false, path }) => {
      if (this.pods.readyMs(pod.name) < 0 || !this.pods.ports.includes(port)) throw refusal("connection refused");
      if (usesTls !== (port === 3371) || path !== "/v1/view/resources")
        throw refusal("the response has the status 404");
      if (this.requiresCertificate) throw refusal("remote error: tls: certificate required");
      return this.listResources();
    };
  }

  resync(node: string): void {
    this.#currentAt.set(node, this.#world.time.now() + this.resyncMs);
  }

  #isUp = (node: string) => this.pods.upMs(node) >= 0;
  #isCurrent = (node: string) => (this.#currentAt.get(node) ?? 0) <= this.#world.time.now();

  #follow(): void {
    for (const node of this.disks.filter((node) => !this.#isUp(node) && this.disks.length > 1)) {
      if (this.#isCurrent(node) && !this.disks.some((other) => this.#isUp(other) && this.#isCurrent(other)))
        this.losses.add(node);
      this.resync(node);
    }
  }

  listResources() {
    const members = [...this.disks, ...this.diskless];
    return members.map((node) => {
      const isReported =
        this.#isUp(node) && !this.pods.brokenAgents.has(node) && this.pods.readyMs(controller) >= connectMs;
      const peers = members.filter((peer) => peer !== node).map((peer) => [peer, this.#connection(node, peer)]);
      const connections = isReported ? Object.fromEntries(peers) : undefined;
      const drbd = { drbd_resource_definition: { secret: drbdSecret }, connections };
      const hasDisk = this.disks.includes(node);
      const state = { disk_state: hasDisk ? this.#diskState(node) : "Diskless" };
      return {
        name: "pvc-1",
        node_name: node,
        flags: hasDisk ? this.flags.get(node) : ["DISKLESS", "DRBD_DISKLESS", "TIE_BREAKER"],
        layer_object: this.hasDrbd ? { type: "DRBD", drbd } : { type: "STORAGE" },
        state: isReported ? { in_use: node === this.writer } : undefined,
        volumes: [{ volume_number: 0, state: isReported && this.hasDrbd ? state : undefined }],
      };
    });
  }

  #diskState(node: string): string {
    return this.diskStates.get(node) ?? (this.#isCurrent(node) ? "UpToDate" : "SyncTarget(41.07%)");
  }

  #connection(node: string, peer: string) {
    const whenJoined = this.#isUp(peer) && !this.isolated.has(peer) ? "Connected" : "Connecting";
    const message = this.isolated.get(node) ?? whenJoined;
    return { connected: message === "Connected", message };
  }
}
