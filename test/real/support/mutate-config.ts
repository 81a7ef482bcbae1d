import * as fc from "fast-check";
import { type Document, isMap, isScalar, isSeq, parseDocument } from "yaml";
import type { Field } from "../../../src/talos/fields/field.ts";
import { childField, existsIn, findField } from "../../../src/talos/fields/find-field.ts";
import { sampler } from "../../support/sample.ts";
import { talosctlVersion } from "./talosctl.ts";

export interface Mutant {
  /** The document from which it was made. */
  readonly original: string;
  readonly text: string;
  /** Such as `LinkConfig mtu: -1`. */
  readonly change: string;
}

type Path = readonly (string | number)[];

const oddValues = [
  "null",
  '""',
  "0",
  "1",
  "-1",
  "70000",
  "1.5",
  "true",
  "false",
  "a",
  "a b",
  "[]",
  "[a]",
  "{}",
  "{a: b}",
];

/** Values that a field of each kind may take, and some that it nearly may. */
const likelyValues: Partial<Record<Field["kind"], readonly string[]>> = {
  bool: ["true", "false", "yes"],
  int: ["0", "2", "1500", "0x10"],
  string: ["a", '""', "/var/a", "10.0.0.1", "7"],
  duration: ["0s", "90s", "1h", "1d"],
  url: ["https://example.com/a", "tcp://10.0.0.1:514", "example.com"],
  ip: ["10.0.0.1", "fd00::1", "10.0.0.1/8"],
  cidr: ["10.0.0.0/8", "10.0.0.1/8", "fd00::/64", "10.0.0.1"],
  "byte-size": ["1GiB", "500MB", "0", "50%"],
  "byte-size-or-percent": ["1GiB", "500MB", "0", "50%"],
  list: ["[]", "[a]", "[10.0.0.0/8]", "[{}]"],
  map: ["{}", "{a: b}", '{a: ""}', "{a: 1}"],
  object: ["{}"],
};

/**
 * Makes documents that differ from one of `originals` in one value. The same seed gives the same mutants.
 *
 * @param deletion the YAML with which a value is deleted. Without it, the value is left out.
 */
export function mutateConfigs(
  originals: readonly string[],
  { count, seed, deletion }: { readonly count: number; readonly seed: number; readonly deletion?: string },
): readonly Mutant[] {
  const mutant = fc.constantFrom(...originals).chain((original) => {
    const document = parseDocument(original);
    const kind = document.get("kind") as string | undefined;
    const places = listPlaces(document.contents, findField(kind), []);

    return fc.constantFrom(...places).chain((path) => {
      const value = fc.oneof(fc.constantFrom(deletion, ...oddValues), valueFor(findField(kind, path)));
      return value.map((yaml) => ({
        original,
        text: withValue(document, path, yaml),
        change: `${kind ?? "v1alpha1"} ${path.join(".")}: ${yaml ?? "(left out)"}`,
      }));
    });
  });
  return Array.from({ length: count }, sampler(mutant, seed));
}

/** Lists the paths of the values below a node, and of the fields that its maps could have too. */
function listPlaces(node: unknown, field: Field | undefined, path: Path): readonly Path[] {
  const below = (step: string | number, child: unknown) => [
    [...path, step],
    ...listPlaces(child, childField(field, step), [...path, step]),
  ];
  if (isSeq(node)) return node.items.flatMap((item, index) => below(index, item));
  if (!isMap(node)) return [];

  const written = node.items.flatMap(({ key }) => (isScalar(key) ? [String(key.value)] : []));
  const known = field?.kind === "object" ? [...field.fields].filter(([, one]) => existsIn(one, talosctlVersion)) : [];
  const names = new Set([...written, ...known.map(([name]) => name)]);
  return [...names].flatMap((name) => below(name, node.get(name, true)));
}

function valueFor(field: Field | undefined): fc.Arbitrary<string> {
  if (field?.kind === "enum") return fc.constantFrom(...field.values.map((value) => JSON.stringify(value)));
  return fc.constantFrom(...((field && likelyValues[field.kind]) ?? oddValues));
}

function withValue(original: Document, path: Path, yaml: string | undefined): string {
  const document = original.clone();
  if (yaml === undefined) document.deleteIn(path);
  else document.setIn(path, parseDocument(yaml).contents);
  return String(document);
}
