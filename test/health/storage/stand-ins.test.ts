/** The stand-ins' objects match the projects' own CRDs. Each extract in crds/ names its version. */

import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { CloudNativePg } from "../../support/world/cloudnative-pg.ts";
import { nodesNamed } from "../../support/world/lacking.ts";
import { Miroir } from "../../support/world/miroir.ts";
import { World } from "../../support/world/world.ts";

/** Rejects unknown fields, which an API server would drop. */
function closeObjects(_key: unknown, value: unknown): unknown {
  const hasFields = typeof value === "object" && value !== null && "properties" in value;
  return hasFields ? { ...value, additionalProperties: false } : value;
}

function reportEverything(world: World): void {
  const miroir = new Miroir(world, { tieBreaker: "m1" });
  miroir.failedDisks.add("m3");
  miroir.overrides.set("m2", { primarySince: "2026-11-02T00:00:00Z", message: "an error" });
}

it.each<[string, string, (world: World) => unknown]>([
  ["miroir-volume", "a replicated volume", reportEverything],
  ["miroir-volume", "a single replica", (world) => new Miroir(world, { dataNodes: ["m2"], baseDir: "/var/mnt/a" })],
  ["miroir-node", "a loopfile pool", (world) => new Miroir(world, { baseDir: "/var/lib/miroir" })],
  ["cloudnative-pg-cluster", "a database", (world) => new CloudNativePg(world)],
])("the CRD %s accepts %s", (file, _, install) => {
  const text = readFileSync(new URL(`crds/${file}.yaml`, import.meta.url), "utf8");
  const { apiVersion, kind, schema } = parse(text, closeObjects);
  const validate = new Ajv({ validateFormats: false }).compile({ type: "array", minItems: 1, items: schema });
  const world = new World({ nodes: nodesNamed("m1", "m2", "m3") });
  install(world);

  validate(world.resources({ apiVersion, kind }));
  expect(validate.errors).toBeNull();
});
