import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  findReferences
} from "./chunk-GNHVIQSY.mjs";
import {
  parseEncrypted,
  parseSopsFile,
  scalarBelow,
  withReferences
} from "./chunk-F6E5SK7H.mjs";
import {
  mapScalars,
  scalarsOf,
  withText
} from "./chunk-GXZPFVKY.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  childField,
  documentFields
} from "./chunk-EDCMZW7G.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/sops/adapt-references.ts
var import_node_path = __toESM(require_node_path(), 1);
var maxReferences = 1e3;
var maxLength = 4e6;
var limitHint = "Look for a runaway loop, or split the file.";
async function adaptReferences(documents, base) {
  const adapted = /* @__PURE__ */ new Map();
  const reading = { ...base, sopsFiles: /* @__PURE__ */ new Map() };
  let [references, length] = [0, 0];
  for (const node of documents.flatMap(scalarsOf).filter(({ text }) => text.includes("ref+"))) {
    references += node.text.split("ref+").length - 1;
    if (references > maxReferences) throw unresolved(node, "the file has too many", limitHint);
    const result = await adapt(node, reading);
    length += result.text.length;
    if (length > maxLength) throw unresolved(node, "the file includes too much text", limitHint);
    adapted.set(node, result);
  }
  return documents.map((root) => mapScalars(root, (node) => adapted.get(node) ?? node));
}
async function adapt(node, base) {
  const variable = /^ref\+envsubst:\/\/\$\{?(\w+)\}?\+?$/.exec(node.text)?.[1];
  if (variable !== void 0) return withText(node, `ref+env://${variable}+`);
  const included = /^ref\+file:\/\/([\w.][\w./-]*)$/.exec(node.text)?.[1];
  if (included !== void 0) return { ...withText(node, await readIncluded(included, node, base)), quoted: true };
  let { text } = node;
  for (const reference of findReferences(node, ["ref+sops"]).toReversed()) {
    const target = await findSopsValue(reference, node, base);
    if (target === void 0) continue;
    const { index, end, filter } = reference;
    if (end - index === node.text.length && !filter) return { ...target, origin: node.origin };
    text = text.slice(0, index) + target.text + (filter ? `|${filter}` : "") + text.slice(end);
  }
  return withText(node, text);
}
async function readIncluded(name, node, base) {
  const { file, text } = await findFile(name, node, base);
  if (text.includes("AGE-SECRET-KEY-"))
    throw unresolved(node, `${file} holds an age key`, "Use ref+sops:// for secrets.");
  if (!import_node_path.posix.relative(base.folder, file).startsWith("../")) return text;
  throw unresolved(node, `${file} is outside ${base.folder}/`);
}
async function findSopsValue({ text }, node, base) {
  const [, name, pointer = ""] = /^ref\+sops:\/\/([\w./-]+)(?:\?format=\w+)?(?:#\/?(.*))?$/.exec(text) ?? [];
  if (name === void 0) return void 0;
  const found = await findFile(name, node, base);
  if (!base.sopsFiles.has(found.file)) {
    const source = parseSopsFile(found.text, found.file);
    if (source.metadata === void 0) throw unresolved(node, `${found.file} isn't encrypted with SOPS`);
    base.sopsFiles.set(found.file, withReferences(source)[0]);
  }
  const target = scalarBelow(base.sopsFiles.get(found.file), pointer.split("/"));
  if (target === void 0) throw unresolved(node, `${found.file} has no single value at #/${pointer}`);
  return target;
}
async function findFile(name, node, { files, folder }) {
  for (const file of [import_node_path.posix.join(folder, name), import_node_path.posix.normalize(name)]) {
    const text = name.startsWith("/") || file.startsWith("../") ? void 0 : await files.read(file);
    if (text !== void 0) return { file, text };
  }
  throw unresolved(node, `the repository has no file ${name}`);
}
function unresolved({ origin }, reason, hint = "Correct the reference, or commit what it refers to.") {
  return new UserError(`Cannot resolve a reference: ${reason}`, { code: "secret_missing", hint, location: origin });
}

// src/config/sops/read-with-references.ts
async function readWithReferences(file, base, hint) {
  const source = parseSopsFile(await readRequired(file, base.files, hint), file);
  return withReferences({ ...source, documents: await adaptReferences(source.documents.map(recoverStructure), base) });
}
async function readRequired(file, files, hint = "Add the file, or correct its path.") {
  const text = await files.read(file);
  if (text !== void 0) return text;
  throw new UserError(`Cannot read ${file}: there is no such file`, { code: "file_missing", hint });
}
function recoverStructure(root) {
  if (root.kind !== "map") return root;
  return mapScalars(root, (node, path) => {
    const length = parseEncrypted(node)?.data.length;
    const words = length === void 0 ? void 0 : path.at(-1) === "$patch" ? ["delete"] : wordsFor(path.join(), root);
    if (words === void 0) return node;
    const [word, other] = words.filter((one) => one.length === length);
    if (word !== void 0 && other === void 0) return withText(node, word);
    throw new UserError(`Cannot merge a patch: its ${path.at(-1)} is encrypted`, {
      code: "config_invalid",
      hint: "Set unencrypted_regex to ^(apiVersion|kind|name)$ in .sops.yaml, and encrypt the file again.",
      location: node.origin
    });
  });
}
function wordsFor(key, root) {
  if (key === "apiVersion" || key === "version") return ["v1alpha1"];
  if (key !== "kind") return void 0;
  const keys = [...root.entries.keys()].filter((name) => !["apiVersion", "kind", "$patch"].includes(name));
  return [...documentFields].filter(([, field]) => keys.every((name) => childField(field, name))).map(([kind]) => kind);
}

export {
  adaptReferences,
  readWithReferences,
  readRequired
};
