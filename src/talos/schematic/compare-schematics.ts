import { isDeepStrictEqual } from "node:util";
import { equalNodes } from "../tree/config-node.ts";
import type { SchematicFacts } from "./create-schematic-lookup.ts";
import { type Overlay, type Schematic, tryParseSchematic } from "./parse-schematic.ts";

/**
 * Describes the differences between two schematics' YAML, in phrases such as "adds the extension i915".
 *
 * Values that may hold secrets aren't shown.
 */
export function compareSchematics(live: string | undefined, desired: string): readonly string[] {
  if (live === undefined) return ["replaces a schematic whose content is unknown"];

  const from = tryParseSchematic(live);
  const to = tryParseSchematic(desired);
  if (from === undefined) return ["replaces a schematic with unknown fields"];
  if (to === undefined) return ["has a schematic that can't be read"];
  return describeDifferences(from, to);
}

/**
 * Checks whether a node runs the target schematic. Returns true if the target has no schematic.
 *
 * Reordering extensions changes the ID but not the system, so it counts as a match, and the node gets the new ID with
 * its next upgrade. This exception applies only to YAML from Git, because `status` doesn't query the Image Factory and
 * must agree with `sync`.
 */
export function runsSchematic(node: SchematicFacts, target: SchematicFacts): boolean {
  if (target.schematicId === undefined || target.schematicId === node.schematicId) return true;
  if (!node.schematic || !target.schematic || target.isLookedUp) return false;

  const [from, to] = [tryParseSchematic(node.schematic), tryParseSchematic(target.schematic)];
  if (from === undefined || to === undefined) return false;

  // The IDs differ, so without a reordering, something else has changed, even if we can't describe it.
  const isReordered = compareExtensions(from.officialExtensions, to.officialExtensions).moved;
  return isReordered && describeDifferences(withSortedExtensions(from), withSortedExtensions(to)).length === 0;
}

function withSortedExtensions(schematic: Schematic): Schematic {
  return { ...schematic, officialExtensions: schematic.officialExtensions.toSorted() };
}

/** Checks whether the kernel arguments or their order differ. False if either schematic is unreadable. */
export function haveOtherKernelArguments(live: string, desired: string): boolean {
  const [from, to] = [tryParseSchematic(live), tryParseSchematic(desired)];
  return from !== undefined && to !== undefined && !isDeepStrictEqual(from.extraKernelArgs, to.extraKernelArgs);
}

function describeDifferences(from: Schematic, to: Schematic): readonly string[] {
  const extensions = compareExtensions(from.officialExtensions, to.officialExtensions);
  const kernelArguments = compareLists(from.extraKernelArgs, to.extraKernelArgs, "kernel argument", redactArgument);
  const changeWithoutValue = (name: string, key: keyof Schematic) => {
    if (from[key] === to[key]) return [];
    if (!from[key]) return [`adds the ${name}`];
    if (!to[key]) return [`removes the ${name}`];
    return [`changes the ${name}`];
  };
  const others = [
    ...changeOf("owner", from.owner, to.owner),
    ...compareOverlays(from.overlay, to.overlay),
    ...changeOf("bootloader", from.bootloader, to.bootloader, "none"),
    ...changeOf("secure boot key enrollment", from.enrollKeys, to.enrollKeys),
    ...changeWithoutValue("well-known secure boot certificates", "includeWellKnownCertificates"),
    ...changeOf("sector size", String(from.sectorSize), String(to.sectorSize), "0"),
    ...compareMeta(from, to),
    ...changeWithoutValue("embedded machine configuration", "embeddedMachineConfiguration"),
  ];

  const sentences = [...extensions.sentences, ...kernelArguments.sentences, ...others];
  const moved: string[] = [];
  if (extensions.moved) moved.push("extensions");
  if (kernelArguments.moved) moved.push("kernel arguments");

  if (moved.length === 0) return sentences;
  if (sentences.length === 0) return [`has the same content in another order (${moved.join(" and ")})`];
  return [...sentences, `reorders the ${moved.join(" and ")}`];
}

interface ListComparison {
  readonly sentences: readonly string[];
  /** The common entries are in a different order. */
  readonly moved: boolean;
}

function compareExtensions(from: readonly string[], to: readonly string[]): ListComparison {
  const [before, after] = [new Set(from), new Set(to)];
  // An extension is renamed if its old name disappears and its current name appears in the same change.
  const isRenamed = (name: string) => {
    const current = extensionName(name);
    return current !== name && !after.has(name) && after.has(current) && !before.has(current);
  };

  const updated = from.map((name) => (isRenamed(name) ? extensionName(name) : name));
  const { sentences, moved } = compareLists(updated, to, "extension", shortName);
  const renames = from.filter(isRenamed).map((name) => `${shortName(name)} to ${shortName(extensionName(name))}`);
  return { sentences: [...renames.map((rename) => `renames the extension ${rename}`), ...sentences], moved };
}

const shortName = (extension: string) => extension.replace(/^siderolabs\//, "");

function compareLists(
  from: readonly string[],
  to: readonly string[],
  noun: string,
  describe: (item: string) => string,
): ListComparison {
  const added = without(to, from);
  const removed = without(from, to);
  const commonBefore = without(from, removed);
  const commonAfter = without(to, added);
  const moved = commonAfter.some((item, index) => item !== commonBefore[index]);

  const [before, after] = [new Set(from), new Set(to)];
  const addedNames = added.map((item) => `${describe(item)}${before.has(item) ? " once more" : ""}`);
  const removedNames = removed.map((item) => `${describe(item)}${after.has(item) ? " once" : ""}`);

  const sentence = (verb: string, names: readonly string[]) =>
    names.length === 0 ? [] : [`${verb} the ${noun}${names.length === 1 ? "" : "s"} ${names.join(", ")}`];
  return { sentences: [...sentence("adds", addedNames), ...sentence("removes", removedNames)], moved };
}

/** Subtracts `other` from `list`, counting duplicates. */
function without(list: readonly string[], other: readonly string[]): readonly string[] {
  const unmatched = Map.groupBy(other, (item) => item);
  return list.filter((item) => unmatched.get(item)?.pop() === undefined);
}

/** Hides long values and embedded configs. Shows only the host of a URL, because the rest may hold a token. */
function redactArgument(argument: string): string {
  const [name = argument] = argument.split("=", 1);
  const value = argument.slice(name.length + 1);
  const isHarmless = value.length <= 32 && !value.includes("://") && !name.startsWith("talos.config");
  return isHarmless ? argument : `${name}=${URL.parse(value)?.host ?? ""}…`;
}

function compareOverlays(from: Overlay, to: Overlay): readonly string[] {
  const describe = (overlay: Overlay) => [overlay.name, overlay.image].filter((part) => part !== "").join(" of ");
  const options = new Set([from, to].flatMap((overlay) => [...(overlay.options?.entries.keys() ?? [])]));
  const changed = [...options].filter((key) => {
    const [before, after] = [from, to].map((overlay) => overlay.options?.entries.get(key));
    return !before || !after || !equalNodes(before, after);
  });

  return [
    ...changeOf("overlay", describe(from), describe(to)),
    ...changed.map((key) => `changes the overlay option ${key}`),
  ];
}

function compareMeta(from: Schematic, to: Schematic): readonly string[] {
  const meta = (schematic: Schematic) => schematic.meta.map(({ key, value }) => `${key}=${value}`);
  const { sentences, moved } = compareLists(meta(from), meta(to), "meta value", (item) => item.replace(/=.*/s, ""));
  return [...sentences, ...(moved ? ["reorders the meta values"] : [])];
}

function changeOf(name: string, from: string, to: string, unsetValue = ""): readonly string[] {
  if (from === to) return [];
  if (from === unsetValue) return [`adds the ${name} ${to}`];
  return to === unsetValue ? [`removes the ${name} ${from}`] : [`changes the ${name} from ${from} to ${to}`];
}

/** Old extension names that the Image Factory still accepts. */
const renamed: ReadonlyMap<string, string> = new Map([
  ["siderolabs/amdgpu-firmware", "siderolabs/amdgpu"],
  ["siderolabs/gasket", "siderolabs/gasket-driver"],
  ["siderolabs/i915-ucode", "siderolabs/i915"],
  ["siderolabs/nonfree-kmod-nvidia", "siderolabs/nonfree-kmod-nvidia-lts"],
  ["siderolabs/nvidia-container-toolkit", "siderolabs/nvidia-container-toolkit-lts"],
  ["siderolabs/nvidia-fabricmanager", "siderolabs/nvidia-fabric-manager-lts"],
  ["siderolabs/nvidia-open-gpu-kernel-modules", "siderolabs/nvidia-open-gpu-kernel-modules-lts"],
  ["siderolabs/talos-vmtoolsd", "siderolabs/vmtoolsd-guest-agent"],
  ["siderolabs/usb-modem", "siderolabs/usb-modem-drivers"],
  ["siderolabs/v4l-uvc", "siderolabs/v4l-uvc-drivers"],
  ["siderolabs/xe-guest-utilities", "siderolabs/xen-guest-agent"],
]);

/** Returns the current name of an extension that may have been renamed. */
export function extensionName(name: string): string {
  return renamed.get(name) ?? name;
}
