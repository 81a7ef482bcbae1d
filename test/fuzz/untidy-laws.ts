/** The laws of a good change. They judge by the state of the world, and use none of the engine's counting. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { timeLimitCode } from "../../src/operations/state/operation-record.ts";
import type { World, WorldNode } from "../support/world/world.ts";
import { goodChanges, limits, type UntidySchedule, untidyOptions } from "./create-untidy-schedule.ts";
import { isDrained, type Trouble, type Troubles } from "./troubles.ts";
import { targetOf } from "./worker-pool.ts";

/** No check can see what happens between its reading and the next write. */
const unseenMs = 20_000;

const checkTroubles = ["backup", "storage", "unreadable"] as const;

/** A trouble, the names by which a message points to it, and how long an operation has to wait for it before it may pause. */
interface Cause {
  readonly trouble: Trouble;
  readonly words: RegExp;
  readonly seconds: number;
}

export interface Run {
  /** The command, or `continue`. */
  readonly line: string;
  /** Unix milliseconds. */
  readonly startedAt: number;
}

export class UntidyLaws {
  readonly #world: World;
  readonly #schedule: UntidySchedule;
  readonly #troubles: Troubles;
  readonly #broken: string[] = [];
  /** The writes of this run that may or may not have changed a node. Only a new plan can tell, so a pause is right. */
  readonly #unanswered = new Set<string>();
  /** A node's name for each reboot. */
  readonly #rebooted: string[] = [];
  /** A node's name for each install that it hasn't confirmed. Only a reboot shows the result, so that one is needed. */
  readonly #unsureInstalls: string[] = [];
  /** What failed a check at the last moment with no node drained. */
  #failedBeforeDrain: Trouble | undefined;
  /** What failed a check while a command with `--allow failing-checks` was planned. */
  readonly #accepted = new Set<Trouble>();
  /** When the first run that wasn't refused started. */
  #firstStartedAt: number | undefined;
  /** By node: how many parts of the change it has. */
  readonly #reached = new Map<string, number>();
  /** By node: its Kubernetes images. */
  readonly #images = new Map<string, string>();

  constructor(world: World, schedule: UntidySchedule, troubles: Troubles) {
    this.#world = world;
    this.#schedule = schedule;
    this.#troubles = troubles;
    for (const one of world.nodes) this.#images.set(one.node.name, imagesOf(one));
  }

  /** Notes what a run may have accepted. `continue` accepts nothing new. */
  afterPlan({ line, startedAt }: Run): void {
    if (!this.#schedule.acceptsChecks || line === "continue") return;
    for (const trouble of checkTroubles) {
      if (this.#troubles.secondsSince(trouble, startedAt - 1) > 0) this.#accepted.add(trouble);
    }
  }

  /** Notes a write that is on its way. */
  beforeWrite(what: string): void {
    if (/^(apply|forfeit|install|meta|reboot)/.test(what)) this.#unanswered.add(what);
  }

  /** Judges a write that has taken effect. `requireOutcome` throws what it finds, because the engine would catch that. */
  afterWrite(what: string): void {
    this.#unanswered.delete(what);
    const name = targetOf(what);
    if (name === undefined) return;

    const isFirstDrain = what.startsWith("cordon ") && this.#world.nodes.filter(isDrained).length === 1;
    if (isFirstDrain) this.#failedBeforeDrain = this.#findFailedCheck();
    if (what.startsWith("reboot ") && this.#failedBeforeDrain)
      this.#break(`despite ${this.#failedBeforeDrain}: ${what}`);

    if (what.startsWith("reboot ")) this.#rebooted.push(name);
    if (what.startsWith("rollback ")) this.#break(`revert: ${what}`);
    if (what.startsWith("apply")) this.#checkRestart(this.#world.at(name), what);
    this.#checkForward(this.#world.at(name), what);
  }

  /** Judges how a run has ended. */
  requireOutcome({ state, reason, nodes }: OperationProgress, run: Run): void {
    const { startedAt } = run;
    const message = `${state}: ${reason?.message}`;
    assert(this.#broken.length === 0, this.#broken[0]);
    assert(["succeeded", "paused", "refused"].includes(state), message);
    // A worker that is switched off after its change can't be told from one that the change has taken offline.
    const wasOff = (name: string) => this.#troubles.secondsSince(`off ${name}`, startedAt) > 0;
    assert(!nodes.some(({ name, state }) => state === "failed" && !wasOff(name)), `a node has failed, ${message}`);
    assert(!this.#world.nodes.some(isDrained), `a node stays cordoned, ${message}`);

    const unsure = [...this.#unanswered].flatMap((what) => targetOf(what) ?? []);
    const installs = [...this.#unanswered].filter((what) => /^(install|meta) /.test(what));
    this.#unsureInstalls.push(...installs.flatMap((what) => targetOf(what) ?? []));
    this.#unanswered.clear();
    if (state === "refused") this.requireRefusable({ code: reason?.code, message }, run);
    else this.#firstStartedAt ??= startedAt;
    if (state !== "paused" || (reason?.code === timeLimitCode && this.#schedule.jobMinutes)) return;
    if (unsure.some((name) => message.includes(`${name} does not answer`))) return;
    if (nodes.some(({ name }) => wasOff(name) && message.includes(`${name} became unhealthy after`))) return;

    const hasLasted = ({ trouble, seconds }: Cause) =>
      this.#troubles.secondsSince(trouble, startedAt) >= seconds - unseenMs / 1000;
    const causes = this.#causes().filter(({ words }) => words.test(message));
    assert(causes.some(hasLasted), `without a cause that has lasted, ${message}`);
  }

  /** A worker that is off, or the budget of the only node, may refuse a new command. `continue` waits if it can plan. */
  requireRefusable(
    { code, message }: { readonly code?: string; readonly message: string },
    { line, startedAt }: Run,
  ): void {
    const isThere = (trouble: Trouble) => this.#troubles.secondsSince(trouble, startedAt - 1) > 0;
    const isOff = this.#schedule.workers.some((name) => message.includes(name) && isThere(`off ${name}`));
    const isBlocked = this.#world.nodes.length === 1 && message.includes("default/app") && isThere("budget");
    const requiresAction = line === "continue" ? isOff && code === "unreachable" : isOff || isBlocked;
    assert(requiresAction || isThere("silence"), `without a cause, ${message}`);
  }

  /** Requires the change on every node, with exactly the reboots that it needs. */
  requireDone(): void {
    const { reboots, desired } = goodChanges[this.#schedule.change];
    for (const one of this.#world.nodes) {
      const { name } = one.node;
      const count = this.#rebooted.filter((other) => other === name).length;
      const most = reboots + this.#unsureInstalls.filter((other) => other === name).length;
      // Such a worker may be left out, or may have started what was staged on it.
      const wasOff = this.#troubles.secondsSince(`off ${name}`, 0) > 0;
      assert(count <= most && (count >= reboots || wasOff), `${name} has rebooted ${count} times`);

      const isLeftOut = wasOff && untidyOptions(this.#schedule).settings.includes(`"${name}"`);
      if (isLeftOut) continue;
      assert(this.#partsOn(one) === Object.keys(desired).length, `${name} lacks the change`);
      assert(one.staged === undefined && !one.isPending, `${name} keeps an inactive change`);
    }
    assert(this.#world.record === undefined && this.#world.lease === undefined, "the lock or the journal is left");
  }

  #break(law: string): void {
    this.#world.log.push(`# broken: ${law}`);
    this.#broken.push(law);
  }

  #findFailedCheck(): Trouble | undefined {
    const { backups, storage } = this.#schedule;
    // An unreadable check that is accepted can hide the other troubles.
    if (this.#accepted.has("unreadable") || !(backups ?? storage)) return undefined;

    const now = this.#world.time.now();
    const hasBeenThere = (trouble: Trouble) =>
      this.#troubles.has(trouble) && this.#troubles.secondsSince(trouble, now - unseenMs) >= unseenMs / 1000;
    return checkTroubles.filter((trouble) => !this.#accepted.has(trouble)).find(hasBeenThere);
  }

  /** A new Kubernetes version is a disruption too. */
  #checkRestart(one: WorldNode, what: string): void {
    const isRestart = this.#images.get(one.node.name) !== imagesOf(one);
    this.#images.set(one.node.name, imagesOf(one));
    const failed = isRestart ? this.#findFailedCheck() : undefined;
    if (failed !== undefined) this.#break(`despite ${failed}: ${what}`);
  }

  /** No part of the change is taken off a node, by a write or by the end of a try, unless a long outage hides its result. */
  #checkForward(one: WorldNode, what: string): void {
    const parts = this.#partsOn(one);
    const isInDoubt = (["app", "registry"] as const).some(
      (trouble) => this.#troubles.secondsSince(trouble, 0) >= limits.restart - unseenMs / 1000,
    );
    if (parts < (this.#reached.get(one.node.name) ?? 0) && !isInDoubt) this.#break(`revert: ${what}`);
    this.#reached.set(one.node.name, parts);
  }

  #partsOn({ runs, config, components }: WorldNode): number {
    const { talos, kubernetes, machine }: Partial<Record<string, string>> = goodChanges[this.#schedule.change].desired;
    const live = parse(String(config)).machine;
    const parts = [
      runs.version === talos,
      kubernetes && [...components.values()].every(({ image }) => image.endsWith(kubernetes)),
      machine && isDeepStrictEqual(live, { ...live, ...parse(machine) }),
    ];
    return parts.filter(Boolean).length;
  }

  #causes(): readonly Cause[] {
    const { workers } = this.#schedule;
    const others: Cause[] = [
      { trouble: "budget", words: /default\/app/, seconds: limits.drain },
      { trouble: "app", words: /default\/app/, seconds: limits.restart },
      { trouble: "webhook", words: /new pod/, seconds: limits.reboot },
      { trouble: "registry", words: /can't pull images/, seconds: limits.restart },
      ...workers.map((name): Cause => ({ trouble: `off ${name}`, words: RegExp(name), seconds: limits.reboot })),
    ];
    const checks: Cause[] = [
      { trouble: "backup", words: /Backup .*InProgress/, seconds: limits.backup },
      { trouble: "storage", words: /Storage .*HEALTH_WARN/, seconds: limits.storage },
      { trouble: "unreadable", words: /webhook/, seconds: limits.backup },
    ];
    return [...others, ...checks.filter(({ trouble }) => !this.#isNoWorse(trouble) && this.#guardsChange(trouble))];
  }

  /** A check that guards only reboots never holds up a config without one. */
  #guardsChange(trouble: Trouble): boolean {
    const { change, guardsReboots } = this.#schedule;
    return !(trouble === "backup" && guardsReboots && change === "config");
  }

  /** A check that has failed since before the plan doesn't hold up a config without a reboot. */
  #isNoWorse(trouble: Trouble): boolean {
    const { time } = this.#world;
    const startedAt = this.#firstStartedAt ?? time.now();
    const hasLasted = this.#troubles.secondsSince(trouble, startedAt) * 1000 >= time.now() - startedAt;
    const hasAlwaysFailed = hasLasted && this.#troubles.has(trouble, startedAt - 1);
    const wasReadable = this.#troubles.secondsSince("unreadable", startedAt) === 0;
    return this.#schedule.change === "config" && hasAlwaysFailed && wasReadable;
  }
}

function imagesOf({ components }: WorldNode): string {
  return [...components.values()].map(({ image }) => image).join();
}
