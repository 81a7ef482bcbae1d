import type { ConfigNode, MapNode, ScalarNode } from "../tree/config-node.ts";
import type { Schematic } from "./parse-schematic.ts";

/** Thrown for a value whose formatting by the Image Factory we can't predict. */
export class NeedsFactory extends Error {}

/** The YAML to write. Strings are already quoted where needed. */
type Tree = string | readonly Tree[] | ReadonlyMap<string, Tree>;

/**
 * Writes a schematic as Go does, without empty fields, or throws `NeedsFactory`.
 * The field order is from pkg/schematic in https://github.com/siderolabs/image-factory.
 */
export const canonicalYaml = (schematic: Schematic): string => `${mapLines(toTree(schematic), "").join("\n")}\n`;

function toTree(schematic: Schematic): ReadonlyMap<string, Tree> {
  const { image, name, options } = schematic.overlay;
  const overlay = { image: scalar("overlay.image", image), name: scalar("overlay.name", name) };
  return fields({
    owner: optionalScalar("owner", schematic.owner),
    overlay: image || name || options ? fields({ ...overlay, options: options && optionsTree(options) }) : undefined,
    customization: customizationTree(schematic),
  });
}

function customizationTree({ bootloader, sectorSize, ...schematic }: Schematic): Tree {
  const meta = schematic.meta.map(({ key, value }) => fields({ key: String(key), value: scalar("meta", value) }));
  return fields({
    embeddedMachineConfiguration: optionalScalar(
      "embeddedMachineConfiguration",
      schematic.embeddedMachineConfiguration,
    ),
    extraKernelArgs: optionalList("extraKernelArgs", schematic.extraKernelArgs),
    meta: meta.length === 0 ? undefined : meta,
    systemExtensions: unlessEmpty({
      officialExtensions: optionalList("officialExtensions", schematic.officialExtensions),
    }),
    bootloader: bootloader === "none" ? undefined : bootloader,
    secureboot: unlessEmpty({
      enrollKeys: optionalScalar("enrollKeys", schematic.enrollKeys),
      includeWellKnownCertificates: schematic.includeWellKnownCertificates ? "true" : undefined,
    }),
    diskImage: unlessEmpty({ sectorSize: sectorSize === 0 ? undefined : String(sectorSize) }),
  });
}

function fields(values: Record<string, Tree | undefined>): ReadonlyMap<string, Tree> {
  return new Map(Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));
}

function unlessEmpty(values: Record<string, Tree | undefined>): Tree | undefined {
  const map = fields(values);
  return map.size === 0 ? undefined : map;
}

function optionalList(name: string, items: readonly string[]): Tree | undefined {
  return items.length === 0 ? undefined : items.map((item) => scalar(name, item));
}

function optionalScalar(name: string, value: string): Tree | undefined {
  return value === "" ? undefined : scalar(name, value);
}

/**
 * Converts overlay options, sorted by key. Keys must consist of letters, because otherwise Go's natural sort order can
 * differ from ours.
 */
function optionsTree(options: MapNode): Tree {
  const keys = [...options.entries.keys()];
  if (!keys.every((key) => /^[A-Za-z]+$/.test(key)))
    throw new NeedsFactory("overlay.options has keys that are not letters only");

  const entries = keys.sort().map((key) => [scalar("overlay.options", key), option(options.entries.get(key))]);
  return fields(Object.fromEntries(entries));
}

function option(node: ConfigNode | undefined): Tree | undefined {
  if (node?.kind === "map") return node.entries.size === 0 ? "{}" : optionsTree(node);
  if (node?.kind === "list") return node.items.length === 0 ? "[]" : node.items.map(optionItem);
  if (node === undefined) return undefined;
  if (!isLiteralBlock(node.text)) return optionScalar(node);

  const header = node.text.endsWith("\n") ? "|" : "|-";
  return `${header}\n${node.text.trimEnd()}`;
}

/** Checks for multiline printable ASCII without empty lines or spaces around a line, like a Raspberry Pi's `configTxt`. */
function isLiteralBlock(text: string): boolean {
  const lines = text.replace(/\n$/, "").split("\n");
  return text.includes("\n") && lines.every((line) => /^[!-~]([ -~]*[!-~])?$/.test(line));
}

function optionItem(node: ConfigNode): Tree {
  if (node.kind === "scalar") return optionScalar(node);
  throw new NeedsFactory("overlay.options has a list that holds more than plain values");
}

function optionScalar(node: ScalarNode): Tree {
  if (typeof node.value === "string") return scalar("overlay.options", node.value);
  if (typeof node.value === "boolean") return String(node.value);
  if (node.value === null) return "null";
  if (/^(0|-?[1-9]\d{0,14})$/.test(node.text)) return node.text;
  throw new NeedsFactory("overlay.options has a number in an uncommon form");
}

/** Text that needs no quotes. `[!-~]` is printable ASCII without the space. */
const plain = /^(?:[A-Za-z_/]|-{0,2}[A-Za-z])[!-~]*$/;
/** Text such as `8250.nr_uarts=1`, which starts like a number, but can't be one because of its `=` or `/`. */
const plainAfterDigit = /^\d[A-Za-z0-9_.-]*[=/][!-~]*$/;
/** Factory versions differ in how they quote YAML 1.1 booleans. */
const oldBoolean = /^(y|Y|yes|Yes|YES|n|N|no|No|NO|on|On|ON|off|Off|OFF)$/;
const needsQuotes = /^(true|True|TRUE|false|False|FALSE|null|Null|NULL|0|[1-9]\d{0,14})$/;

/** Formats a string as the Image Factory would, or throws `NeedsFactory`. `name` is the field, for the error. */
function scalar(name: string, value: string): string {
  if (value === "") return '""';
  if (oldBoolean.test(value)) throw new NeedsFactory(`${name} has the value ${value}`);
  if (needsQuotes.test(value)) return `"${value}"`;
  if ((plain.test(value) || plainAfterDigit.test(value)) && !value.endsWith(":")) return value;
  throw new NeedsFactory(`${name} has a value with uncommon characters`);
}

function mapLines(map: ReadonlyMap<string, Tree>, indent: string): readonly string[] {
  return [...map].flatMap(([key, value]) => {
    if (typeof value === "string") return [`${indent}${key}: ${value.replaceAll("\n", `\n${indent}    `)}`];
    const lines = nestedLines(value, `${indent}    `);
    return lines.length === 0 ? [`${indent}${key}: {}`] : [`${indent}${key}:`, ...lines];
  });
}

function nestedLines(value: Exclude<Tree, string>, indent: string): readonly string[] {
  return value instanceof Map ? mapLines(value, indent) : listLines(value as readonly Tree[], indent);
}

function listLines(items: readonly Tree[], indent: string): readonly string[] {
  return items.flatMap((item) => {
    if (typeof item === "string") return [`${indent}- ${item}`];
    const [first = "", ...others] = nestedLines(item, `${indent}  `);
    return [`${indent}- ${first.trimStart()}`, ...others];
  });
}
