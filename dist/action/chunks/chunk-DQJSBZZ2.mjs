import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readWithReferences
} from "./chunk-USO4Y6NQ.mjs";
import {
  childrenOf,
  nodeAt,
  scalarAt,
  withText
} from "./chunk-GXZPFVKY.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  parseBoolean
} from "./chunk-I7QBXICL.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/topf/topf-file.ts
var import_node_path = __toESM(require_node_path(), 1);
async function readTopfFile(file, files) {
  const base = { files, folder: import_node_path.posix.dirname(file) };
  const [root] = await readWithReferences(file, base);
  if (root?.kind !== "map") throw topfError({ origin: { file } }, "it isn't a map", "Start from examples/topf.");
  for (const [key, node] of root.entries) {
    const isProgram = key.endsWith("Provider") && key !== "secretsProvider" && nodeAt(root, key) !== void 0;
    if (isProgram && (node.kind !== "scalar" || node.text !== "")) throw providerError(key, node);
    if (key === "configDir") throw topfError(node, "topf no longer has configDir", "Rename it to patchesDir.");
  }
  return { ...base, file, root, nodes: listAt(root, "nodes") };
}
var insteadOfProvider = /* @__PURE__ */ new Map([
  [
    "secretsProvider",
    "Commit a secrets bundle with SOPS or secret references, and set config.secretsBundle to its path."
  ],
  ["nodesProvider", "List the nodes under nodes instead."],
  ["patchesProvider", "Commit its patches as files instead. Use SOPS or secret references for their secrets."]
]);
function providerError(key, node) {
  const hint = insteadOfProvider.get(key) ?? "Commit what the program prints instead.";
  return topfError(node, `${key} is never run, because a pull request could change the program`, hint);
}
var sharedKeys = ["talosVersion", "schematicId", "factory", "platform", "secureboot", "data"];
var nodeKeys = [...sharedKeys, "host", "ip", "role", "classes"];
var clusterKeys = [
  ...sharedKeys,
  ...insteadOfProvider.keys(),
  "clusterName",
  "clusterEndpoint",
  "kubernetesVersion",
  "nodes",
  "patchesDir",
  "secretsPath",
  "versionContract"
];
function checkKeys({ root, file }, node) {
  const check = (map, known) => [...childrenOf(map)].flatMap(([step, { origin }]) => {
    const key = String(step);
    if (known.includes(key) || /^(x-|[._])/.test(key)) return [];
    const nearest = nearestName(key, known);
    const hint = nearest && `Did you mean ${nearest}?`;
    return [
      {
        code: "topf_key_unknown",
        severity: "warning",
        message: `Unknown key ${key} in ${file} is ignored`,
        hint,
        location: origin
      }
    ];
  });
  return [...check(root, clusterKeys), ...check(node, nodeKeys)];
}
function listAt(map, key) {
  const list = nodeAt(map, key);
  if (list === void 0 || list.kind === "list") return list?.items ?? [];
  throw topfError(list, `${key} isn't a list`, "Write it in square brackets.");
}
function plainAt(map, key) {
  const node = nodeAt(map, key);
  if (node === void 0 || node.kind === "scalar" && !isSecret(node)) return scalarAt(map, key);
  throw topfError(node, `${key} isn't plain text`, "Write one value, without SOPS or a reference.");
}
function requiredAt(map, key, read = plainAt) {
  const node = read(map, key);
  if (node !== void 0) return withText(node, node.text);
  throw topfError(map, `${key} is missing`, `Add ${key}.`);
}
function hasSecureBoot(map) {
  const node = plainAt(map, "secureboot");
  const value = parseBoolean(node?.text ?? "false");
  if (value !== void 0) return value;
  throw topfError(node ?? map, "secureboot isn't a boolean", "Write true or false.");
}
var isSecret = ({ text }) => /ref\+\w+:\/\//.test(text);
function pathOf({ folder }, node) {
  const path = import_node_path.posix.join(folder, node.text, ".");
  if (!node.text.startsWith("/") && !/^\.\.(\/|$)/.test(path)) return path === "." ? "" : path;
  throw topfError(
    node,
    `${node.text} is outside the repository`,
    "Move it into the repository, and use a relative path."
  );
}
function topfError({ origin }, reason, hint) {
  return new UserError(`Cannot use ${origin?.file ?? "topf.yaml"}: ${reason}`, {
    code: "config_invalid",
    hint,
    location: origin
  });
}

export {
  readTopfFile,
  providerError,
  checkKeys,
  listAt,
  plainAt,
  requiredAt,
  hasSecureBoot,
  isSecret,
  pathOf,
  topfError
};
