import { describe, expect, it } from "vitest";
import { codesOf } from "../support/observed-cluster.ts";
import { operateScene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";

const config = versionedConfig();
const withFlag = (text: string, part: string) => text.replace(`  ${part}:\n`, `  ${part}:\n    extraArgs: { v: x }\n`);
const scheduler = { config, desired: withFlag(config, "scheduler") };
const both = { config, desired: withFlag(scheduler.desired, "apiServer") };
const nodes = [{ name: "m1", role: "controlplane" }] as const;
const minute = 60_000;

async function slowly(options: SceneOptions, apiMinutes: number, schedulerMinutes: number) {
  const scene = await operateScene({ ...options, nodes });
  scene.world.at("m1").startMs = { "kube-apiserver": apiMinutes * minute, "kube-scheduler": schedulerMinutes * minute };
  return scene;
}

describe("a slow restart of the only API server", () => {
  it.each(["sync", "apply m1", "apply m1 --mode no-reboot"])("isn't reverted by %s while it advances", async (line) => {
    const scene = await slowly(both, 4, 8);
    expect((await scene.operate(line))?.progress.state).toBe("succeeded");

    await scene.world.time.elapse(30 * minute);
    expect(String(scene.world.at("m1").config).match(/extraArgs/g)).toHaveLength(2);
  });

  it.each([
    { settings: "", state: "failed" },
    { settings: "    operations: { restartTimeout: 10m }\n", state: "succeeded" },
  ])("has $state after 8 minutes without progress, with $settings", async ({ settings, state }) => {
    const scene = await slowly({ ...both, settings }, 8, 8);
    expect((await scene.operate("sync"))?.progress.state).toBe(state);
  });

  it("gets restartTimeout in a Kubernetes upgrade", async () => {
    const scene = await slowly({ config, settings: "    operations: { restartTimeout: 10m }\n" }, 8, 1);
    expect((await scene.operate("upgrade-k8s v1.34.2 --accept-downtime"))?.progress.state).toBe("succeeded");
  });
});

it("a reboot may take longer than rebootTimeout while it advances", async () => {
  const scene = await operateScene({ config, settings: "    operations: { rebootTimeout: 2m }\n" });
  const one = scene.world.at("w1");
  one.bootMs = 1.5 * minute;
  const process = scene.world.process("laptop");
  process.afterWrite = (what) => {
    if (what !== "reboot w1") return;
    scene.world.defects = () => [{ part: "node" }];
    scene.world.time.after(3 * minute, () => one.broken.follow([]));
  };

  expect((await scene.operate("reboot w1", { process }))?.progress.state).toBe("succeeded");
});

describe("the plan says that the only API server restarts", () => {
  const kubernetes = syncing({}, { kubernetes: "v1.34.2" });

  it.each<[string, string, SceneOptions, boolean]>([
    ["sync", "a scheduler flag", { ...scheduler, nodes }, true],
    ["apply m1", "a scheduler flag", { ...scheduler, nodes }, true],
    ["sync --accept-downtime", "a new Kubernetes", { ...kubernetes, nodes }, true],
    ["upgrade-k8s --accept-downtime", "a new Kubernetes", { ...kubernetes, nodes }, true],
    ["apply m1 --mode staged", "a scheduler flag", { ...scheduler, nodes }, false],
    ["sync", "a sysctl", { ...syncing({}, { machine: needsNoReboot }), nodes }, false],
    ["sync", "three API servers", scheduler, false],
  ])("%s with %s", async (line, _, options, warns) => {
    const codes = codesOf((await (await operateScene(options)).prepare(line)).findings);
    expect(codes.filter((code) => code.endsWith("api_restart"))).toEqual(warns ? ["info kubernetes_api_restart"] : []);
    expect(codes.filter((code) => code.startsWith("error"))).toEqual([]);
  });
});
