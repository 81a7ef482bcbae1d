import { describe, expect, it } from "vitest";
import { operateScene } from "../../support/world/operate-scene.ts";

describe("operate() during a drain", () => {
  it.each([true, false])("evicts nothing after a takeover of the lock (heartbeat noticed: %s)", async (noticed) => {
    const { world, operate } = await operateScene({ faults: { w1: "drain-stuck" } });
    world.time.after(20_000, () => {
      if (noticed) world.lease?.lost.abort();
      world.lease = { process: world.process("other"), lost: new AbortController(), abort: new AbortController() };
      world.log.length = 0;
    });
    expect((await operate("reboot w1"))?.progress.reason?.code).toBe("lock_held");
    expect(world.log.filter((line) => line.startsWith("evict"))).toEqual([]);
  });

  it("acquires an expired lock again, once for all pods", async () => {
    const { world, operate } = await operateScene({ faults: { w1: "drain-stuck" } });
    const node = world.at("w1");
    node.pods = node.pods.flatMap((pod) => [pod, { ...pod, name: `${pod.name}-2`, uid: `${pod.uid}-2` }]);
    world.time.after(20_000, () => {
      world.lease?.lost.abort();
      world.lease = undefined;
      node.fault = undefined;
    });
    expect((await operate("reboot w1"))?.progress.state).toBe("succeeded");
    expect(world.log.filter((line) => line === "acquire")).toHaveLength(2);
  });
});

describe("operate() reset --no-graceful", () => {
  it("keeps the etcd member when another one fails right before the removal", async () => {
    const { world, operate } = await operateScene();
    const result = await operate("reset m2 --confirm m2 --no-graceful --partitions EPHEMERAL", {
      onOperation: ({ nodes }) => {
        if (nodes.some(({ steps }) => steps.some(({ name }) => name === "leave-etcd"))) world.at("m3").phase = "off";
      },
    });
    expect(result?.progress.reason?.code).toBe("gate_refused");
    expect([...world.members.values()]).toEqual(["m1", "m2", "m3"]);
    expect(world.log).not.toContain("reset m2");
  });
});
