/** Lets the troubles of an untidy schedule come and go in a world, and remembers when each one was there. */
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { UserError } from "../../src/shared/errors.ts";
import { addLookAlikeApps } from "../support/world/look-alike-apps.ts";
import type { Skill } from "../support/world/node-work.ts";
import type { World, WorldNode } from "../support/world/world.ts";
import { goodChanges, type UntidySchedule } from "./create-untidy-schedule.ts";

export type Trouble =
  | "backup"
  | "storage"
  | "unreadable"
  | "budget"
  | "silence"
  | "app"
  | "daemon-set"
  | "registry"
  | "webhook"
  | `off ${string}`;

type Timing = UntidySchedule["unreadableChecks"][number];

/** In Unix milliseconds. */
interface Period {
  readonly trouble: Trouble;
  readonly from: number;
  until: number;
}

export const isDrained = ({ cordon }: WorldNode) => cordon !== undefined;

export class Troubles {
  /** The latest progress of the operation. It only keeps a worker from being switched off during its own change. */
  progress: OperationProgress | undefined;
  readonly #world: World;
  readonly #schedule: UntidySchedule;
  readonly #periods: Period[] = [];
  #planned: { readonly write: number; readonly begin: () => void }[] = [];
  #writes = 0;
  /** Set while a node is drained. */
  #degraded: Period | undefined;
  /** Set while the node of the webhook is drained. */
  #evicted: Period | undefined;

  constructor(world: World, schedule: UntidySchedule) {
    this.#world = world;
    this.#schedule = schedule;
    world.resources = ({ kind }) => (kind === "ReplicaSet" ? [] : this.#objectsOf(kind));
    world.work.lacks = (_, skill) => this.#lacks(skill);
    world.testPods.isDenied = schedule.podObstacle === "default-deny";
    if (schedule.hasFullNodes) world.testPods.isFull = (one) => !isDrained(one);
    if (schedule.pinsApps) world.work.pinApps();
    world.work.agentRevision = () => (this.secondsSince("daemon-set", 0) > 0 || this.has("daemon-set") ? "2" : "1");
    world.pullMs = schedule.pullSeconds * 1000;
    for (const machine of schedule.nodes) setUpMachine(world.at(machine.name), machine);
    if (schedule.evictedApps) addLookAlikeApps(world, schedule.evictedApps);
    this.#updateBudget();
    this.#planAll();
  }

  /** Starts the troubles that are there before the plan, and lets Kubernetes notice them. */
  async begin(): Promise<void> {
    const { workers, absentSeconds } = this.#schedule;
    const absent = workers.at(-1);
    if (absent !== undefined && absentSeconds !== undefined) this.#switchOff(this.#world.at(absent), absentSeconds);

    await this.#world.time.elapse(60_000);
    this.#beginDue();
    await this.#world.time.elapse(100);
  }

  /** Has to be called with each write that has taken effect. */
  afterWrite(what: string): void {
    if (/^(un)?cordon /.test(what)) this.#updateStorage();
    if (/^(un)?cordon /.test(what)) this.#updateWebhook();
    if (!/^(acquire|save|release|evict)/.test(what)) this.#writes++;
    this.#beginDue();
  }

  has(trouble: Trouble, at = this.#world.time.now()): boolean {
    return this.#periods.some((period) => period.trouble === trouble && period.from <= at && at < period.until);
  }

  /** Adds up how long the trouble has been there since a time. */
  secondsSince(trouble: Trouble, since: number): number {
    const now = this.#world.time.now();
    let [totalMs, countedUntil] = [0, since];
    for (const { from, until } of this.#periods.filter((period) => period.trouble === trouble)) {
      totalMs += Math.max(0, Math.min(until, now) - Math.max(from, countedUntil));
      countedUntil = Math.max(countedUntil, until);
    }
    return totalMs / 1000;
  }

  #lacks(skill: Skill): boolean {
    const { podObstacle } = this.#schedule;
    if (skill === "agent") return this.has("daemon-set");
    if (skill === "image") return podObstacle === "missing-image";
    if (skill === "search-list") return this.#schedule.hasOldWildcard;
    if (skill === "admission") return this.has("webhook");
    return (skill === "app" || skill === "registry") && this.has(skill);
  }

  #updateWebhook(): void {
    if (this.#schedule.podObstacle !== "webhook") return;

    if (this.#world.nodes.slice(-1).some(isDrained)) {
      this.#evicted ??= this.#add("webhook", Number.POSITIVE_INFINITY);
    } else if (this.#evicted !== undefined) {
      this.#evicted.until = this.#world.time.now() + 70_000;
      this.#evicted = undefined;
    }
  }

  #planAll(): void {
    const { backups = [], storage, unreadableChecks, blockedBudget, switchedOff, silences, nodes } = this.#schedule;
    for (const when of backups) this.#plan(when, () => this.#add("backup", when.seconds));
    for (const when of storage?.warnings ?? []) this.#plan(when, () => this.#add("storage", when.seconds));
    for (const when of unreadableChecks) this.#plan(when, () => this.#add("unreadable", when.seconds));
    const { lookAlike } = this.#schedule;
    if (lookAlike) this.#plan(lookAlike.when, () => this.#add(lookAlike.trouble, lookAlike.when.seconds));
    if (blockedBudget) this.#plan(blockedBudget, () => this.#blockBudget(blockedBudget.seconds));
    if (switchedOff) this.#plan(switchedOff.when, () => this.#switchOffIdle(switchedOff));

    for (const { when, api } of silences) {
      const name = typeof api === "number" ? nodes[api % nodes.length]?.name : api;
      this.#plan(when, () => this.#silence(name ?? "", when.seconds));
    }
  }

  #plan({ start: { percent, delaySeconds } }: Timing, begin: () => void): void {
    const { nodes, change } = this.#schedule;
    const writesPerNode = goodChanges[change].reboots > 0 ? 7 : 3;
    const write = Math.ceil((percent / 100) * nodes.length * writesPerNode);
    const later = () => void this.#world.time.after(delaySeconds * 1000, begin);
    this.#planned.push({ write, begin: delaySeconds === 0 ? begin : later });
  }

  #beginDue(): void {
    const due = this.#planned.filter(({ write }) => write <= this.#writes);
    this.#planned = this.#planned.filter(({ write }) => write > this.#writes);
    for (const { begin } of due) begin();
  }

  #add(trouble: Trouble, seconds: number): Period {
    const { time, log } = this.#world;
    const period = { trouble, from: time.now(), until: time.now() + seconds * 1000 };
    this.#periods.push(period);
    if (Number.isFinite(seconds)) log.push(`# ${timeOf(this.#world)} ${trouble} for ${seconds} s`);
    return period;
  }

  #objectsOf(kind: string): readonly unknown[] {
    if (!this.#world.hasApi) throw new UserError("no API server answers", { code: "kubernetes_unreachable" });
    if (this.has("unreadable")) throw new UserError("the conversion webhook fails", { code: "kubernetes_failed" });

    const phase = this.has("backup") ? "InProgress" : "Completed";
    const health = this.has("storage") ? "HEALTH_WARN" : "HEALTH_OK";
    return [{ metadata: { name: "main" }, status: kind === "Backup" ? { phase } : { health } }];
  }

  #updateStorage(): void {
    const { storage } = this.#schedule;
    if (storage === undefined) return;

    if (this.#world.nodes.some(isDrained)) {
      this.#degraded ??= this.#add("storage", Number.POSITIVE_INFINITY);
    } else if (this.#degraded !== undefined) {
      this.#degraded.until = this.#world.time.now() + storage.recoverySeconds * 1000;
      this.#degraded = undefined;
    }
  }

  #blockBudget(seconds: number): void {
    this.#add("budget", seconds);
    this.#updateBudget();
    this.#world.time.after(seconds * 1000, () => this.#updateBudget());
  }

  #updateBudget(): void {
    if (this.#schedule.blockedBudget === undefined) return;

    const disruptionsAllowed = this.has("budget") ? 0 : 2;
    const selector = { matchLabels: { app: "db" }, matchExpressions: [] };
    const counts = { disruptionsAllowed, currentHealthy: 9 + disruptionsAllowed, desiredHealthy: 9 };
    this.#world.budgets = [{ namespace: "default", name: "app", selector, ...counts }];
  }

  #silence(api: string, seconds: number): void {
    if (this.has("silence")) return;
    this.#add("silence", seconds);
    this.#world.log.push(`# ${api} doesn't answer`);
    this.#world.cutOff(api, seconds * 1000);
  }

  #switchOffIdle({ worker, when }: NonNullable<UntidySchedule["switchedOff"]>): void {
    const busy = this.progress?.nodes.filter(({ state }) => state === "running").map(({ name }) => name) ?? [];
    const idle = this.#schedule.workers
      .filter((name) => !busy.includes(name))
      .map((name) => this.#world.at(name))
      .filter((one) => one.phase === "running" && !isDrained(one));
    const chosen = idle[worker % idle.length];
    if (chosen !== undefined) this.#switchOff(chosen, when.seconds);
  }

  /** The trouble lasts until the worker has booted again. */
  #switchOff(one: WorldNode, seconds: number): void {
    const world = this.#world;
    const bootSeconds = (one.bootMs ?? world.bootMs) / 1000 + 10;
    this.#add(`off ${one.node.name}`, seconds + bootSeconds);
    world.goDown(one, "off");
    if (seconds < Number.MAX_SAFE_INTEGER) world.time.after(seconds * 1000, () => world.boot(one));
  }
}

function setUpMachine(one: WorldNode, machine: UntidySchedule["nodes"][number]): void {
  one.bootMs = machine.bootSeconds * 1000;
  one.terminationMs = machine.terminationSeconds * 1000;
  one.startMs = Object.fromEntries([...one.components.keys()].map((name) => [name, machine.restartSeconds * 1000]));
  if (machine.isGuarded) one.pods = one.pods.map((pod) => ({ ...pod, labels: { app: "db" } }));
}

/** Formats the world's time for its log. */
export function timeOf({ time }: World): string {
  return new Date(time.now()).toISOString().slice(8, 19);
}
