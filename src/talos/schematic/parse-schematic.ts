import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import { findReferences, knownSchemes } from "../references/find-references.ts";
import {
  type ConfigNode,
  isNull,
  type MapNode,
  nodeAt,
  type Origin,
  type ScalarNode,
  scalarsOf,
} from "../tree/config-node.ts";
import { type ParseOptions, parseYaml } from "../tree/parse-yaml.ts";

export type Schematic = Readonly<ReturnType<typeof readSchematic>>;
export type Overlay = Schematic["overlay"];

export interface ParsedSchematic {
  readonly schematic: Schematic;
  /** Why the Image Factory might parse the text differently, if it might. The ID then can't be computed offline. */
  readonly doubt?: string;
}

const bootloaders = ["none", "dual-boot", "sd-boot", "grub"];

/** The keys of each map in a schematic. See Image Factory v1.4.0, pkg/schematic/schematic.go. */
export const schematicKeys = {
  root: ["owner", "overlay", "customization"],
  overlay: ["image", "name", "options"],
  customization: [
    "embeddedMachineConfiguration",
    "extraKernelArgs",
    "meta",
    "systemExtensions",
    "bootloader",
    "secureboot",
    "diskImage",
  ],
  meta: ["key", "value"],
  systemExtensions: ["officialExtensions"],
  secureboot: ["enrollKeys", "includeWellKnownCertificates"],
  diskImage: ["sectorSize"],
} as const;

/** `!!str`, `!<tag>` or a `%TAG` directive. */
const yamlTag = /(^|[\s[{,])![!<]|^%TAG/m;

/**
 * Parses an Image Factory schematic.
 *
 * Refuses unknown fields, as the Image Factory does. Throws `schematic_invalid` with file and line.
 */
export function parseSchematic(text: string, options: ParseOptions): ParsedSchematic {
  const reader = new Reader(options);
  const schematic = readSchematic(reader, readRoot(text, options));
  const doubt = reader.doubt ?? (yamlTag.test(text) ? "it has YAML tags" : undefined);
  return { schematic, doubt };
}

/** Parses a schematic, or returns undefined if the text is missing or invalid. */
export function tryParseSchematic(text: string | undefined): Schematic | undefined {
  try {
    return text === undefined ? undefined : parseSchematic(text, { file: "schematic" }).schematic;
  } catch (error) {
    return ignoreUserError(error);
  }
}

function readRoot(text: string, { file }: ParseOptions): MapNode {
  const [root, ...more] = parseDocuments(text, file);
  if (root?.kind === "map" && more.length === 0) return root;

  let reason = "it isn't a map";
  if (root === undefined) reason = "it is empty";
  else if (more.length > 0) reason = "it has several documents";
  throw new UserError(`Cannot use the schematic ${file}: ${reason}`, {
    code: "schematic_invalid",
    hint: "For an empty schematic, write customization: {}",
    location: { file },
  });
}

function parseDocuments(text: string, file: string): readonly ConfigNode[] {
  try {
    return parseYaml(text, { file, isSource: true });
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, hint, location } = error;
    throw new UserError(message, { code: "schematic_invalid", hint, location, cause: error });
  }
}

function readSchematic(reader: Reader, root: MapNode) {
  reader.allow(root, "", schematicKeys.root);
  refuseReferences(reader, root);
  const customization = reader.map(root, "customization", schematicKeys.customization);
  const extensions = reader.map(customization, "systemExtensions", schematicKeys.systemExtensions);
  const secureboot = reader.map(customization, "secureboot", schematicKeys.secureboot);
  const diskImage = reader.map(customization, "diskImage", schematicKeys.diskImage);

  return {
    owner: reader.text(root, "owner"),
    overlay: readOverlay(reader, reader.map(root, "overlay", schematicKeys.overlay)),
    embeddedMachineConfiguration: reader.text(customization, "embeddedMachineConfiguration"),
    extraKernelArgs: readKernelArguments(reader, customization),
    meta: readMeta(reader, customization),
    officialExtensions: reader.texts(extensions, "officialExtensions"),
    bootloader: readBootloader(reader, customization),
    enrollKeys: reader.text(secureboot, "enrollKeys"),
    includeWellKnownCertificates: reader.flag(secureboot, "includeWellKnownCertificates"),
    sectorSize: reader.integer(diskImage, "sectorSize", 2 ** 32 - 1),
  };
}

function refuseReferences(reader: Reader, root: MapNode): void {
  for (const node of scalarsOf(root)) {
    const [reference] = findReferences(node, knownSchemes);
    if (reference === undefined) continue;
    const hint = "Move the secret to the machine config. Anyone who knows a schematic's ID can download its image.";
    throw reader.invalid(`${reference.scheme}:// references aren't resolved in schematics`, node, hint);
  }
}

function readOverlay(reader: Reader, overlay: MapNode) {
  const options = reader.map(overlay, "options");
  return {
    image: reader.text(overlay, "image"),
    name: reader.text(overlay, "name"),
    options: options.entries.size > 0 ? options : undefined,
  };
}

/**
 * Reads the kernel arguments. Rejects a `talos.config.early` or `talos.config.inline` that isn't base64 yet.
 *
 * We can't compress that config ourselves, because the ID depends on the exact output of the user's zstd.
 */
function readKernelArguments(reader: Reader, customization: MapNode): readonly string[] {
  const unpackedConfig = /^talos\.config\.(early|inline)=(?![A-Za-z0-9+/]{12,}=*$)/;
  const items = reader.list(customization, "extraKernelArgs");
  const unpacked = items.find((item) => item.kind === "scalar" && unpackedConfig.test(item.text));
  if (unpacked?.kind !== "scalar") return reader.texts(customization, "extraKernelArgs");
  throw reader.invalid(
    `${unpacked.text.split("=")[0]} doesn't hold a compressed config, and talos-chatops can't build one from a file`,
    unpacked,
    "Pipe the file through zstd and base64 as your recipe does. Put the output into the schematic or its variable.",
  );
}

function readMeta(reader: Reader, customization: MapNode) {
  return reader.list(customization, "meta").map((item) => {
    if (item.kind !== "map") throw reader.invalid("an entry of meta must be a map with key and value", item);
    reader.allow(item, "meta", schematicKeys.meta);
    return { key: reader.integer(item, "key", 255), value: reader.text(item, "value") };
  });
}

function readBootloader(reader: Reader, customization: MapNode) {
  const written = reader.optionalText(customization, "bootloader")?.toLowerCase() ?? "none";
  if (bootloaders.includes(written)) return written;
  throw reader.invalid(`bootloader must be one of ${bootloaders.join(", ")}`, customization.entries.get("bootloader"));
}

/** Reads values as Go does. Sets `doubt` where Go's rules differ from YAML 1.2. */
class Reader {
  doubt: string | undefined;
  private readonly options: ParseOptions;

  constructor(options: ParseOptions) {
    this.options = options;
  }

  /** Throws for any key outside `allowedKeys`. `place` names the map in the error, and is "" for the root. */
  allow(map: MapNode, place: string, allowedKeys: readonly string[]): void {
    for (const [key, value] of map.entries) {
      if (allowedKeys.includes(key)) continue;

      const nearest = nearestName(key, allowedKeys);
      const path = place === "" ? JSON.stringify(key) : `${JSON.stringify(key)} in ${place}`;
      const hint = nearest === undefined ? `Use one of: ${allowedKeys.join(", ")}.` : `Did you mean ${nearest}?`;
      const origin = ("keyOrigin" in value && value.keyOrigin) || value.origin;
      throw this.invalid(`${path} is an unknown field`, { origin }, hint);
    }
  }

  map(parent: MapNode, key: string, allowedKeys?: readonly string[]): MapNode {
    const node = nodeAt(parent, key);
    if (node === undefined) return { kind: "map", entries: new Map() };
    if (node.kind !== "map") throw this.invalid(`${key} must be a map`, node);
    if (allowedKeys !== undefined) this.allow(node, key, allowedKeys);
    return node;
  }

  list(parent: MapNode, key: string): readonly ConfigNode[] {
    const node = nodeAt(parent, key);
    if (node === undefined) return [];
    if (node.kind !== "list") throw this.invalid(`${key} must be a list`, node);
    if (node.items.some(isNull)) this.doubt ??= `${key} has an empty entry`;
    return node.items.filter((item) => !isNull(item));
  }

  texts(parent: MapNode, key: string): readonly string[] {
    return this.list(parent, key).map((item) => {
      if (item.kind === "scalar") return item.text;
      throw this.invalid(`an entry of ${key} must be text`, item);
    });
  }

  text(parent: MapNode, key: string): string {
    return this.optionalText(parent, key) ?? "";
  }

  optionalText(parent: MapNode, key: string): string | undefined {
    return this.scalar(parent, key, "text")?.text;
  }

  flag(parent: MapNode, key: string): boolean {
    const node = this.scalar(parent, key, "true or false");
    if (node === undefined || typeof node.value === "boolean") return node?.value === true;
    if (node.quoted || !/^(y|n|yes|no|on|off)$/i.test(node.text)) {
      throw this.invalid(`${key} must be true or false`, node);
    }

    this.doubt ??= `${key} is written as ${node.text}`;
    return /^(y|yes|on)$/i.test(node.text);
  }

  integer(parent: MapNode, key: string, max: number): number {
    const node = this.scalar(parent, key, "a number");
    if (node === undefined) return 0;

    const { value } = node;
    if (typeof value !== "number" || !Number.isInteger(value) || value < 0 || value > max) {
      throw this.invalid(`${key} must be a whole number from 0 to ${max}`, node);
    }
    if (!/^(0|[1-9]\d*|0x[0-9a-f]+)$/i.test(node.text)) this.doubt ??= `${key} is written as ${node.text}`;
    return value;
  }

  invalid(reason: string, node: Pick<ConfigNode, "origin"> | undefined, hint?: string): UserError {
    return new UserError(`Cannot use the schematic ${this.options.file}: ${reason}`, {
      code: "schematic_invalid",
      hint,
      location: this.locate(node?.origin?.line),
    });
  }

  private scalar(parent: MapNode, key: string, kind: string): ScalarNode | undefined {
    const node = nodeAt(parent, key);
    if (node === undefined || node.kind === "scalar") return node;
    throw this.invalid(`${key} must be ${kind}`, node);
  }

  private locate(line: number | undefined): Origin {
    const { file, origins } = this.options;
    if (line === undefined) return { file };
    return origins === undefined ? { file, line } : (origins[line - 1] ?? { file });
  }
}
