/** A rebooted node waits for time sync. That only counts against its change if a time server answers. */

import { describe, expect, it } from "vitest";
import { changedIn, hasRebooted, lacking, nodesNamed, outcomeOf, upgrade, writesIn } from "../support/world/lacking.ts";
import { mergeScene } from "../support/world/merge-scene.ts";
import { needsReboot, syncing } from "../support/world/sync-configs.ts";
import type { World } from "../support/world/world.ts";

const config = syncing({}, { machine: needsReboot });
const single = nodesNamed("m1");

/** No node gets the time from the first reboot on, until the returned function is called. */
function startOutage(world: World): () => void {
  const hasBegun = () => world.nodes.some((one) => hasRebooted(one, world));
  world.work.lacks = (_, skill) => skill === "time" && hasBegun();
  world.work.waitsForTime = (one) => hasRebooted(one, world) && world.work.lacks(one, "time");
  return () => {
    world.work.lacks = () => false;
  };
}

describe("an outage of the time servers during a reboot", () => {
  it.each([
    { name: "an upgrade", options: upgrade },
    { name: "a config", options: config },
    { name: "an upgrade of a single node", options: { ...upgrade, nodes: single } },
    { name: "a config of a single node", options: { ...config, nodes: single } },
  ])("pauses $name, until `continue` finds the time", async ({ options }) => {
    const scene = await lacking(options);
    const { world } = scene;
    const endOutage = startOutage(world);

    for (const result of [await scene.operate("sync"), await scene.continue()]) {
      expect(result?.progress).toMatchObject({
        state: "paused",
        reason: {
          message: expect.stringMatching(/time sync.* cordoned/),
          hint: expect.stringContaining("time servers"),
        },
      });
    }
    expect(writesIn(world, /^(reboot|rollback|uncordon)/)).toHaveLength(1);

    endOutage();
    expect(outcomeOf(await scene.continue())).toBe("succeeded");
    expect(writesIn(world, /^(reboot|rollback)/)).toHaveLength(world.nodes.length);
  });

  it("doesn't keep automatic sync from finishing the upgrade", async () => {
    const scene = await mergeScene({ nodes: nodesNamed("m1", "m2", "m3") });
    const { world } = scene;
    const endOutage = startOutage(world);
    scene.merge(await scene.open({ talos: "v1.13.9" }));
    const upgraded = () => world.nodes.filter(({ runs }) => runs.version === "v1.13.9");
    await scene.run();
    await scene.run();
    expect(upgraded()).toHaveLength(1);

    endOutage();
    await scene.run();
    expect([upgraded().length, writesIn(world, /^rollback/)]).toEqual([3, []]);
  });

  it("doesn't count against the release if it ends at the timeout", async () => {
    const { world, operate } = await lacking(upgrade);
    let syncedAt = Number.POSITIVE_INFINITY;
    world.work.waitsForTime = (one) => hasRebooted(one, world) && world.time.now() < syncedAt;
    world.work.lacks = (one, skill) => {
      if (skill === "time" && hasRebooted(one, world)) syncedAt = Math.min(syncedAt, world.time.now() + 5000);
      return false;
    };

    expect([(await operate("sync"))?.progress.state, writesIn(world, /^rollback/)]).toEqual(["paused", []]);
  });

  it("leaves `rollback` as a way out", async () => {
    const { world, operate } = await lacking(upgrade);
    startOutage(world);
    await operate("sync");

    world.work.waitsForTime = ({ runs }) => runs.version === "v1.13.9";
    await operate("rollback m2");
    expect(changedIn(world)).toEqual([]);
  });
});

describe("a node that gets no time because of its change", () => {
  it("is rolled back if the other nodes get the time", async () => {
    const { world, operate } = await lacking(upgrade, ["time"]);
    world.work.waitsForTime = (one) => world.work.lacks(one, "time");
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
  });

  it.each([
    { documents: "---\napiVersion: v1alpha1\nkind: ResolverConfig\nnameservers: [{ address: 192.0.2.53 }]\n" },
    { machine: `${needsReboot}  network: { nameservers: [192.0.2.53] }\n` },
  ])("is rolled back if it is the only node, and its config names a wrong nameserver: %#", async (change) => {
    const { world, operate } = await lacking({ ...syncing({}, { machine: needsReboot, ...change }), nodes: single });
    const hasTypo = (one: World["nodes"][number]) => String(one.config).includes("192.0.2.53");
    world.work.lacks = (one, skill) => hasTypo(one) && (skill === "names" || skill === "time");
    world.work.waitsForTime = (one) => hasTypo(one) && hasRebooted(one, world);

    expect([outcomeOf(await operate("sync")), world.nodes.filter(hasTypo)]).toEqual(["canary_failed", []]);
  });

  it.each([single, nodesNamed("m1", "m2", "m3")].map((nodes) => ({ nodes })))(
    "is rolled back if its config names a wrong server, among $nodes.length nodes",
    async ({ nodes }) => {
      const typo = syncing({}, { machine: `${needsReboot}  time: { servers: [no-such.example.com] }\n` });
      const { world, operate } = await lacking({ ...typo, nodes });
      const hasTypo = (one: World["nodes"][number]) => String(one.config).includes("no-such");
      world.work.timeOf = (one) => ({ timeServers: [hasTypo(one) ? "no-such.example.com" : "time.cloudflare.com"] });
      world.work.waitsForTime = (one) => hasTypo(one) && hasRebooted(one, world);

      expect([outcomeOf(await operate("sync")), world.nodes.filter(hasTypo)]).toEqual(["canary_failed", []]);
    },
  );
});
