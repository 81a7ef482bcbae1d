/** After `upgrade`, the nodes run the new Talos, but their configs still name the old installer. */
import { expect, it } from "vitest";
import { changesOnlyInstaller } from "../../src/diff/changes-only-installer.ts";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../support/world/sync-configs.ts";

const upgraded = (machine = "") => operateScene({ ...syncing({}, { talos: "v1.13.9", machine }), version: "v1.13.9" });

it.each([
  { command: "sync w1", machine: "", seconds: 0, detail: "healthy" },
  { command: "apply w1", machine: "", seconds: 0, detail: "healthy" },
  { command: "sync w1", machine: needsNoReboot, seconds: 30, detail: "healthy for 30 s" },
])(
  "$command watches for $seconds s after a new installer and $machine",
  async ({ command, machine, seconds, detail }) => {
    const { prepare, operate } = await upgraded(machine);
    expect((await prepare(command)).verification?.stabilizationSeconds).toBe(seconds);

    const result = await operate(command);
    expect(result?.progress.state).toBe("succeeded");
    expect(result?.progress.nodes[0]?.steps.find(({ name }) => name === "verify")?.detail).toBe(detail);
  },
);

it("sync watches a node whose upgrade was interrupted, although only its installer is left to change", async () => {
  const { world, operate } = await operateScene(syncing({}, { talos: "v1.13.9" }));
  const process = world.process("killed");
  process.afterWrite = () => {
    process.dead ||= world.at("w1").phase === "down";
  };
  await operate("upgrade w1", { process });
  await world.time.elapse(120_000);

  const steps = (await operate("sync w1"))?.progress.nodes[0]?.steps;
  expect(steps?.map(({ detail }) => detail)).toContain("healthy for 30 s");
});

it("changesOnlyInstaller() knows the document", () => {
  const config = (image: string) =>
    parseMachineConfig(`{ kind: UnattendedInstallConfig, installer: { image: ${image} } }`, { file: "x.yaml" });

  expect(changesOnlyInstaller(compareConfigs(config("a"), config("b")))).toBe(true);
});
