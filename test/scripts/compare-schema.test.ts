import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

function compare(schema: object) {
  const folder = mkdtempSync(join(tmpdir(), "schema-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "config.schema.json");
  writeFileSync(file, JSON.stringify(schema));

  const { status, stdout } = spawnSync(process.execPath, ["scripts/compare-schema.ts", file], { encoding: "utf8" });
  return { status, lines: stdout.split("\n").filter(Boolean) };
}

const document = (kind: string, properties: object) => ({
  properties: { apiVersion: {}, kind: { enum: [kind] }, ...properties },
});

test("compare-schema accepts a schema that the table covers", () => {
  const root = { properties: { machine: { properties: { token: {} } } } };
  const bond = document("BondConfig", { lacpRate: { enum: ["Fast"] } });

  expect(compare({ oneOf: [root, bond] })).toEqual({ status: 0, lines: [] });
});

test("compare-schema lists the kinds, paths and values that the table lacks", () => {
  const mirrors = { patternProperties: { ".*": { properties: { colour: {} } } } };
  const $defs = {
    bond: document("BondConfig", {
      lacpRate: { enum: ["fast", "warp"] },
      routes: { items: { $ref: "#/$defs/route" } },
    }),
    route: { properties: { gateway: {}, scenic: { properties: { view: {} } } } },
    root: { properties: { machine: { properties: { registries: { properties: { mirrors } } } } } },
  };
  const oneOf = [{ $ref: "#/$defs/bond" }, { $ref: "#/$defs/root" }, document("TeleportConfig", { target: {} })];

  expect(compare({ $defs, oneOf })).toEqual({
    status: 1,
    lines: [
      "BondConfig.lacpRate: warp",
      "BondConfig.routes.*.scenic",
      "v1alpha1.machine.registries.mirrors.*.colour",
      "TeleportConfig",
    ],
  });
});

test("compare-schema doesn't accept a file that has no documents", () => {
  expect(compare({})).toEqual({ status: 2, lines: [] });
});
