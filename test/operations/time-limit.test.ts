import { describe, expect, it } from "vitest";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { jobOf, operateOverJobs } from "../support/world/over-jobs.ts";
import { needsReboot, syncing } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

const patch = { kubernetes: "v1.34.2" };
const ends = (jobs: readonly { readonly progress: OperationProgress }[]) =>
  jobs.map(({ progress: { state, reason } }) => reason?.code ?? state);

function outcomeOf({ nodes, proxy, rebootModes }: World) {
  return [proxy.image, rebootModes.length, nodes.map(({ runs, config }) => [runs, Buffer.from(config).toString()])];
}

function cluster(workers: number) {
  const named = (role: "controlplane" | "worker", length: number) =>
    Array.from({ length }, (_, index) => ({ name: `${role}-${index + 1}`, role }));
  return { nodes: [...named("controlplane", 3), ...named("worker", workers)] };
}

/** Runs the callback once, when a step of this name starts. */
function onStep(name: string, action: () => void) {
  let isDone = false;
  return ({ steps, nodes }: OperationProgress) => {
    const hasStep = [...steps, ...nodes.flatMap((node) => node.steps)].some((step) => step.name === name);
    if (isDone || !hasStep) return;
    isDone = true;
    action();
  };
}

describe("operate() with a time limit", () => {
  it("ends each job in time with no node cordoned, and reboots each node once", async () => {
    const scene = await operateScene({ ...cluster(9), settings: "    operations: { stabilization: 20m }\n" });
    const { world } = scene;
    const between = () => expect(world.nodes.filter(({ cordon, phase }) => cordon || phase !== "running")).toEqual([]);

    const jobs = await operateOverJobs(scene, "reboot all", { minutes: 240, between });
    expect(ends(jobs)).toEqual(["time_limit", "time_limit", "time_limit", "succeeded"]);
    expect(Math.max(...jobs.map(({ tookMs }) => tookMs))).toBeLessThan(240 * 60_000);
    expect(world.rebootModes).toHaveLength(12);
  });

  it("leaves room for a node that uses up its timeouts", async () => {
    const settings = "    operations: { stabilization: 10m, drainTimeout: 2h }\n";
    const scene = await operateScene({ ...cluster(9), settings, faults: { "worker-9": "drain-stuck" } });
    const jobs = await operateOverJobs(scene, "reboot workers", { minutes: 190 });
    expect(jobs.at(-1)?.progress.reason?.code).toBe("waiting");
    expect(Math.max(...jobs.map(({ tookMs }) => tookMs))).toBeLessThan(190 * 60_000);
  });

  it("needs one job if the time is enough", async () => {
    const scene = await operateScene();
    expect((await scene.prepare("reboot all", { job: jobOf(scene.world, 360) })).runCount).toBeUndefined();
    expect(ends(await operateOverJobs(scene, "reboot all"))).toEqual(["succeeded"]);
  });

  it("is planned with the number of jobs that the typical times need", async () => {
    const scene = await operateScene(cluster(9));
    expect((await scene.prepare("reboot all", { job: jobOf(scene.world, 1) })).runCount).toBe(12);
  });

  it("pauses in time if the nodes take longer than the plan expects", async () => {
    const scene = await operateScene({ ...cluster(9), settings: "    operations: { stabilization: 20m }\n" });
    expect((await scene.prepare("reboot all", { job: jobOf(scene.world, 240) })).runCount).toBeUndefined();

    const jobs = await operateOverJobs(scene, "reboot all", { minutes: 240 });
    expect(jobs.length).toBeGreaterThan(1);
    expect(ends(jobs).at(-1)).toBe("succeeded");
    expect(Math.max(...jobs.map(({ tookMs }) => tookMs))).toBeLessThan(240 * 60_000);
  });

  it("pauses between batches, which go on growing in the next job", async () => {
    const settings = "    operations: { maxUnavailable: 4 }\n";
    const scene = await operateScene({ ...cluster(11), ...syncing({}, { talos: "v1.13.9" }), settings });
    const upgraded: number[] = [];
    const between = () => {
      expect(scene.world.nodes.filter(({ cordon }) => cordon)).toEqual([]);
      upgraded.push(scene.world.nodes.filter(({ runs }) => runs.version === "v1.13.9").length);
    };

    await operateOverJobs(scene, "upgrade all", { minutes: 1, between });
    expect([...new Set(upgraded)].filter(Boolean)).toEqual([1, 3, 7, 11, 12, 13]);
  });

  it.each([
    { line: "reboot all", desired: {} },
    { line: "upgrade all", desired: { talos: "v1.13.9" } },
    { line: "upgrade-k8s", desired: patch },
    { line: "sync", desired: { ...patch, talos: "v1.13.9", machine: needsReboot } },
  ])("finishes $line under a limit that is always too short", async ({ line, desired }) => {
    const scene = await operateScene(syncing({}, desired));
    let count = 0;
    const between = () => expect(++count).toBeLessThan(50);

    const jobs = await operateOverJobs(scene, line, { minutes: 1, between });
    expect(jobs.length).toBeGreaterThanOrEqual(4);
    expect(jobs.at(-1)?.progress.state).toBe("succeeded");

    const inOneJob = await operateScene(syncing({}, desired));
    await inOneJob.operate(line);
    expect(outcomeOf(scene.world)).toEqual(outcomeOf(inOneJob.world));
  });

  it("doesn't use up the job on pulling images ahead", async () => {
    const scene = await operateScene({ ...cluster(21), ...syncing({}, { talos: "v1.13.9" }) });
    scene.world.pullMs = 14 * 60_000;
    const startedAt = scene.world.time.now();

    const result = await scene.operate("upgrade all", { job: jobOf(scene.world, 40) });
    expect(result?.progress.reason?.code).toBe("time_limit");
    expect(scene.world.time.now() - startedAt).toBeLessThan(40 * 60_000);
  });

  it("starts no run after a failure", async () => {
    const scene = await operateScene({ ...cluster(2), faults: { "worker-2": "never-returns" } });
    expect(ends(await operateOverJobs(scene, "reboot all", { minutes: 1 }))).toEqual(["time_limit", "node_timeout"]);
  });

  it("starts no run after it was asked to stop", async () => {
    const stop = new AbortController();
    const options = { minutes: 1, stop: stop.signal, onOperation: onStep("drain", () => stop.abort()) };
    expect(ends(await operateOverJobs(await operateScene(), "reboot all", options))).toEqual(["cancelled"]);
  });

  it("refuses to go on with another config", async () => {
    const options = syncing({}, { machine: needsReboot });
    const between = () => void Object.assign(options, syncing({}, { machine: "  env:\n    MARK: other\n" }));
    const jobs = await operateOverJobs(await operateScene(options), "sync", { minutes: 1, between });
    expect(ends(jobs)).toEqual(["time_limit", "plan_changed"]);
  });

  it("keeps another job's operation waiting for the next run", async () => {
    const scene = await operateScene();
    await scene.operate("reboot all", { job: jobOf(scene.world, 1) });

    const other = await scene.operate("reboot workers", { job: jobOf(scene.world, 10) });
    expect(other?.progress).toMatchObject({ state: "refused", reason: { code: "lock_held" } });
    expect((await scene.continue())?.progress.state).toBe("succeeded");
  });

  it("pauses before the first node if the queue has used up its time", async () => {
    const scene = await operateScene();
    await scene.operate("reboot all", { job: jobOf(scene.world, 1) });

    const [first] = await operateOverJobs(scene, "reboot all", { minutes: 40 });
    expect(first?.progress.reason?.code).toBe("time_limit");
    expect(first?.progress.nodes.flatMap(({ steps }) => steps)).toEqual([]);
  });
});

describe("operate() waits for kube-proxy", () => {
  async function slowRollout(minutesPerPod: number) {
    const scene = await operateScene({ ...syncing({}, patch), ...cluster(3) });
    scene.world.proxy.podMs = minutesPerPod * 60_000;
    return scene;
  }

  it("as long as its rollout makes progress", async () => {
    const { world, operate } = await slowRollout(4);
    expect((await operate("upgrade-k8s"))?.progress.state).toBe("succeeded");
    expect(world.proxy.image).toContain("v1.34.2");
  });

  it("no longer when it is stuck", async () => {
    const { world, operate } = await slowRollout(4);
    world.proxy.stuckAt = 3;
    expect((await operate("upgrade-k8s"))?.progress.reason).toMatchObject({
      code: "node_timeout",
      message: expect.stringContaining("4 of 6 pods are updated after 300 seconds without progress"),
    });
  });

  it("no longer when its pods only come and go", async () => {
    const { world, operate } = await slowRollout(4);
    const status = world.proxy.status.bind(world.proxy);
    world.proxy.stuckAt = 1;
    world.proxy.status = () => ({ ...status(), numberAvailable: 3 + (Math.floor(world.time.now() / 60_000) % 3) });
    expect((await operate("upgrade-k8s"))?.progress.reason?.code).toBe("node_timeout");
  });

  it("over several jobs", async () => {
    const jobs = await operateOverJobs(await slowRollout(4), "upgrade-k8s", { minutes: 1 });
    const waiting = jobs.filter(({ progress }) => progress.steps.some(({ name }) => name === "manifests"));
    expect(waiting.length).toBeGreaterThan(3);
    expect(jobs.at(-1)?.progress.state).toBe("succeeded");
  });

  it("until it is asked to stop", async () => {
    const { operate } = await slowRollout(4);
    const stop = new AbortController();
    const options = { stop: stop.signal, onOperation: onStep("manifests", () => stop.abort()) };
    expect((await operate("upgrade-k8s", options))?.progress.state).toBe("cancelled");
  });
});
