/** An immutable YAML tree. Each value keeps its source text and its template line. */
import type { SourceLocation } from "../../shared/errors.ts";
import { Secret } from "./secret.ts";

/** Where a value comes from: usually a template's file and line. */
export interface Origin extends SourceLocation {
  /**
   * Set if the value isn't written at this location.
   * - `default`: the file selects a config generator, and this value is one of its defaults.
   * - `guess`: like `default`, but the generator's version is unknown. Never report a danger or reboot based on a
   *   guess.
   */
  readonly basis?: "default" | "guess";
}

export type ScalarValue = string | number | bigint | boolean | null | Secret;

export interface ScalarNode {
  readonly kind: "scalar";
  /** The value according to the YAML 1.2 core schema, or a resolved secret. */
  readonly value: ScalarValue;
  /** The source text without quotes. It preserves `0644`, which is octal in Go but not in YAML 1.2. */
  readonly text: string;
  readonly quoted: boolean;
  /** A pull request wrote this text, so it may be a guess at a secret. */
  readonly isProposed?: boolean;
  readonly origin?: Origin;
}

export interface ListNode {
  readonly kind: "list";
  readonly items: readonly ConfigNode[];
  /** The line of its key, if the content starts on a later line. */
  readonly keyOrigin?: Origin;
  readonly origin?: Origin;
}

export interface MapNode {
  readonly kind: "map";
  readonly entries: ReadonlyMap<string, ConfigNode>;
  /** The line of its key, if the content starts on a later line. */
  readonly keyOrigin?: Origin;
  readonly origin?: Origin;
}

export type ConfigNode = ScalarNode | ListNode | MapNode;

/** Map keys and list positions from a document's root. */
export type ConfigPath = readonly (string | number)[];

/** Formats a path like `machine.network.interfaces[0].mtu`. A key that holds a dot or bracket is quoted. */
export function formatPath(path: ConfigPath): string {
  return path.reduce<string>((text, step) => {
    if (typeof step === "number") return `${text}[${step}]`;
    const key = /^[^.[\]"]+$/.test(step) ? step : JSON.stringify(step);
    return text === "" ? key : `${text}.${key}`;
  }, "");
}

/** Removes the number from a key that a template repeats in one map, such as `disk (2)`. */
export function withoutRepeatNumber(key: string): string {
  return key.replace(/ \(\d+\)$/, "");
}

/** Checks whether a node is YAML's null. */
export function isNull(node: ConfigNode): boolean {
  return node.kind === "scalar" && node.value === null;
}

/** Finds the value at a path of map keys, such as `machine.install.image`. Null counts as absent. */
export function nodeAt(root: ConfigNode | undefined, path: string): ConfigNode | undefined {
  const found = path.split(".").reduce((node, key) => (node?.kind === "map" ? node.entries.get(key) : undefined), root);
  return found && !isNull(found) ? found : undefined;
}

/** Returns the items of the list at a path, or none if there is no list. */
export function itemsAt(root: ConfigNode | undefined, path: string): readonly ConfigNode[] {
  const list = nodeAt(root, path);
  return list?.kind === "list" ? list.items : [];
}

/** Finds the scalar at a path. Null and an empty string count as absent. */
export function scalarAt(root: ConfigNode | undefined, path: string): ScalarNode | undefined {
  const found = nodeAt(root, path);
  return found?.kind === "scalar" && found.text !== "" ? found : undefined;
}

/** Reads the text at a path. It reveals a secret, so never show the result. */
export function revealTextAt(root: ConfigNode | undefined, path: string): string | undefined {
  const scalar = scalarAt(root, path);
  return scalar && revealScalar(scalar);
}

/** Returns a scalar's text. It reveals a secret, so never show the result. */
export function revealScalar({ value, text }: ScalarNode): string {
  return value instanceof Secret ? value.reveal() : text;
}

/** Lists a node's children, each with its map key or list position. */
export function childrenOf(node: ConfigNode): Iterable<readonly [string | number, ConfigNode]> {
  if (node.kind === "scalar") return [];
  return node.kind === "map" ? node.entries : node.items.entries();
}

/** Replaces each child, or drops it for `undefined`. An unchanged node isn't copied, so configs keep sharing it. */
export function mapChildren<Parent extends MapNode | ListNode>(
  parent: Parent,
  change: (child: ConfigNode, step: string | number) => ConfigNode | undefined,
): Parent {
  if (parent.kind === "list") {
    const items = parent.items.map(change);
    const isSame = parent.items.every((item, index) => item === items[index]);
    return isSame ? parent : { ...parent, items: items.filter((item) => item !== undefined) };
  }

  let entries: Map<string, ConfigNode> | undefined;
  parent.entries.forEach((child, key) => {
    const changed = change(child, key);
    if (changed === child) return;
    entries ??= new Map(parent.entries);
    if (changed === undefined) entries.delete(key);
    else entries.set(key, changed);
  });
  return entries === undefined ? parent : { ...parent, entries };
}

/** Replaces each scalar below `root`, or drops it for `undefined`. */
export function mapScalars<Root extends ConfigNode>(
  root: Root,
  change: (node: ScalarNode, path: ConfigPath) => ScalarNode | undefined,
  path: ConfigPath = [],
): Root {
  if (!isParent(root)) return root;
  return mapChildren(root, (node, step) =>
    node.kind === "scalar" ? change(node, [...path, step]) : mapScalars(node, change, [...path, step]),
  );
}

const isParent = (node: ConfigNode): node is MapNode | ListNode => node.kind !== "scalar";

/** Lists all scalars of a tree, in document order. */
export function scalarsOf(node: ConfigNode): readonly ScalarNode[] {
  return node.kind === "scalar" ? [node] : [...childrenOf(node)].flatMap(([, child]) => scalarsOf(child));
}

/** Like `scalarsOf`, with the path of each scalar. `path` is the path of `node`. */
export function scalarsWithPaths(
  node: ConfigNode | undefined,
  path: ConfigPath = [],
): readonly { readonly node: ScalarNode; readonly path: ConfigPath }[] {
  if (node === undefined) return [];
  if (node.kind === "scalar") return [{ node, path }];
  return [...childrenOf(node)].flatMap(([step, child]) => scalarsWithPaths(child, [...path, step]));
}

/** Copies a scalar with another string as its value. It keeps the origin and the quoting. */
export const withText = (node: ScalarNode, text: string): ScalarNode => ({ ...node, value: text, text });

/** Checks whether a map or list has no children. */
export function isEmpty(node: MapNode | ListNode): boolean {
  return (node.kind === "map" ? node.entries.size : node.items.length) === 0;
}

/** Compares two trees. It ignores key order, quotes and origins. Null equals an absent node. */
export function equalNodes(a: ConfigNode | undefined, b: ConfigNode | undefined): boolean {
  return comparisonKey(a) === comparisonKey(b);
}

/** Serializes a tree for comparison, so that equal trees give equal text. Secrets appear as their references. */
export function comparisonKey(node: ConfigNode | undefined): string {
  return JSON.stringify(toComparable(node));
}

function toComparable(node: ConfigNode | undefined): unknown {
  if (node === undefined || (node.kind === "scalar" && node.value === null)) return null;
  if (node.kind === "list") return node.items.map(toComparable);
  if (node.kind === "map") {
    const keys = [...node.entries.keys()].sort();
    return ["map", ...keys.map((key) => [key, toComparable(node.entries.get(key))])];
  }
  if (node.value instanceof Secret) return ["secret", ...node.value.references];
  return typeof node.value === "bigint" ? ["number", node.value.toString()] : [typeof node.value, node.value];
}

/** Copies a scalar with a guessed text, and marks its origin as `guess`. */
export function withGuess(node: ScalarNode, text: string): ScalarNode {
  return { ...withText(node, text), origin: { file: "", ...node.origin, basis: "guess" } };
}

/** Follows a path through maps and lists. */
export function nodeBelow(node: ConfigNode | undefined, [step, ...rest]: ConfigPath): ConfigNode | undefined {
  if (step === undefined) return node;
  if (node?.kind === "list") return nodeBelow(node.items[Number(step)], rest);
  return node?.kind === "map" ? nodeBelow(node.entries.get(String(step)), rest) : undefined;
}
