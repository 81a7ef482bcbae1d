import { describe, expect, it } from "vitest";
import { UserError } from "../../../src/shared/errors.ts";
import { saveConfig } from "../../support/world/open-ports.ts";
import { operateScene, type Scene } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../../support/world/sync-configs.ts";
import { type Process, threeAndOne, type World, type WorldNode } from "../../support/world/world.ts";

const talos = syncing({}, { talos: "v1.13.9" });
const kubernetes = syncing({}, { kubernetes: "v1.34.2" });
const runsNewTalos = ({ runs }: WorldNode) => runs.version === "v1.13.9";
const rollbacksIn = ({ log }: World) => log.filter((write) => write.startsWith("rollback"));

/** Runs `act` after the write has taken effect for the nth time. */
function atWrite({ world }: Scene, write: string, act: (process: Process) => void, nth = 1) {
  const process = Object.assign(world.process(`runner ${write}`), { shortestSleepMs: 5000 });
  let count = 0;
  process.afterWrite = (what) => what === write && ++count === nth && act(process);
  return { process };
}

const kill = (process: Process) => Object.assign(process, { dead: true });

function breakKubelet(world: World, name: string, isBad = runsNewTalos): void {
  world.defects = (one) => (one.node.name === name && isBad(one) ? [{ part: "kubelet" }] : []);
  world.follow(world.at(name));
}

function cutOff(world: World, seconds: number): void {
  for (const api of ["kubernetes", ...world.nodes.map(({ node }) => node.name)]) world.cutOff(api, seconds * 1000);
}

describe("continueOperation() with a node that an earlier run has upgraded", () => {
  it.each([
    { runnerOn: "m2", rollbacks: ["rollback w1"] },
    { runnerOn: "w1", rollbacks: [] },
  ])("sends $rollbacks if w1 fails, and the runner is on $runnerOn", async ({ runnerOn, rollbacks }) => {
    const scene = await operateScene(talos);
    await scene.operate("sync", atWrite(scene, "uncordon m3", kill));
    breakKubelet(scene.world, "w1");

    const result = await scene.continue({ runner: { inCluster: true, node: runnerOn } });
    expect([result?.progress.state, rollbacksIn(scene.world)]).toEqual(["failed", rollbacks]);
  });

  it("doesn't roll back nodes that a person may have rebooted between the runs", async () => {
    const scene = await operateScene(talos);
    const { world } = scene;
    await scene.operate("sync", atWrite(scene, "uncordon m3", kill));
    for (const name of ["w1", "m2"]) {
      world.goDown(world.at(name), "down");
      world.boot(world.at(name));
      await world.time.elapse(3_600_000);
    }

    await scene.continue();
    expect(rollbacksIn(world)).toEqual([]);
  });

  it("doesn't blame the other nodes if the new Talos fails on one machine", async () => {
    const scene = await operateScene(talos);
    breakKubelet(scene.world, "m2");
    await scene.operate("sync", atWrite(scene, "reboot m2", kill));

    const result = await scene.continue();
    expect(result?.progress.nodes.map(({ state }) => state)).not.toContain("keeps-bad-change");
  });
});

describe("a Kubernetes upgrade whose API server a person puts back", () => {
  it.each([
    [0, "plan_changed"],
    [30, "plan_changed"],
    [1000, "waiting"],
  ])("stops after a lost connection, if the node returns %i seconds later", async (seconds, code) => {
    const scene = await operateScene(kubernetes);
    const { world } = scene;
    const putBack = () => {
      world.time.after(1000, () => {
        for (const api of ["kubernetes", "m1", "m3", "w1"]) world.cutOff(api, 600_000);
        world.cutOff("m2", (600 + seconds) * 1000);
      });
      world.time.after(100_000, () => saveConfig(world, world.at("m2"), Buffer.from(kubernetes.config)));
    };

    const result = await scene.operate("sync", atWrite(scene, "apply-no-reboot m2", putBack));
    expect([result?.progress.reason?.code, String(world.at("m2").config)]).toEqual([code, kubernetes.config]);
  });

  it.each([1, 2])("lets no other component overtake it after a kill in component %i", async (nth) => {
    const scene = await operateScene(kubernetes);
    const { world } = scene;
    await scene.operate("upgrade-k8s", atWrite(scene, "apply-no-reboot m3", kill, nth));
    await world.time.elapse(60_000);
    saveConfig(world, world.at("m2"), Buffer.from(kubernetes.config));
    await world.time.elapse(60_000);

    expect((await scene.continue())?.progress.reason?.code).toBe("plan_changed");
    expect(String(world.at("m1").config)).toContain("kube-controller-manager:v1.34.1");
  });
});

describe("operate() when a bad change meets a lost connection", () => {
  const sysctl = syncing({}, { machine: needsNoReboot });
  const hasSysctl = ({ config }: WorldNode) => String(config).includes("max_map_count");

  it("doesn't repeat a revert over a repair by hand", async () => {
    const scene = await operateScene(sysctl);
    const { world } = scene;
    const repaired = `${sysctl.config}# repaired\n`;
    breakKubelet(world, "w1", hasSysctl);
    const loseAnswer = () => {
      cutOff(world, 280);
      saveConfig(world, world.at("w1"), Buffer.from(repaired));
      throw new UserError("The answer was lost", { code: "unreachable" });
    };

    await scene.operate("apply w1 --mode no-reboot", atWrite(scene, "apply-no-reboot w1", loseAnswer, 2));
    expect(String(world.at("w1").config)).toBe(repaired);
  });

  it("takes the config off an earlier node that is silent for a moment", async () => {
    const scene = await operateScene(sysctl);
    const { world } = scene;
    breakKubelet(world, "m2", hasSysctl);

    await scene.operate(
      "sync",
      atWrite(scene, "apply-no-reboot m2", () => world.cutOff("w1", 100_000)),
    );
    expect(world.nodes.filter(hasSysctl)).toEqual([]);
  });

  it("reverts a worker beside a single control plane node, if the outage covers the end of the wait", async () => {
    const scene = await operateScene({ ...talos, nodes: [threeAndOne[0], threeAndOne[3]] });
    const { world } = scene;
    breakKubelet(world, "w1");

    await scene.operate(
      "sync w1",
      atWrite(scene, "reboot w1", () => world.time.after(850_000, () => cutOff(world, 200))),
    );
    expect(rollbacksIn(world)).toEqual(["rollback w1"]);
  });
});
