import { expect, test } from "vitest";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { expectEffects } from "../../src/diff/effects.ts";
import { effectTable } from "../../src/talos/changes/effect-table.ts";
import type { Field } from "../../src/talos/fields/field.ts";
import { documentFields, findField } from "../../src/talos/fields/find-field.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

const listed = Object.values(effectTable).flatMap(({ fields }) => fields);

function unlisted(field: Field, path: string): readonly string[] {
  if (listed.includes(path)) return [];
  if (field.kind !== "object") return [path];
  return [...field.fields].flatMap(([key, child]) => unlisted(child, path === "" ? key : `${path}.${key}`));
}

test("effectTable has every field of every document", () => {
  expect([...documentFields].flatMap(([kind, field]) => unlisted(field, kind === "v1alpha1" ? "" : kind))).toEqual([]);
});

test("effectTable has only fields that exist", () => {
  const exists = (field: string) => {
    const [first = "", ...rest] = field.split(".");
    return (documentFields.has(first) ? findField(first, rest) : findField(undefined, [first, ...rest])) !== undefined;
  };

  expect(listed.filter((field) => !exists(field))).toEqual([]);
});

const parse = (text: string) => parseMachineConfig(`version: v1alpha1\n${text}\n`, { file: "config.yaml" });

test.each([
  {
    change: "machine: { kubelet: { extraConfig: { maxPods: 200 } } }",
    names: ["kubelet"],
    unverified: [],
  },
  { change: "machine: { time: { servers: [a] } }", names: ["probes"], unverified: [] },
  { change: "machine: { udev: { rules: [a] } }", names: [], unverified: ["machine.udev.rules"] },
  {
    change: "machine: { network: { interfaces: [{ interface: eth0, mtu: 9000, dhcp: true }] } }",
    names: ["network"],
    unverified: ["machine.network.interfaces.*.dhcp"],
  },
  { change: "cluster: { proxy: { mode: ipvs } }", names: [], unverified: [] },
  { change: "machine: { kernel: { modules: [{ name: a }] } }", names: ["kernel-modules"], unverified: [] },
  {
    change: "machine: { kernel: { modules: [{ name: a }] } }",
    platform: "container",
    names: [],
    unverified: ["machine.kernel"],
  },
  { change: "machine: { future: true }", names: [], unverified: ["fields of a newer Talos"] },
])("expectEffects() finds $names for $change", ({ change, platform = "metal", names, unverified }) => {
  const documents = compareConfigs(parse(change), parse(""));

  expect(expectEffects(documents, { version: "v1.13.9", platform, awaitsImage: false })).toMatchObject({
    names,
    unverified,
  });
});
