import { entriesOf } from "../../../desired/layouts/talhelper/talconfig.ts";
import { findField } from "../../../talos/fields/find-field.ts";
import type { MapData } from "../../../talos/tree/build-map.ts";
import { type ConfigNode, equalNodes } from "../../../talos/tree/config-node.ts";

/** The two patches that turn one value into another. An empty patch is undefined. */
interface PatchPair<Value> {
  readonly deletions?: Value;
  readonly additions?: Value;
}

/** Computes the strategic merge patches that turn the map `before`, at `path` in the config, into `after`. */
export function diffMaps(
  before: ConfigNode | undefined,
  after: ConfigNode | undefined,
  path: readonly string[],
): PatchPair<MapData> {
  const oldEntries = entriesOf(before);
  const newEntries = entriesOf(after);
  const changes = Object.keys({ ...oldEntries, ...newEntries }).map((key) => ({
    key,
    pair: diffValues(oldEntries[key], newEntries[key], [...path, key]),
  }));

  const collect = (part: "deletions" | "additions") => {
    const entries = changes.flatMap(({ key, pair }) => (pair[part] ? [[key, pair[part]] as const] : []));
    return entries.length > 0 ? Object.fromEntries(entries) : undefined;
  };
  return { deletions: collect("deletions"), additions: collect("additions") };
}

/**
 * Adds the new value if merging it gives the right result, and otherwise deletes the old value first.
 *
 * A merge ignores `0` and `""`, and appends most lists. See Talos v1.13.9, pkg/machinery/config/merge/merge.go.
 */
function diffValues(
  before: ConfigNode | undefined,
  after: ConfigNode | undefined,
  path: readonly string[],
): PatchPair<MapData[string]> {
  if (equalNodes(before, after)) return {};

  const mergeRule = findField(undefined, path)?.merge;
  const isReplacedWhole = after !== undefined && mergeRule === "replace";
  const isNonZeroScalar = after?.kind === "scalar" && Boolean(after.value);
  if (before === undefined || isReplacedWhole || isNonZeroScalar) return { additions: after };
  if (before.kind === "map" && after?.kind === "map") return diffMaps(before, after, path);
  if (before.kind === "list" && after?.kind === "list" && !mergeRule) {
    const onlyAppends = before.items.every((item, index) => equalNodes(item, after.items[index]));
    if (onlyAppends) return { additions: after.items.slice(before.items.length) };
  }
  return { deletions: { $patch: "delete" }, additions: after };
}
