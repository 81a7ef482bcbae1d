import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  encodeYaml
} from "./chunk-DZNSPNPI.mjs";
import {
  parseYaml
} from "./chunk-WZLZ75XA.mjs";
import {
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/config/tree/machine-config.ts
function formatDocumentId(id) {
  if (id.kind === void 0) return "v1alpha1";
  return id.name === void 0 ? id.kind : `${id.kind} ${id.name}`;
}
function documentKey(id) {
  return JSON.stringify([id.apiVersion ?? "", id.kind ?? "", id.name ?? ""]);
}
function resolvedKey({ id, root }) {
  const name = scalarAt(root, "name")?.value;
  return documentKey(name instanceof Secret ? { ...id, name: name.reveal() } : id);
}
function rootDocument(config) {
  return config.documents.find((document) => document.id.kind === void 0);
}
function parseMachineConfig(text, options) {
  const documents = parseYaml(text, options).map((node) => {
    if (node.kind === "map") return { id: documentId(node), root: node, origin: node.origin };
    throw new UserError(`Cannot read ${options.file}: a document must be a map, found a ${node.kind}`, {
      code: "config_invalid",
      location: node.origin ?? { file: options.file }
    });
  });
  refuseDuplicates(documents, options.file);
  return { documents };
}
function documentId(root) {
  const [apiVersion, kind, name] = ["apiVersion", "kind", "name"].map((key) => scalarAt(root, key)?.text);
  if (kind === void 0) return {};
  return { ...apiVersion && { apiVersion }, kind, ...name && { name } };
}
function refuseDuplicates(documents, file) {
  const seen = /* @__PURE__ */ new Set();
  for (const document of documents) {
    const key = documentKey(document.id);
    if (seen.has(key)) {
      throw new UserError(`Cannot read ${file}: it has two documents ${formatDocumentId(document.id)}`, {
        code: "config_invalid",
        location: document.origin ?? { file },
        hint: "Merge the two documents, or give them different names."
      });
    }
    seen.add(key);
  }
}
function encodeMachineConfig(config, { secrets }) {
  const secret = (value) => secrets === "reveal" ? value.reveal() : value.toString();
  return rootFirst(config.documents).map((document) => encodeYaml(document.root, { secret })).join("---\n");
}
function rootFirst(documents) {
  return [...documents].sort((a, b) => Number(a.id.kind !== void 0) - Number(b.id.kind !== void 0));
}

export {
  formatDocumentId,
  documentKey,
  resolvedKey,
  rootDocument,
  parseMachineConfig,
  documentId,
  encodeMachineConfig,
  rootFirst
};
