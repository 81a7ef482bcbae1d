/**
 * Piraeus v2.12.1 with LINSTOR v1.36.0 (REST API 1.30.0), and one volume.
 *
 * LINSTOR's OpenAPI document is under the GPL, so this repository has no extract of it. The answers were validated
 * against it once, and the tests compare them with those of a real controller, in linstor-answers.json.
 */
import { refusal, StoragePods } from "./storage-pods.ts";
import type { World } from "./world.ts";

export const drbdSecret = "hunter2-of-drbd";
const controller = "linstor-controller-1";
/** How long a new controller needs to connect to the satellites. */
const connectMs = 10_000;
/** How long the controller needs to notice a lost satellite. Until then, it asks that satellite for sizes, and fails. */
const noticeMs = 7_000;

export class Linstor {
  disks: readonly string[] = ["m2", "m3"];
  diskless: readonly string[] = ["m1"];
  /** The diskless nodes that have no vote in the quorum. */
  clients: readonly string[] = [];
  /** The node on which the volume is in use. */
  writer: string | undefined;
  hasDrbd = true;
  resyncMs = 10 * 60_000;
  requiresCertificate = false;
  requiresToken = false;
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
  /** When the node of each disk was last up. */
  readonly #seenAt = new Map<string, number>();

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
      if (this.requiresToken) throw refusal(`the response has the status ${usesTls ? 401 : 302}`);
      if (this.disks.some(this.#isLostUnnoticed)) throw refusal("the response has the status 500");
      return this.listResources();
    };
  }

  resync(node: string): void {
    this.#currentAt.set(node, this.#world.time.now() + this.resyncMs);
  }

  #isUp = (node: string) => this.pods.upMs(node) >= 0;
  #isCurrent = (node: string) => (this.#currentAt.get(node) ?? 0) <= this.#world.time.now();
  #isLostUnnoticed = (node: string) =>
    !this.#isUp(node) && this.#world.time.now() - (this.#seenAt.get(node) ?? -Infinity) < noticeMs;

  #follow(): void {
    for (const node of this.disks.filter(this.#isUp)) this.#seenAt.set(node, this.#world.time.now());

    for (const node of this.disks.filter((node) => !this.#isUp(node) && this.disks.length > 1)) {
      if (this.#isCurrent(node) && !this.disks.some((other) => this.#isUp(other) && this.#isCurrent(other)))
        this.losses.add(node);
      this.resync(node);
    }
  }

  listResources() {
    const members = [...this.disks, ...this.diskless, ...this.clients];
    return members.map((node) => {
      const isReported =
        this.#isUp(node) && !this.pods.brokenAgents.has(node) && this.pods.readyMs(controller) >= connectMs;
      const peers = members.filter((peer) => peer !== node);
      const connections = Object.fromEntries(peers.map((peer) => [peer, this.#connection(node, peer)]));
      const drbd = {
        drbd_resource_definition: { secret: drbdSecret },
        flags: this.#drbdFlags(node),
        connections: isReported ? connections : undefined,
      };
      const usage = this.hasDrbd ? { in_use: node === this.writer } : {};
      const state = { disk_state: this.#diskState(node), replication_states: this.#replicationStates(node, peers) };
      return {
        name: "pvc-1",
        node_name: node,
        flags: this.#resourceFlags(node),
        layer_object: this.hasDrbd ? { type: "DRBD", drbd } : { type: "STORAGE" },
        state: isReported ? usage : undefined,
        volumes: [{ volume_number: 0, state: isReported && this.hasDrbd ? state : undefined }],
      };
    });
  }

  #resourceFlags(node: string): readonly string[] | undefined {
    if (this.disks.includes(node)) return this.flags.get(node);
    return ["DISKLESS", "DRBD_DISKLESS", ...(this.clients.includes(node) ? [] : ["TIE_BREAKER"])];
  }

  #drbdFlags(node: string): readonly string[] {
    if (this.disks.includes(node)) return ["INITIALIZED"];
    return ["DISKLESS", "INITIALIZED", ...(this.clients.includes(node) ? ["CLIENT"] : [])];
  }

  #diskState(node: string): string {
    if (!this.disks.includes(node)) return "Diskless";
    return this.diskStates.get(node) ?? (this.#isCurrent(node) ? "UpToDate" : "Inconsistent");
  }

  /** A peer that isn't connected has no entry, and LINSTOR leaves out an empty map. */
  #replicationStates(node: string, peers: readonly string[]) {
    const entries = peers
      .filter((peer) => this.#connection(node, peer).connected)
      .map((peer) => [peer, { replication_state: this.#replicationState(node, peer) }]);
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  }

  #replicationState(node: string, peer: string): string {
    const areDisks = this.disks.includes(node) && this.disks.includes(peer);
    if (!areDisks || this.#isCurrent(node) === this.#isCurrent(peer)) return "Established";
    return this.#isCurrent(node) ? "SyncSource" : "SyncTarget";
  }

  #connection(node: string, peer: string) {
    const whenJoined = this.#isUp(peer) && !this.isolated.has(peer) ? "Connected" : "Connecting";
    const message = this.isolated.get(node) ?? whenJoined;
    return { connected: message === "Connected", message };
  }
}
