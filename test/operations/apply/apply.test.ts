import { describe, expect, it } from "vitest";
import type { OperationResult } from "../../../src/operations/operate.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { files, live, sysctl, text } from "./configs.ts";

const states = (result: OperationResult | undefined) =>
  result?.progress.nodes.map(({ name, state }) => `${name} ${state}`);
const steps = (result: OperationResult | undefined, node: string) =>
  result?.progress.nodes
    .find(({ name }) => name === node)
    ?.steps.map(({ name }) => name)
    .join(" ");

describe("operate() apply", () => {
  it("does nothing without a diff", async () => {
    const scene = await operateScene({ config: live });
    expect(states(await scene.operate("apply all"))).toEqual([
      "w1 unchanged",
      "m2 unchanged",
      "m3 unchanged",
      "m1 unchanged",
    ]);
    expect(scene.world.log.filter((line) => line.startsWith("apply"))).toEqual([]);
  });

  it.each(["v1.12.6", "v1.13.8", "v1.14.0"])("applies a change without a reboot on %s", async (version) => {
    const scene = await operateScene({ config: live, desired: sysctl, version });
    const { nodes } = await scene.prepare("apply all");
    expect(nodes.every(({ disruptive }) => !disruptive)).toBe(true);
    const result = await scene.operate("apply all");
    expect(result?.progress.reason).toBeUndefined();
    expect(scene.world.log.filter((line) => line.startsWith("apply-try"))).toHaveLength(4);
    expect(scene.world.log).toContain("apply-no-reboot m1");
    expect(text(scene.world.at("m1").config)).toContain('vm.max_map_count: "2"');
  });

  it.each(["v1.13.8", "v1.14.0"])(
    "stages a change that needs a reboot, then drains and reboots, on %s",
    async (version) => {
      const scene = await operateScene({ config: live, desired: files, version });
      const { nodes } = await scene.prepare("apply m2");
      expect(nodes).toMatchObject([{ disruptive: true, summary: expect.stringContaining("drains, reboots") }]);
      const result = await scene.operate("apply m2");
      expect(result?.progress.reason).toBeUndefined();
      expect(steps(result, "m2")).toContain("cordon drain apply check reboot wait uncordon verify");
      expect(scene.world.at("m2")).toMatchObject({ staged: undefined, cordon: undefined });
      expect(text(scene.world.at("m2").config)).toContain("needs-reboot");
    },
  );

  it("never lets a node reboot that was planned to stay up", async () => {
    const marked = sysctl.replace("clusterName: main", "clusterName: needs-reboot");
    const scene = await operateScene({ config: live, desired: marked });
    const result = await scene.operate("apply m2 --allow identity");
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "plan_changed" } });
    expect(text(scene.world.at("m2").config)).toBe(live);
  });

  it("skips the dry run, which would cancel the revert of a running try", async () => {
    const scene = await operateScene({ config: live, desired: sysctl });
    scene.world.at("m2").staged = Buffer.from(live);
    await scene.operate("apply m2");
    expect(scene.world.log.filter((line) => line.startsWith("dry-run"))).toEqual([]);
  });

  it("doesn't overwrite a config that was staged after the approval", async () => {
    const scene = await operateScene({ config: live });
    const { digest } = await scene.prepare("apply m2");
    scene.world.at("m2").staged = Buffer.from(files);
    const result = await scene.operate("apply m2", { approval: { digest: digest.value } });
    expect(result?.progress.reason?.code).toBe("plan_changed");
  });

  it("only stages with --mode staged", async () => {
    const scene = await operateScene({ config: live, desired: files });
    const result = await scene.operate("apply m2 --mode staged");
    expect(result?.progress.state).toBe("succeeded");
    expect(text(scene.world.at("m2").config)).toBe(live);
    expect(scene.world.at("m2").staged).toBeDefined();
  });

  it("refuses --mode no-reboot for a change that needs a reboot", async () => {
    const scene = await operateScene({ config: live, desired: files });
    const result = await scene.operate("apply m2 --mode no-reboot");
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "gate_refused" } });
  });

  it("refuses if the live config changed after the approval", async () => {
    const scene = await operateScene({ config: live, desired: sysctl });
    scene.world.time.after(1, () => {
      scene.world.at("m2").config = Buffer.from(live.replace("main", "other"));
    });
    const { digest } = await scene.prepare("apply all");
    await scene.world.time.elapse(10);
    const approval = { digest: digest.value, parts: digest.parts };
    const result = await scene.operate("apply all", { approval });
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "plan_changed" } });
    expect(result?.progress.reason?.message).toContain("the live config of m2");
  });

  it("reads once more right before it writes", async () => {
    const scene = await operateScene({ config: live, desired: files });
    scene.world.time.after(1_000, () => {
      scene.world.at("m2").config = Buffer.from(live.replace("main", "other"));
    });
    const result = await scene.operate("apply m2");
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "plan_changed" } });
    expect(scene.world.log).not.toContain("apply-staged m2");
    expect(scene.world.at("m2")).toMatchObject({ phase: "running", cordon: undefined });
  });

  it("doesn't resume if the live config changed during the interruption", async () => {
    const scene = await operateScene({ config: live, desired: files });
    const killed = scene.world.process("first", { at: 8 });
    await scene.operate("apply m2", { process: killed });
    expect(scene.world.record?.nodes).toMatchObject([{ name: "m2", attempt: { step: "drain" } }]);
    scene.world.at("m2").config = Buffer.from(live.replace("main", "other"));
    const result = await scene.continue();
    expect(result?.progress).toMatchObject({ state: "refused", reason: { code: "plan_changed" } });
    expect(text(scene.world.at("m2").config)).toContain("other");
  });
});

describe("operate() apply --mode try", () => {
  it("confirms if the node stays healthy", async () => {
    const scene = await operateScene({ config: live, desired: sysctl });
    const result = await scene.operate("apply m2 --mode try");
    expect(result?.progress.reason).toBeUndefined();
    expect(steps(result, "m2")).toContain("confirm");
    await scene.world.time.elapse(120_000);
    expect(text(scene.world.at("m2").config)).toContain('"2"');
  });

  it("lets an unhealthy node revert", async () => {
    const scene = await operateScene({ config: live, desired: sysctl });
    scene.world.defects = ({ config }) => (text(config) === live ? [] : [{ part: "node" }]);
    const result = await scene.operate("apply m2 --mode try --for 90s");
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "canary_failed" } });
    expect(result?.progress.reason?.message).toContain("was rolled back");
    expect(text(scene.world.at("m2").config)).toBe(live);
  });

  it("doesn't confirm a config that the node has reverted", async () => {
    const scene = await operateScene({ config: live, desired: sysctl });
    const { world } = scene;
    let isCut = false;
    const result = await scene.operate("apply m2 --mode try --for 40s", {
      onOperation: ({ nodes }) => {
        const isVerified = nodes.some(({ steps: all }) => all.some((step) => step.name === "verify" && step.endedAt));
        if (!isVerified || isCut) return;
        isCut = true;
        world.at("m2").phase = "down";
        world.time.after(55_000, () => {
          world.at("m2").phase = "running";
        });
      },
    });
    expect(result?.progress).toMatchObject({ state: "failed", reason: { code: "node_failed" } });
    expect(text(world.at("m2").config)).toBe(live);
  });

  it("refuses a node with a staged config or a running try", async () => {
    const scene = await operateScene({ config: live, desired: sysctl });
    scene.world.at("m2").staged = Buffer.from(live);
    const result = await scene.operate("apply all --mode try");
    expect(result?.progress).toMatchObject({ state: "refused", findings: [{ code: "staged_config", node: "m2" }] });
    expect(scene.world.log.filter((line) => line.startsWith("apply"))).toEqual([]);
  });
});
