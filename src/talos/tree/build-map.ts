import type { ConfigNode, MapNode, Origin, ScalarNode } from "./config-node.ts";

export interface MapData {
  readonly [key: string]: Data | undefined;
}

type Data = string | number | boolean | ConfigNode | readonly Data[] | MapData;

/** Builds a tree from an object in the code. Undefined entries are left out, and nodes keep their own origin. */
export function buildMap(data: MapData, origin: Origin): MapNode {
  const entries = new Map<string, ConfigNode>();
  for (const [key, value] of Object.entries(data)) {
    if (value !== undefined) entries.set(key, build(value, origin));
  }
  return { kind: "map", entries, origin };
}

/** Builds a scalar node. A string counts as quoted, so that it stays a string. */
export function buildScalar(value: string | number | boolean, origin: Origin | undefined): ScalarNode {
  return { kind: "scalar", value, text: String(value), quoted: typeof value === "string", origin };
}

function build(data: Data, origin: Origin): ConfigNode {
  if (typeof data !== "object") return buildScalar(data, origin);
  if (isList(data)) return { kind: "list", items: data.map((item) => build(item, origin)), origin };
  return isNode(data) ? data : buildMap(data, origin);
}

const isList = (data: Data): data is readonly Data[] => Array.isArray(data);
const isNode = (data: ConfigNode | MapData): data is ConfigNode =>
  data.kind === "scalar" || data.kind === "list" || data.kind === "map";
