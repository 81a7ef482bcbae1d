import { expect, test } from "vitest";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { findDelays } from "../../src/diff/delayed-changes.ts";
import { delayRules } from "../../src/talos/changes/delay-rules.ts";
import { findField } from "../../src/talos/fields/find-field.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

test("delayRules names only fields that Talos has", () => {
  const isUnknown = (field: string) => {
    const [first, ...rest] = field.split(".");
    return (findField(first, rest) ?? findField(undefined, field.split("."))) === undefined;
  };

  expect(delayRules.flatMap(({ fields }) => fields).filter(isUnknown)).toEqual([]);
});

const empty = "machine: {}";
const module = "machine: { kernel: { modules: [{ name: a }] } }";
const auth = "machine: { registries: { config: { a.example: { auth: { username: b } } } } }";
const manifest = (text: string) => `cluster: { inlineManifests: [{ name: a, contents: ${text} }] }`;
const volume = (size: string) => `${empty}\n---\nkind: UserVolumeConfig\nname: a\nprovisioning: { maxSize: ${size} }`;

test.each([
  { name: "a new module", live: empty, desired: module, waitsFor: [] },
  { name: "a removed module", live: module, desired: empty, waitsFor: ["reboot"] },
  { name: "credentials in a new branch", live: empty, desired: auth, waitsFor: ["reboot"] },
  { name: "credentials on 1.14", live: empty, desired: auth, version: "v1.14.0", waitsFor: [] },
  { name: "a new manifest", live: "cluster: {}", desired: manifest("a"), waitsFor: [] },
  { name: "an edited manifest", live: manifest("a"), desired: manifest("b"), waitsFor: ["manifests"] },
  { name: "a new volume", live: empty, desired: volume("1GB"), waitsFor: [] },
  { name: "a smaller volume", live: volume("2GB"), desired: volume("1GB"), waitsFor: ["new-volume"] },
])("findDelays() gives $waitsFor for $name", ({ live, desired, version = "v1.13.8", waitsFor }) => {
  const parse = (text: string) => parseMachineConfig(text, { file: "x.yaml" });
  const documents = compareConfigs(parse(desired), parse(live));

  const delays = documents.flatMap((document) =>
    document.changes.flatMap((change) => findDelays(document, change, version)),
  );

  expect(delays.map((delay) => delay.waitsFor)).toEqual(waitsFor);
});
