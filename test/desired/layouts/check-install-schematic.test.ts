import { describe, expect, test } from "vitest";
import { checkInstallSchematic } from "../../../src/desired/layouts/render-node.ts";

const [one, other] = ["1".repeat(64), "2".repeat(64)];
const image = { reference: `factory.talos.dev/metal-installer/${one}:v1.13.8`, repository: "", schematic: one };
const schematic = { id: one, text: "", file: "schematic.yaml.j2" };

describe("checkInstallSchematic()", () => {
  test("warns where the two differ, at the line of the image", () => {
    const origin = { file: "talos/machineconfig.yaml.j2", line: 7 };
    expect(checkInstallSchematic({ ...image, origin }, { ...schematic, id: other })).toMatchObject([
      {
        code: "image_schematic_mismatch",
        severity: "warning",
        message: "The install image uses schematic 11111111…, but the schematic file has the ID 22222222…",
        location: origin,
      },
    ]);
  });

  test.each([
    { name: "the same schematic", image, schematic },
    { name: "no image", image: undefined, schematic },
    { name: "an image of no factory", image: { reference: "x", repository: "x" }, schematic },
    { name: "no schematic", image, schematic: undefined },
  ])("doesn't warn about $name", ({ image, schematic }) => {
    expect(checkInstallSchematic(image, schematic)).toEqual([]);
  });
});
