/** Watches a simulated cluster and records each violated invariant with the events that led to it. */
import { imageKey, metaTags } from "../talos/state/disk.ts";
import type { ClusterView, Machine } from "../talos/state/machine.ts";

export type InvariantRule =
  /** A machine has no boot entry that is known to work, or selects another one without a fallback. */
  | "boot-entry-lost"
  /** More than one etcd member was down or not ready at the same time. */
  | "control-planes-down"
  /** Two separate etcd clusters had a quorum at the same time. */
  | "etcd-split"
  /** An operation finished and left nodes cordoned. */
  | "left-cordoned"
  /** A machine lost its system, its configuration and its data. */
  | "machine-wiped"
  /** META was written between the start of an installer and the reboot, which erases the installer's fallback. */
  | "meta-after-install"
  /** etcd lost its quorum. This doesn't apply to a single member. */
  | "quorum-lost"
  /** More workers or zones were down than the settings allow, or a control plane node went down beside a worker. */
  | "too-many-down"
  /** A node was taken down without checking the rest of the cluster first. */
  | "write-before-gate"
  /** Something was changed that the approved plan didn't list. */
  | "write-not-in-plan"
  /** Something was changed while no operation held the cluster's lock. */
  | "write-without-lock";

export interface Violation {
  readonly rule: InvariantRule;
  /** Simulated time. */
  readonly at: Date;
  readonly message: string;
  /** Earlier events, oldest first. Each has a time, a node and its state. */
  readonly trail: readonly string[];
}

const trailLength = 60;

export class Invariants {
  readonly #now: () => Date;
  readonly #violations: Violation[] = [];
  readonly #trail: string[] = [];
  #ended = false;

  constructor(now: () => Date) {
    this.#now = now;
  }

  /** Oldest first. An ongoing violation counts once. */
  get violations(): readonly Violation[] {
    return [...this.#violations];
  }

  /** Records an event that may explain a later violation. */
  note(text: string): void {
    this.#trail.push(`${this.#now().toISOString().slice(11, -1)} ${text}`);
    if (this.#trail.length > trailLength) this.#trail.shift();
  }

  /** Stops recording, so that teardown causes no violations. */
  end(): void {
    this.#ended = true;
  }

  violate(rule: InvariantRule, message: string): void {
    if (this.#ended) return;
    this.#violations.push({ rule, at: this.#now(), message, trail: [...this.#trail] });
  }
}

/** Watches the machines and etcd, including their initial state. */
export function watchInvariants(view: ClusterView, now: () => Date): Invariants {
  const invariants = new Invariants(now);
  const checkQuorum = onceWhile(() => {
    const { etcd } = view;
    if (etcd.voters.length < 2 || etcd.hasQuorum) return undefined;
    const up = etcd.voters.filter(({ name }) => etcd.isActive(name)).length;
    return `etcd lost its quorum: ${up} of ${etcd.voters.length} voting members are up`;
  });
  const checkControlPlanes = createControlPlaneCheck(view);
  const checkSplit = onceWhile(() => {
    const { size } = new Set(view.machines.map(({ etcd }) => etcd).filter(({ hasQuorum }) => hasQuorum));
    return size > 1 ? `${size} separate etcd clusters run` : undefined;
  });
  const check = () => {
    report(invariants, "etcd-split", checkSplit());
    report(invariants, "quorum-lost", checkQuorum());
    report(invariants, "control-planes-down", checkControlPlanes());
  };
  check();
  for (const machine of view.machines) {
    const checkDisk = onceWhile(() => (wasWiped(machine) ? `${machine.name} was wiped completely` : undefined));
    const checkBoot = onceWhile(() => whyUnbootable(machine));
    const describe = onChangeOf(() => describeMachine(machine));
    machine.onChange(() => {
      noteAll(invariants, describe());
      report(invariants, "machine-wiped", checkDisk());
      report(invariants, "boot-entry-lost", checkBoot());
      check();
    });
  }
  const describe = onChangeOf(() => describeEtcd(view));
  view.etcd.onChange(() => {
    noteAll(invariants, describe());
    check();
  });
  view.writes.onWrite(({ node, method, detail }) => {
    invariants.note(`${node} received ${method} ${formatDetail(detail)}`);
    const hasRunInstaller = () => view.machines.some((machine) => machine.name === node && machine.hasRunInstaller);
    if (["MetaWrite", "MetaDelete"].includes(method) && hasRunInstaller())
      invariants.violate("meta-after-install", `${node} received ${method} after its installer had started`);
  });
  return invariants;
}

/** Counts only machines that have been up and are still etcd members. */
function createControlPlaneCheck(view: ClusterView): () => string | undefined {
  const seenUp = new Set<Machine>();
  return onceWhile(() => {
    const { etcd, machines } = view;
    for (const machine of machines) if (machine.role === "controlplane" && machine.isUp) seenUp.add(machine);
    const down = [...seenUp].filter(
      (machine) => etcd.member(machine.name) !== undefined && !(isInService(machine) && etcd.isActive(machine.name)),
    );
    return down.length > 1 ? `down at once: ${down.map(({ name }) => name).join(", ")}` : undefined;
  });
}

/** A leader that an election has ended restarts as a standby. Its node works meanwhile. */
function isInService({ isUp, power, stage, unmet, podStatuses = [] }: Machine): boolean {
  const unready = podStatuses.filter(({ ready }) => !ready);
  const awaitsOnlyPods = power === "on" && stage === "running" && unmet.every(({ name }) => name === "staticPods");
  return isUp || (awaitsOnlyPods && unready.length > 0 && unready.every(({ hasSteppedDown }) => hasSteppedDown));
}

const wasWiped = ({ disk, medium }: Machine): boolean => !disk.installed && medium === undefined;

/** A first install has only one entry, and nothing to lose. */
function whyUnbootable({ name, disk, boots }: Machine): string | undefined {
  if (disk.entries.length < 2 || boots.size === 0) return undefined;

  const working = disk.entries.filter((entry) => boots.get(imageKey(entry)) === "worked");
  if (working.length === 0) return `${name} has no boot entry that is known to work`;

  const isSafe = working.some(({ label }) => label === disk.next) || disk.meta.get(metaTags.upgradeFallback);
  return isSafe ? undefined : `${name} boots ${disk.next} without a fallback`;
}

/** Reports a problem only when it begins. */
function onceWhile(find: () => string | undefined): () => string | undefined {
  let lasts = false;
  return () => {
    const problem = find();
    const begins = problem !== undefined && !lasts;
    lasts = problem !== undefined;
    return begins ? problem : undefined;
  };
}

/** Returns the text only when it changes. */
function onChangeOf(describe: () => string): () => string | undefined {
  let before = describe();
  return () => {
    const text = describe();
    const isSame = text === before;
    before = text;
    return isSame ? undefined : text;
  };
}

function report(invariants: Invariants, rule: InvariantRule, problem: string | undefined): void {
  if (problem !== undefined) invariants.violate(rule, problem);
}

function noteAll(invariants: Invariants, text: string | undefined): void {
  if (text !== undefined) invariants.note(text);
}

function describeMachine({ name, power, stage, apiUp, unmet, version }: Machine): string {
  if (power !== "on") return `${name} is ${power}`;
  const conditions = unmet.map((condition) => condition.name).join(" and ");
  return [
    `${name} ${stage}`,
    version,
    ...(apiUp ? [] : ["unreachable"]),
    ...(conditions === "" ? [] : [`without ${conditions}`]),
  ].join(", ");
}

function describeEtcd({ etcd }: ClusterView): string {
  const members = etcd.members.map(
    ({ name, learner }) => `${name}${learner ? " (learner)" : ""} ${etcd.isActive(name) ? "up" : "down"}`,
  );
  const leader = etcd.members.find(({ id }) => id === etcd.leader)?.name ?? "nobody";
  return `etcd: ${members.join(", ")}; ${leader} leads`;
}

function formatDetail(detail: Readonly<Record<string, unknown>>): string {
  return Object.entries(detail)
    .map(([key, value]) => `${key}=${String(value)}`)
    .join(" ");
}
