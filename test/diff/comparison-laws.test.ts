import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { encodeConfig } from "../../simulators/talos/state/encode-config.ts";
import { readConfig } from "../../simulators/talos/state/parse-config.ts";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import type { Field } from "../../src/talos/fields/field.ts";
import { documentFields } from "../../src/talos/fields/find-field.ts";
import type { ConfigNode, MapNode } from "../../src/talos/tree/config-node.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { Secret } from "../../src/talos/tree/secret.ts";

/** YAML as a person writes it, and the same value as Talos writes it. */
type Spellings = readonly [written: string, rewritten: string];

const base64: readonly Spellings[] = [
  ['"YW\\nJj\\n"', "YWJj"],
  ["YWJJ", "YWJJ"],
];
const texts: readonly Spellings[] = [
  ["1.10", '"1.10"'],
  ["1.1", '"1.1"'],
  ["0", '"0"'],
  ["false", '"false"'],
  ["60s", "60s"],
  ["1m", "1m"],
];

/** Different values of each type. None of them is zero. */
const values: Partial<Record<Field["kind"], readonly Spellings[]>> = {
  any: [
    ["0644", "420"],
    ["644", "644"],
    ["'644'", '"644"'],
    ["1.0", "1"],
    ["True", "true"],
    ["'true'", '"true"'],
    ["~", "null"],
    ["{}", "{}"],
    ["2020-01-01", "2020-01-01T00:00:00Z"],
  ],
  bool: [["yes", "true"]],
  int: [
    ["010", "8"],
    ["0xa", "10"],
  ],
  "file-mode": [
    ["0644", "0o644"],
    ["644", "0o1204"],
  ],
  duration: [
    ["1.5h", "1h30m0s"],
    ["60500ms", "1m0.5s"],
    ["1m", "1m0s"],
    ["1500us", "1.5ms"],
  ],
  "byte-size": [
    ["1500mb", "1.5 GB"],
    ["1501mb", "1501000000"],
    ["1.5GiB", "1610612736"],
  ],
  "byte-size-or-percent": [
    ["50", '"50"'],
    ["50%", "50%"],
    ["-50%", "-50%"],
  ],
  "size-condition": [
    ["' > 1TB'", "'> 1TB'"],
    ["1TB", "1TB"],
  ],
  base64,
  "base64-key": base64,
  "base64-certificate": base64,
  ip: [
    ["FD00:0::01", "fd00::1"],
    ["10.0.0.1", "10.0.0.1"],
    ["'::ffff:a00:1'", "'::ffff:10.0.0.1'"],
  ],
  cidr: [
    ["FD00:0::/64", "fd00::/64"],
    ["fd00::1/64", "fd00::1/64"],
  ],
  "ip-port": [["'[FD00::1]:5'", "'[fd00::1]:5'"]],
  mac: [["2E3C4D5E6F70", "2e:3c:4d:5e:6f:70"]],
  "routing-table": [
    ["Main", "main"],
    ["5", '"5"'],
  ],
  "port-range": [
    ["22-22", "22"],
    ["22-025", "22-25"],
  ],
  url: [
    ["HTTPS://a/b c", "https://a/b%20c"],
    ["https://u:p!@a", "https://u:p%21@a"],
    ["https://a", "https://a"],
    ["https://a/", "https://a/"],
  ],
};

const zeros: Partial<Record<Field["kind"], string>> = {
  bool: "false",
  int: "0",
  duration: "0h",
  string: "''",
  list: "[]",
  map: "{}",
};

describe.each([...documentFields])("compareConfigs() on %s", (kind, field) => {
  const document = (yaml: string) => (kind === "v1alpha1" ? yaml : yaml.replace("{", `{ kind: ${kind},`));

  test("finds no change after talosctl rewrites a config", async () => {
    const law = fc.property(arbitrary(field), ([written, rewritten]) => {
      const live = encodeConfig(readConfig(Buffer.from(document(rewritten))));
      expect(compareConfigs(parse(document(written)), parse(live))).toEqual([]);
    });
    await fc.assert(law, { numRuns: 10 });
  });

  test("finds every change of a single field", () => {
    const hidden = alternatives(field).flatMap((group) => {
      const configs = group.map((yaml) => parse(document(yaml)));
      return configs.flatMap((a, index) =>
        configs.slice(0, index).some((b) => compareConfigs(a, b).length === 0) ? [group[index]] : [],
      );
    });
    expect(hidden).toEqual([]);
  });
});

test.each([
  { field: "ca: { key: REF }", secret: "YWJj\n", live: "YWJj" },
  { field: "features: { rbac: REF }", secret: "true", live: "true" },
  { field: "kubelet: { extraConfig: { a: 'REF' } }", secret: "1", live: "1" },
  { field: "kubelet: { extraConfig: { a: REF } }", secret: "1", live: "1" },
])("compareConfigs() reads a secret in $field by the field's type", ({ field, secret, live }) => {
  const resolve = (map: MapNode): MapNode => ({
    ...map,
    entries: new Map(
      [...map.entries].map(([key, node]): [string, ConfigNode] => [
        key,
        node.kind === "map" ? resolve(node) : { ...node, ...{ value: new Secret(secret, []) } },
      ]),
    ),
  });
  const config = (value: string) => parse(`machine: { ${field.replace("REF", value)} }`);
  const desired = { documents: config("REF").documents.map(({ id, root }) => ({ id, root: resolve(root) })) };
  expect(compareConfigs(desired, config(live))).toEqual([]);
  expect(compareConfigs(desired, config("false"))).toMatchObject([
    { changes: [{ desired: { value: expect.any(Secret) } }] },
  ]);
});

function parse(text: string) {
  return parseMachineConfig(text, { file: "config.yaml" });
}

function valuesOf(field: Field): readonly Spellings[] {
  if (field.kind !== "enum") return values[field.kind] ?? texts;
  return field.values.map((value) => [value, `"${value}"`]);
}

function arbitrary(field: Field): fc.Arbitrary<Spellings> {
  const wrap =
    (open: string, close: string) =>
    (parts: readonly Spellings[]): Spellings => [
      `${open}${parts.map(([written]) => written).join(", ")}${close}`,
      `${open}${parts.map(([, rewritten]) => rewritten).join(", ")}${close}`,
    ];
  if (field.kind === "list") return fc.array(arbitrary(field.item), { maxLength: 2, minLength: 1 }).map(wrap("[", "]"));
  if (field.kind === "map") return fc.tuple(arbitrary(field.item)).map(wrap("{ a: ", " }"));
  if (field.kind !== "object") return fc.constantFrom(...valuesOf(field));
  const entries = [...field.fields].map(([key, child]) => {
    const zero = child.pointer ? "null" : (child.zero ?? zeros[child.kind] ?? "null");
    // Talos keeps a document's name as it is written.
    const value = key === "name" ? fc.constant<Spellings>(["a", "a"]) : arbitrary(child);
    return fc.tuple(fc.option(value, { nil: [zero, "null"] as const })).map(wrap(`${key}: `, ""));
  });
  return fc
    .tuple(...entries)
    .chain((all) => fc.shuffledSubarray(all))
    .map(wrap("{ ", " }"));
}

/** Groups of YAML texts. Within a group, Talos reads one field differently in each text. */
function alternatives(field: Field): readonly (readonly string[])[] {
  const inside = (item: Field, wrap: (yaml: string) => string) => alternatives(item).map((group) => group.map(wrap));
  if (field.kind === "list") return inside(field.item, (yaml) => `[${yaml}]`);
  if (field.kind === "map") return [["{ a: '' }", "{ b: '' }"], ...inside(field.item, (yaml) => `{ a: ${yaml} }`)];
  if (field.kind !== "object")
    return [
      valuesOf(field)
        .map(([written]) => written)
        .filter((text) => text !== field.zero),
    ];
  return [...field.fields].flatMap(([key, child]) => {
    const groups = inside(child, (yaml) => `{ ${key}: ${yaml} }`);
    const zero = child.pointer && !child.offByDefault ? { ...zeros, object: "{}" }[child.kind] : undefined;
    return [
      ...groups.map((group) => (child.kind === "object" ? group : [...group, "{}"])),
      ...(zero ? [[`{ ${key}: ${zero} }`, "{}"]] : []),
    ];
  });
}
