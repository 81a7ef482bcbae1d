/**
 * Validates free-form YAML like Kubernetes' `FromUnstructuredWithValidation`, which Talos' controllers call.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/kubelet_spec.go.
 */
import { nearestName } from "../../shared/nearest-name.ts";
import type { ComponentType, ScalarType } from "../fields/component-types.ts";
import { parseDuration, parseNumber } from "../fields/parse-scalar.ts";
import { firstUnknownVersion, isNewerMinor } from "../releases.ts";
import type { ScalarNode } from "../tree/config-node.ts";
import { hasPlaceholder } from "../tree/placeholder.ts";
import { maxSuggestions, shapes, warnIfUnchecked } from "./check-fields.ts";
import type { ConfigValue } from "./config-value.ts";
import { controllerCode } from "./finding.ts";
import type { Rule } from "./rule.ts";

interface Conversion {
  readonly allowsUnknownKeys?: boolean;
  /** The first Talos version that knows a key. */
  readonly keysSince?: ReadonlyMap<string, string>;
}

/** Builds a rule that recursively checks a value's keys and types. Null is valid for every type. */
export function convertsTo(type: ComponentType, conversion: Conversion = {}): Rule {
  return (value) => {
    // `checkFields` reports any other shape.
    if (value.node?.kind === "map") checkType(value, type, conversion);
  };
}

const consequence = "Talos would store the config, but its controller would reject it";

/** Reports a value that a Talos controller rejects. This is only a warning if Talos is newer than our tables. */
export function refuse(value: ConfigValue, problem: string, hint?: string): void {
  if (isNewerMinor(value.validation.talosVersion ?? ""))
    value.warn(controllerCode, `${problem} before Talos ${firstUnknownVersion}`, hint);
  else value.error(controllerCode, `${problem}. ${consequence}`, hint);
}

function checkType(value: ConfigValue, type: ComponentType, conversion: Conversion): void {
  const { node } = value;
  if (node === undefined || type === "any" || value.isSecret) return;

  if (typeof type === "string") {
    const { name, test } = scalars[type];
    if (node.kind !== "scalar" || !test(asGoReads(node))) refuse(value, `must be ${name}`);
    return;
  }

  const shape = type.kind === "list" ? "list" : "map";
  if (node.kind !== shape) refuse(value, `must be ${shapes[shape].name}`, shapes[shape].hint);
  else if (type.kind === "struct") for (const child of value.children) checkKey(child, type.fields, conversion);
  else for (const child of value.children) checkType(child, type.item, conversion);
}

function checkKey(value: ConfigValue, fields: ReadonlyMap<string, ComponentType>, conversion: Conversion): void {
  const type = fields.get(value.key);
  const since = conversion.keysSince?.get(value.key);

  if (type === undefined) {
    if (!conversion.allowsUnknownKeys && !hasPlaceholder(value.key)) reportUnknownKey(value, [...fields.keys()]);
  } else if (since !== undefined && value.before(since)) {
    const problem = `belongs to a newer Kubernetes, and needs Talos ${since}. An older ${consequence}`;
    value.warn(controllerCode, problem, "Upgrade Talos first.");
  } else {
    checkType(value, type, conversion);
  }
}

function reportUnknownKey(value: ConfigValue, names: readonly string[]): void {
  if (warnIfUnchecked(value, controllerCode)) return;

  const nearest = value.validation.notes.length < maxSuggestions ? nearestName(value.key, names) : undefined;
  const hint = nearest === undefined ? "Remove it, or check its indentation." : `Did you mean ${nearest}?`;

  if (value.validation.mayBeNewer && nearest === undefined) value.warn(controllerCode, "is an unknown key", hint);
  else refuse(value, "is an unknown key", hint);
}

/** Returns the value as Go decodes untyped YAML: `1_000` and `0b11` are numbers, but `yes` and `off` are strings. */
function asGoReads({ value, text, quoted }: ScalarNode): unknown {
  if (typeof value === "bigint") return Number(value);
  return !quoted && /_|^0b/.test(text) ? (parseNumber(text) ?? value) : value;
}

const isNumber = (value: unknown) => typeof value === "number";
const isDuration = (value: unknown) => typeof value === "string" && parseDuration(value) !== undefined;
const matches = (pattern: RegExp, value: unknown) => typeof value === "string" && pattern.test(value);
const quantity = /^\s*(?=\S)[-+]?\d*(\.\d*)?([KMGTPE]i|[numkMGTPE]|[eE][-+]?\d+)?\s*$/;

const scalars: Readonly<Record<ScalarType, { readonly name: string; readonly test: (value: unknown) => boolean }>> = {
  bool: { name: "true or false, without quotes", test: (value) => typeof value === "boolean" },
  int: { name: "a whole number, without quotes", test: Number.isInteger },
  float: { name: "a number, without quotes", test: isNumber },
  string: {
    name: "text, in quotes if it looks like a number or a boolean",
    test: (value) => typeof value === "string",
  },
  duration: { name: "a duration like 30s or 1h30m", test: isDuration },
  "duration-or-int": { name: "a duration like 5s", test: (value) => isDuration(value) || Number.isInteger(value) },
  quantity: { name: "a quantity like 500Mi", test: (value) => isNumber(value) || matches(quantity, value) },
  time: { name: "a time like 2026-01-31T12:00:00Z", test: (value) => matches(/^\d{4}-\d\d-\d\d/, value) },
};
