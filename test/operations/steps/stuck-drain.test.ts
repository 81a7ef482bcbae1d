/** What an operation reports when a drain is stuck. */

import { describe, expect, it } from "vitest";
import { UserError } from "../../../src/shared/errors.ts";
import { inspect } from "../../support/world/inspect.ts";
import { nodesNamed, outcomeOf } from "../../support/world/lacking.ts";
import { noticeOf } from "../../support/world/notice-of.ts";
import { operateScene, type SceneOptions } from "../../support/world/operate-scene.ts";
import { needsReboot, syncing } from "../../support/world/sync-configs.ts";
import { pod } from "../../support/world/world.ts";

const minute = 60_000;
const volumeOf = (handle: string) => `kubernetes.io/csi/rbd.csi.ceph.com^0001-0009-${handle}`;
const persistentVolume = (name: string, handle: string) => ({
  spec: {
    csi: { driver: "rbd.csi.ceph.com", volumeHandle: `0001-0009-${handle}` },
    claimRef: { namespace: "default", name },
  },
});

/** An app is bound to m1. Its volume `photos` can't be unmounted, but its volume `cache` can. */
async function withStuckVolume(options: SceneOptions = {}) {
  const scene = await operateScene(options);
  const { world } = scene;
  const node = world.at("m1");
  node.pods = [{ ...pod("m1", "gallery"), claims: ["default/cache", "default/photos"] }];
  node.volumes = { attached: [], inUse: [volumeOf("a"), volumeOf("b")] };
  world.time.after(minute, () => Object.assign(node, { volumes: { attached: [], inUse: [volumeOf("b")] } }));
  world.apps.isPinned = () => true;
  world.resources = ({ kind }) =>
    kind === "PersistentVolume" ? [persistentVolume("cache", "a"), persistentVolume("photos", "b")] : [];
  return scene;
}

describe("a drain that is stuck on a volume", () => {
  it("names the volume's claim, and says that `continue` can pause again", async () => {
    const { operate } = await withStuckVolume();
    expect((await operate("reboot m1"))?.progress.reason).toMatchObject({
      message: "Cannot drain m1: after 600 s, volumes are still mounted (claim default/photos)",
      hint: expect.stringContaining("the drain pauses again"),
    });
  });

  it("names all candidates if the PersistentVolumes can't be listed", async () => {
    const { world, operate } = await withStuckVolume();
    world.resources = () => {
      throw new UserError("Kubernetes returned an error", { code: "kubernetes_failed" });
    };
    const result = await operate("reboot m1");
    expect(result?.progress.reason?.message).toContain("(at least one of the claims default/cache, default/photos)");
  });

  it.each([3_000, 4 * minute])("doesn't count an app that starts %i ms after the uncordon", async (startMs) => {
    const scene = await withStuckVolume();
    scene.world.apps.startMs = startMs;
    const result = await scene.operate("reboot m1");

    expect(outcomeOf(result)).toBe("waiting");
    expect(result?.progress.steps.filter(({ state }) => state === "failed")).toEqual([]);
    expect((await noticeOf(scene, result))?.text).toContain("this isn't urgent");
    expect(await inspect(scene, "status")).toMatchObject({ healthy: true });
  });

  it("names an app that doesn't start after the uncordon", async () => {
    const scene = await withStuckVolume();
    scene.world.apps.startMs = 60 * minute;
    const result = await scene.operate("reboot m1");

    expect(result?.progress.reason?.message).toMatch(/still mounted.*default\/gallery: the pod doesn't start on m1/);
    expect((await noticeOf(scene, result))?.text).toContain(
      "default/gallery didn't recover after a drain. This is urgent.",
    );
    expect(await inspect(scene, "status")).toMatchObject({ healthy: false, findings: [{ code: "apps_missing" }] });
  });

  it("neither waits for the app nor counts it if the run is cancelled", async () => {
    const scene = await withStuckVolume();
    scene.world.apps.startMs = 4 * minute;
    const stop = new AbortController();
    const process = scene.world.process("run");
    process.afterWrite = (what) => what.startsWith("uncordon") && stop.abort();

    await scene.operate("reboot m1", { process, stop: stop.signal });
    expect(scene.world.record?.carryover.evictedApps.map(({ isOverdue }) => isOverdue)).toEqual([undefined]);
    expect(await inspect(scene, "status")).toMatchObject({ findings: [{ code: "apps_missing" }] });
  });
});

describe("a stuck drain of the only node", () => {
  it.each([
    { cause: "a volume", fault: undefined },
    { cause: "a pod", fault: "drain-stuck" },
  ] as const)("suggests skipping the drain if the cause is $cause", async ({ fault }) => {
    const scene = await withStuckVolume({ nodes: nodesNamed("m1") });
    scene.world.at("m1").fault = fault;

    const notice = await noticeOf(scene, await scene.operate("reboot m1 --accept-downtime"));
    expect(notice?.hint).toMatch(/^No other node.*`\/talos reboot m1 .*--no-drain.*`operations\.drain`/);
    expect(outcomeOf(await scene.operate("reboot m1 --accept-downtime --no-drain"))).toBe("succeeded");
  });
});

describe("a drain that an admission webhook blocks", () => {
  const denial = 'admission webhook "eviction.kubevirt.io" denied the request: VMI router is not live-migratable';

  async function withVirtualMachine(options: SceneOptions = {}) {
    const scene = await operateScene(options);
    scene.world.at("w1").pods = [{ ...pod("w1", "router", "VirtualMachineInstance"), labels: { vm: "router" } }];
    scene.world.evictionDenial = denial;
    return scene;
  }

  it("quotes the reason, retries slowly, and gets through with --drain-delete", async () => {
    const { world, operate } = await withVirtualMachine();
    expect((await operate("reboot w1"))?.progress.reason).toMatchObject({
      code: "waiting",
      message: expect.stringContaining(`default/router-w1 is blocked, because the ${denial}`),
      // Only the webhook knows whether it protects data, so the hint doesn't offer to delete the pod.
      hint: expect.stringMatching(/^Resolve what the admission webhook reports[^`]*$/),
    });
    expect(world.log.filter((line) => line.startsWith("evict ")).length).toBeLessThan(50);

    expect(outcomeOf(await operate("reboot w1 --drain-delete vm=router"))).toBe("succeeded");
  });

  it("hides a value of the live config that Git doesn't show", async () => {
    const live = { machine: "  env: { SITE: vault7.example.net }\n" };
    const { world, operate } = await withVirtualMachine(syncing(live, { machine: needsReboot }));
    world.evictionDenial = `${denial} at eu.vault7.example.net`;

    const { message } = (await operate("apply w1"))?.progress.reason ?? {};
    expect(message).toContain(`${denial} at <value>`);
  });
});
