/** Runs an operation with the real actions to its end, with or without one interruption. */

import { parse } from "yaml";
import type { Reason } from "../../../src/operations/state/operation.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { mergeScene } from "../../support/world/merge-scene.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { syncing } from "../../support/world/sync-configs.ts";
import type { Process, World, WorldNode } from "../../support/world/world.ts";
import type { Subject } from "./subjects.ts";

export interface Interruption {
  /** A lost request has no effect. After a pause has become due, the operation goes on to the next safe place. */
  readonly kind: "kill before" | "kill after" | "lost request" | "lost answer" | "pause";
  /** The position of the write in `Ending.writes` of the undisturbed operation. */
  readonly at: number;
  /** Until the next run starts, or the connection is back. */
  readonly seconds: number;
}

export interface Ending {
  readonly outcome: string;
  readonly reason: Reason | undefined;
  readonly nodes: readonly ReturnType<typeof describeNode>[];
  /** All writes, including those to the Lease. */
  readonly writes: readonly string[];
  readonly runs: number;
  readonly violations: World["violations"];
}

/** One way to start and resume an operation. */
interface Driver {
  readonly world: World;
  /** Starts the operation, or resumes it. The state is undefined if the run has reported none. */
  run(process: Process): Promise<{ readonly state?: string; readonly reason?: Reason }>;
  pause(): void;
}

const maxRuns = 4;
const finalStates = ["succeeded", "failed", "cancelled"];

/** Runs the subject, and resumes it until it has ended. A failure is an end: nobody repairs it with `continue`. */
export async function runSubject(subject: Subject, interruption?: Interruption): Promise<Ending> {
  const driver = await (subject.command ? byCommand(subject.command, subject) : byPush(subject));
  const { world } = driver;
  subject.spoil?.(world);

  for (let runs = 1; ; runs++) {
    const process = Object.assign(world.process(`runner-${runs}`), { shortestSleepMs: 5000 });
    if (runs === 1 && interruption) inject(interruption, process, driver);
    const { state = "unfinished", reason } = await driver.run(process);
    process.dead = true;

    const isOver = finalStates.includes(state) || runs === maxRuns;
    await world.time.elapse((runs === 1 && !isOver && interruption ? interruption.seconds : 1800) * 1000);
    if (!isOver) continue;

    const nodes = world.nodes.map((one) => describeNode(one, world));
    return { outcome: state, reason, nodes, writes: world.log, runs, violations: world.violations };
  }
}

async function byCommand(command: string, { change, from, nodes, settings }: Subject): Promise<Driver> {
  const scene = await operateScene({ ...syncing({ talos: from }, change), nodes, settings });
  const { world } = scene;
  const job = { seconds: 21_600, endsAt: Number.POSITIVE_INFINITY, startNextRun: async () => undefined };

  const run = async (process: Process) => {
    job.endsAt = Number.POSITIVE_INFINITY;
    const running = world.record ? scene.continue({ process }) : scene.operate(command, { process, job });
    return (await running)?.progress ?? {};
  };
  return { world, run, pause: () => Object.assign(job, { endsAt: 0 }) };
}

async function byPush({ change, nodes, settings = "" }: Subject): Promise<Driver> {
  const scene = await mergeScene({ nodes, settings: `${settings}    approvals: { change: none }\n` });
  const push = scene.push(change);
  const execute = scene.execute.bind(scene);
  let reason: Reason | undefined;
  scene.execute = async (sync, process) => {
    const progress = await execute(sync, process);
    reason = progress.reason;
    // Otherwise the next run would start at once.
    process.dead ||= progress.state === "paused";
    return process.dead ? new Promise(() => undefined) : progress;
  };

  const run = async (process: Process) => {
    await scene.run(process);
    return { state: push.outcome, reason };
  };
  // Any new commit pauses a sync.
  return { world: scene.world, run, pause: () => scene.push({}) };
}

function inject({ kind, at, seconds }: Interruption, process: Process, { world, pause }: Driver): void {
  let count = 0;
  const interrupt = (write: string) => {
    if (count++ !== at) return 0;

    if (kind === "pause") pause();
    else if (kind.startsWith("kill")) process.dead = true;
    else loseConnection(write, seconds, world);
    return 0;
  };
  if (kind === "kill before" || kind === "lost request") process.slowWrite = interrupt;
  else process.afterWrite = interrupt;
}

function loseConnection(write: string, seconds: number, world: World): void {
  const apis = ["kubernetes", ...world.nodes.map(({ node }) => node.name)];
  if (seconds > 0) for (const api of apis) world.cutOff(api, seconds * 1000);

  const isToKubernetes = /^(acquire|save|release|cordon|uncordon|evict|elect|apply|put|remove)( |$)/.test(write);
  throw new UserError("The answer was lost", { code: isToKubernetes ? "kubernetes_unreachable" : "unreachable" });
}

function describeNode(
  { node: { name }, config, staged, runs, isPending, components, cordon }: WorldNode,
  world: World,
) {
  return {
    name,
    config: parse(String(config)) as unknown,
    saved: parse(String(staged ?? config)) as unknown,
    talos: runs.version,
    hasPendingInstall: isPending,
    kubernetes: [...[...components.values()].map(({ image }) => image), world.proxy.imageOn(world.at(name))],
    isCordoned: cordon !== undefined,
    reboots: world.reboots.filter((rebooted) => rebooted === name).length,
  };
}
