import { describe, expect, it } from "vitest";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsReboot, syncing } from "../support/world/sync-configs.ts";

const powercycle = "    operations: { rebootMode: powercycle }\n";

describe.each([
  { line: "reboot w1", version: "v1.13.8" },
  { line: "apply w1", version: "v1.13.8" },
  { line: "upgrade w1 --version v1.13.9", version: "v1.13.8" },
  { line: "upgrade w1 --version v1.12.7", version: "v1.12.6" },
])("operate() $line", ({ line, version }) => {
  it.each([
    { name: "uses kexec by default", mode: "default" },
    { name: "takes the mode from the flag", flag: "--mode powercycle", mode: "powercycle" },
    { name: "takes the cluster's mode", settings: powercycle, mode: "powercycle" },
    { name: "takes the node's mode", node: "rebootMode: powercycle", mode: "powercycle" },
    { name: "prefers the node's mode", settings: powercycle, node: "rebootMode: default", mode: "default" },
  ])("$name", async ({ flag = "", settings = "", node = "", mode }) => {
    const configs = syncing({ talos: version }, { machine: needsReboot });
    const scene = await operateScene({ ...configs, settings, nodeSettings: { w1: node } });
    const result = await scene.operate(`${line} ${flag}`);
    expect(result?.progress.state).toBe("succeeded");
    expect(scene.world.rebootModes).toEqual([mode]);
    expect(result?.prepared.nodes[0]?.summary.includes("power cycle")).toBe(mode === "powercycle");
  });
});

describe("operate() with rebootMode: powercycle", () => {
  it("lets --mode default override it, also in the recorded command", async () => {
    const scene = await operateScene({ settings: powercycle });
    const result = await scene.operate("reboot w1 --mode default");
    expect(scene.world.rebootModes).toEqual(["default"]);
    expect(result?.progress.command).toBe("reboot w1 --mode default");
  });

  it.each([
    { line: "rollback w1 --allow lose-fallback", codes: ["powercycle_unsupported", "fallback_lost"] },
    { line: "reset w1", codes: ["powercycle_unsupported"] },
    { line: "upgrade w1 --version v1.12.7 --stage", codes: ["powercycle_unsupported"] },
    { line: "upgrade w1 --version v1.12.7", codes: [] },
    { line: "reset w1 --no-reboot", codes: [] },
  ])("warns if Talos uses kexec anyway: $line", async ({ line, codes }) => {
    const scene = await operateScene({ settings: powercycle, version: "v1.12.6" });
    expect((await scene.prepare(line)).findings).toMatchObject(codes.map((code) => ({ code, severity: "warning" })));
  });

  it.each(["reboot w1", "apply w1"])("refuses %s if the mode changed after the approval", async (line) => {
    const { digest, safe } = await (await operateScene({ settings: powercycle })).prepare(line);
    const result = await (await operateScene()).operate(line, {
      approval: { digest: safe.digest, parts: digest.parts },
    });
    expect(safe.digest).toBe(digest.value);
    expect(result?.progress.reason).toMatchObject({
      code: "plan_changed",
      message: expect.stringContaining("the reboot mode of w1"),
    });
  });
});
