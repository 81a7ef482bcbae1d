import type { Note } from "../../shared/errors.ts";
import type { Field } from "../fields/field.ts";
import { childField, existsIn, findField } from "../fields/find-field.ts";
import { parseBoolean, parseDuration, parseNumber } from "../fields/parse-scalar.ts";
import { sopsValue } from "../references/check-references.ts";
import { findReferences } from "../references/find-references.ts";
import { type Feature, firstWith } from "../releases.ts";
import { type ConfigNode, type ConfigPath, formatPath, type Origin } from "../tree/config-node.ts";
import { type ConfigDocument, formatDocumentId } from "../tree/machine-config.ts";
import { Secret } from "../tree/secret.ts";
import type { controllerCode, RefusalCode } from "./finding.ts";

/** The state of one validation run, shared by all values of the config. */
export interface Validation {
  readonly talosVersion: string | undefined;
  /** Talos may be newer than our tables, so an unknown name is only a warning unless it looks like a typo. */
  readonly mayBeNewer?: boolean;
  readonly secretSchemes: readonly string[];
  readonly notes: Note[];
  /** Suppresses what `error` and `warn` report about matching values. */
  readonly ignores?: (value: ConfigValue) => boolean;
  /** The collected CEL expressions. They are checked last, so that the CEL library is loaded only if needed. */
  readonly expressions: Map<ConfigValue, ExpressionScope>;
}

export type ExpressionScope =
  "diskSelector" | "volumeSelector" | "memberSelector" | "linkSelector" | "oomTrigger" | "oomRanking";

export interface Format {
  /** Describes a valid value. Messages put this text after "must be". */
  readonly name: string;
  readonly hint?: string;
  test(text: string): boolean;
}

/**
 * A position in a document, which may have no value. Rules use it to read the value as Talos does, and to report
 * findings. A finding contains the path but never the value, which may be a secret.
 */
export class ConfigValue {
  readonly validation: Validation;
  readonly document: ConfigDocument;
  readonly path: ConfigPath;
  readonly field: Field | undefined;
  /** The YAML node, or undefined if the value is missing or null. */
  readonly node: ConfigNode | undefined;
  /** The value's source line, or its parent's line if the value is missing. */
  readonly origin: Origin | undefined;

  constructor(validation: Validation, document: ConfigDocument, parent?: ConfigValue, step: string | number = "") {
    const node = parent ? childNode(parent.node, step) : document.root;
    this.validation = validation;
    this.document = document;
    this.path = parent ? [...parent.path, step] : [];
    this.field = parent ? childField(parent.field, step) : findField(document.id.kind);
    this.node = node?.kind === "scalar" && node.value === null ? undefined : node;
    this.origin = (node?.kind === "scalar" ? undefined : node?.keyOrigin) ?? node?.origin ?? parent?.origin;
  }

  /** Returns the value at a path like `install.disk`, even if it is absent. */
  at(path: string): ConfigValue {
    return path.split(".").reduce<ConfigValue>((value, key) => value.child(key), this);
  }

  /** Lists the values that are present at patterns like `vlans.*.vip`. `*` is every key or list item. */
  all(...patterns: string[]): ConfigValue[] {
    const found: ConfigValue[] = [];
    for (const pattern of patterns) this.collect(pattern.split("."), found);
    return found;
  }

  private collect(keys: readonly string[], found: ConfigValue[], depth = 0): void {
    const key = keys[depth];
    if (this.node === undefined) return;
    if (key === undefined) found.push(this);
    else if (key === "*") for (const child of this.children) child.collect(keys, found, depth + 1);
    else if (childNode(this.node, key)) this.child(key).collect(keys, found, depth + 1);
  }

  get children(): ConfigValue[] {
    if (this.node?.kind === "list") return this.node.items.map((_, index) => this.child(index));
    return this.node?.kind === "map" ? [...this.node.entries.keys()].map((key) => this.child(key)) : [];
  }

  private child(step: string | number): ConfigValue {
    return new ConfigValue(this.validation, this.document, this, step);
  }

  /** The kind of the whole document, or `v1alpha1` for the root document. */
  get kind(): string {
    return this.document.id.kind ?? "v1alpha1";
  }

  get key(): string {
    return String(this.path.at(-1));
  }

  /** The name for messages, such as `machine.install.disk` or `mtu in LinkConfig eth0`. */
  get name(): string {
    const steps = this.path.map((step) => (typeof step === "number" || plainKey.test(step) ? step : "(key not shown)"));
    // In `{password: a,b}`, YAML reads the end of the password as an unknown key without a value. A missing `kind` or
    // `apiVersion` looks the same, because the field table doesn't list them, but is safe to show.
    const isStrayText =
      this.field === undefined && this.node === undefined && this.key !== "kind" && this.key !== "apiVersion";
    const path = formatPath(isStrayText ? steps.with(-1, "(key without a value)") : steps);

    const { id } = this.document;
    if (path === "") return formatDocumentId(id);
    return id.kind === undefined ? path : `${path} in ${formatDocumentId(id)}`;
  }

  get text(): string {
    return this.node?.kind === "scalar" ? this.node.text : "";
  }

  /** The numeric value, in seconds for a duration. 0 if the value is missing or invalid. */
  get number(): number {
    return (this.field?.kind === "duration" ? parseDuration(this.text) : parseNumber(this.text)) ?? 0;
  }

  get flag(): boolean | undefined {
    return parseBoolean(this.text);
  }

  /** Whether the value is a secret or a secret reference, whose content can't be checked. */
  get isSecret(): boolean {
    if (this.node?.kind !== "scalar") return false;
    return (
      this.node.value instanceof Secret ||
      this.node.text.startsWith(sopsValue) ||
      findReferences(this.node, this.validation.secretSchemes).length > 0
    );
  }

  /** Whether Talos can tell the value from an absent one. */
  get isSet(): boolean {
    if (this.node === undefined) return false;
    if (this.field?.pointer) return true;
    // Talos treats a volume's encryption as unset if it has neither a provider nor keys.
    // See Talos v1.13.9, pkg/machinery/config/types/block/encryption.go (`IsZero`).
    if (this.path.join() === "encryption") return this.all("provider", "keys").some(({ isSet }) => isSet);
    if (this.node.kind === "list") return this.all("*").length > 0;
    if (this.node.kind === "map") {
      const isStruct = this.field?.kind === "object";
      return isStruct ? this.children.some(({ isSet }) => isSet) : this.node.entries.size > 0;
    }
    if (this.field?.kind === "int") return parseNumber(this.text) !== 0;
    return this.field?.kind === "duration" ? parseDuration(this.text) !== 0 : this.text !== "";
  }

  /** Whether the value is one of these lower-case names. `""` stands for an absent value. */
  is(...names: string[]): boolean {
    return names.includes(this.text.toLowerCase());
  }

  /** Checks whether the config's Talos has a feature. `has` and `lacks` are both false if the version is unknown. */
  has(feature: Feature): boolean {
    return this.validation.talosVersion !== undefined && !this.lacks(feature);
  }

  lacks(feature: Feature): boolean {
    return this.before(firstWith(feature, this.validation.talosVersion));
  }

  /** Checks whether the config's Talos is older than a version from our tables. False if it is unknown. */
  before(version: string): boolean {
    return !existsIn({ since: version }, this.validation.talosVersion);
  }

  /** Reports an error. `problem` continues a sentence that starts with the value's name. */
  error(code: RefusalCode | typeof controllerCode, problem: string, hint?: string): void {
    this.report("error", code, problem, hint);
  }

  warn(code: string, problem: string, hint?: string): void {
    this.report("warning", code, problem, hint);
  }

  private report(severity: Note["severity"], code: string, problem: string, hint?: string): void {
    if (this.validation.ignores?.(this)) return;
    this.validation.notes.push({ code, severity, message: `${this.name} ${problem}`, hint, location: this.origin });
  }

  invalid(expected: string, hint?: string): void {
    this.error("value_invalid", `must be ${expected}`, hint);
  }

  /** Reports an error if the text doesn't match the format. Skips missing values and secrets. */
  expect({ name, hint, test }: Format): void {
    if (this.node?.kind === "scalar" && !this.isSecret && !test(this.text)) this.invalid(name, hint);
  }

  require(condition = ""): void {
    if (!this.isSet) this.error("value_missing", `is required ${condition}`.trim());
  }

  forbid(condition: string, hint = "Remove it."): void {
    if (this.isSet) this.error("value_forbidden", `isn't allowed ${condition}`, hint);
  }

  /** The name with its file and line, for mentioning this value in a finding about another value. */
  get reference(): string {
    return this.origin?.line === undefined ? this.name : `${this.name} (${this.origin.file}:${this.origin.line})`;
  }
}

/** Matches keys that are safe to show. After a typo like `{password:hunter2}`, the key contains the secret. */
const plainKey = /^[\w./*$-]{1,100}(:\d{1,5})?$/;

function childNode(node: ConfigNode | undefined, step: string | number): ConfigNode | undefined {
  if (typeof step === "number") return node?.kind === "list" ? node.items[step] : undefined;
  return node?.kind === "map" ? node.entries.get(step) : undefined;
}
