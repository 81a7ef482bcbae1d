/** Several in-memory clusters that share a default branch and a clock, and the workflow that follows their merges. */

import { type Cluster, clustersAfter } from "../../../src/desired/cluster/cluster.ts";
import { concludeSync, followMerges } from "../../../src/operations/on-merge/on-merge.ts";
import { reportOnCluster } from "../../../src/operations/on-merge/report-on-cluster.ts";
import { operate } from "../../../src/operations/operate.ts";
import { recordedCommand } from "../../../src/operations/recorded-command.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { type MergeScene, mergeScene, type Pull, type Values } from "./merge-scene.ts";
import { portsOf, type SceneOptions } from "./operate-scene.ts";
import { requirePlan } from "./require-plan.ts";
import { VirtualTime } from "./virtual-time.ts";
import type { Process } from "./world.ts";

/** @param settings by cluster. Each comes after those under its `after`. */
export async function createFleet<Name extends string>(
  settings: Readonly<Record<Name, Partial<Cluster>>>,
  options: SceneOptions = {},
) {
  const time = new VirtualTime();
  const scenes: MergeScene[] = [];
  for (const [name, own] of Object.entries<Partial<Cluster>>(settings)) {
    const scene = await mergeScene({ ...options, time });
    const isAwaited = Object.values<Partial<Cluster>>(settings).some(({ after }) => after?.includes(name));
    scene.cluster = { ...scene.cluster, ...own, name, isAwaited };
    scenes.push(scene);
  }
  return new Fleet<Name>(scenes, time);
}

export class Fleet<Name extends string = string> {
  readonly scenes: readonly MergeScene[];
  readonly time: VirtualTime;
  /** Creates the process of a job. */
  processFor = (scene: MergeScene): Process => scene.process();

  constructor(scenes: readonly MergeScene[], time: VirtualTime) {
    this.scenes = scenes;
    this.time = time;
    for (const scene of scenes) scene.readReport = (name, soakMs) => this.#report(name, soakMs);
  }

  at(name: Name | string): MergeScene {
    const scene = this.scenes.find(({ cluster }) => cluster.name === name);
    if (scene === undefined) throw new Error(`no cluster ${name}`);
    return scene;
  }

  /** The last pull request that changed the cluster's files. */
  lastPull(name: Name): Pull | undefined {
    return this.at(name).pulls.at(-1);
  }

  /** Merges one pull request. It changes no file of a cluster that isn't named. */
  async merge(changes: Readonly<Partial<Record<Name, Values>>>): Promise<void> {
    const pulls = new Map<MergeScene, Pull>();
    for (const [name, change] of Object.entries<Values | undefined>(changes)) {
      if (change) pulls.set(this.at(name), await this.at(name).open(change));
    }

    for (const scene of this.scenes) {
      const pull = pulls.get(scene);
      if (pull) scene.merge(pull);
      else scene.push({});
    }
  }

  /** Runs the workflow after this many minutes, until it ends. */
  async run(minutes = 0): Promise<void> {
    await this.time.elapse(minutes * 60_000);
    await this.time.pass(this.start());
  }

  /** The workflow run, and those that it starts. */
  async start(): Promise<void> {
    const jobs: (() => Promise<void>)[] = [];
    for (const scene of this.scenes) {
      const job = await this.#plan(scene).catch((error: unknown) => {
        if (!(error instanceof UserError)) throw error;
      });
      if (job) jobs.push(job);
    }
    await Promise.all(jobs.map((job) => job()));
  }

  /** Syncs the default branch from a terminal. */
  async syncByHand(name: Name): Promise<void> {
    const scene = this.at(name);
    const process = this.processFor(scene);
    const { cluster, history, sha, signal } = scene.contextOf(process);
    const command = recordedCommand({ command: "sync" });
    const spec = { cluster, requester: "bob", files: history.filesAt(sha), command, commandText: "sync" };
    const ports = requirePlan(portsOf(scene.world, process, {}), scene.world, process);
    await this.time.pass(operate(spec, ports, undefined, { signal, stop: signal }));
  }

  async #plan(scene: MergeScene) {
    const process = this.processFor(scene);
    const context = scene.contextOf(process);
    const decision = await followMerges(context);
    const later = clustersAfter(
      scene.cluster,
      this.scenes.map(({ cluster }) => cluster),
    );
    if (later.some(({ soakSeconds }) => soakSeconds)) await this.#report(scene.cluster.name, Number.POSITIVE_INFINITY);
    if (decision.kind !== "execute") return undefined;

    return async () => {
      const end = await scene.execute(decision.sync, process).catch((reason: unknown) => {
        if (reason instanceof UserError) return { state: "refused", reason, nodes: [] } as const;
        throw reason;
      });
      const releasesOthers = end.state === "succeeded" && later.length > 0;
      if ((await concludeSync(decision.sync, end, context)) || releasesOthers) await this.start();
    };
  }

  #report(name: string, soakMs: number) {
    const scene = this.at(name);
    return reportOnCluster(scene.contextOf(scene.process()), soakMs);
  }
}
