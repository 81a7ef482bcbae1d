/** Operations wait for miroir. The volume has replicas on m2 and m3, which are the first two nodes to change. */

import { describe, expect, it } from "vitest";
import { inspect } from "../../support/world/inspect.ts";
import { outcomeOf } from "../../support/world/lacking.ts";
import { Miroir, type MiroirLayout, sharedSecret } from "../../support/world/miroir.ts";
import { cannotListFolders, consent, minute, offerIn, startCluster, storageFindings } from "./cluster-with-storage.ts";

async function clusterWithMiroir(layout: MiroirLayout = { tieBreaker: "m1" }) {
  const scene = await startCluster({ violations: ["went-undrained"] });
  return { ...scene, miroir: new Miroir(scene.world, layout) };
}

describe("`reboot all` with miroir", () => {
  it.each<[string, Partial<Miroir>]>([
    ["each resync", { resyncMs: 15 * minute }],
    ["each resync of an older release, whose agents are ready at once", { resyncMs: 15 * minute, settleMs: 0 }],
    ["each agent that stays unready during its resync", { resyncMs: 100_000 }],
    ["each agent's first report, although the old one says UpToDate", { startMs: 4 * minute }],
  ])("waits for %s", async (_, timing) => {
    const { world, miroir, operate } = await clusterWithMiroir();
    Object.assign(miroir, timing);

    expect(outcomeOf(await operate("reboot all"))).toBe("succeeded");
    expect([world.reboots.length, world.losses]).toEqual([3, []]);
  });

  it("takes no longer than without it, if the replicas recover at once", async () => {
    const [plain, replicated] = [await startCluster(), await clusterWithMiroir()];
    Object.assign(replicated.miroir, { startMs: 0, resyncMs: 0 });

    for (const scene of [plain, replicated]) expect(outcomeOf(await scene.operate("reboot all"))).toBe("succeeded");
    expect(replicated.world.time.now()).toBeLessThanOrEqual(plain.world.time.now());
  });
});

describe("an operation with miroir", () => {
  it.each(["m1", "m2"])("pauses at once for %s if a disk has failed, and its offer gets through", async (node) => {
    const scene = await clusterWithMiroir();
    const { world, miroir, operate } = scene;
    miroir.failedDisks.add("m3");
    const startMs = world.time.now();

    const paused = await operate(`reboot ${node}`);
    expect([outcomeOf(paused), world.reboots]).toEqual(["waiting", []]);
    expect(world.time.now() - startMs).toBeLessThan(minute);
    expect(paused?.progress.reason?.message).toContain("pvc-photos has 1 of 2 healthy replicas, on m2, and needs its");
    expect(JSON.stringify([paused?.progress, await inspect(scene)])).not.toContain(sharedSecret);

    expect(outcomeOf(await operate(await offerIn(scene, paused)))).toBe("succeeded");
  });

  it("reboots the node of a stopped agent, and its peer only with consent", async () => {
    const { world, miroir, operate } = await clusterWithMiroir({});
    miroir.stoppedAgents.add("m3");

    expect(outcomeOf(await operate("reboot m3"))).toBe("succeeded");
    expect(outcomeOf(await operate("reboot m2"))).toBe("waiting");
    expect(outcomeOf(await operate(`reboot m2 ${consent}`))).toBe("succeeded");
    expect(world.reboots).toEqual(["m3", "m2"]);
  });

  it("reboots the node of an only replica, but doesn't wipe it", async () => {
    const { operate } = await clusterWithMiroir({ dataNodes: ["m2"] });
    expect(outcomeOf(await operate("reboot m2"))).toBe("succeeded");
    expect(outcomeOf(await operate("reset m2"))).toBe("waiting");
  });

  it.each([
    ["that runs an agent", "m2", undefined, true],
    ["without an agent", "m1", undefined, false],
    ["that can't be searched", "m1", cannotListFolders, true],
  ])("judges a node %s while Kubernetes is down", async (_, node, probes, isHeld) => {
    const { world, prepare } = await clusterWithMiroir({});
    world.unreachable.add("kubernetes");

    const plan = await prepare(`reboot ${node} --without-lock --no-drain`, { probes });
    expect(storageFindings(plan).some(({ message }) => message.includes("miroir"))).toBe(isHeld);
  });
});
