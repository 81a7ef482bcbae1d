import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/cluster/discover-nodes.ts
async function discoverNodes(config, files, options = {}) {
  if (config.topf !== void 0) {
    const nodes = await (await import("./read-topf-nodes-72OKZY2D.mjs")).readTopfNodes(config.topf, files, options);
    return nodes instanceof UserError ? { nodes: [], ambiguous: [], problem: nodes } : { nodes, ambiguous: [] };
  }
  const found = /* @__PURE__ */ new Map();
  const ambiguous = /* @__PURE__ */ new Map();
  for (const layer of config.patches.filter((patch) => patch.path.includes("{node}"))) {
    const match = pathMatcher(layer.path, config);
    for (const path of await files.list(fixedFolder(layer.path), options)) {
      const entry = match(path);
      if (entry === void 0) continue;
      const before = found.get(entry.name);
      if (before !== void 0 && before.layer === layer) {
        ambiguous.set(entry.name, (ambiguous.get(entry.name) ?? /* @__PURE__ */ new Set([before.path])).add(path));
      }
      if (before === void 0 || before.entry.role === void 0) found.set(entry.name, { entry, path, layer });
    }
  }
  return {
    nodes: [...found.values()].map(({ entry }) => entry).sort((a, b) => compareNames(a.name, b.name)),
    ambiguous: [...ambiguous].map(([name, paths]) => ({ name, paths: [...paths] }))
  };
}
function fixedFolder(path) {
  const fixed = path.slice(0, path.indexOf("{"));
  return fixed.slice(0, Math.max(0, fixed.lastIndexOf("/")));
}
function pathMatcher(path, config) {
  const pattern = pathPattern(path, config);
  const shared = [config.base, ...config.patches.map((patch) => patch.path)].filter((one) => !one.includes("{node}"));
  const others = [...shared, config.schematic ?? ""].map((one) => pathPattern(one, config));
  return (candidate) => {
    const groups = pattern.exec(candidate)?.groups;
    const name = groups?.["node"];
    if (name === void 0 || others.some((other) => other.test(candidate))) return void 0;
    if (/(^|[._-])schematic($|[._-])/.test(name)) return void 0;
    const role = roleNamed(groups?.["role"], config);
    return { name, ...role !== void 0 && { role }, variables: {} };
  };
}
function pathPattern(path, config) {
  const roles = Object.values(config.roleNames).map(escapeRegExp).join("|");
  const groups = /* @__PURE__ */ new Map([
    ["{node}", "[A-Za-z0-9][A-Za-z0-9._-]*"],
    ["{role}", roles]
  ]);
  const source = path.split(/(\{node\}|\{role\})/).map((part, index, parts) => {
    if (!groups.has(part)) return escapeRegExp(part);
    const name = part.slice(1, -1);
    return parts.indexOf(part) === index ? `(?<${name}>${groups.get(part)})` : `\\k<${name}>`;
  });
  return new RegExp(`^${source.join("")}$`);
}
function roleNamed(text, config) {
  if (text === void 0) return void 0;
  return text === config.roleNames.controlplane ? "controlplane" : "worker";
}
function escapeRegExp(text) {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
async function clusterAt(cluster, files, options = {}) {
  if (!cluster.findsNodes) return cluster;
  const { nodes } = await discoverNodes(cluster.config, files, options);
  return { ...cluster, nodes };
}
var collator;
function compareNames(a, b) {
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}
function nodeSources({ config, nodes }, name) {
  const entry = nodes.find((node) => node.name === name);
  return {
    ...config,
    ...entry?.schematic !== void 0 && { schematic: entry.schematic },
    variables: { ...config.variables, ...entry?.variables },
    fileName: entry?.fileName ?? name
  };
}
function layerPath(path, node, roleNames) {
  return path.replaceAll("{node}", () => node.name).replaceAll("{role}", () => roleNames[node.role]);
}

export {
  discoverNodes,
  clusterAt,
  compareNames,
  nodeSources,
  layerPath
};
