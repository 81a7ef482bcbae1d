/** The laws of batches. They judge each write by the state of the world, and use none of the engine's counting. */
import assert from "node:assert/strict";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import type { RunOptions } from "../support/world/operate-scene.ts";
import type { Process, World, WorldNode } from "../support/world/world.ts";
import { type Pool, slowDown, targetOf } from "./worker-pool.ts";

/** No gate can see a failure that comes between its reading and the write. */
const unseenMs = 20_000;

const isOurs = ({ cordon }: WorldNode) => cordon !== undefined && cordon !== "other";
const isWorker = ({ node }: WorldNode) => node.role === "worker";
const namesOf = (nodes: readonly WorldNode[]) => nodes.map(({ node }) => node.name).join(", ");

function isDown({ phase, kubeletReady, broken, components }: WorldNode): boolean {
  const hasKubelet = kubeletReady && components.get("kubelet")?.ready !== false && !broken.has("kubelet");
  return phase !== "running" || !hasKubelet || broken.has("node");
}

export class BatchLaws {
  /** Decides the user's checks. */
  passesChecks = () => true;
  readonly #world: World;
  readonly #pool: Pool;
  readonly #broken: string[] = [];
  /** By node. Minus infinity if a write took it down: the engine knows that without looking. */
  readonly #downSince = new Map<string, number>();
  /** The nodes whose guarded pod is evicted, until they are uncordoned. */
  readonly #evicted = new Set<string>();
  /** The nodes whose drain has started, until they are uncordoned. */
  readonly #draining = new Set<string>();
  readonly #executing = new Set<Process>();

  constructor(world: World, pool: Pool) {
    this.#world = world;
    this.#pool = pool;
    world.resources = () => {
      this.#checkNoneDrained();
      return [{ status: { ok: this.passesChecks() } }];
    };
  }

  /** Throws the first law that was broken. Inside a write, the engine would catch that. */
  require(): void {
    assert(this.#broken.length === 0, this.#broken[0]);
  }

  /** Slows a process down, and watches it. Returns the options to run it with. */
  watch(options: RunOptions & { readonly process: Process }): RunOptions {
    const { process, runner, onOperation } = options;
    slowDown(process, this.#pool);
    const { slowWrite, afterWrite } = process;
    let isReleased = false;
    let mayChange: readonly string[] | undefined;

    process.slowWrite = (what) => {
      if (isReleased && !/^(acquire|release)$/.test(what)) this.#break(`after the release: ${what}`);
      return slowWrite?.(what) ?? 0;
    };
    process.afterWrite = (what) => {
      if (what === "acquire" || what === "release") isReleased = what === "release";
      if (mayChange?.includes(targetOf(what) ?? "") === false && /^(cordon|apply)/.test(what))
        this.#break(`after a failure: ${what}`);
      this.#checkWrite(what, runner?.node);
      afterWrite?.(what);
    };

    const watchProgress: RunOptions["onOperation"] = (progress) => {
      if (progress.state === "running") this.#executing.add(process);
      else this.#executing.delete(process);
      const started = startedAtFailure(progress);
      mayChange = started && (mayChange ?? started);
      onOperation?.(progress);
    };
    return { ...options, onOperation: watchProgress };
  }

  #break(law: string): void {
    this.#world.log.push(`# broken: ${law}`);
    this.#broken.push(law);
  }

  #checkWrite(what: string, runnerNode: string | undefined): void {
    const name = targetOf(what);
    if (name !== undefined) {
      const one = this.#world.at(name);
      if (name === this.#pool.absent?.name) this.#break(`absent: ${what}`);
      this.#trackDrain(what, name, runnerNode);
      if (what.startsWith("cordon") && name !== runnerNode) this.#checkCordons(one);
      if (what.startsWith("uncordon")) this.#evicted.delete(name);
      if (what.startsWith("evict")) this.#checkBudget(one);
      if (/^(reboot|rollback|upgrade) /.test(what)) this.#checkTakeDown(one, runnerNode);
      if (what.startsWith("apply")) this.#checkKubelets();
    }

    for (const one of this.#world.nodes) {
      if (!isDown(one)) this.#downSince.delete(one.node.name);
      else if (!this.#downSince.has(one.node.name)) this.#downSince.set(one.node.name, this.#world.time.now());
    }
  }

  /** A handover cordons the runner's own node and leaves its pods running. Any other cordon starts a drain. */
  #trackDrain(what: string, name: string, runnerNode: string | undefined): void {
    const isDrainCordon = what.startsWith("cordon") && name !== runnerNode;
    const isDisruption = isOurs(this.#world.at(name)) && /^(evict|delete|reboot|rollback|upgrade) /.test(what);
    if (isDrainCordon || isDisruption) this.#draining.add(name);
    if (what.startsWith("uncordon")) this.#draining.delete(name);
  }

  /** A node that is down already is being repaired, and costs nothing more. */
  #checkCordons(one: WorldNode): void {
    const inService = this.#drained().filter((other) => !isDown(other));
    if (!isDown(one)) this.#checkTogether("cordoned", inService, this.#limit());
  }

  #checkTakeDown(one: WorldNode, runnerNode: string | undefined): void {
    const { name } = one.node;
    const { absent } = this.#pool;
    const isRepair = this.#downSince.has(name);
    this.#downSince.set(name, Number.NEGATIVE_INFINITY);
    if (name === runnerNode) this.#break(`the runner went down with ${name}`);
    if (isRepair) return;

    const seenUntil = this.#world.time.now() - unseenMs;
    const down = this.#world.nodes.filter(
      (other) => isDown(other) && (this.#downSince.get(other.node.name) ?? seenUntil) < seenUntil,
    );
    const present = down.filter(({ node }) => node.name !== absent?.name);
    this.#checkTogether("down", present, Math.max(1, this.#limit() - (down.length - present.length)));
  }

  #checkKubelets(): void {
    const restarting = this.#world.nodes.filter(
      ({ components, phase }) => phase === "running" && components.get("kubelet")?.ready === false,
    );
    this.#checkTogether("restarting", restarting, this.#limit());
  }

  #checkTogether(state: string, nodes: readonly WorldNode[], limit: number): void {
    if (nodes.length < 2) return;

    const zones = new Set(nodes.map(({ zone, node }) => zone ?? node.name));
    if (!nodes.every(isWorker)) this.#break(`the control plane isn't alone: ${namesOf(nodes)} are ${state}`);
    if (nodes.length > limit) this.#break(`over the limit: ${namesOf(nodes)} are ${state}`);
    if (this.#pool.hasZones && zones.size > 1) this.#break(`two zones: ${namesOf(nodes)} are ${state}`);
  }

  #checkBudget({ node: { name } }: WorldNode): void {
    const { workers, disruptionsAllowed = workers.length } = this.#pool;
    if (!workers.some((worker) => worker.name === name && worker.isGuarded)) return;

    this.#evicted.add(name);
    const drained = this.#drained().filter((one) => this.#evicted.has(one.node.name) && !isDown(one));
    if (drained.length > disruptionsAllowed) this.#break(`over the budget: ${namesOf(drained)}`);
  }

  /** A plan may report the checks at any time. */
  #checkNoneDrained(): void {
    const isExecuting = [...this.#executing].some((process) => !process.dead && process === this.#world.lease?.process);
    const drained = this.#drained().filter(({ node }) => this.#draining.has(node.name));
    if (isExecuting && drained.length > 0) this.#break(`checks while drained: ${namesOf(drained)}`);
  }

  /** The nodes that the current operation has cordoned. */
  #drained(): readonly WorldNode[] {
    const { nodes, record } = this.#world;
    return nodes.filter((one) => isOurs(one) && one.cordon !== "other" && one.cordon?.operation === record?.id);
  }

  #limit(): number {
    const { maxUnavailable, workers } = this.#pool;
    if (typeof maxUnavailable === "number") return maxUnavailable;
    return Math.max(1, (workers.length * Number(maxUnavailable.replace("%", ""))) / 100);
  }
}

/** Names the nodes that have started, if a step has failed. */
function startedAtFailure({ nodes }: OperationProgress): readonly string[] | undefined {
  if (!nodes.some(hasFailed)) return undefined;
  const hasStarted = ({ state, steps }: (typeof nodes)[number]) =>
    state !== "waiting" || steps.some(({ name }) => name !== "pull");
  return nodes.filter(hasStarted).map(({ name }) => name);
}

/** A step that has only lost its connection no longer counts once the wait for that connection has succeeded. */
function hasFailed({ steps }: OperationProgress["nodes"][number]): boolean {
  const resumedAt = steps.findLastIndex(
    ({ name, state, detail }) => name === "wait" && state === "done" && detail?.includes("connection"),
  );
  return steps.findLastIndex(({ state }) => state === "failed") > resumedAt;
}
