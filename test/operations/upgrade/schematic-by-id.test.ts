import { describe, expect, it } from "vitest";
import { planChanges } from "../../../src/plan/plan-changes.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { codesOf, schematic } from "../../support/observed-cluster.ts";
import { operateScene, portsOf } from "../../support/world/operate-scene.ts";
import { versionedConfig } from "../../support/world/sync-configs.ts";

const [oldId, newId] = ["a".repeat(64), "b".repeat(64)];
const iscsi = schematic("siderolabs/iscsi-tools");
const board = "overlay:\n    image: siderolabs/sbc-raspberrypi\n    name: rpi_generic\n";
const config = versionedConfig();
const lines = ["sync", "upgrade all", `upgrade all --image factory.talos.dev/metal-installer/${newId}:v1.13.8`];

/** @param desired what the factory answers. Undefined if it doesn't. */
async function withNewId(live: string, desired: string | undefined) {
  const scene = await operateScene({ config, desired: config.replace(oldId, newId) });
  scene.world.schematics.set(oldId, live).set(newId, desired ?? live);

  const silent = new UserError("the factory doesn't answer", { code: "factory_failed" });
  const factory = {
    submit: async () => newId,
    hasImage: async () => true,
    architecturesOf: async () => [],
    readSchematic: async () => desired ?? Promise.reject(silent),
  };
  return { scene, factory };
}

describe.each(lines)("%s, with only the schematic's id", (line) => {
  it("needs no consent to add an extension", async () => {
    const { scene, factory } = await withNewId(iscsi, schematic("siderolabs/iscsi-tools", "siderolabs/zfs"));
    expect((await scene.operate(line, { factory }))?.progress.state).toBe("succeeded");
    expect(scene.world.nodes.map(({ runs }) => runs.schematicId)).toEqual([newId, newId, newId, newId]);
  });

  it.each([
    { name: "loses an extension", desired: schematic("siderolabs/zfs"), says: "the new schematic has siderolabs/zfs" },
    { name: "can't be read", desired: undefined, says: "the factory doesn't answer" },
    { name: "can't be parsed", desired: "future: true\n", says: "talos-chatops can't parse the new schematic" },
  ])("needs consent if the schematic $name", async ({ desired, says }) => {
    const { scene, factory } = await withNewId(iscsi, desired);
    expect((await scene.prepare(line, { factory })).findings[0]).toMatchObject({
      code: "schematic_drops_extensions",
      severity: "error",
      evidence: expect.arrayContaining([says]),
    });
  });

  it("needs consent to access if the schematic of a node without extensions can't be read", async () => {
    const { scene, factory } = await withNewId(schematic(), undefined);
    const { findings } = await scene.prepare(line, { factory });
    expect(findings).toContainEqual(expect.objectContaining({ severity: "error", consent: "access" }));
  });

  it("needs no consent for a board that keeps its overlay", async () => {
    const { scene, factory } = await withNewId(`${board}${iscsi}`, `${board}${iscsi}`);
    expect(codesOf((await scene.prepare(line, { factory })).findings)).not.toContain("error dangerous_change");
  });
});

it.each([
  { name: "doesn't warn of an overlay that the factory confirms", desired: `${board}${iscsi}`, warnings: 0 },
  { name: "warns of an overlay that can't be read", desired: undefined, warnings: 1 },
])("a diff $name", async ({ desired, warnings }) => {
  const { scene, factory } = await withNewId(`${board}${iscsi}`, desired);
  const { access } = portsOf(scene.world, scene.world.process("laptop"), {});
  const { cluster, files } = scene.request("sync");

  const request = { cluster, files, selectors: ["w1"], command: "diff" };
  const { plan } = await planChanges(request, { factory, openAccess: async () => access }, new AbortController());
  const notes = plan.nodes.flatMap((node) => (node.kind === "changed" ? node.notes : []));
  expect(notes.filter(({ code }) => code === "dangerous_change")).toHaveLength(warnings);
});
