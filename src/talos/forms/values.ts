/** Tree helpers for building effective configs. The values can contain secrets, so compare them but never show them. */

import { normalizePemKey } from "../fields/canonical-spelling.ts";
import { parseBoolean } from "../fields/parse-scalar.ts";
import { buildMap, type MapData } from "../tree/build-map.ts";
import {
  type ConfigNode,
  isEmpty,
  isNull,
  itemsAt,
  type MapNode,
  mapChildren,
  nodeAt,
  type Origin,
  revealScalar,
  type ScalarNode,
  scalarAt,
} from "../tree/config-node.ts";
import { Secret } from "../tree/secret.ts";
import { toPlain } from "../tree/to-plain.ts";

/** The origin of a Talos default that isn't written in any file. */
export const byDefault: Origin = { file: "", basis: "default" };

/** Builds a map. Its plain values count as Talos' defaults. */
export const build = (data: MapData): MapNode => buildMap(data, byDefault);

/** Returns a scalar's text, revealing it if it is a secret. Returns "" for null and for anything but a scalar. */
export function revealText(node: ConfigNode | undefined): string {
  return node?.kind === "scalar" && !isNull(node) ? revealScalar(node) : "";
}

/**
 * Returns the text at a path as written in Git, without revealing secrets.
 *
 * Use this to compare values within one config, because a pull request could write one as a guess at the other.
 */
export const writtenAt = (parent: ConfigNode | undefined, path: string): string => scalarAt(parent, path)?.text ?? "";

/** Checks whether a value is `true`, in any spelling. */
export const isOn = (node: ConfigNode | undefined): boolean => parseBoolean(revealText(node)) === true;

/** Reads the boolean at a path. Undefined if it is absent or unreadable. */
export const flagOf = (parent: ConfigNode | undefined, path: string) => parseBoolean(revealText(nodeAt(parent, path)));

/**
 * Computes a scalar from the texts of others. The result is a secret, or `isProposed`, if any input is.
 *
 * @param write gets "" for a missing input. With a secret, it runs twice: on the references, and on the values.
 */
export function derive(from: readonly (ConfigNode | undefined)[], write: (...texts: string[]) => string): ScalarNode {
  const scalars = from.map((node) => (node?.kind === "scalar" ? node : undefined));
  const text = write(...scalars.map((node) => node?.text ?? ""));
  const hasSecret = scalars.some((node) => node?.value instanceof Secret);
  return {
    kind: "scalar",
    text,
    value: hasSecret ? new Secret(write(...scalars.map(revealText)), []) : text,
    quoted: true,
    isProposed: scalars.some((node) => node?.isProposed),
    origin: scalars.find((node) => node?.origin)?.origin,
  };
}

/** Normalizes a key or certificate, so that base64 and plain PEM compare equal. */
export const asKey = (node: ConfigNode | undefined) => derive([node], normalizePemKey);

/**
 * Builds a document's name that is shown as `title`, but compared by `key`. The key is wrapped in a `Secret` even if it
 * is public, because secrets are compared by value and never shown.
 */
export function nameComparedBy(title: string, key: ConfigNode | undefined): ScalarNode {
  return { ...derive([key], () => title), value: new Secret(revealText(key), []) };
}

/** Lists a map's entries with their keys as scalars. Every key is marked `isProposed`, because its author is unknown. */
export function entriesAt(parent: ConfigNode | undefined, path: string): readonly [ScalarNode, ConfigNode][] {
  const map = nodeAt(parent, path);
  if (map?.kind !== "map") return [];
  return [...map.entries].map(([key, value]) => [{ ...derive([value], () => key), isProposed: true }, value]);
}

/** Deep-merges maps from left to right. A later list or scalar replaces the earlier value, unless it is null. */
export function overlay(first: MapNode, ...others: readonly (MapNode | undefined)[]): MapNode {
  const entries = new Map(first.entries);
  for (const [key, value] of others.flatMap((map) => [...(map?.entries ?? [])])) {
    const old = entries.get(key);
    if (old?.kind === "map" && value.kind === "map") entries.set(key, overlay(old, value));
    else if (old === undefined || !isNull(value)) entries.set(key, value);
  }
  // The result points to the last map that is written in a file, instead of one that only holds defaults.
  const written = [first, ...others].findLast((map) => map !== undefined && map.origin !== byDefault);
  return { kind: "map", entries, origin: (written ?? first).origin };
}

/** Sets the value at a path. */
export function withValue(map: ConfigNode | undefined, path: string, value: ConfigNode): MapNode {
  const [key = "", ...rest] = path.split(".");
  const parent = map?.kind === "map" ? map : build({});
  const child = rest.length === 0 ? value : withValue(parent.entries.get(key), rest.join("."), value);
  return { ...parent, entries: new Map(parent.entries).set(key, child) };
}

/** Removes the values at these paths, and any parent maps that become empty. */
export function without(map: MapNode, ...paths: readonly string[]): MapNode {
  const remove = (parent: MapNode, [step, ...rest]: readonly string[]): MapNode =>
    mapChildren(parent, (child, key) => {
      if (key !== step) return child;
      const remaining = rest.length > 0 && child.kind === "map" ? remove(child, rest) : undefined;
      return remaining && !isEmpty(remaining) ? remaining : undefined;
    });
  return paths.reduce((parent, path) => remove(parent, path.split(".")), map);
}

/** Replaces the value at a path, if there is one. */
export function update(map: MapNode, path: string, change: (value: ConfigNode) => ConfigNode): MapNode {
  const value = nodeAt(map, path);
  return value === undefined ? map : withValue(map, path, change(value));
}

/** Replaces each map in the list at a path. */
export function updateItems(settings: MapNode, path: string, change: (item: MapNode) => MapNode): MapNode {
  return update(settings, path, (list) =>
    list.kind === "list" ? mapChildren(list, (item) => (item.kind === "map" ? change(item) : item)) : list,
  );
}

/** Sorts items and drops repeated ones, for a list whose order Talos ignores. */
export function asSet(items: readonly ConfigNode[]): readonly ConfigNode[] {
  return [...byValue(items)].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
}

/** Drops repeated items, and keeps the order. */
export const withoutRepeats = (items: readonly ConfigNode[]): readonly ConfigNode[] => [...byValue(items).values()];

const byValue = (items: readonly ConfigNode[]) => new Map(items.map((item) => [JSON.stringify(toPlain(item)), item]));

/** Returns a function that sorts and deduplicates the list at each path. */
export function withSets(...paths: readonly string[]): (settings: MapNode) => MapNode {
  const sortAt = (map: MapNode, path: string) =>
    update(map, path, ({ origin }) => ({ kind: "list", items: asSet(itemsAt(map, path)), origin }));
  return (settings) => paths.reduce(sortAt, settings);
}
