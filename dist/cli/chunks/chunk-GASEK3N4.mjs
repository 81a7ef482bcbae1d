import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  MergePlace,
  canonicalSpelling,
  isEmptyRoot,
  patchError,
  readPatchDocument,
  zeroSpelling
} from "./chunk-47DJ4YZ4.mjs";
import {
  anyScheme,
  documentId,
  documentKey,
  findReferences,
  formatDocumentId,
  rootDocument,
  rootFirst
} from "./chunk-B3676QJQ.mjs";
import {
  equalNodes,
  isEmpty,
  isNull,
  mapChildren,
  meaning,
  nodeAt,
  parseYaml,
  scalarAt
} from "./chunk-MIKBBPY2.mjs";
import {
  atLeast,
  childField,
  findField
} from "./chunk-JGTHMLV6.mjs";

// src/config/merge/apply-json-patch.ts
function applyJsonPatch(config, patch) {
  const document = onlyDocument(config, patch);
  const root = patch.operations.reduce(
    (node, operation) => apply(node, operation, patch.file),
    document.root
  );
  if (root.kind !== "map") throw patchError({ file: patch.file }, "the patched document isn't a map");
  return { documents: [{ ...document, id: documentId(root), root }] };
}
function onlyDocument(config, patch) {
  const [document] = config.documents;
  if (config.documents.length === 1 && document !== void 0) return document;
  const count = config.documents.length;
  const hint = "Use a strategic merge patch instead.";
  const reason = `JSON patches need a config with one document, but this one has ${count}`;
  throw patchError({ file: patch.file, origin: patch.operations[0]?.origin }, reason, hint);
}
function apply(root, operation, file) {
  const edit = new TreeEdit(operation, file);
  const steps = pointerSteps(operation.path);
  switch (operation.op) {
    case "add":
      return edit.add(root, steps, operation.value);
    case "remove":
      return edit.remove(root, steps);
    case "replace":
      return steps.length === 0 ? operation.value : edit.replace(root, steps, operation.value);
    case "test":
      if (equalNodes(edit.get(root, steps), operation.value)) return root;
      throw edit.failure("the test failed: the value is different");
    case "copy": {
      const copied = edit.add(root, steps, edit.get(root, edit.source(operation.from)) ?? emptyNode);
      if (exceedsNodes(copied, maxNodes)) throw edit.failure(`the document would hold more than ${maxNodes} values`);
      return copied;
    }
    case "move": {
      const from = edit.source(operation.from);
      const value = edit.get(root, from);
      return edit.add(edit.remove(root, from), steps, value ?? emptyNode);
    }
    default:
      return operation;
  }
}
var maxNodes = 1e5;
var emptyNode = { kind: "scalar", value: null, text: "null", quoted: false };
var TreeEdit = class {
  operation;
  file;
  constructor(operation, file) {
    this.operation = operation;
    this.file = file;
  }
  failure(reason) {
    const { op, path, origin } = this.operation;
    return patchError({ file: this.file, origin }, `${op} ${path}: ${reason}`);
  }
  source(pointer2) {
    if (pointer2 !== "") return pointerSteps(pointer2);
    throw this.failure("the whole document cannot be the source");
  }
  /** Undefined for a map key that is missing; a missing parent or position is an error. */
  get(root, steps) {
    const [step, ...rest] = steps;
    if (step === void 0) return root;
    const child = this.child(root, step);
    if (rest.length === 0) return child;
    if (child === void 0) throw this.missing();
    return this.get(child, rest);
  }
  add(root, steps, value) {
    return this.edit(root, steps, (parent, step) => {
      if (parent.kind === "map") return { ...parent, entries: new Map(parent.entries).set(step, value) };
      const index = step === "-" ? parent.items.length : this.position(step, parent.items.length + 1);
      return { ...parent, items: parent.items.toSpliced(index, 0, value) };
    });
  }
  replace(root, steps, value) {
    return this.edit(root, steps, (parent, step) => this.withChild(parent, step, value));
  }
  remove(root, steps) {
    return this.edit(root, steps, (parent, step) => {
      if (parent.kind === "list") {
        return { ...parent, items: parent.items.toSpliced(this.position(step, parent.items.length), 1) };
      }
      if (!parent.entries.has(step)) throw this.missing();
      return mapChildren(parent, (child, key) => key === step ? void 0 : child);
    });
  }
  edit(root, steps, change) {
    const [step, ...rest] = steps;
    if (step === void 0) throw this.failure("the whole document cannot be the target");
    if (root.kind === "scalar") throw this.missing();
    if (rest.length === 0) return change(root, step);
    const child = this.child(root, step);
    if (child === void 0) throw this.missing();
    return this.withChild(root, step, this.edit(child, rest, change));
  }
  withChild(root, step, changed) {
    if (root.kind === "map") return { ...root, entries: new Map(root.entries).set(step, changed) };
    return { ...root, items: root.items.with(this.position(step, root.items.length), changed) };
  }
  child(node, step) {
    if (node.kind === "scalar") throw this.missing();
    if (node.kind === "map") return node.entries.get(step);
    return node.items[this.position(step, node.items.length)];
  }
  /** A list position below `size`; `-1` is the last one. */
  position(step, size) {
    if (!/^[+-]?\d{1,9}$/.test(step)) throw this.failure("a list index must be a number");
    const index = Number(step) < 0 ? Number(step) + size : Number(step);
    if (index < 0 || index >= size) throw this.failure("the list has no such position");
    return index;
  }
  missing() {
    return this.failure("there is no such path");
  }
};
function exceedsNodes(root, limit) {
  let left = limit;
  const pending = [root];
  for (let node = pending.pop(); node !== void 0; node = pending.pop()) {
    left -= 1;
    if (left < 0) return true;
    if (node.kind === "list") pending.push(...node.items);
    if (node.kind === "map") pending.push(...node.entries.values());
  }
  return false;
}
function pointerSteps(pointer2) {
  const [, ...steps] = pointer2.split("/");
  return steps.map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"));
}

// src/config/merge/delete-at.ts
function deleteAt(map, deletion, place) {
  const [step, ...path] = deletion.path;
  if (typeof step !== "string") throw missing(deletion, place);
  const below = place.below(step);
  const child = map.entries.get(step);
  const isMissing = child === void 0 && (place.isFreeYaml || place.field?.kind === "map");
  if (isMissing || isClosed(place)) throw missing(deletion, below);
  const rest = deleteFrom(child, { ...deletion, path }, below);
  return mapChildren(map, (value, key) => key === step ? rest : value);
}
function deleteFrom(node, deletion, place) {
  const { path, element } = deletion;
  if (path.length > 0) {
    if (node?.kind === "map") return deleteAt(node, deletion, place);
    if (!node && place.rule === "struct") return deleteAt({ kind: "map", entries: /* @__PURE__ */ new Map() }, deletion, place);
    throw missing(deletion, place);
  }
  if (element === void 0) {
    if (!node)
      place.warn("patch_deletes_nothing", deletion, "isn't set, so there is nothing to delete", "Remove the deletion.");
    return void 0;
  }
  if (node?.kind !== "list" || place.isFreeYaml) throw missing(deletion, place);
  const index = node.items.findIndex((item) => item.kind === "map" && hasText(item, element.key, element.value));
  if (index < 0) throw missing(deletion, place);
  return { ...node, items: node.items.toSpliced(index, 1) };
}
function hasText(item, key, text2) {
  const value = item.entries.get(key);
  if (value === void 0) return text2 === "";
  return value.kind === "scalar" && (value.quoted || typeof value.value === "string") && value.text === text2;
}
function isClosed(place) {
  if (place.rule === "pair" || place.rule === "url") return true;
  return place.field?.kind === "map" && place.field.item.kind === "any" && !place.since("1.12");
}
function missing(deletion, place) {
  return place.fail(deletion, "cannot be deleted: it doesn't exist", "Delete only what an earlier layer has written.");
}

// src/config/fields/merge-url.ts
function mergeUrls(left, right) {
  const [a, b] = [splitUrl(left), splitUrl(right)];
  if (a.user !== "" && b.user !== "") return void 0;
  return joinUrl({ ...a, ...Object.fromEntries(Object.entries(b).filter(([, part]) => part !== "")) });
}
var pattern = /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s;
function splitUrl(url) {
  const [, scheme = "", authority = "", rest = "", query = "", fragment = ""] = pattern.exec(url) ?? [];
  const at = authority.lastIndexOf("@");
  const isOpaque = scheme !== "" && authority === "" && rest !== "" && !rest.startsWith("/");
  return {
    scheme: scheme.toLowerCase(),
    opaque: isOpaque ? rest : "",
    user: at < 0 ? "" : authority.slice(0, at),
    host: authority.slice(at + 1),
    path: isOpaque ? "" : rest,
    query,
    fragment
  };
}
function joinUrl(parts) {
  const scheme = parts.scheme === "" ? "" : `${parts.scheme}:`;
  const query = parts.query === "" ? "" : `?${parts.query}`;
  const fragment = parts.fragment === "" ? "" : `#${parts.fragment}`;
  if (parts.opaque !== "") return `${scheme}${parts.opaque}${query}${fragment}`;
  const user = parts.user === "" ? "" : `${parts.user}@`;
  const hasAuthority = parts.host !== "" || user !== "" || scheme !== "" && parts.path !== "";
  const path = parts.path !== "" && parts.host !== "" && !parts.path.startsWith("/") ? `/${parts.path}` : parts.path;
  return `${scheme}${hasAuthority ? "//" : ""}${user}${parts.host}${path}${query}${fragment}`;
}

// src/config/merge/merge-lists.ts
function mergeLists(left, right, place, mergeNodes2) {
  if (place.rule === "replace") return right;
  if (place.rule === "images") return replaceByImage(left, right);
  const matches = elementMatcher(place);
  if (matches === void 0) return append(left, right, place);
  const items = [...left.items];
  for (const item of right.items) {
    const index = items.findIndex((old2) => matches(old2, item));
    const old = items[index];
    if (old === void 0) checkSecretKeys(left, item, place);
    if (old === void 0) items.push(item);
    else items[index] = mergeNodes2(old, item, place.below(index));
  }
  return { ...left, items };
}
function checkSecretKeys({ items }, item, place) {
  const keys = typeof place.rule === "object" ? [place.rule.key] : ["interface", "deviceSelector"];
  const isSecret = (node) => keys.some((key) => meaning(nodeAt(node, key)).includes("ref+"));
  if (items.length === 0 || ![item, ...items].some(isSecret)) return;
  const hint = `To change an existing entry, write ${keys.join(" or ")} as plain text.`;
  place.warn("merge_key_secret", item, "gets a new entry, because entries can't be matched by a secret", hint);
}
function isKeyed(place) {
  return elementMatcher(place) !== void 0;
}
function append(left, right, place) {
  if (left.items.length === 0) return right;
  const known = new Set(left.items.map(meaning));
  const repeated = place.isFreeYaml ? void 0 : right.items.find((item) => known.has(meaning(item)));
  if (repeated !== void 0) {
    const hint = "Talos appends this list: keep the entry in one layer only.";
    place.warn("duplicate_list_entry", repeated, "holds the same entry twice after this patch", hint);
  }
  return { ...left, items: [...left.items, ...right.items] };
}
function elementMatcher(place) {
  if (place.rule === "interfaces") return sameInterface;
  if (typeof place.rule !== "object") return void 0;
  const { key } = place.rule;
  return (old, item) => keyText(old, key) === keyText(item, key);
}
function sameInterface(old, item) {
  const name = keyText(item, "interface");
  if (name !== "") return keyText(old, "interface") === name;
  const [a, b] = [selectorOf(old), selectorOf(item)];
  if (a === void 0 || b === void 0) return false;
  return !a.entries.has("physical") && !b.entries.has("physical") && equalNodes(a, b);
}
function selectorOf(node) {
  const selector = nodeAt(node, "deviceSelector");
  return selector?.kind === "map" ? mapChildren(selector, (_, key) => scalarAt(selector, String(key))) : void 0;
}
function keyText(node, key) {
  const value = node.kind === "map" ? node.entries.get(key) : void 0;
  if (value?.kind !== "scalar" || value.value === null || value.value === 0) return "";
  return typeof value.value === "number" ? String(value.value) : value.text;
}
function replaceByImage(left, right) {
  const items = [...left.items];
  const known = new Map(left.items.map((item, index) => [keyText(item, "image"), index]));
  for (const item of right.items) {
    const index = known.get(keyText(item, "image"));
    if (index === void 0) items.push(item);
    else items[index] = item;
  }
  return { ...left, items };
}

// src/config/merge/merge-nodes.ts
function mergeNodes(left, right, place) {
  if (isNull(left)) return right;
  if (isNull(right)) return mergeNull(left, right, place);
  if (place.rule === "refused") {
    const hint = "Write the value in one layer only, or replace it with a JSON patch.";
    throw place.fail(right, "is already set, and Talos cannot merge a second value into it", hint);
  }
  refuseOtherType(left, right, place);
  if (left.kind === "map" && right.kind === "map") return mergeMaps(left, right, place);
  if (left.kind === "list" && right.kind === "list") return mergeLists(left, right, place, mergeNodes);
  if (left.kind === "scalar" && right.kind === "scalar") return mergeScalars(left, right, place);
  return right;
}
function mergeMaps(left, right, place) {
  if (place.rule === "replace") return right.entries.size === 0 ? left : right;
  if (place.rule === "pair") return mergePair(left, right, place);
  const entries = new Map(left.entries);
  const replacesValues = place.rule === "values";
  for (const [key, value] of right.entries) {
    entries.set(key, replacesValues ? value : mergeEntry(entries.get(key), value, place.below(key)));
  }
  clearOmitted(entries, right, place);
  return { ...left, entries };
}
function mergeEntry(old, value, place) {
  if (old !== void 0) return mergeNodes(old, value, place);
  if (value.kind !== "list" || !isKeyed(place)) return value;
  return mergeLists({ ...value, items: [] }, value, place, mergeNodes);
}
function clearOmitted(entries, right, place) {
  for (const [key, old] of entries) {
    const given = right.entries.get(key);
    if (isNull(old) || given !== void 0 && !isNull(given)) continue;
    const below = place.below(key);
    if (below.rule === "cleared") {
      entries.delete(key);
      const reason = "is removed, because this patch changes the same document without repeating it";
      below.warn("patch_clears_sibling", right, reason, "Repeat the value in this patch to keep it.");
    } else if (below.rule === "struct" && old.kind === "map") {
      entries.set(key, mergeMaps(old, { ...right, entries: /* @__PURE__ */ new Map() }, below));
    }
  }
}
function mergePair(left, right, place) {
  const entries = new Map(right.entries);
  for (const [field, old] of left.entries) {
    const given = right.entries.get(field);
    if (given !== void 0 && !isNull(given)) continue;
    if (old.kind === "scalar" && isZero(old, place.below(field))) continue;
    entries.set(field, { kind: "scalar", value: "", text: "", quoted: true, origin: right.origin });
    const hint = "Write certificate and key together in one patch.";
    place.below(field).warn("certificate_pair_incomplete", right, "is blanked, because this patch holds only the other half", hint);
  }
  return { ...right, entries };
}
function mergeScalars(left, right, place) {
  if (place.rule === "cleared" || place.rule === "zero-wins") return right;
  if (isZero(right, place)) return left;
  if (place.rule === "url") return mergeUrlNodes(left, right, place);
  if (place.rule === "size" && isPercentage(right) && left.text !== "" && !isPercentage(left)) {
    const hint = "Set it once, or delete it with $patch: delete in an earlier patch.";
    place.warn("patch_ignored", right, "stays as it is: Talos does not replace a size in bytes by a percentage", hint);
    return left;
  }
  return right;
}
function isZero({ value, text: text2 }, { field }) {
  if (value === null || value === "") return true;
  if (field === void 0 || field.kind === "any") return value === 0;
  return canonicalSpelling(text2, field) === zeroSpelling(field);
}
function isPercentage(node) {
  return node.text.includes("%");
}
function mergeUrlNodes(left, right, place) {
  if (left.replacedUrl || [left, right].some((node) => findReferences(node, anyScheme).length > 0))
    return { ...right, replacedUrl: left };
  const url = mergeUrls(left.text, right.text);
  if (url === void 0) throw place.fail(right, "cannot be merged: both URLs hold user information");
  return url === right.text ? right : { ...right, value: url, text: url };
}
function mergeNull(left, right, place) {
  if (!place.isFreeYaml) return left;
  throw place.fail(right, "is null, which Talos cannot merge into free YAML", "Write $patch: delete.");
}
function refuseOtherType(left, right, place) {
  const [old, given] = place.isFreeYaml ? [goType(left), goType(right)] : [left.kind, right.kind];
  if (old === given) return;
  throw place.fail(right, `is a ${given} in the patch and a ${old} in the config`);
}
function goType(node) {
  if (node.kind !== "scalar") return node.kind;
  if (node.value === null) return "null";
  if (typeof node.value === "boolean") return "bool";
  if (node.quoted) return "string";
  if (/^[-+]?(0b[01_]+|0o[0-7_]+|0x[0-9a-fA-F_]+|[0-9][0-9_]*)$/.test(node.text)) return "int";
  if (/^[-+]?(\.[0-9]+|[0-9][0-9_]*(\.[0-9_]*)?)([eE][-+]?[0-9]+)?$/.test(node.text)) return "float";
  return typeof node.value === "number" ? "float" : "string";
}

// src/config/merge/apply-patches.ts
function applyPatches(config, patches, { talosVersion }) {
  const notes = [];
  const patched = patches.reduce((current, patch) => {
    if (patch.kind === "json6902") return applyJsonPatch(current, patch);
    return applyStrategicPatch(current, patch, talosVersion, notes);
  }, config);
  const isRewritten = patches.some(({ kind }) => kind === "strategic");
  const documents = isRewritten ? patched.documents.map(trimDocument) : patched.documents;
  return { config: patches.length === 0 ? config : withoutEmptyRoot({ documents }), notes };
}
function withoutEmptyRoot(config) {
  const root = rootDocument(config);
  if (root === void 0 || !isEmptyRoot(root.root)) return config;
  return { documents: config.documents.filter((document) => document !== root) };
}
function applyStrategicPatch(config, patch, talosVersion, notes) {
  refuseRepeated(patch, talosVersion);
  const documents = new Map(config.documents.map((document) => [documentKey(document.id), document]));
  for (const { id, deletes, root, origin } of patch.documents) {
    const context = { file: patch.file, document: id, talosVersion, notes };
    for (const deletion of deletes) applyDeletion(documents, deletion, context);
    if (root === void 0) continue;
    const old = documents.get(documentKey(id));
    if (old === void 0) checkSecretNames(documents, root, context);
    const merged = old ? mergeNodes(old.root, root, new MergePlace(context)) : root;
    if (merged.kind === "map") documents.set(documentKey(id), { id, origin, ...old, root: merged });
  }
  return { documents: rootFirst(documents.values()) };
}
function checkSecretNames(documents, added, context) {
  const others = [...documents.values()].map(({ id }) => id).filter(({ kind }) => kind === context.document.kind);
  if (others.length === 0 || ![context.document, ...others].some(({ name }) => name?.includes("ref+"))) return;
  const reason = "is added as a new document, because documents can't be matched by a secret name";
  new MergePlace(context).warn(
    "merge_key_secret",
    added,
    reason,
    "To change an existing document, write its name as plain text."
  );
}
function applyDeletion(documents, deletion, context) {
  const key = documentKey(context.document);
  const old = documents.get(key);
  if (old === void 0) reportMissing(deletion, context);
  else if (deletion.path.length === 0) documents.delete(key);
  else documents.set(key, { ...old, root: deleteAt(old.root, deletion, new MergePlace(context)) });
}
function reportMissing(deletion, context) {
  const reason = `cannot be deleted: there is no document ${formatDocumentId(context.document)}`;
  const hint = "Delete only what an earlier layer has written.";
  if (!atLeast(context.talosVersion, "1.14")) throw patchError({ ...deletion, file: context.file }, reason, hint);
  new MergePlace(context).warn("patch_deletes_nothing", deletion, reason, hint);
}
function refuseRepeated(patch, talosVersion) {
  if (atLeast(talosVersion, "1.14")) return;
  const seen = /* @__PURE__ */ new Set();
  for (const document of patch.documents) {
    const key = documentKey(document.id);
    if (document.root !== void 0 && seen.has(key)) {
      const reason = `it has two documents ${formatDocumentId(document.id)}`;
      throw patchError({ file: patch.file, origin: document.origin }, reason, "Merge the two documents.");
    }
    if (document.root !== void 0) seen.add(key);
  }
}
function trimDocument(document) {
  const field = findField(document.id.kind);
  return { ...document, root: mapChildren(document.root, (child, key) => trim(child, childField(field, key))) };
}
function trim(node, field) {
  if (node.kind !== "scalar") {
    if (isEmpty(node) && node.kind === field?.kind && !field.kept && !field.pointer) return void 0;
    return mapChildren(
      node,
      (child, step) => trim(child, childField(field, step)) ?? (node.kind === "list" ? child : void 0)
    );
  }
  if (!field?.trimmed || typeof node.value !== "string") return node;
  const text2 = canonicalSpelling(node.text, field);
  return { ...node, value: text2, text: text2 };
}

// src/config/merge/parse-patch.ts
function parsePatch(text2, options) {
  return readPatchDocuments(parseYaml(text2, options), options.file);
}
function readPatchDocuments(documents, file) {
  const [first] = documents;
  if (first?.kind === "list" && documents.length === 1)
    return { kind: "json6902", file, operations: first.items.map((item) => readOperation(item, file)) };
  return {
    kind: "strategic",
    file,
    documents: documents.flatMap((node) => {
      if (node.kind === "map") return readPatchDocument(node, file);
      const found = node.kind === "list" ? "a list among other documents" : "a plain value";
      throw patchError(
        { file, origin: node.origin },
        `found ${found}`,
        "A patch is a map, or one list of JSON patch operations."
      );
    })
  };
}
function readOperation(node, file) {
  const place = { file, origin: node.origin };
  if (node.kind !== "map") throw patchError(place, "a JSON patch operation must be a map with op and path");
  const { origin } = node;
  const op = text(node, "op", file);
  const path = pointer(node, "path", file);
  switch (op) {
    case "remove":
      return { op, path, origin };
    case "copy":
    case "move":
      return { op, path, from: pointer(node, "from", file), origin };
    case "add":
    case "replace":
    case "test": {
      const value = node.entries.get("value");
      if (value === void 0) throw patchError(place, `the JSON patch operation ${op} has no value`);
      return { op, path, value, origin };
    }
    default: {
      const hint = "The operations are add, copy, move, remove, replace and test.";
      throw patchError(place, "a JSON patch operation is unknown", hint);
    }
  }
}
function pointer(node, key, file) {
  const value = text(node, key, file);
  if (value === "" || value.startsWith("/") && !/~(?![01])/.test(value)) return value;
  const hint = "A JSON pointer starts with /; inside a key, / is written ~1 and ~ is written ~0.";
  throw patchError(
    { file, origin: node.entries.get(key)?.origin },
    `the ${key} of an operation isn't a JSON pointer`,
    hint
  );
}
function text(node, key, file) {
  const value = node.entries.get(key);
  if (value?.kind === "scalar" && typeof value.value === "string") return value.value;
  throw patchError({ file, origin: value?.origin ?? node.origin }, `a JSON patch operation has no ${key}`);
}

export {
  mergeUrls,
  applyPatches,
  parsePatch,
  readPatchDocuments
};
