import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  parseYaml
} from "./chunk-WZLZ75XA.mjs";
import {
  mapChildren,
  mapScalars,
  nodeAt
} from "./chunk-GXZPFVKY.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/sops/sops-file.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function parseSopsFile(text, file) {
  const all = parseYaml(text, { file });
  const metadata = nodeAt(all[0], "sops.mac") && nodeAt(all[0], "sops");
  if (metadata === void 0) return { file, documents: all, metadata };
  const documents = all.map((root) => root.kind === "map" ? mapChildren(root, (node, key) => key === "sops" ? void 0 : node) : root).map((root) => mapScalars(root, (node) => parseEncrypted(node)?.type === "comment" ? void 0 : node));
  return { file, documents, metadata };
}
function parseEncrypted(node) {
  const text = node?.kind === "scalar" ? node.text : "";
  const [, data, iv, tag, type] = /^ENC\[AES256_GCM,data:([^,]*),iv:([^,]+),tag:([^,]+),type:(\w+)\]$/.exec(text) ?? [];
  const bytes = (base64 = "") => Buffer.from(base64, "base64");
  return type === void 0 ? void 0 : { data: bytes(data), iv: bytes(iv), tag: bytes(tag), type };
}
function withReferences({ file, documents, metadata }) {
  if (metadata === void 0) return documents;
  const replace = (node, path) => {
    const encrypted = parseEncrypted(node);
    if (encrypted === void 0) return node;
    const reference = `ref+sops://${encodePath(file.split("/"))}?version=${versionOf(node)}#/${encodePath(path)}+`;
    const value = encrypted.type === "bool" ? encrypted.data.length === "true".length : reference;
    return { ...node, value, text: String(value), quoted: !["bool", "int", "float"].includes(encrypted.type) };
  };
  return documents.map((root) => mapScalars(root, replace));
}
function versionOf({ text }) {
  return (0, import_node_crypto.createHash)("sha256").update(text).digest("hex").slice(0, 8);
}
function encodePath(path) {
  const encode = (text) => Buffer.from(text).toString("hex").replace(/../g, "%$&");
  return path.map((step) => String(step).replace(/[^\w.-]+/g, encode)).join("/");
}
function scalarBelow(node, [step, ...rest]) {
  if (step === void 0) return node?.kind === "scalar" && node.value !== null ? node : void 0;
  if (node?.kind === "list") return scalarBelow(node.items[Number(step)], rest);
  return node?.kind === "map" ? scalarBelow(node.entries.get(step), rest) : void 0;
}

export {
  parseSopsFile,
  parseEncrypted,
  withReferences,
  versionOf,
  scalarBelow
};
