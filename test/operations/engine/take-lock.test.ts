import { describe, expect, it } from "vitest";
import { nextImage, operateScene } from "../../support/world/operate-scene.ts";

/** Another process holds the lock. */
async function startLocked() {
  const scene = await operateScene();
  const other = scene.world.process("other");
  scene.world.lease = { process: other, lost: new AbortController(), abort: new AbortController() };
  return { ...scene, other };
}

describe("operate() while another operation holds the lock", () => {
  it("queues, so that control plane nodes go down one at a time", async () => {
    const { world, operate } = await operateScene();
    const results = await Promise.all(
      ["m1", "m2", "m3"].map((node) => operate(`reboot ${node}`, { process: world.process(`for-${node}`) })),
    );
    expect(results.map((result) => result?.progress.state)).toEqual(["succeeded", "succeeded", "succeeded"]);
  });

  it("plans after the wait", async () => {
    const { world, operate } = await operateScene();
    const results = await Promise.all(
      ["ann", "bob"].map((name) => operate(`upgrade w1 --image ${nextImage}`, { process: world.process(name) })),
    );
    expect(results.map((result) => result?.prepared.nodes[0]?.unchanged)).toEqual([false, true]);
  });

  it("releases the lock if it can't plan", async () => {
    const { world, operate } = await operateScene();
    await expect(operate("reboot nobody")).rejects.toMatchObject({ code: "node_unknown" });
    expect(world.lease).toBeUndefined();
  });

  it("starts when the lock expires", async () => {
    const { world, other, operate } = await startLocked();
    world.time.after(600_000, () => Object.assign(other, { dead: true }));
    expect((await operate("reboot w1"))?.progress.state).toBe("succeeded");
  });

  it("can be cancelled", async () => {
    const { world, operate } = await startLocked();
    const stop = new AbortController();
    world.time.after(60_000, () => stop.abort());
    await expect(operate("reboot w1", { stop: stop.signal })).rejects.toMatchObject({ code: "cancelled" });
  });

  it("leaves the lock to a holder that couldn't renew it during an API outage, even with --without-lock", async () => {
    const { world, other, operate } = await startLocked();
    const setApi = (value: boolean) => Object.defineProperty(world, "hasApi", { value, configurable: true });
    world.time.after(10_000, () => setApi(false));
    world.time.after(70_000, () => Object.assign(other, { dead: true }));
    world.time.after(200_000, () => setApi(true));
    world.time.after(260_000, () => Object.assign(other, { dead: false }));
    expect((await operate("reboot w1 --without-lock"))?.progress.reason?.code).toBe("lock_held");
    expect(world.log).not.toContain("reboot w1");
  });
});
