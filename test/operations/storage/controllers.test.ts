/** Rollouts with storage that only its controller can report on, and whose controller a drain moves. */

import { describe, expect, it } from "vitest";
import { nodesNamed, outcomeOf, writesIn } from "../../support/world/lacking.ts";
import { Linstor } from "../../support/world/linstor.ts";
import { Mayastor } from "../../support/world/mayastor.ts";
import type { World } from "../../support/world/world.ts";
import { consent, cordonedIn, minute, startCluster, storageFindings } from "./cluster-with-storage.ts";

const systems = [
  {
    name: "LINSTOR",
    install: (world: World, controllerNode?: string) => new Linstor(world, controllerNode),
    installSingle: (world: World) => Object.assign(new Linstor(world), { disks: ["m1"], diskless: [] }),
    installLastCopy: (world: World) => new Linstor(world, "m2").diskStates.set("m3", "Diskless"),
  },
  {
    name: "Mayastor",
    install: (world: World, controllerNode?: string) => {
      const mayastor = new Mayastor(world, controllerNode);
      mayastor.addEtcd(["m1", "m2", "m3"]);
      return mayastor;
    },
    installSingle: (world: World) => Object.assign(new Mayastor(world), { wanted: 1, replicas: ["m1"], target: "m1" }),
    installLastCopy: (world: World) => new Mayastor(world, "m2").full.add("m3"),
  },
];

describe.each(systems)("operate() with $name", ({ name, install, installSingle, installLastCopy }) => {
  it.each(["m1", "m2"])(
    "waits for each recovery, and drains each node once, with the controller on %s",
    async (node) => {
      const { world, operate } = await startCluster();
      const storage = install(world, node);
      const startMs = world.time.now();

      expect(outcomeOf(await operate("reboot all"))).toBe("succeeded");
      expect([world.reboots.length, writesIn(world, /^cordon /).length, [...storage.losses]]).toEqual([3, 3, []]);
      expect(world.time.now() - startMs).toBeGreaterThan(10 * minute);
    },
  );

  it("doesn't slow down a healthy node", async () => {
    const [plain, withStorage] = [await startCluster(), await startCluster()];
    install(withStorage.world);

    const tookMs = async ({ world, operate }: typeof plain) => {
      const startMs = world.time.now();
      expect(outcomeOf(await operate("reboot m2 --no-drain"))).toBe("succeeded");
      return world.at("m2").bootTime * 1000 - startMs;
    };
    expect(await tookMs(withStorage)).toBe(await tookMs(plain));
  });

  it("pauses for a last copy, and proceeds with the consent although the controller moves", async () => {
    const { world, operate } = await startCluster();
    installLastCopy(world);

    expect([outcomeOf(await operate("reboot m2")), world.reboots, cordonedIn(world)]).toEqual(["waiting", [], []]);
    await operate(`reboot m2 ${consent}`);
    expect([world.reboots, writesIn(world, /^cordon /).length]).toEqual([["m2"], 1]);
  });

  it("keeps the node up if the controller never returns", async () => {
    const { world, operate } = await startCluster();
    install(world, "m2");
    world.testPods.maxPods = () => 0;

    expect([outcomeOf(await operate("reboot m2")), world.reboots, cordonedIn(world)]).toEqual(["waiting", [], []]);
  });

  it("reboots the only node, whose controller has nowhere to go", async () => {
    const { world, operate } = await startCluster({ nodes: nodesNamed("m1") });
    installSingle(world);

    expect(outcomeOf(await operate("reboot m1 --accept-downtime"))).toBe("succeeded");
    expect(writesIn(world, /^cordon /).length).toBe(1);
  });

  it("requires the consent to wipe a single copy", async () => {
    const { world, prepare } = await startCluster();
    installSingle(world);

    const findings = storageFindings(await prepare("reset m1"));
    expect(findings).toMatchObject([{ code: "storage_needs_node", message: expect.stringContaining(name) }]);
  });

  it("recognizes its pods in a node's folders while Kubernetes is down", async () => {
    const { world, prepare } = await startCluster();
    install(world);
    world.unreachable.add("kubernetes");

    const findings = storageFindings(await prepare("reboot m2 --no-drain --without-lock"));
    expect(findings).toMatchObject([{ code: "storage_unreadable", message: expect.stringContaining(name) }]);
  });
});
