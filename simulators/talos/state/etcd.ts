/** One etcd cluster: the state that its members share. It has a leader while most voting members are up. */
import type { Clock } from "../../clock.ts";

export interface EtcdMember {
  /** Unsigned, 64 bits. */
  readonly id: bigint;
  /** The node's name; empty for one that was added and has never started. */
  readonly name: string;
  readonly address: string;
  readonly learner: boolean;
}

export interface EtcdAlarm {
  readonly memberId: bigint;
  readonly alarm: "nospace" | "corrupt";
}

export interface EtcdOptions {
  readonly clock: Clock;
  readonly electionMs: number;
  /** Size of the database and its snapshots. Default: 6 MiB. */
  readonly dbSize?: bigint;
  /** Size of each snapshot message. A real node sends 1 KiB. Default: 16 KiB. */
  readonly snapshotChunkBytes?: number;
}

/** What a node's etcd service remembers until the next boot. */
export interface EtcdProcess {
  /** Set while the process is about to start. */
  cancelStart?: () => void;
  /** Unix milliseconds. */
  bootstrappedAt?: number;
  failed?: boolean;
  /** Since Talos 1.15, a bootstrap is a request to a controller. */
  request?: { readonly recovers: boolean; readonly skipsHashCheck: boolean; isHandled: boolean };
  /** The controller has decided to start a new cluster, which has no data yet. */
  isLaunched?: boolean;
  recoveryError?: string;
  hasLeft?: boolean;
  /** Talos learns the member ID once etcd is healthy, and the membership status keeps it. */
  wasHealthy?: boolean;
  /** How long the health check takes to notice that the member works. */
  healthyAfterMs?: number;
  nextHealth?: { readonly problem: string | undefined; cancel(): void } | undefined;
}

type MemberNode = Pick<EtcdMember, "name" | "address">;

/** Entries that a quiet cluster writes in a second. */
const entriesPerSecond = 12;

export class Etcd {
  members: readonly EtcdMember[] = [];
  alarms: readonly EtcdAlarm[] = [];
  dbSize: bigint;
  readonly snapshotChunkBytes: number;
  /** Zero while there is none. */
  leader = 0n;
  term = 3n;
  /** How far each member's applied index is behind, by node name. */
  readonly lag = new Map<string, bigint>();
  /** The space in each member's file besides `dbSize`, by node name. */
  readonly unusedBytes = new Map<string, bigint>();
  /** The members that are rewriting their file. They still vote, but answer no client. */
  readonly #defragmenting = new Set<string>();
  readonly #options: EtcdOptions;
  readonly #since: number;
  readonly #running = new Set<string>();
  readonly #unhealthy = new Set<string>();
  readonly #serving = new Set<string>();
  #listeners = new Set<() => void>();
  /** How often each node has joined. A member that rejoins gets a new id. */
  #generations = new Map<string, number>();
  #written = 48_213n;
  #cancelElection: (() => void) | undefined;

  constructor(options: EtcdOptions) {
    this.#options = options;
    this.#since = options.clock.now().getTime();
    this.dbSize = options.dbSize ?? 6_291_456n;
    this.snapshotChunkBytes = options.snapshotChunkBytes ?? 16_384;
  }

  /** Grows with every change, and over time while there is a leader. */
  get index(): bigint {
    const seconds = Math.max(0, Math.floor((this.#options.clock.now().getTime() - this.#since) / 1000));
    return this.#written + BigInt(seconds * entriesPerSecond);
  }

  get voters(): readonly EtcdMember[] {
    return this.members.filter((member) => !member.learner);
  }

  /** Whether a majority of the voting members is healthy. */
  get hasQuorum(): boolean {
    const up = this.voters.filter((member) => this.isActive(member.name)).length;
    return up > 0 && up >= Math.floor(this.voters.length / 2) + 1;
  }

  /** Calls `listener` after every change of any etcd cluster on these nodes. Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  member(name: string): EtcdMember | undefined {
    return this.members.find((candidate) => candidate.name === name);
  }

  isRunning(name: string): boolean {
    return this.#running.has(name);
  }

  /** Running and healthy. */
  isActive(name: string): boolean {
    return this.#running.has(name) && !this.#unhealthy.has(name);
  }

  /** After a start, etcd answers no client until it has been part of a quorum. */
  isServing(name: string): boolean {
    return this.#running.has(name) && this.#serving.has(name) && !this.isDefragmenting(name);
  }

  isDefragmenting(name: string): boolean {
    return this.#defragmenting.has(name);
  }

  setDefragmenting(name: string, defragmenting: boolean): void {
    if (defragmenting) this.#defragmenting.add(name);
    else this.#defragmenting.delete(name);
    this.#changed();
  }

  /** While this is true, etcd refuses every write but a delete. */
  get isOutOfSpace(): boolean {
    return this.alarms.some(({ alarm }) => alarm === "nospace");
  }

  /** A member publishes its name when it starts. */
  start(place: MemberNode): void {
    this.members = this.members.map((one) => (one.address === place.address ? { ...one, name: place.name } : one));
    this.#serving.delete(place.name);
    this.#running.add(place.name);
    this.#changed();
  }

  /** Starts in a steady state, with all members running and a leader. */
  adopt(places: readonly MemberNode[], leader: bigint): void {
    for (const { name } of places) {
      this.#running.add(name);
      this.#serving.add(name);
    }
    this.leader = leader;
  }

  stop(name: string): void {
    this.#defragmenting.delete(name);
    if (this.#running.delete(name)) this.#changed();
  }

  setUnhealthy(name: string, unhealthy: boolean): void {
    if (unhealthy === this.#unhealthy.has(name)) return;
    if (unhealthy) this.#unhealthy.add(name);
    else this.#unhealthy.delete(name);
    this.#changed();
  }

  /** A separate cluster on the same nodes. A first member's id depends only on the node, so it can be in both. */
  createAnother(places: readonly MemberNode[]): Etcd {
    const other = new Etcd(this.#options);
    other.#written = 0n;
    other.#listeners = this.#listeners;
    other.#generations = this.#generations;
    other.members = places.map((place) => createMember(place, 0, false));
    other.leader = other.members[0]?.id ?? 0n;
    return other;
  }

  promote(name: string): void {
    this.members = this.members.map((member) => (member.name === name ? { ...member, learner: false } : member));
    this.#changed();
  }

  remove(id: bigint): void {
    const gone = this.members.find((member) => member.id === id);
    this.members = this.members.filter((member) => member.id !== id);
    this.alarms = this.alarms.filter((alarm) => alarm.memberId !== id);
    if (gone !== undefined) this.#running.delete(gone.name);
    this.#changed();
  }

  moveLeader(id: bigint): void {
    this.leader = id;
    this.term += 1n;
    this.#changed();
  }

  /** Replaces an earlier member of the same node. */
  addLearner(place: MemberNode): void {
    const generation = this.#generations.get(place.name) ?? 0;
    this.#generations.set(place.name, generation + 1);
    const others = this.members.filter(({ address }) => address !== place.address);
    this.members = [...others, { ...createMember(place, generation + 1, true), name: "" }];
    this.alarms = this.alarms.filter(({ memberId }) => others.some(({ id }) => id === memberId));
    this.#changed();
  }

  #changed(): void {
    this.#written += 1n;
    if (this.hasQuorum) for (const name of this.#running) this.#serving.add(name);
    const leads = this.voters.some((member) => member.id === this.leader && this.isActive(member.name));
    if (!leads || !this.hasQuorum) this.leader = 0n;
    if (this.leader === 0n && this.hasQuorum) this.#cancelElection ??= this.#elect();
    for (const listener of this.#listeners) listener();
  }

  #elect(): () => void {
    return this.#options.clock.after(this.#options.electionMs, () => {
      this.#cancelElection = undefined;
      const candidate = this.voters.find((member) => this.isActive(member.name));
      if (this.leader === 0n && this.hasQuorum && candidate !== undefined) this.moveLeader(candidate.id);
    });
  }
}

/** A healthy etcd with one voting member per control plane node. The first is the leader. */
export function createEtcd(controlPlanes: readonly MemberNode[], options: EtcdOptions): Etcd {
  const etcd = new Etcd(options);
  etcd.members = controlPlanes.map((place) => createMember(place, 0, false));
  const [first] = etcd.members;
  etcd.adopt(controlPlanes, first?.id ?? 0n);
  return etcd;
}

const createMember = ({ name, address }: MemberNode, generation: number, learner: boolean): EtcdMember => ({
  id: memberId(name, generation),
  name,
  address,
  learner,
});

/** FNV-1a of the name. It is deterministic and, like real ids, too large for a JavaScript number. */
function memberId(name: string, generation: number): bigint {
  const text = generation === 0 ? name : `${name} ${generation}`;
  const hash = Array.from(text).reduce(
    (sum, letter) => BigInt.asUintN(64, (sum ^ BigInt(letter.codePointAt(0) ?? 0)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
  return hash | 0x8000000000000000n;
}
