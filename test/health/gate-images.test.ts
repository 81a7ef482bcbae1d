import { describe, expect, test } from "vitest";
import { gateImageChange, gateImages } from "../../src/health/gates/gate-images.ts";
import type { NodeIntent } from "../../src/health/intent.ts";
import { codesOf, type FactChanges, intent, nodeFacts, nodeIntent } from "../support/observed-cluster.ts";

test("gateImages() queries each image once, and separates missing from unverified", async () => {
  const images = ["there", "missing", "unknown", "there"];
  const asked: string[] = [];
  const registry = {
    hasImage: async (image: string) => {
      asked.push(image);
      return image === "unknown" ? undefined : image === "there";
    },
  };
  const nodes = images.map((image, index) => nodeIntent(`talos-w0${index}`, { target: { image } }));
  const findings = await gateImages(intent("upgrade", [...nodes, nodeIntent("talos-w09")]), registry, {
    signal: AbortSignal.timeout(5_000),
  });
  expect(asked).toEqual(["there", "missing", "unknown"]);
  expect(findings.map(({ code, severity }) => [code, severity])).toEqual([
    ["image_missing", "error"],
    ["image_unverified", "warning"],
  ]);
});

describe("gateImageChange()", () => {
  const own = { schematicId: undefined, schematic: undefined };
  const build = (version: string) => ({ target: { version, image: `registry.example/talos:${version}` } });
  const factory = (text?: string) => ({ target: { schematicId: "b".repeat(64), schematic: text } });
  const bare = { ...own, extensions: [] };
  const rebuild = build("v1.13.8-2");
  const official = { target: { version: "v1.13.9", image: "ghcr.io/siderolabs/installer:v1.13.9" } };
  const unverified = "warning image_unverified";
  const drops = "error schematic_drops_extensions";

  test.each<[string, FactChanges, Partial<NodeIntent>, string[]]>([
    ["checks a custom build's extensions after its boot", own, build("v1.13.9"), ["info image_unverified"]],
    ["has nothing to check without extensions", bare, build("v1.13.9"), []],
    ["warns of two builds that report one version", bare, rebuild, [unverified]],
    ["tells two such builds apart by their boot entries", { ...bare, entry: "talos-v1.13.8.efi" }, rebuild, []],
    ["accepts the build that runs", own, build("v1.13.8"), []],
    ["refuses to stage a custom build", own, { ...build("v1.13.9"), disrupts: false }, [drops]],
    ["refuses a custom build in place of a schematic", {}, build("v1.13.9"), [drops]],
    ["refuses a schematic without its text", {}, factory(), [drops]],
    ["refuses such a schematic in place of a custom build", own, factory(), [drops]],
    ["refuses a schematic that can't be read", {}, factory("["), [drops]],
    [
      "needs consent for an own signature in place of the factory's",
      { secureBoot: true, extensions: [] },
      build("v1.13.9"),
      ["error secure_boot_installer"],
    ],
    [
      "only warns of an own signature that has booted before",
      { ...own, secureBoot: true, extensions: [] },
      build("v1.13.9"),
      ["warning secure_boot_installer"],
    ],
    [
      "needs consent for an unsigned installer, also after an own signature",
      { ...bare, secureBoot: true },
      official,
      ["error secure_boot_installer"],
    ],
  ])("%s", (_, facts, work, findings) => {
    const planned = nodeIntent("talos-w01", work);
    const { consents } = intent("upgrade", [planned]);

    expect(codesOf(gateImageChange(nodeFacts("talos-w01", [], facts), planned, consents))).toEqual(findings);
  });
});
