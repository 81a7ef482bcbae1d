import { expect, it } from "vitest";
import { withImageForNode } from "../../src/diff/image-for-node.ts";
import { emptySchematic } from "../../src/talos/images/image-reference.ts";

const id = "a".repeat(64);
const node = { name: "apple", role: "worker", address: "192.0.2.11" } as const;
const live = { hostname: "apple", version: "v1.13.8", platform: "metal", secureBoot: false, extensions: [] };

it.each([
  [
    "platform",
    { platform: "nocloud", schematicId: id },
    "v1.13.9",
    `factory.talos.dev/nocloud-installer/${id}:v1.13.9`,
  ],
  [
    "Secure Boot",
    { secureBoot: true, schematicId: id },
    "v1.13.9",
    `factory.talos.dev/metal-installer-secureboot/${id}:v1.13.9`,
  ],
  ["lack of extensions", {}, "v1.13.9", `factory.talos.dev/metal-installer/${emptySchematic}:v1.13.9`],
  ["stock image, if it has the version", {}, "v1.13.8", undefined],
])("withImageForNode() keeps a node's %s", (_, facts, version, image) => {
  const desired = { node, notes: [], versions: { talos: { version, location: { file: "versions.yaml", line: 1 } } } };
  const machine = { ...live, ...facts, config: new Uint8Array() };
  expect(withImageForNode(desired, machine, "https://factory.talos.dev").image).toBe(image);
});
