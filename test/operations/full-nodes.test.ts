/** A kubelet at its `maxPods` rejects the test pod. The nodes change in the order m2, m3, m1. */

import { describe, expect, it } from "vitest";
import { changedIn, hasChange, lacking, outcomeOf, sysctl, upgrade } from "../support/world/lacking.ts";
import type { RunOptions } from "../support/world/operate-scene.ts";
import { pod, type WorldNode } from "../support/world/world.ts";

const untilDrained = (one: WorldNode) => one.cordon === undefined && !hasChange(one);
const untested = (name: string) => expect.stringMatching(`${name}.*maxPods`);

describe("nodes that are full until their drain", () => {
  it("get a good release, although each drain fills the verified nodes too", async () => {
    const { world, operate } = await lacking(upgrade);
    const lastCordon = () => world.log.findLast((line) => line.startsWith("cordon "));
    world.testPods.isFull = ({ node }) => ![undefined, `cordon ${node.name}`].includes(lastCordon());

    const result = await operate("sync");
    expect([outcomeOf(result), result?.progress.notes]).toEqual(["succeeded", undefined]);
  });

  it.each(["cluster-dns", "new-pods", "pod-network", "search-list"] as const)(
    "roll back a release without %s, although no reference node has room",
    async (skill) => {
      const { world, operate } = await lacking(upgrade, [skill]);
      world.testPods.isFull = untilDrained;
      expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
    },
  );

  it("roll it back in the run that follows a kill", async () => {
    const scene = await lacking(upgrade, ["cluster-dns"]);
    scene.world.testPods.isFull = untilDrained;
    const process = scene.world.process("killed");
    process.afterWrite = (what) => Object.assign(process, { dead: what === "reboot m2" });
    await scene.operate("sync", { process });
    await scene.world.time.elapse(120_000);

    expect(outcomeOf(await scene.continue())).toBe("canary_failed");
  });

  it("don't blame a release for an old fault", async () => {
    const { world, operate } = await lacking(upgrade, ["search-list"], ({ node }) => node.name === "m3");
    world.testPods.isFull = untilDrained;
    expect((await operate("sync"))?.progress).toMatchObject({
      state: "succeeded",
      notes: [expect.stringContaining("wildcard")],
    });
  });
});

describe("a node that stays full", () => {
  it("gets a config, and the report names it as not checked", async () => {
    const { world, operate } = await lacking(sysctl);
    world.testPods.maxPods = ({ node, pods }) => (node.name === "m3" ? pods.length : 110);
    expect((await operate("sync"))?.progress).toMatchObject({ state: "succeeded", notes: [untested("m3")] });
  });

  it("doesn't hide a late regression that another verified node can show", async () => {
    const { world, operate } = await lacking(sysctl);
    const isLate = () => world.testPods.requested.some(({ nodeName }) => nodeName === "m1");
    world.work.lacks = (_, skill) => skill === "cluster-dns" && isLate();
    world.testPods.isFull = ({ node }) => isLate() && node.name !== "m3";

    const result = await operate("sync");
    expect(result?.progress.reason).toMatchObject({ code: "waiting", message: expect.stringMatching(/^m3 /) });
  });

  it("doesn't hide it by coming back full after a short outage", async () => {
    const { world, operate } = await lacking(sysctl);
    const isLate = () => world.testPods.requested.some(({ nodeName }) => nodeName === "m1");
    world.work.lacks = (_, skill) => skill === "cluster-dns" && isLate();
    world.testPods.isFull = ({ node }) => isLate() && node.name !== "m3";
    let lateReads = 0;
    const probes: RunOptions["probes"] = ({ nodes }) => ({
      nodes: {
        ...nodes,
        async observe(node, options) {
          const isAway = node.name === "m2" && isLate() && lateReads++ < 2;
          return isAway
            ? { kind: "problem", problem: { kind: "unreachable", message: "timeout" } }
            : nodes.observe(node, options);
        },
      },
    });

    const result = await operate("sync", { probes });
    expect(result?.progress.reason).toMatchObject({ code: "waiting", message: expect.stringMatching(/^m3 /) });
  });
});

describe("a node that fills up after its change", () => {
  async function withBacklog(...args: Parameters<typeof lacking>) {
    const scene = await lacking(...args);
    const waiting = { node: undefined, phase: "Pending", ready: false, trouble: "no-node" } as const;
    scene.world.work.waitingPods = () =>
      Array.from({ length: 20 }, (_, index) => ({ ...pod("", `job${index}`, "Job"), ...waiting }));
    scene.world.testPods.maxPods = () => 20;
    scene.world.testPods.isFull = ({ cordon }) => cordon === undefined;
    return scene;
  }

  it("keeps a good release, and the report names it", async () => {
    const result = await (await withBacklog(upgrade)).operate("sync");
    expect(result?.progress).toMatchObject({ state: "succeeded", notes: ["m2", "m3", "m1"].map(untested) });
  });

  it.each(["cluster-dns", "search-list"] as const)("has to show %s before its uncordon", async (skill) => {
    const { world, operate } = await withBacklog(upgrade, [skill]);
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["canary_failed", []]);
  });

  it("doesn't pass a probe that has already failed", async () => {
    const { world, operate } = await lacking(upgrade, ["cluster-dns"]);
    world.testPods.isFull = () => world.testPods.requested.some(({ nodeName }) => nodeName !== "m2");
    expect([outcomeOf(await operate("sync")), changedIn(world)]).toEqual(["waiting", ["m2"]]);
  });
});

describe("a lower maxPods", () => {
  it.each([
    { name: "without a reboot", options: sysctl, before: 110, others: 110 },
    { name: "on a drained node", options: upgrade, before: 110, others: 110 },
    { name: "on a full node", options: sysctl, before: 3, others: 3 },
    { name: "beside smaller nodes", options: sysctl, before: 110, others: 2 },
  ])("fails $name if it is too low, and the reason names it", async ({ options, before, others }) => {
    const { world, operate } = await lacking(options);
    const oldLimit = ({ node }: WorldNode) => (node.name === "m2" ? before : others);
    world.testPods.maxPods = (one) => (hasChange(one) ? 2 : oldLimit(one));

    const result = await operate("sync");
    expect(result?.progress.reason).toMatchObject({
      code: "canary_failed",
      message: expect.stringContaining("maxPods is 2"),
    });
    expect(changedIn(world)).toEqual([]);
  });

  it("passes if it leaves room", async () => {
    const { world, operate } = await lacking(sysctl);
    world.testPods.maxPods = (one) => (hasChange(one) ? 20 : 110);
    expect(outcomeOf(await operate("sync"))).toBe("succeeded");
  });
});
