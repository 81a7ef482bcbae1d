import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { operate, prepareOperation } from "../../../src/operations/operate.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const schematic = "customization:\n    extraKernelArgs:\n        - example.option=7\n";
const id = createHash("sha256").update(schematic).digest("hex");
const { signal } = new AbortController();

async function newSchematic({
  line = "sync",
  host = "factory.talos.dev",
  builds = true,
  booted = "a".repeat(64),
  givenId = id,
}) {
  const settings = "      schematic: talos/schematic.yaml\n";
  const { world, request } = await operateScene({ config: versionedConfig(), settings, schematicId: booted });
  const desired = versionedConfig({ talos: "v1.13.9" }).replace("a".repeat(64), id).replace("factory.talos.dev", host);
  const files = memoryFiles({ "talos/base.yaml": desired, "talos/schematic.yaml": schematic }, "0".repeat(40));
  const spec = { ...request(line), files };

  const submitted: string[] = [];
  const factory = {
    architecturesOf: async () => [],
    readSchematic: async () => "",
    hasImage: async () => builds && submitted.includes(schematic),
    submit: async (text: string) => {
      submitted.push(text);
      return givenId;
    },
  };
  const usual = portsOf(world, world.process("laptop"), {});
  const ports = { ...usual, factory, access: { ...usual.access, registry: factory } };
  return {
    world,
    submitted,
    plan: () => world.time.pass(prepareOperation(spec, ports, { signal })),
    execute: () => world.time.pass(operate(spec, ports, undefined, { signal, stop: signal })),
  };
}

describe("a new schematic", () => {
  test.each(["sync", "upgrade w1"])("is named by the plan of %s, and submitted by the operation", async (line) => {
    const { world, submitted, plan, execute } = await newSchematic({ line });

    expect((await plan())?.findings.map(({ code }) => code)).toContain("schematic_new");
    expect(submitted).toEqual([]);

    expect((await execute())?.progress.state).toBe("succeeded");
    expect([submitted, world.at("w1").runs.schematicId]).toEqual([[schematic], id]);
  });

  test.each([
    { name: "can't build it", options: { builds: false } },
    { name: "returned a different ID", options: { givenId: "b".repeat(64) } },
  ])("changes no node if the factory $name", async ({ options }) => {
    const { world, execute } = await newSchematic(options);
    expect((await execute())?.progress.reason?.code).toBe("factory_failed");
    expect(world.log.filter((line) => / [mw]\d$/.test(line))).toEqual([]);
  });

  test.each([{ host: "other.example" }, { booted: id }])("doesn't explain a missing image for %o", async (options) => {
    const { submitted, execute } = await newSchematic(options);
    expect((await execute())?.prepared.findings[0]?.code).toBe("image_missing");
    expect(submitted).toEqual([]);
  });
});
