/** Compares a document with the field table: names, versions, types and required fields. */

import type { Suggestion } from "../../shared/nearest-name.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import type { Field } from "../fields/field.ts";
import { isEnumChoice } from "../fields/field.ts";
import { existsIn, findField } from "../fields/find-field.ts";
import { parseNumber } from "../fields/parse-scalar.ts";
import { type Feature, firstWith, knownOnlyUpTo } from "../releases.ts";
import type { ScalarNode } from "../tree/config-node.ts";
import { SubtreeCache } from "../tree/subtree-cache.ts";
import type { ConfigValue } from "./config-value.ts";
import { controllerCode, type RefusalCode } from "./finding.ts";
import { alternatives, formats } from "./formats.ts";

/**
 * Checks a value and everything below it against the field table.
 *
 * @param isActive false within a disabled section, where Talos checks only names and YAML types
 */
export function checkFields(value: ConfigValue, isActive = true): void {
  const { node, kind, path, validation } = value;
  const { talosVersion, secretSchemes, notes, ignores } = validation;
  // With `ignores`, a map without findings may still be invalid, so it must not be cached.
  if (node?.kind !== "map" || ignores !== undefined) {
    checkUncached(value, isActive);
    return;
  }

  const notesBefore = notes.length;
  const inputs = JSON.stringify([kind, path, isActive, talosVersion, secretSchemes]);
  validMaps.get(node, inputs, () => checkUncached(value, isActive));
  if (notes.length > notesBefore) validMaps.forget(node);
}

/** Remembers the maps that had no findings, so that subtrees shared between configs are checked only once. */
const validMaps = new SubtreeCache<void>();

function checkUncached(value: ConfigValue, isActive: boolean): void {
  const { field, node } = value;
  if (node === undefined && isListItem(value)) reportEmptyItem(value);
  if (field === undefined || node === undefined || field.kind === "any") return;

  const shape = shapeOf(field, value);
  if (node.kind !== shape) {
    value.error("type_wrong", `must be ${shapes[shape].name}, not ${shapes[node.kind].name}`, shapes[shape].hint);
  } else if (field.kind === "object") {
    checkObject(value, field.fields, isActive && !isDisabled(value));
  } else if (node.kind !== "scalar") {
    for (const child of value.children) checkFields(child, isActive);
  } else if (!value.isSecret) {
    checkScalar(value, node, field, isActive);
  }

  if (field.kind === "string-or-list" && shape === "list") requireFeature(value, "argument-lists", "as a list");
}

/**
 * Reports a lone dash in a list of Talos' own schema. Free-form YAML, such as a static pod, isn't checked.
 *
 * `talosctl validate` accepts most empty items. Go drops them from a list of values, and keeps a nil in a list of
 * pointers, which the code that reads the list dereferences.
 * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_provider.go (such as `Files`).
 */
function reportEmptyItem(item: ConfigValue): void {
  item.error(controllerCode, "is an empty list item", "Fill it in, or remove its dash.");
}

/** The name and hint for each kind of YAML node, for use in messages. */
export const shapes = {
  map: { name: "a map", hint: "Indent its keys below it, one per line." },
  list: { name: "a list", hint: "Start each item with a dash, on its own line." },
  scalar: { name: "a single value", hint: "Write it on one line, or as a block after |." },
};

function shapeOf({ kind, shorthand }: Field, { node }: ConfigValue): keyof typeof shapes {
  if (shorthand !== undefined && node?.kind === "scalar") return "scalar";
  if (kind === "object" || kind === "map") return "map";
  return kind === "list" || (kind === "string-or-list" && node?.kind === "list") ? "list" : "scalar";
}

/**
 * Checks whether Talos skips the validation of a section. Three root sections are opt-in, and the others opt-out.
 * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go, and v1.14.0-rc.1, types/k8s/proxy.go.
 */
function isDisabled(section: ConfigValue): boolean {
  if (section.kind === "KubeProxyConfig") return section.at("enabled").flag === false;
  if (section.kind !== "v1alpha1") return false;
  if (["kubespan", "kubernetesTalosAPIAccess", "discovery"].includes(section.key)) return !section.at("enabled").flag;
  return section.all("ignore", "disabled").some(({ flag }) => flag);
}

function checkObject(value: ConfigValue, fields: ReadonlyMap<string, Field>, isActive: boolean): void {
  const isTypedDocument = value.path.length === 0 && value.document.id.kind !== undefined;
  for (const child of value.children) {
    if (isTypedDocument && (child.key === "apiVersion" || child.key === "kind")) continue;
    if (child.field === undefined) reportUnknown(child, "key_unknown", "is an unknown key", suggestKey(child, fields));
    else if (requireVersion(child, child.field.since)) checkFields(child, isActive);
  }

  // An empty section equals an absent one, so it requires nothing. An empty document or list item still does.
  const isEmptySection = isMapEntry(value) && !value.isSet;
  if (!isActive || isEmptySection) return;
  for (const [key, field] of fields) if (field.required) value.at(key).require();
}

/**
 * Reports an unknown name as an error, except in two cases that get a warning: Talos is newer than our tables, or it
 * may be newer and the name doesn't look like a typo.
 */
export function reportUnknown(value: ConfigValue, code: RefusalCode, problem: string, advice: Suggestion): void {
  const { nearest, hint = nearest && `Did you mean ${nearest}?` } = advice;
  if (warnIfUnchecked(value, code)) return;

  if (value.validation.mayBeNewer && nearest === undefined) value.warn(code, problem, hint);
  else value.error(code, problem, hint);
}

/**
 * Warns that an unknown name can't be checked, if Talos is newer than our tables. Returns whether it warned.
 *
 * No correction is suggested, because new names often resemble old ones: `primary` came after `primaryReselect`.
 */
export function warnIfUnchecked(value: ConfigValue, code: string): boolean {
  const lastKnown = knownOnlyUpTo(value.validation.talosVersion ?? "");
  if (lastKnown === undefined) return false;

  const problem = `is not checked: Talos ${lastKnown} would reject it, and talos-chatops doesn't know your newer Talos`;
  value.warn(code, problem, "Look it up in the docs of your Talos version, or update talos-chatops.");
  return true;
}

/** Reports a value that needs a feature which the Talos version lacks. */
export function requireFeature(value: ConfigValue, feature: Feature, usage = ""): void {
  requireVersion(value, firstWith(feature, value.validation.talosVersion), usage);
}

/** Reports a value that the Talos version is too old for, and returns whether the version is new enough. */
export function requireVersion(value: ConfigValue, version: string | undefined, usage = ""): boolean {
  if (version === undefined || !value.before(version)) return true;
  value.error(
    "talos_too_old",
    `${usage} needs Talos ${version} and isn't available in ${value.validation.talosVersion}`.trim(),
    "Upgrade Talos first. The version comes from talosVersion in the settings, or else from the install image.",
  );
  return false;
}

/** Suggestions stop after this many notes. Each searches the whole table, and a pull request can add unlimited keys. */
export const maxSuggestions = 100;

function suggestKey({ key, kind, validation }: ConfigValue, siblings: ReadonlyMap<string, Field>): Suggestion {
  if (validation.notes.length >= maxSuggestions) return {};

  const names = [...siblings].filter(([, field]) => existsIn(field, validation.talosVersion)).map(([name]) => name);
  const nearest = nearestName(key, names);
  if (nearest !== undefined) return { nearest };

  const places = placesOf(key, findField(kind)).map((place) => place.slice(1));
  if (places.length > 0 && places.length <= 3)
    return { nearest: places[0], hint: `Move it to ${alternatives(places)}.` };

  const canList = names.length > 0 && names.length <= 10;
  return { hint: canList ? `Use ${alternatives(names)}.` : "Remove it, or check its indentation." };
}

/** Lists the paths below a field at which `key` is valid, such as `.machine.install.disk`. */
function placesOf(key: string, field: Field | undefined): readonly string[] {
  if (field?.kind === "list") return placesOf(key, field.item).map((place) => `[]${place}`);
  if (field?.kind !== "object") return [];
  return [...field.fields].flatMap(([name, child]) =>
    (name === key ? [""] : placesOf(key, child)).map((place) => `.${name}${place}`),
  );
}

function checkScalar(value: ConfigValue, { text, quoted }: ScalarNode, field: Field, isActive: boolean): void {
  switch (field.kind) {
    case "bool":
      // Go accepts "yes" and "off" in quotes, but not "true".
      if (value.flag === undefined || (quoted && value.is("true", "false")))
        value.error("type_wrong", "must be true or false, without quotes");
      break;
    case "file-mode":
      checkNumber(value, quoted, { min: 0, max: 2 ** 32 - 1 });
      break;
    case "int":
      checkNumber(value, quoted, field);
      break;
    case "enum":
      if (isActive) checkEnum(value, field.values);
      break;
    case "duration":
    case "routing-table":
    case "size-condition":
      // Talos parses these while it decodes the YAML, so they must be valid even if empty or in a disabled section.
      // See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_types.go (such as `InstallDiskSizeMatcher`).
      value.expect(formats[field.kind]);
      break;
    default: {
      const isUnset = text === "" && !isListItem(value);
      if (isActive && !isUnset && isTextFormat(field.kind)) value.expect(formats[field.kind]);
    }
  }
}

const isListItem = ({ path }: ConfigValue) => typeof path.at(-1) === "number";
const isMapEntry = ({ path }: ConfigValue) => typeof path.at(-1) === "string";
const isTextFormat = (kind: string): kind is keyof typeof formats => kind in formats;

function checkNumber(value: ConfigValue, quoted: boolean, { min, max }: { min: number; max: number }): void {
  if (quoted || !Number.isInteger(parseNumber(value.text)))
    value.error("type_wrong", "must be a whole number, without quotes");
  else if (value.number < min || value.number > max)
    value.invalid(Number.isFinite(max) ? `between ${min} and ${max}` : `at least ${min}`);
}

/** Checks whether an enum is a plain string in Go. Only those are case-sensitive, and "" is their default. */
function isStringEnum({ kind, key }: ConfigValue): boolean {
  if (kind === "v1alpha1") return key !== "nodeAddressSortAlgorithm";
  if (kind === "VolumeConfig") return key === "name";
  if (kind === "BondConfig") return key === "failOverMac";
  return kind.startsWith("Kube") || kind === "ContainerConfig";
}

function checkEnum(value: ConfigValue, names: readonly string[]): void {
  const isString = isStringEnum(value);
  const mayBeEmpty = isMapEntry(value) && (isString || value.kind === "v1alpha1");
  if (value.text === "" && mayBeEmpty) return;
  if (isString ? names.includes(value.text) : isEnumChoice(value.text, names)) return;

  const nearest = nearestName(value.text, names);
  reportUnknown(value, "value_invalid", `must be ${alternatives(names)}`, { nearest });
}
