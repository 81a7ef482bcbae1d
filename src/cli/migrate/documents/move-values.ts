/** Moves fields in a merged config. The edited templates have to render to exactly this. */
import { parseBoolean } from "../../../talos/fields/parse-scalar.ts";
import { buildMap, buildScalar } from "../../../talos/tree/build-map.ts";
import {
  type ConfigNode,
  isEmpty,
  type MapNode,
  mapChildren,
  nodeAt,
  scalarAt,
} from "../../../talos/tree/config-node.ts";
import { documentId, type MachineConfig, rootDocument } from "../../../talos/tree/machine-config.ts";
import type { FieldMove, Move } from "./moves.ts";

/** Lists the fields of a move that the config sets, with their values. */
export function usedFields(config: MachineConfig, { fields }: Move) {
  return fields.flatMap((field) => {
    const value = nodeAt(rootDocument(config)?.root, field.from);
    return value ? { field, value } : [];
  });
}

/** Moves the fields to their document. Returns undefined if the document wouldn't mean the same. */
export function moveValues(config: MachineConfig, move: Move): MachineConfig | undefined {
  const old = rootDocument(config);
  const used = usedFields(config, move);
  if (old === undefined || used.length === 0) return config;
  if (move.needs?.some((path) => !nodeAt(old.root, path))) return undefined;

  const existing = config.documents.find(({ id }) => id.kind === move.kind);
  let root = old.root;
  let target = existing?.root ?? buildMap({ apiVersion: "v1alpha1", kind: move.kind }, { file: "" });
  for (const { field, value } of used) {
    root = without(root, field.from.split("."));
    if (field.kind === "implied" && scalarAt(old.root, field.from)?.text === field.value) continue;
    const converted = convert(value, field);
    if (field.kind === "implied" || converted === undefined || nodeAt(target, field.to)) return undefined;
    target = withValue(target, field.to.split("."), converted);
  }

  const others = config.documents.filter((document) => document !== old && document !== existing);
  return { documents: [{ ...old, root }, ...others, { id: documentId(target), root: target }] };
}

function convert(value: ConfigNode, { kind }: FieldMove): ConfigNode | undefined {
  if (kind === "addresses" && value.kind === "list")
    return mapChildren(value, (address) => withValue(undefined, ["address"], address));
  if (kind !== "negated") return value;
  const flag = value.kind === "scalar" ? parseBoolean(value.text) : undefined;
  return flag === undefined ? undefined : buildScalar(!flag, value.origin);
}

function without(map: MapNode, [step, ...rest]: readonly string[]): MapNode {
  return mapChildren(map, (child, key) => {
    if (key !== step) return child;
    const remaining = rest.length > 0 && child.kind === "map" ? without(child, rest) : undefined;
    return remaining && !isEmpty(remaining) ? remaining : undefined;
  });
}

function withValue(map: ConfigNode | undefined, [step = "", ...rest]: readonly string[], value: ConfigNode): MapNode {
  const entries = new Map(map?.kind === "map" ? map.entries : []);
  const child = rest.length > 0 ? withValue(entries.get(step), rest, value) : value;
  entries.set(step, child);
  return { kind: "map", entries };
}
