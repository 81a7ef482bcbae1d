/**
 * Rolls out a change that breaks its nodes at any time after it becomes active, and checks three laws:
 * - No config stays unconfirmed, or is confirmed, on a node after a verified node has visibly failed.
 * - A network change that cuts nodes off costs one node or batch, if it fails while a run of the operation is working.
 * - The result lists no failed node as done, and names the change as the likely cause.
 */

import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { Part } from "../../simulators/defects.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { sample } from "../support/sample.ts";
import { nodesNamed } from "../support/world/lacking.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { machineToken, needsNoReboot, needsReboot, routingRule, syncing } from "../support/world/sync-configs.ts";
import { hasPart, type World, type WorldNode } from "../support/world/world.ts";
import type { ScheduleResult } from "./run-schedule.ts";

const changes = {
  config: { desired: { machine: needsNoReboot }, mark: "max_map_count" },
  network: { desired: { documents: routingRule }, mark: "RoutingRuleConfig" },
  "network and reboot": { desired: { documents: routingRule, machine: needsReboot }, mark: "RoutingRuleConfig" },
  "network and Talos": { desired: { documents: routingRule, talos: "v1.13.9" }, mark: "RoutingRuleConfig" },
  "network and Kubernetes": { desired: { documents: routingRule, kubernetes: "v1.34.2" }, mark: "RoutingRuleConfig" },
  "network and all": {
    desired: { documents: routingRule, machine: needsReboot, talos: "v1.13.9", kubernetes: "v1.34.2" },
    mark: "RoutingRuleConfig",
  },
  reboot: { desired: { machine: needsReboot }, mark: "needs-reboot" },
};

const lateFailure = fc.record({
  change: fc.constantFrom(...(Object.keys(changes) as (keyof typeof changes)[])),
  part: fc.constantFrom<Part>("network", "network", "network", "network", "node", "kubelet", "etcd", "kube-apiserver"),
  afterSeconds: fc.oneof(fc.integer({ min: 0, max: 160 }), fc.integer({ min: 0, max: 900 })),
  names: fc.constantFrom(["m1", "m2", "m3"], ["m1", "w1", "w2", "w3"], ["m1", "m2", "m3", "w1", "w2", "w3", "w4"]),
  maxUnavailable: fc.constantFrom(1, 1, 2),
  /** The first run is killed after this share of the fault's delay, and a second one resumes the operation. */
  killedAtPercent: fc.option(fc.integer({ min: 5, max: 60 }), { freq: 2, nil: undefined }),
});

/** Talos needs 15 seconds to notice a failed static pod. A poll, the grace period and the undo add the rest. */
const reactionMs = 45_000;
/** The failure must be visible by then. */
const lagMs = 16_000;

export async function runLateFailure(seed: number): Promise<ScheduleResult> {
  const schedule = sample(lateFailure, seed);
  const { change, part, afterSeconds, names, maxUnavailable, killedAtPercent } = schedule;
  const { desired, mark }: { desired: Parameters<typeof syncing>[1]; mark: string } = changes[change];
  const scene = await operateScene({
    ...syncing({ machine: machineToken }, { ...desired, machine: machineToken + (desired.machine ?? "") }),
    nodes: nodesNamed(...names),
    settings: `    operations: { rebootTimeout: 2m, restartTimeout: 2m, maxUnavailable: ${maxUnavailable} }\n`,
  });
  const { world } = scene;
  world.log.push(JSON.stringify(schedule));
  const hasChange = ({ config }: WorldNode) => String(config).includes(mark);
  world.defects = (one) => (hasChange(one) && hasPart(one.node, part) ? [{ part, afterMs: afterSeconds * 1000 }] : []);

  const watch = new FailureWatch(world, hasChange);
  try {
    const onOperation = (progress: OperationProgress) => watch.follow(progress);
    const process = world.process("first");
    // A fault needs a run that watches for it, and a killed run's lock takes a minute to expire.
    const killedAfterMs = killedAtPercent && afterSeconds > 200 ? afterSeconds * killedAtPercent * 10 : undefined;
    if (killedAfterMs) world.time.after(killedAfterMs, () => Object.assign(process, { dead: true }));

    const result =
      (await scene.operate("sync --accept-downtime", { process, onOperation })) ??
      (await world.time.elapse(61_000).then(() => scene.continue({ onOperation })));
    assert(result !== undefined && result.progress.state !== "refused", "the sync didn't start");
    world.log.push(`# ${result.progress.state}: ${result.progress.reason?.message}`);
    assert.deepEqual(watch.violations, []);
    checkResult(result.progress, watch, change);
    if (change.startsWith("network") && part === "network" && watch.hasFailed()) {
      await world.time.elapse(1_000_000);
      assert.deepEqual(watch.listFollowers(), [], "a second node was lost");
    }
    return { log: world.log };
  } catch (error) {
    return { log: world.log, failure: `${error} (npm run fuzz -- --late-failures 1 ${seed})` };
  }
}

function checkResult({ nodes, reason }: OperationProgress, watch: FailureWatch, change: string): void {
  // Without a network change, the runner takes this for a loss of its own connection.
  if (watch.isAllOffline() && !change.startsWith("network")) return;

  for (const name of watch.listFailedFor(lagMs)) {
    assert.equal(nodes.find((node) => node.name === name)?.state, "failed", `false done: ${name} has failed`);
    assert.match(
      reason?.message ?? "",
      /likely cause|roll(ed )?back/,
      `the result doesn't blame the change for ${name}`,
    );
  }
}

/** Checks the first law every second. */
class FailureWatch {
  readonly violations: string[] = [];
  readonly #world: World;
  readonly #hasChange: (one: WorldNode) => boolean;
  readonly #verified = new Set<string>();
  readonly #failedAt = new Map<string, number>();
  #trying = new Set<WorldNode>();
  #first: { readonly at: number; readonly nodes: readonly WorldNode[] } | undefined;

  constructor(world: World, hasChange: (one: WorldNode) => boolean) {
    this.#world = world;
    this.#hasChange = hasChange;
    this.#check();
  }

  follow({ nodes }: OperationProgress): void {
    for (const { name, state } of nodes) {
      if (state === "done" || state === "partly-done") this.#verified.add(name);
      if (state === "running") this.#verified.delete(name);
    }
  }

  /** Names the verified nodes that have been broken for this long. */
  listFailedFor(ms: number): readonly string[] {
    return [...this.#failedAt].flatMap(([name, at]) => (this.#world.time.now() - at >= ms ? name : []));
  }

  hasFailed(): boolean {
    return this.#first !== undefined && this.#world.time.now() - this.#first.at >= reactionMs;
  }

  /** Names the nodes that have failed after the first ones, unless those included the only endpoint. */
  listFollowers(): readonly string[] {
    const others = this.#world.nodes.filter((one) => !this.#first?.nodes.includes(one));
    const hasEndpoint = others.some(({ node }) => node.role === "controlplane");
    return others.flatMap(({ node, broken }) => (hasEndpoint && broken.size > 0 ? node.name : []));
  }

  isAllOffline(): boolean {
    return this.#world.nodes.every(({ broken }) => broken.has("network"));
  }

  #check(): void {
    const { nodes, time } = this.#world;
    const failed = nodes.filter(({ broken }) => broken.size > 0);
    if (failed.length > 0) this.#first ??= { at: time.now(), nodes: failed };

    for (const { node, broken } of nodes) {
      if (broken.size === 0 || !this.#verified.has(node.name)) this.#failedAt.delete(node.name);
      else if (!this.#failedAt.has(node.name)) this.#failedAt.set(node.name, time.now());
    }

    const changed = nodes.filter(this.#hasChange);
    const confirmed = changed.filter((one) => this.#trying.has(one) && one.endTry === undefined);
    this.#trying = new Set(changed.filter(({ endTry }) => endTry !== undefined));
    // Only Talos can undo the config of a node that is cut off.
    const reachable = [...this.#trying].filter(({ broken }) => !broken.has("network"));
    this.#forbid(confirmed, "was confirmed", lagMs);
    this.#forbid(reachable, "is still in try mode", reactionMs);
    time.after(1000, () => this.#check());
  }

  #forbid([one]: readonly WorldNode[], what: string, afterMs: number): void {
    const [failed] = this.listFailedFor(afterMs);
    if (one && failed && this.violations.length === 0)
      this.violations.push(`${one.node.name} ${what} after ${failed} has failed`);
  }
}
