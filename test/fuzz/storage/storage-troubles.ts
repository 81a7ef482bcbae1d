/** Installs a schedule's storage in a world, and starts and ends its faults. */
import { Longhorn } from "../../support/world/longhorn.ts";
import { Rook } from "../../support/world/rook.ts";
import type { Loss } from "../../support/world/storage-system.ts";
import type { World } from "../../support/world/world.ts";
import { timeOf } from "../troubles.ts";
import type { StorageFault, StorageSchedule } from "./create-storage-schedule.ts";

/** How long Kubernetes shows a dead node as Ready. See `World.goDown`. */
const nodeNoticeMs = 8_000;
/** Rook's interval, and the two minutes by which a refresh may be late. */
const oldestStatusMs = 180_000;

export class StorageTroubles {
  readonly #world: World;
  readonly #longhorn: Longhorn | undefined;
  readonly #rook: Rook | undefined;
  readonly #faults: readonly StorageFault[];
  readonly #hasLastingFaults: boolean;
  readonly #writes = new Map<string, number>();
  readonly #started: (StorageFault & { readonly at: number })[] = [];
  /** The functions that end the current faults, and whether each fault lasts until `endLastingFaults`. */
  readonly #endings = new Map<() => void, boolean>();
  #isOver = false;

  constructor(world: World, { longhorn, ceph, faults, hasLastingFaults }: StorageSchedule) {
    this.#world = world;
    this.#faults = faults;
    this.#hasLastingFaults = hasLastingFaults;
    if (longhorn) {
      const { volumes, ...settings } = longhorn;
      const always = { volumes: [], hasInstanceManagers: true, hasBudgets: true };
      this.#longhorn = Object.assign(new Longhorn(world), settings, always);
      for (const [index, volume] of volumes.entries()) {
        this.#longhorn.addVolume({ ...volume, claim: `data${index}`, replicaNodes: [...volume.replicaNodes] });
      }
    }
    if (ceph) {
      const { recoveryMs, hasBudgets } = ceph;
      this.#rook = Object.assign(new Rook(world, 60, "rook-ceph", ceph), { recoveryMs, hasBudgets });
    }
    world.followStorage();
  }

  /** Starts the faults that follow this write. They use timers, so none falls between a read and an immediate write. */
  afterWrite(what: string): void {
    const [kind = ""] = what.split(/[ -]/);
    const count = (this.#writes.get(kind) ?? 0) + 1;
    this.#writes.set(kind, count);

    for (const fault of this.#faults.filter(
      ({ after, nth }) => after === kind && (nth === count || kind === "start"),
    )) {
      this.#world.time.after(fault.delaySeconds * 1000, () => this.#start(fault));
    }
  }

  /** Ends the faults that can end, and changes what the hints ask an owner to change in the storage. */
  repair({ wipes }: { readonly wipes: boolean }): void {
    this.#isOver = true;
    for (const [end, lasts] of this.#endings) if (!lasts) end();

    const longhorn = this.#longhorn;
    if (longhorn === undefined) return;
    const replicated = longhorn.volumes.filter(({ numberOfReplicas }) => numberOfReplicas > 1);
    Object.assign(longhorn, { rebuildsOffline: true, replenishMs: 600_000 });
    if (replicated.length < longhorn.volumes.length) longhorn.drainPolicy = "always-allow";
    if (wipes) longhorn.volumes = replicated;
  }

  get cannotRecover(): boolean {
    return [...this.#endings.values()].includes(true);
  }

  endLastingFaults(): void {
    for (const end of this.#endings.keys()) end();
  }

  /** Checks whether nobody can tell the state of a system, which the product has to notice. */
  isUnknown(system: Loss["system"]): boolean {
    const operator = system === "Ceph" ? this.#rook : this.#longhorn;
    return !this.#world.hasApi || operator?.isOperatorUp === false;
  }

  /** Checks whether another copy has a fault that no object shows yet, although the objects look current. */
  hidesFault({ system, volume, node }: Loss): boolean {
    const now = this.#world.time.now();
    const refreshedAt = this.#rook?.refreshedAt ?? 0;
    const replicaNodes = this.#longhorn?.volumes.find(({ volumeName }) => volumeName === volume)?.replicaNodes;

    return this.#started.some(({ kind, at, node: other }) => {
      if (other === node || (system === "Longhorn" && !replicaNodes?.includes(other))) return false;
      if (kind === "power") return now <= at + nodeNoticeMs;
      return kind === "osd-hang" && volume === "pool" && at >= refreshedAt && now <= refreshedAt + oldestStatusMs;
    });
  }

  #start(fault: StorageFault): void {
    const world = this.#world;
    const undo = this.#isOver ? undefined : this.#cause(fault);
    if (undo === undefined) return;

    world.log.push(`# ${timeOf(world)} fault: ${fault.kind} on ${fault.node}`);
    this.#started.push({ ...fault, at: world.time.now() });
    world.followStorage();

    const end = () => {
      if (!this.#endings.delete(end)) return;
      world.log.push(`# ${timeOf(world)} end of fault: ${fault.kind} on ${fault.node}`);
      undo();
    };
    const lasts = this.#hasLastingFaults && !["api", "kubelet", "power"].includes(fault.kind);
    this.#endings.set(end, lasts);
    if (!lasts) world.time.after(fault.seconds * 1000, end);
  }

  /** @returns a function that ends the fault, or undefined if the fault can't happen now */
  #cause({ kind, node, seconds }: StorageFault): (() => void) | undefined {
    const [world, longhorn, rook] = [this.#world, this.#longhorn, this.#rook];
    const one = world.at(node);
    const during = <Key>(set: Set<Key> | undefined, key: Key) => set?.add(key) && (() => void set.delete(key));

    switch (kind) {
      case "replica":
        for (const volume of longhorn?.volumes ?? []) longhorn?.failReplica(node, volume);
        return during(longhorn?.brokenDisks, node);
      case "disk": {
        // A volume without any copy would never recover.
        const partitions = ["EPHEMERAL", "u-longhorn"];
        if (longhorn?.endangeredBy(one, { how: "wiped", partitions }).length !== 0) return undefined;
        longhorn.killDisk(node);
        return () => longhorn.replaceDisk(node);
      }
      case "managers":
        longhorn?.stopManagers();
        return () => longhorn?.startManagers();
      case "osd-crash":
        return during(rook?.crashed, node);
      case "osd-hang":
        return during(rook?.hung, node);
      case "mon-crash":
        return during(rook?.crashed, "mon-a");
      case "operator":
        if (rook) rook.isOperatorUp = false;
        return () => rook && Object.assign(rook, { isOperatorUp: true });
      case "api":
        world.cutOff("kubernetes", seconds * 1000);
        return () => world.unreachable.delete("kubernetes");
      case "kubelet":
        one.kubeletReady = false;
        return () => Object.assign(one, { kubeletReady: one.phase === "running" });
      case "power":
        if (one.phase !== "running") return undefined;
        world.goDown(one, "down");
        return () => one.phase === "down" && world.boot(one);
      default:
        return kind satisfies never;
    }
  }
}
