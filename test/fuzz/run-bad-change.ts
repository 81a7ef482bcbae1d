/**
 * Merges one bad change, perhaps kills the runner, and tries to go on. Then it follows the hints.
 * At most one node may be harmed, no broken node may be "done", and the cluster has to end healthy.
 */

import assert from "node:assert/strict";
import * as fc from "fast-check";
import type { Defect, Part } from "../../simulators/defects.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { UserError } from "../../src/shared/errors.ts";
import { sample, sometimes } from "../support/sample.ts";
import type { Skill } from "../support/world/node-work.ts";
import { operateScene, type Scene } from "../support/world/operate-scene.ts";
import { needsNoReboot, needsReboot, syncing } from "../support/world/sync-configs.ts";
import { hasPart, type WorldNode } from "../support/world/world.ts";
import { BatchLaws } from "./batch-laws.ts";
import { followHints } from "./follow-hints.ts";
import { checkReports } from "./report-laws.ts";
import { runLastingHarm } from "./run-lasting-harm.ts";
import type { ScheduleResult } from "./run-schedule.ts";
import { createPool, type Pool, poolOptions, setUpPool } from "./worker-pool.ts";

const hasConfig = (text: string) => (one: WorldNode) => Buffer.from(one.config).includes(text);

/** Each kind of change, the command besides `sync` that makes it, and when it is active on a node. */
const changes = {
  config: { desired: { machine: needsNoReboot }, command: "apply all", isActive: hasConfig("max_map_count") },
  reboot: { desired: { machine: needsReboot }, command: "apply all", isActive: hasConfig("needs-reboot") },
  talos: {
    desired: { talos: "v1.13.9" },
    command: "upgrade all",
    isActive: ({ runs }: WorldNode) => runs.version === "v1.13.9",
  },
  kubernetes: {
    desired: { kubernetes: "v1.34.2" },
    command: "upgrade-k8s",
    isActive: (one: WorldNode, part: Part) => hasConfig(`/${part}:v1.34.2`)(one),
  },
};

const components = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"] as const;
const parts = [...components, "etcd", "node"] as const;
const cutsOff = (part: Part) => part === "network" || part === "new-connections";
const breaking = (kind: keyof typeof changes, some: readonly Part[]) => some.map((part) => ({ kind, part }));

/** With these, a node looks healthy, and the other nodes cover for it. */
const skills = [
  "agent",
  "api-clients",
  "cni",
  "names",
  "registry",
  "time",
  "virtual-ip",
  "admission",
  "cluster-dns",
  "new-pods",
  "pod-network",
  "search-list",
] as const;
const leaders = ["kube-controller-manager", "kube-scheduler"] as const;
const losing = (kind: keyof typeof changes, some: readonly Skill[]) => some.map((skill) => ({ kind, skill }));
const virtualIp = "---\napiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: 10.0.0.100\nlink: eth0\n";

const hiddenCause = fc.constantFrom(
  ...losing("config", [...skills, "app"]),
  ...losing("reboot", skills),
  ...losing("talos", skills),
  ...losing("config", leaders),
);

const badChange = fc.record({
  // Only a try can undo a change that cuts the node off. After a reboot, that takes the console.
  cause: fc.constantFrom(
    ...breaking("config", [...parts, "api", "network", "controller", "new-connections"]),
    ...breaking("reboot", [...parts, "api", "controller"]),
    ...breaking("talos", parts),
    ...breaking("kubernetes", components),
  ),
  afterSeconds: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 29 })),
  absent: fc.boolean(),
  size: fc.constantFrom<number>(1, 3, 10),
  usesSync: fc.boolean(),
  autoRevert: fc.constantFrom(true, true, true, false),
  /** Counts the writes from the one that activates the change on a node that it breaks. */
  kill: sometimes(50, fc.oneof(fc.constant(1), fc.integer({ min: 1, max: 12 }))),
  next: fc.constantFrom("continue", "again"),
  secondsUntilNext: fc.constantFrom(0, 40, 400),
});

/** What differs in a pool of workers. */
const inPool = fc.record({
  cause: fc.constantFrom(
    ...breaking("config", ["kubelet", "node", "network", "controller", "new-connections"]),
    ...breaking("reboot", ["kubelet", "node"]),
    ...breaking("talos", ["kubelet", "node"]),
    ...breaking("kubernetes", ["kubelet"]),
  ),
  /** The nodes stay healthy, and the user's checks fail instead. */
  failsChecks: sometimes(25, fc.constant(true)),
  /** The change is bad only on each nth worker. */
  every: sometimes(50, fc.constantFrom(2, 3, 5)),
  /** It fails after the node was verified. */
  lateSeconds: sometimes(20, fc.integer({ min: 45, max: 200 })),
});

type ValueOf<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;
type BadChange = ValueOf<typeof badChange> &
  Partial<ValueOf<typeof inPool>> & {
    readonly heedsFirstFailure?: boolean;
    readonly pool?: Pool;
    readonly hidden?: ValueOf<typeof hiddenCause>;
  };

interface Trial extends BadChange {
  readonly scene: Scene;
  readonly laws: BatchLaws | undefined;
  /** The nodes on which the bad change has been active. */
  readonly harmed: Set<string>;
}

export function runBadChange(seed: number): Promise<ScheduleResult> {
  if (seed % 8 === 2) return runLastingHarm(seed);

  const change = { ...sample(badChange, seed), heedsFirstFailure: seed % 5 === 0 };
  const repeat = `--bad-changes 1 ${seed}`;
  if (seed % 4 !== 0) return runTrial(change, repeat);

  const hidden = sample(hiddenCause, seed);
  const { kind, skill } = hidden;
  const part =
    leaders.find((name) => name === skill) ?? (/admission|api-clients|virtual-ip/.test(skill) ? "api" : "node");
  // A single node has no way to other nodes that it could lose.
  const size = skill === "pod-network" ? Math.max(change.size, 3) : change.size;
  return runTrial({ ...change, size, hidden, cause: { kind, part } }, repeat);
}

export function runBadBatchChange(seed: number): Promise<ScheduleResult> {
  const [common, own] = sample(fc.tuple(badChange, inPool), seed);
  const pool = createPool(seed);
  // Nothing brings back a node that is cut off after its try was confirmed. A controller refuses a config at once.
  const isNeverLate = own.failsChecks || cutsOff(own.cause.part) || own.cause.part === "controller";
  const lateSeconds = isNeverLate ? undefined : own.lateSeconds;
  const hasChecks = pool.hasChecks || own.failsChecks === true;
  const change = { ...common, ...own, lateSeconds, pool: { ...pool, hasChecks } };
  return runTrial(change, `--batches 1 ${seed}`);
}

/** @param repeat the arguments that repeat it */
async function runTrial(sampled: BadChange, repeat: string): Promise<ScheduleResult> {
  const schedule = { ...sampled, autoRevert: sampled.autoRevert || cutsOff(sampled.cause.part) };
  const repository = sceneOptions(schedule);
  const scene = await operateScene(repository);
  const { pool } = schedule;
  if (pool) await setUpPool(scene.world, pool);

  const trial: Trial = { ...schedule, scene, laws: pool && new BatchLaws(scene.world, pool), harmed: new Set() };
  const { log } = trial.scene.world;
  log.push(JSON.stringify(schedule));

  try {
    const revertCommit = () => Object.assign(repository, { desired: repository.config });
    const failure = await mergeBadChange(trial);
    if (failure?.reason) await heedFailure(failure, trial, revertCommit);
    revertCommit();
    await syncRevert(trial);
    return { log };
  } catch (error) {
    return { log, failure: `${error} (npm run fuzz -- ${repeat})` };
  }
}

function sceneOptions({ cause, size, autoRevert, pool, hidden }: BadChange) {
  const nodes = Array.from({ length: size }, (_, index) =>
    index < 3
      ? { name: `m${index + 1}`, role: "controlplane" as const }
      : { name: `w${index - 2}`, role: "worker" as const },
  );
  const operations = `rebootTimeout: 2m, autoRevert: ${autoRevert}`;
  const cluster = pool ? poolOptions(pool, operations) : { nodes, settings: `    operations: { ${operations} }\n` };
  const live = hidden?.skill === "virtual-ip" ? { documents: virtualIp } : {};
  const options = { ...syncing(live, changes[cause.kind].desired), ...cluster };
  // Not every change restarts the component, so a leader's fault comes with a new flag.
  const leader = leaders.find((name) => name === hidden?.skill);
  if (leader)
    options.desired = options.desired.replace(RegExp(`/${leader}:.*\n`), "$&    extraArgs: { new-flag: x }\n");
  return options;
}

function affects({ cause, every, lateSeconds }: Trial, { node }: WorldNode): boolean {
  if (every ?? lateSeconds) return node.role === "worker" && Number(node.name.slice(1)) % (every ?? 1) === 0;
  return hasPart(node, cause.part);
}

const isBad = (trial: Trial, one: WorldNode) =>
  affects(trial, one) && changes[trial.cause.kind].isActive(one, trial.cause.part);

/** @returns the last outcome that the owner has got */
async function mergeBadChange(trial: Trial): Promise<OperationProgress | undefined> {
  const { scene, cause, afterSeconds, absent, harmed, laws, failsChecks, lateSeconds, hidden } = trial;
  const { world } = scene;
  world.defects = (one): readonly Defect[] => {
    if (!isBad(trial, one)) return [];
    harmed.add(one.node.name);
    return (failsChecks ?? hidden) ? [] : [{ part: cause.part, afterMs: (lateSeconds ?? afterSeconds) * 1000, absent }];
  };
  if (hidden) world.work.addNetworkAgent();
  world.work.lacks = (one, skill) => skill === hidden?.skill && isBad(trial, one);
  if (laws && failsChecks) laws.passesChecks = () => !world.nodes.some((one) => isBad(trial, one));

  const command = `${trial.usesSync ? "sync" : changes[cause.kind].command} --accept-downtime`;
  const first = await run(trial, command, trial.kill);
  // The canary can't show a change that fails late, and the change may be good for all workers that there are.
  if (lateSeconds !== undefined || (first !== undefined && harmed.size === 0))
    return world.time.elapse(600_000).then(() => first);

  const isReverted = first?.reason?.code === "canary_failed";
  assert(first === undefined || isReverted === expectsRevert(trial), `wrong outcome: ${first?.reason?.message}`);

  await world.time.elapse(trial.secondsUntilNext * 1000);
  const givesUp = isReverted || (first !== undefined && trial.heedsFirstFailure);
  const second = givesUp ? undefined : await run(trial, trial.next === "again" ? command : "continue");
  await world.time.elapse(600_000);

  assert(first?.state !== "succeeded" && second?.state !== "succeeded", "false done: the bad change succeeded");
  const mayHarm = trial.every === undefined ? 1 : world.limit.workers;
  assert(harmed.size >= 1 && harmed.size <= mayHarm, `${harmed.size} nodes were harmed`);
  if (isReverted) requireWell(trial);
  return second ?? first;
}

function expectsRevert({ size, cause, hidden, autoRevert }: Trial): boolean {
  // On the only node, nothing but taking the change off shows that it isn't the other host's fault.
  const isUnproven = size === 1 && cause.kind !== "config" && /admission|names|registry|time/.test(hidden?.skill ?? "");
  return autoRevert && !isUnproven;
}

async function heedFailure(failure: OperationProgress, trial: Trial, revertCommit: () => void): Promise<void> {
  await followHints(failure, { revertCommit, run: (line) => run(trial, line) });
  await trial.scene.world.time.elapse(600_000);
  requireWell(trial);
}

async function syncRevert(trial: Trial): Promise<void> {
  const { every, lateSeconds, failsChecks } = trial;
  // Healthy nodes may run the new version.
  const downgrade = (every ?? lateSeconds ?? failsChecks ?? trial.hidden) ? " --allow downgrade" : "";
  const outcome = await run(trial, `sync --accept-downtime${downgrade}`);
  assert(outcome?.state === "succeeded", `locked out: ${outcome?.reason?.message}`);
  await trial.scene.world.time.elapse(600_000);
  requireWell(trial);
}

function requireWell(trial: Trial): void {
  for (const one of trial.scene.world.nodes.filter(({ node }) => node.name !== trial.pool?.absent?.name)) {
    const isWell = one.phase === "running" && one.broken.size === 0 && !isBad(trial, one);
    assert(isWell && one.cordon === undefined && one.staged === undefined, `${one.node.name} hasn't recovered`);
  }
}

/** @returns undefined if the process was killed, or couldn't start */
async function run(trial: Trial, line: string, kill?: number): Promise<OperationProgress | undefined> {
  const { scene } = trial;
  const { world } = scene;
  const process = world.process(`process-${world.log.length}`);
  let writes = 0;
  process.shortestSleepMs = 4000;
  process.afterWrite = () => {
    const isActive = trial.harmed.size > 0 || world.nodes.some((one) => affects(trial, one) && one.phase === "down");
    if (isActive && ++writes === kill) process.dead = true;
  };

  world.log.push(`# starts ${line}`);
  const options = trial.laws?.watch({ process }) ?? { process };
  const running = line === "continue" ? scene.continue(options) : scene.operate(line, options);
  const result = await running.catch((error: unknown): undefined => {
    if (!(error instanceof UserError)) throw error;
    world.log.push(`# ${error}`);
  });
  process.dead = true;
  trial.laws?.require();

  const progress = result?.progress;
  if (progress) checkReports(progress, world, scene.request("sync").cluster);
  world.log.push(
    `# ${progress?.state ?? "no outcome"}: ${progress?.reason?.message ?? ""}. ${progress?.reason?.hint ?? ""}`,
  );
  for (const { name, state } of progress?.nodes ?? []) {
    const isFalse = state === "done" && isBad(trial, world.at(name)) && trial.lateSeconds === undefined;
    assert(!isFalse, `false done: ${name} has the bad change`);
  }
  return progress;
}
