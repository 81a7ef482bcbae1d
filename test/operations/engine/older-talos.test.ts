import { describe, expect, test } from "vitest";
import { errorsOf } from "../../../src/health/gate.ts";
import type { OperationPlan } from "../../../src/operations/operate.ts";
import { clusterToRecover, installConfig } from "../../support/world/cluster-to-recover.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../../support/world/sync-configs.ts";

const refusedIn = ({ findings }: OperationPlan) =>
  errorsOf(findings).flatMap(({ code, node }) => (code === "talos_unsupported" ? node : []));

const old = { talos: "v1.7.6", kubernetes: "v1.30.3" };
const oldest = { talos: "v1.9.6", kubernetes: "v1.30.3" };

describe("a node before Talos 1.9", () => {
  test.each([
    "sync",
    "sync --allow boot,downgrade,no-effect,unhealthy-nodes",
    "apply w1",
    "upgrade w1",
    "upgrade w1 --version v1.8.4",
    "upgrade-k8s v1.30.4",
    "reboot w1",
    "rollback w1",
    "shutdown w1",
    "reset w1 --confirm w1",
    "reset-cluster --confirm main",
  ])("isn't changed by %s", async (line) => {
    const scene = await operateScene(syncing(old, { talos: "v1.7.7", machine: needsNoReboot }));

    expect(refusedIn(await scene.prepare(line))).toContain("w1");
    expect((await scene.operate(line))?.progress.state).toBe("refused");
  });

  test.each(["v1.8.4", ""])("doesn't block the other nodes if it reports the version '%s'", async (version) => {
    const { world, prepare } = await operateScene(syncing(oldest, {}));
    Object.assign(world.at("w1"), { runs: { ...world.at("w1").runs, version } });

    expect(refusedIn(await prepare("reboot all"))).toEqual(["w1"]);
    expect(errorsOf((await prepare("reboot m1")).findings)).toEqual([]);
  });

  test("isn't defragmented", async () => {
    const { prepare } = await operateScene(syncing(old, {}));
    expect(refusedIn(await prepare("etcd defrag"))).toContain("m1");
  });

  test("isn't changed by an operation that is resumed", async () => {
    const { world, operate, continue: resume } = await operateScene(syncing(oldest, {}));
    await operate("reboot all", { process: world.process("killed", { at: 3, after: true }) });
    for (const node of world.nodes) Object.assign(node, { runs: { ...node.runs, version: "v1.8.4" } });
    const bootTimes = world.nodes.map(({ bootTime }) => bootTime);

    expect(JSON.stringify((await resume())?.progress)).toContain("only manages Talos 1.9");
    expect(world.nodes.map(({ bootTime }) => bootTime)).toEqual(bootTimes);
  });

  test("can still provide a snapshot", async () => {
    const { prepare } = await operateScene(syncing(old, {}));
    expect(refusedIn(await prepare("etcd snapshot"))).toEqual([]);
  });
});

describe("a version before Talos 1.9", () => {
  test.each(["sync w1", "upgrade w1", "upgrade w1 --version v1.8.4"])("isn't installed by %s", async (line) => {
    const { prepare } = await operateScene(syncing(oldest, { talos: "v1.8.4" }));
    expect(refusedIn(await prepare(`${line} --allow downgrade`))).toEqual(["w1"]);
  });

  test("isn't booted by a rollback, even if the other boot entry is unknown", async () => {
    const { prepare } = await operateScene(syncing(oldest, {}));
    expect(errorsOf((await prepare("rollback w1")).findings)).toMatchObject([{ code: "rollback_unsafe" }]);
  });

  test("isn't installed on a new machine", async () => {
    const desired = `${installConfig}    image: ghcr.io/siderolabs/installer:v1.8.4\n`;
    const { prepare } = await clusterToRecover({ lost: ["m2"], desired });
    expect(refusedIn(await prepare("replace m2"))).toEqual(["m2"]);
  });
});
