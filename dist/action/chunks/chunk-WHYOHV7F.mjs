import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  finding
} from "./chunk-V6OGMSWT.mjs";
import {
  componentPlaces
} from "./chunk-OPPG5E4O.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  alternatives,
  checkFields,
  endpointUrl,
  formats,
  matching,
  reportUnknown,
  requireVersion,
  urlScheme,
  urlWith,
  urlWithHost,
  urlWithoutPath
} from "./chunk-RI7MY43D.mjs";
import {
  MergePlace,
  checkReferences,
  isEmptyRoot,
  patchError,
  readPatchDocument,
  resolveSchematicId,
  sopsValue
} from "./chunk-G6T3F5SM.mjs";
import {
  canonicalSpelling,
  parseImageReference,
  readInstallImage,
  zeroSpelling
} from "./chunk-LMDZFEGK.mjs";
import {
  Float,
  nodeVariables,
  readTemplateSettings,
  renderTemplate
} from "./chunk-7Y4X7OSY.mjs";
import {
  anyScheme,
  configuredSchemes,
  findReferences,
  knownSchemes
} from "./chunk-GNHVIQSY.mjs";
import {
  documentId,
  documentKey,
  formatDocumentId,
  parseMachineConfig,
  rootDocument,
  rootFirst
} from "./chunk-FU67CD5M.mjs";
import {
  discoverNodes,
  layerPath,
  nodeSources
} from "./chunk-QNEGJ2MQ.mjs";
import {
  parseYaml
} from "./chunk-WZLZ75XA.mjs";
import {
  equalNodes,
  formatPath,
  isEmpty,
  isNull,
  itemsAt,
  mapChildren,
  meaning,
  nodeAt,
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  hasHostBits,
  isInPrefix,
  isIp,
  isIpAddress,
  parseBoolean,
  parseByteSize,
  parseCidr,
  parseDuration,
  parseNumber
} from "./chunk-I7QBXICL.mjs";
import {
  atLeast,
  childField,
  documentFields,
  existsIn,
  findField,
  parseTalosVersion
} from "./chunk-EDCMZW7G.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/find-address.ts
function findAddress(own, shared) {
  const subnets = [...own, ...shared].flatMap((document) => textsAt(document, "machine.kubelet.nodeIP.validSubnets"));
  const ownAddresses = new Set(readLinks(own).flatMap((link) => link.addresses));
  const links = readLinks([...shared, ...own]);
  const usable = (link) => link.addresses.filter((address) => ownAddresses.has(address) && isInSubnets(withoutLength(address), subnets));
  for (const claim of claims) {
    const claiming = links.filter(claim);
    const [address] = claiming.flatMap(usable);
    if (address !== void 0) return { kind: "found", address: withoutLength(address) };
  }
  const rest = links.flatMap(usable).map(withoutLength);
  if (rest.length > 1) return { kind: "ambiguous", addresses: rest };
  const isReachedOtherwise = subnets.length === 0 && links.some((link) => claims.some((claim) => claim(link)));
  const [only] = rest;
  return only === void 0 || isReachedOtherwise ? { kind: "none" } : { kind: "found", address: only };
}
var claims = [
  (link) => link.hasDefaultRoute,
  (link) => link.hasVip,
  (link) => link.usesDhcp
];
function isInSubnets(address, subnets) {
  const excluded = subnets.filter((subnet) => subnet.startsWith("!")).map((subnet) => subnet.slice(1));
  const included = subnets.filter((subnet) => !subnet.startsWith("!"));
  if (excluded.some((subnet) => isInPrefix(address, subnet))) return false;
  return included.length === 0 || included.some((subnet) => isInPrefix(address, subnet));
}
function withoutLength(address) {
  return address.split("/", 1)[0] ?? address;
}
function readLinks(documents) {
  const links = documents.flatMap((document) => [
    ...itemsAt(document, "machine.network.interfaces").flatMap(readInterface),
    ...readTypedDocument(document)
  ]);
  return [...Map.groupBy(links, (link) => link.name)].map(([name, parts]) => join(name, parts));
}
function join(name, parts) {
  return {
    name,
    addresses: parts.flatMap((part) => part.addresses),
    hasDefaultRoute: parts.some((part) => part.hasDefaultRoute),
    hasVip: parts.some((part) => part.hasVip),
    usesDhcp: parts.some((part) => part.usesDhcp)
  };
}
function readInterface(entry) {
  const name = textAt(entry, "interface") ?? selectorName(nodeAt(entry, "deviceSelector"));
  if (name === void 0) return [];
  const vlans2 = itemsAt(entry, "vlans").map(
    (vlan) => readInterfaceLink(`${name}.${textAt(vlan, "vlanId") ?? ""}`, vlan)
  );
  return [readInterfaceLink(name, entry), ...vlans2];
}
function readInterfaceLink(name, entry) {
  const legacyAddress = textAt(entry, "cidr");
  return {
    name,
    addresses: [...textsAt(entry, "addresses"), ...legacyAddress === void 0 ? [] : [legacyAddress]],
    hasDefaultRoute: itemsAt(entry, "routes").some((route) => isDefaultRoute(route, "network")),
    hasVip: textAt(entry, "vip.ip") !== void 0,
    usesDhcp: textAt(entry, "dhcp") === "true"
  };
}
var linkKinds = /* @__PURE__ */ new Set(["LinkConfig", "BondConfig", "VLANConfig", "BridgeConfig"]);
function readTypedDocument(document) {
  const kind = textAt(document, "kind") ?? "";
  const name = textAt(document, "name") ?? "";
  const empty = { addresses: [], hasDefaultRoute: false, hasVip: false, usesDhcp: false };
  if (kind === "DHCPv4Config" || kind === "DHCPv6Config") return [{ ...empty, name, usesDhcp: true }];
  if (kind === "Layer2VIPConfig") return [{ ...empty, name: textAt(document, "link") ?? "", hasVip: true }];
  if (!linkKinds.has(kind)) return [];
  const addresses = itemsAt(document, "addresses").flatMap((entry) => textAt(entry, "address") ?? []);
  const hasDefaultRoute = itemsAt(document, "routes").some((route) => isDefaultRoute(route, "destination"));
  return [{ ...empty, name, addresses, hasDefaultRoute }];
}
function isDefaultRoute(route, target) {
  const destination = textAt(route, target) ?? "";
  const table = textAt(route, "table") ?? "main";
  const isDefault = ["", "0.0.0.0/0", "::/0"].includes(destination);
  return isDefault && ["main", "254"].includes(table) && textAt(route, "gateway") !== void 0;
}
function selectorName(selector) {
  if (selector?.kind !== "map") return void 0;
  const parts = [...selector.entries.keys()].map((key) => `${key}=${textAt(selector, key) ?? ""}`);
  return parts.sort().join(",");
}
var textAt = (node, path) => scalarAt(node, path)?.text;
function textsAt(node, path) {
  return itemsAt(node, path).flatMap((item) => item.kind === "scalar" && item.value ? item.text : []);
}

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

// src/config/validation/rule.ts
function each(patterns, ...checks) {
  return (parent) => {
    for (const value of parent.all(...patterns.split(" "))) {
      for (const check of checks) {
        if (typeof check === "function") check(value);
        else value.expect(check);
      }
    }
  };
}
function when(condition, ...rules2) {
  return (value) => {
    if (condition(value)) for (const rule of rules2) rule(value);
  };
}
var since = (version, ...rules2) => when((value) => value.since(version), ...rules2);
var forbidden = (patterns, condition, hint) => each(patterns, (value) => value.forbid(condition, hint));
var isUsed = (value) => value.isSet && !(value.field?.kind === "bool" && value.flag === false);
function atLeastOne(...keys) {
  return (parent) => {
    if (!parent.all(...keys).some(isUsed)) parent.error("value_missing", `needs ${alternatives(keys)}`);
  };
}
function atMostOne(...keys) {
  return (parent) => {
    const [first, second] = parent.all(...keys).filter(isUsed);
    if (first && second) reportConflict(second, first);
  };
}
var exactlyOne = (...keys) => when(() => true, atLeastOne(...keys), atMostOne(...keys));
function reportConflict(value, other) {
  value.error("value_conflict", `can't be used together with ${other.reference}`, "Remove one of them.");
}
function needs(key, otherKey) {
  return (parent) => {
    const value = parent.at(key);
    const other = parent.at(otherKey);
    if (!isUsed(value) || isUsed(other)) return;
    value.error("value_missing", `needs ${otherKey}${other.field?.kind === "bool" ? " set to true" : ""}`);
  };
}
function onlyWith(keys, enumKey, ...names) {
  const condition = `unless ${enumKey} is ${alternatives(names.filter(Boolean))}`;
  return when(
    (parent) => !parent.at(enumKey).is(...names) && !parent.at(enumKey).isSecret,
    each(
      keys,
      when(isUsed, (value) => value.forbid(condition))
    )
  );
}
function requireUnique(values) {
  const identity = (value) => value.field?.kind === "int" && !value.isSecret ? value.number : value.text;
  for (const [first, second] of Map.groupBy(values, identity).values()) {
    if (first && second) second.error("value_duplicate", `must differ from ${first.reference}`);
  }
}
var unique = (pattern2) => (parent) => requireUnique(parent.all(pattern2));
function keyFormat({ name, test }) {
  return (map) => {
    for (const entry of map.children)
      if (!test(entry.key)) entry.error("key_invalid", "has an invalid key", `Use ${name}.`);
  };
}
function notNegative(value) {
  if (value.text.startsWith("-")) value.invalid("zero or more");
}
function atLeastTenSeconds(value) {
  if (value.number !== 0 && value.number < 10) value.invalid("at least 10s");
}
function expression(scope) {
  return (value) => {
    if (value.text !== "" && !value.isSecret) value.validation.expressions.set(value, scope);
  };
}

// src/config/validation/network-rules.ts
var networkAddress = { name: "a subnet without host bits", test: (text2) => !hasHostBits(text2) };
var specificAddress = matching(/^(?![0.:]+(\/|$))/, "an address other than 0.0.0.0 or ::");
var linkRules = [
  each("addresses.*.address routes.*.gateway routes.*.source", specificAddress),
  each("routes.*.destination", { ...specificAddress, hint: "Remove destination to get a default route." })
];
var dhcpRules = [
  onlyWith("duidRaw", "clientIdentifier", "duid"),
  when((dhcp) => dhcp.at("clientIdentifier").is("duid"), needs("clientIdentifier", "duidRaw"))
];
var checkProbe = each("interval timeout failureThreshold", notNegative);
var vethName = {
  name: "a link name of at most 15 bytes, without slashes, colons or spaces",
  test: (text2) => Buffer.byteLength(text2) <= 15 && !/^\.\.?$|[/:\s]/.test(text2)
};
var rulePriority = {
  name: "a priority number other than 0, 32500, 32766 and 32767",
  test: (text2) => /^\d+$/.test(text2) && Number(text2) < 2 ** 32 && ![0, 32500, 32766, 32767].includes(Number(text2))
};
var networkRules = {
  BGPInstanceConfig: [
    each("routerID", matching(/^[^:]*$/, "an IPv4 address")),
    each("neighbors.*", exactlyOne("address", "link"), each("holdTime bfd.*", notNegative)),
    unique("neighbors.*.address"),
    unique("neighbors.*.link"),
    each("importRoutes.*.prefixes.*", networkAddress),
    checkBgp
  ],
  BondConfig: [...linkRules, checkLinkMonitoring],
  BridgeConfig: linkRules,
  DHCPv4Config: dhcpRules,
  DHCPv6Config: dhcpRules,
  DummyLinkConfig: linkRules,
  HostnameConfig: [
    atLeastOne("auto", "hostname"),
    each(
      "hostname",
      matching(/^(?!.{254})([^.]{1,63}(\.|$)|$)/s, "at most 253 characters, 1 to 63 before the first dot")
    ),
    checkAutoHostname
  ],
  HTTPProbeConfig: [checkProbe, each("url", urlScheme("http", "https"), urlWithHost)],
  LinkAliasConfig: [
    each("selector.match", expression("linkSelector")),
    since("1.13", each("name", matching(/^([^%]+(%d)?)?$/, "a name like net0, or a pattern like net%d")))
  ],
  LinkConfig: linkRules,
  NetworkRuleConfig: [each("portSelector.ports", checkPorts)],
  ResolverConfig: [
    each("hostDNS", needs("forwardKubeDNSToHost", "enabled"), needs("resolveMemberNames", "enabled")),
    each(
      "nameservers.*",
      since("1.14", atLeastOne("address")),
      onlyWith("tlsServerName", "protocol", "dot", "doh"),
      when(isEncrypted, needs("protocol", "tlsServerName"))
    ),
    each("nameservers", checkPlainFallback)
  ],
  RoutingRuleConfig: [each("name", rulePriority), needs("fwMask", "fwMark"), checkRuleTarget],
  TCPProbeConfig: [checkProbe],
  TimeSyncConfig: [
    atMostOne("ntp", "ptp"),
    each("bootTimeout", notNegative),
    when(
      (time) => time.at("ntp.useNTS").flag,
      each("ntp.servers.*", { name: "a hostname with useNTS", test: (text2) => !isIp(text2) })
    )
  ],
  VethConfig: [...linkRules, each("peer", ...linkRules), each("name peer.name", vethName)],
  VLANConfig: linkRules,
  VRFConfig: [...linkRules, each("table", matching(/^\d+$/, "a number from 1 to 252"))],
  WireguardConfig: [...linkRules, each("peers.*.persistentKeepaliveInterval", notNegative)]
};
var maxComparedPrefixes = 200;
function checkBgp(instance) {
  const vrf = instance.at("vrf");
  if (!instance.at("neighbors").isSet) instance.warn("value_doubtful", "has no neighbors");
  if (isUsed(vrf)) for (const bfd of instance.all("neighbors.*.bfd")) reportConflict(bfd, vrf);
  requireUnique(instance.all("name", "importRoutes.*.bgpInstance"));
  const prefixes = instance.all("importRoutes.*.prefixes.*").slice(0, maxComparedPrefixes);
  for (const prefix of prefixes) {
    const outer = prefixes.find((other) => other !== prefix && isInPrefix(prefix.text.replace(/\/.*/, ""), other.text));
    if (outer) prefix.error("value_conflict", `overlaps ${outer.reference}`);
  }
}
function checkLinkMonitoring(bond) {
  const missing2 = ["miimon", "updelay", "downdelay"].filter((key) => !bond.at(key).isSet);
  if (bond.at("bondMode").is("802.3ad") && missing2.length > 0)
    bond.warn("value_doubtful", `uses 802.3ad without ${missing2.join(", ")}`);
}
function checkAutoHostname(document) {
  const [auto, hostname2] = [document.at("auto"), document.at("hostname")];
  if (auto.is("stable") && hostname2.isSet)
    hostname2.error("value_conflict", `can't be used together with ${auto.reference}`, "Set auto to off.");
  const needsHostname = document.before(document.since("1.13") ? "1.13.3" : "1.12.9");
  if (auto.is("off") && needsHostname) hostname2.require("if auto is off");
}
function checkPorts(ports) {
  const ranges = ports.all("*").map((value) => {
    const [low = 0, high = low] = value.text.split("-").map(Number);
    return { value, low, high };
  });
  ranges.sort((a, b) => a.low - b.low);
  for (const [index, { value, low, high }] of ranges.entries()) {
    const previous = ranges[index - 1];
    if (value.node?.kind === "scalar" && value.node.quoted && /^\d+$/.test(value.text))
      value.invalid("written without quotes");
    if (low > high) value.invalid("a range that starts with the lower port");
    if (previous && low <= previous.high) value.error("value_conflict", `overlaps ${previous.value.reference}`);
  }
}
function isEncrypted(nameserver) {
  return nameserver.at("protocol").is("dot", "doh");
}
function checkPlainFallback(nameservers) {
  if (!nameservers.isSet || !nameservers.all("*").every(isEncrypted)) return;
  nameservers.warn(
    "value_doubtful",
    "are all encrypted, so a wrong clock can stall the boot",
    "Add a plain DNS server."
  );
}
function checkRuleTarget(rule) {
  if (rule.at("table").is("", "unspec") && rule.at("action").is("", "unspec", "unicast"))
    rule.error("value_missing", "needs a table, or an action other than unicast");
}

// src/config/validation/check-interfaces.ts
function checkInterfaces(interfaces) {
  each("*", atMostOne("bond", "bridge"), atMostOne("bond.interfaces", "bond.deviceSelectors"), checkDevice)(interfaces);
  checkMembers(interfaces.all("*"));
}
var checkDevice = when(
  (device) => !device.at("ignore").flag,
  exactlyOne("interface", "deviceSelector"),
  each("deviceSelector", checkSelector),
  atMostOne("addresses", "cidr"),
  each("vlans.*", atMostOne("addresses", "cidr")),
  each("routes.*", atLeastOne("network", "gateway")),
  each(
    "bond",
    checkDelays,
    forbidden("arpIPTarget adActorSystem", "by Talos"),
    onlyWith("lacpRate adActorSysPrio adUserPortKey", "mode", "802.3ad"),
    onlyWith("arpValidate arpInterval", "mode", "", "balance-rr", "active-backup", "balance-xor", "broadcast"),
    onlyWith("primary", "mode", "active-backup", "balance-tlb", "balance-alb"),
    onlyWith("tlbDynamicLb", "mode", "balance-tlb", "balance-alb"),
    when((bond) => bond.at("packetsPerSlave").number > 1, onlyWith("packetsPerSlave", "mode", "", "balance-rr"))
  )
);
function checkSelector(selector) {
  if (selector.children.some(({ isSet }) => isSet)) return;
  selector.error("value_missing", "is empty", "Select the link by hardwareAddr, driver or busPath.");
}
function checkDelays(bond) {
  for (const delay of bond.all("updelay", "downdelay")) {
    needs(delay.key, "miimon")(bond);
    if (delay.number % bond.at("miimon").number > 0) delay.invalid("a multiple of miimon");
  }
}
function checkMembers(devices) {
  const nameOf = (device) => device.at("interface").text;
  const owners = /* @__PURE__ */ new Map();
  for (const device of devices) {
    for (const member of device.all("bond.interfaces.*", "bridge.interfaces.*")) {
      const owner = owners.get(member.text) ?? device;
      if (nameOf(owner) !== nameOf(device))
        member.error("value_duplicate", `is already a member of ${owner.reference}`);
      owners.set(member.text, device);
    }
  }
  for (const device of devices) {
    const owner = owners.get(nameOf(device));
    if (owner === void 0 || device.at("ignore").flag) continue;
    for (const value of device.all("dhcp", "addresses", "cidr", "vip").filter(isUsed)) {
      value.forbid(`on a member of ${owner.reference}`, "Move it to the bond or bridge.");
    }
  }
}

// src/config/validation/kubernetes-rules.ts
var subdomain = matching(
  /^(?=.{1,253}$)[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?)*$/,
  "a lower-case DNS name"
);
var labelValue = matching(
  /^([a-z\d]([\w.-]{0,61}[a-z\d])?)?$/i,
  "at most 63 letters, digits, dashes, underscores or dots, with a letter or digit at both ends"
);
var labelName = {
  name: "a name like zone or example.com/zone, with at most 63 characters after the slash",
  test(text2) {
    const [, prefix, name] = /^(?:([^/]*)\/)?([^/]+)$/.exec(text2) ?? [];
    return name !== void 0 && labelValue.test(name) && (prefix === void 0 || subdomain.test(prefix));
  }
};
var taint = {
  name: "effect or value:effect",
  hint: "Use NoSchedule, PreferNoSchedule or NoExecute as the effect.",
  test(text2) {
    const match = /^(?:([^:]*):)?(NoSchedule|PreferNoSchedule|NoExecute)$/.exec(text2);
    return match !== null && labelValue.test(match[1] ?? "");
  }
};
var checkResources = each("resources.*", keyFormat(matching(/^(cpu|memory)$/, "cpu or memory")));
var isEnabled = (component) => component.at("enabled").flag !== false;
var checkComponent = when(isEnabled, (component) => component.at("image").require(), checkResources);
var kubernetesRules = {
  DiscoveryServiceConfig: [each("endpoint", urlScheme("http", "https", "grpc"), urlWithHost)],
  KubeAPIServerConfig: [checkResources, each("extraArgs", checkApiServerFlags)],
  KubeAuthorizerConfig: [checkAuthorizer],
  KubeClusterConfig: [each("endpoint", endpointUrl)],
  KubeControllerManagerConfig: [checkComponent],
  KubeExternalManifestConfig: [each("name", subdomain), each("url", urlScheme("http", "https"))],
  KubeFlannelCNIConfig: [checkResources],
  KubeInlineManifestConfig: [each("name", subdomain)],
  KubeletConfig: [each("config", checkKubeletConfig)],
  KubeNetworkConfig: [each("podSubnets serviceSubnets", checkFamilies, each("*", networkAddress)), checkSubnetSizes],
  KubeNodeConfig: [each("labels", checkLabels), each("annotations", checkAnnotations), each("taints", checkTaints)],
  KubeProxyConfig: [checkComponent, when(isEnabled, checkProxy)],
  KubeSchedulerConfig: [checkComponent],
  KubeStaticPodConfig: [each("name", subdomain)]
};
function checkLabels(labels) {
  keyFormat(labelName)(labels);
  for (const label of labels.children) label.expect(labelValue);
}
function checkTaints(taints) {
  keyFormat(labelName)(taints);
  for (const entry of taints.children) {
    if (entry.node) entry.expect(taint);
    else entry.invalid(taint.name, taint.hint);
  }
}
function checkAnnotations(annotations) {
  keyFormat(labelName)(annotations);
  forbidKeys(annotations, (key) => /^talos\.dev\/owned-(labels|annotations|taints)$/.test(key));
  const bytes = annotations.children.reduce((sum, { key, text: text2 }) => sum + Buffer.byteLength(key + text2), 0);
  if (bytes > 256 * 1024) annotations.invalid("at most 256 KiB in total");
}
var managedKubeletKeys = `apiVersion authentication authorization cgroupRoot kind kubeletCgroups port
  protectKernelDefaults resolvConf rotateCertificates seccompDefault staticPodPath systemCgroups`.split(/\s+/);
function checkKubeletConfig(config) {
  forbidKeys(config, (key) => managedKubeletKeys.includes(key));
}
function checkApiServerFlags(flags) {
  forbidKeys(
    flags,
    (key) => /^(anonymous-auth|oidc-|authentication-config)/.test(key),
    "Use KubeAuthenticationConfig."
  );
  forbidKeys(flags, (key) => /^authorization-(config|mode|webhook-)/.test(key), "Use KubeAuthorizerConfig.");
}
function forbidKeys(map, isManaged, hint = "Remove it.") {
  for (const entry of map.children)
    if (isManaged(entry.key)) entry.error("value_forbidden", "is managed by Talos", hint);
}
function checkAuthorizer(authorizer) {
  const webhook = authorizer.at("webhook");
  if (authorizer.at("type").is("webhook")) webhook.require("for the type Webhook");
  else if (webhook.isSet) webhook.warn("value_doubtful", "is only meant for the type Webhook");
}
function checkProxy(proxy) {
  if (proxy.at("mode").is("iptables", "ipvs")) proxy.at("mode").warn("value_doubtful", "should be nftables");
  if (proxy.at("extraArgs").isSet) proxy.at("extraArgs").warn("value_doubtful", "may have no effect", "Use config.");
}
function checkFamilies(subnets) {
  const families = subnets.children.flatMap(({ text: text2 }) => parseCidr(text2)?.family ?? []);
  if (new Set(families).size < families.length) subnets.invalid("at most one IPv4 and one IPv6 subnet");
}
function checkSubnetSizes(network) {
  const [pods, services] = [network.all("podSubnets.*"), network.all("serviceSubnets.*")];
  if (pods.length !== services.length) network.at("serviceSubnets").invalid("as long as podSubnets");
  for (const [family, bits, defaultMask] of [
    [4, 32, 24],
    [6, 128, 64]
  ]) {
    const mask = network.at(`nodeCIDRMaskSizeIPv${family}`);
    const length = mask.number || defaultMask;
    if (length < 0 || length > bits) mask.invalid(`between 1 and ${bits}`);
    else for (const subnet of pods) subnet.expect(subnetSize(family, length - 16, Math.min(length, bits - 4)));
    for (const subnet of services) subnet.expect(subnetSize(family, bits - 20, bits - 4));
  }
}
function subnetSize(family, shortest, longest) {
  return {
    name: `a subnet between /${Math.max(shortest, 0)} and /${longest}`,
    test(text2) {
      const subnet = parseCidr(text2);
      return subnet?.family !== family || subnet.length >= shortest && subnet.length <= longest;
    }
  };
}

// src/config/validation/storage-rules.ts
var checkVolumeName = each("name", matching(/^[a-z\d-]{0,34}$/i, "at most 34 letters, digits or dashes"));
var checkLvmName = each("name", matching(/^[\w-]{0,63}$/, "at most 63 letters, digits, dashes or underscores"));
var checkMembers2 = each("provisioning.volumeSelector.match", expression("volumeSelector"));
var requireSize = atLeastOne("provisioning.minSize", "provisioning.maxSize");
var requireDisk = atLeastOne("provisioning.diskSelector.match");
var volumeRules = [
  each(
    "provisioning",
    checkSizes,
    each("minSize", notNegative),
    each("diskSelector.match", expression("diskSelector"))
  ),
  each("encryption", checkEncryption),
  each("trim.interval", notNegative),
  each("scrub.interval", atLeastTenSeconds)
];
var hasType = (...types) => (volume) => volume.at("volumeType").is(...types);
var hasName = (...names) => (volume) => names.includes(volume.at("name").text);
var introducedIn = (version) => (value) => requireVersion(value, version);
var storageRules = {
  ExistingVolumeConfig: [
    ...volumeRules,
    each("name", matching(/^[a-z\d-]*$/i, "letters, digits or dashes")),
    each("discovery.volumeSelector.match", expression("volumeSelector"))
  ],
  ExternalVolumeConfig: [checkVolumeName],
  FilesystemScrubConfig: [each("interval", atLeastTenSeconds)],
  FilesystemTrimConfig: [each("interval", notNegative)],
  LVMLogicalVolumeConfig: [
    checkLvmName,
    onlyWith("mirrors", "type", "raid1", "raid10"),
    onlyWith("stripes", "type", "raid0", "raid10"),
    each("provisioning", checkSizes, each("maxSize", notNegative))
  ],
  LVMVolumeGroupConfig: [checkLvmName, checkMembers2],
  RAIDArrayConfig: [
    each("name", matching(/^[\w-]{0,32}$/, "at most 32 letters, digits, dashes or underscores")),
    checkMembers2
  ],
  RawVolumeConfig: [...volumeRules, checkVolumeName, requireSize],
  SwapVolumeConfig: [...volumeRules, checkVolumeName, requireSize],
  UserVolumeConfig: [
    ...volumeRules,
    checkVolumeName,
    each("filesystem", onlyWith("projectQuotaSupport xfs", "type", "", "none", "xfs")),
    each(
      "filesystem.type",
      when(
        (type) => type.is("btrfs"),
        (type) => requireVersion(type, "1.14", "set to btrfs")
      )
    ),
    when(hasType("", "partition"), requireDisk, requireSize),
    when(hasType("disk"), requireDisk, each("provisioning", forbidden("minSize maxSize grow", "with volumeType disk"))),
    when(hasType("directory"), forbidden("provisioning encryption filesystem mount", "with volumeType directory"))
  ],
  VolumeConfig: [
    ...volumeRules,
    when(
      hasName("STATE"),
      introducedIn("1.11"),
      forbidden("provisioning", "for this volume"),
      each(
        "encryption.keys.*.lockToState",
        when(isUsed, (lock) => lock.forbid("for this volume"))
      )
    ),
    when(hasName("STATE", "IMAGECACHE"), since("1.14", forbidden("mount", "for this volume"))),
    when(hasName("IMAGECACHE"), forbidden("filesystem", "for this volume")),
    when(hasName("ETCD", "CRI", "KUBELET", "LOG"), introducedIn("1.14"), needs("mount", "provisioning"))
  ]
};
function checkEncryption(encryption) {
  const keys = encryption.all("keys.*");
  requireUnique(keys.map((key) => key.at("slot")));
  keys.forEach(atLeastOne("nodeID", "static", "kms", "tpm"));
}
function checkSizes(provisioning) {
  const [min, max] = [provisioning.at("minSize"), provisioning.at("maxSize")];
  if (max.text.startsWith("-")) requireVersion(max, "1.13", "as a negative size");
  else if (max.text.endsWith("%")) requireVersion(max, "1.12", "as a percentage");
  else if (Number(parseByteSize(min.text)) > Number(parseByteSize(max.text)))
    min.error("value_conflict", `is greater than ${max.reference}`);
}

// src/config/validation/system-rules.ts
var import_node_path = __toESM(require_node_path(), 1);
var absolutePath = matching(/^\//, "an absolute path");
var checkParameters = each("params", keyFormat(matching(/./, "the name of a kernel parameter")));
var systemRules = {
  ContainerConfig: [
    each("name", matching(/^[a-z\d-]{0,63}$/, "at most 63 lower-case letters, digits or dashes")),
    each("image", checkContainerImage),
    each("environment.*", matching(/=/, "written as NAME=value")),
    each("mounts.*", exactlyOne("userVolume", "tmpfs", "hostPath"), each("*.options", checkMountOptions)),
    each("mounts.*.*.destination mounts.*.hostPath.source dependsOn.paths.*", absolutePath),
    unique("mounts.*.*.destination"),
    each(
      "security.capabilities",
      checkCapabilities,
      each("*.*", matching(/^(?!CAP_)[A-Z_]+$/, "a name like NET_ADMIN, without CAP_"))
    ),
    each("resources.limits.memory", notNegative),
    each("resources.limits.cpu", matching(/^(0*[1-9]\d*m)?$/, "millicores like 1500m"))
  ],
  CRIBaseRuntimeSpecConfig: [each("overrides", checkRuntimeSpec)],
  CRICustomizationConfig: [
    each("name", labelName, matching(/^(?!customization$)/, "a name that Talos doesn't reserve"))
  ],
  EnvironmentConfig: [
    each("variables", keyFormat(matching(/^[a-z_]\w*$/i, "letters, digits and underscores, with no digit first")))
  ],
  EtcFileConfig: [each("name", checkEtcPath)],
  ExtensionServiceConfig: [atLeastOne("configFiles", "environment")],
  ImageVerificationConfig: [
    each("rules.*", exactlyOne("skip", "deny", "keyless", "publicKey"), each("image", checkImagePattern)),
    each("rules.*.keyless", atLeastOne("subject", "subjectRegex"))
  ],
  KmsgLogConfig: [
    each(
      "url",
      urlScheme("tcp", "udp"),
      urlWithoutPath,
      urlWith("a port", ({ port }) => port !== "")
    )
  ],
  OOMConfig: [
    each("triggerExpression", expression("oomTrigger")),
    each("cgroupRankingExpression", expression("oomRanking")),
    each("sampleInterval", notNegative),
    // The field came with a patch release of two minor versions. The table has the older one.
    since(
      "1.13",
      each("strictCgroupClassOrdering", (value) => requireVersion(value, "1.13.4"))
    )
  ],
  RegistryAuthConfig: [atMostOne("username", "identityToken", "auth")],
  RegistryMirrorConfig: [each("endpoints.*.url", urlScheme("http", "https"))],
  SideroLinkConfig: [each("apiUrl", urlScheme("https", "grpc"), urlWithoutPath)],
  SysctlConfig: [checkParameters],
  SysfsConfig: [checkParameters],
  UnattendedInstallConfig: [each("provisioning.diskSelector.match", expression("diskSelector")), checkInstaller],
  WatchdogTimerConfig: [each("timeout", atLeastTenSeconds)]
};
function checkContainerImage(image) {
  if (image.isSecret || !image.isSet) return;
  if (parseImageReference(image.text) === void 0) image.invalid("an image reference");
  else if (!image.text.includes("@")) image.warn("value_doubtful", "has no digest, so it can change on a restart");
}
function checkMountOptions({ children }) {
  const [readOnly, writable] = ["ro", "rw"].map((name) => children.find((option) => option.is(name)));
  if (readOnly && writable) reportConflict(writable, readOnly);
}
function checkCapabilities(capabilities) {
  const dropped = new Map(capabilities.all("drop.*").map((value) => [value.text, value]));
  for (const added of capabilities.all("add.*")) {
    const other = dropped.get(added.text);
    if (added.is("all")) added.invalid("a single capability", "Use the privileged profile to get all.");
    else if (other) reportConflict(added, other);
  }
}
var runtimeSpecTypes = {
  map: "process root hooks annotations linux process.user process.capabilities process.rlimits.* mounts.*",
  list: "mounts process.args process.env process.rlimits process.capabilities.*",
  number: "process.rlimits.*.hard process.rlimits.*.soft process.user.uid process.user.gid process.oomScoreAdj",
  string: "ociVersion hostname annotations.* process.cwd process.args.* process.env.* process.rlimits.*.type",
  boolean: "process.terminal process.noNewPrivileges root.readonly"
};
function checkRuntimeSpec(spec) {
  for (const [type, patterns] of Object.entries(runtimeSpecTypes)) {
    for (const value of spec.all(...patterns.split(" "))) {
      const { node } = value;
      const actual = node?.kind === "scalar" ? (typeof node.value).replace("bigint", "number") : node?.kind;
      if (actual !== type && !value.isSecret) value.error("type_wrong", `must be a ${type}`);
    }
  }
}
var managedFiles = /^(resolv\.conf|hosts|machine-id|extensions\.yaml|localtime|os-release|xattr\.conf)$/;
var managedFolders = /^(apparmor(\.d)?|ca-certificates|cni|cri|iscsi|kubernetes|lvm|nvme|pki|selinux|ssl)(\/|$)/;
function checkEtcPath(name) {
  const { text: text2 } = name;
  if (/^[./]/.test(text2) || import_node_path.posix.normalize(text2).startsWith("..")) name.invalid("a relative path inside /etc");
  if (managedFiles.test(text2) || managedFolders.test(text2)) name.error("value_forbidden", "is managed by Talos");
}
function checkImagePattern(image) {
  if (/^(\*?|[^@/]*\/[^@:]*)$/.test(image.text)) return;
  image.warn("value_doubtful", "may never match", "Name the registry and repository, without a tag or digest.");
}
function checkInstaller(install) {
  const image = install.at("installer.image");
  if (!image.isSet) image.warn("value_doubtful", "isn't set, so only Image Factory boot media can install the node");
}

// src/config/validation/root-rules.ts
var isControlPlane = (root) => root.at("machine.type").is("controlplane", "init");
var isWorker = (root) => root.at("machine.type").is("worker", "join", "");
var usesDiscoveryService = (root) => root.at("cluster.discovery.enabled").flag && !root.at("cluster.discovery.registries.service.disabled").flag;
var deprecated = (patterns, hint) => each(
  patterns,
  when(
    ({ isSet }) => isSet,
    (value) => value.warn("key_deprecated", "is deprecated", hint)
  )
);
var machineRules = each(
  "machine",
  checkMachineType,
  each("install", atLeastOne("disk", "diskSelector"), atMostOne("extraKernelArgs", "grubUseUKICmdline")),
  forbidden("install.diskSelector.name", "by Talos", "Select the disk by model, serial or wwid."),
  unique("install.extensions.*.image"),
  each("kubelet.extraConfig", checkKubeletConfig),
  each("nodeLabels", checkLabels),
  each("nodeAnnotations", checkAnnotations),
  each("nodeTaints", checkTaints),
  each("systemDiskEncryption.*", checkEncryption),
  each("disks registries.config registries.mirrors network.interfaces", forbidNullItems),
  each("network.interfaces.*.routes network.interfaces.*.vlans disks.*.partitions", forbidNullItems),
  each("disks.*.partitions", checkPartitions, each("*.size", notNegative)),
  each("logging.destinations.*.endpoint", urlScheme("tcp", "udp"), urlWithHost),
  each("network.interfaces", checkInterfaces),
  each("baseRuntimeSpecOverrides", checkRuntimeSpec),
  since("1.13", each("features.hostDNS", needs("forwardKubeDNSToHost", "enabled"))),
  deprecated("install.extensions", "Add the extensions to the Image Factory schematic."),
  deprecated("network.interfaces.*.cidr", "Use addresses."),
  since(
    "1.14",
    deprecated("files", "Use EtcFileConfig or CRICustomizationConfig."),
    deprecated("baseRuntimeSpecOverrides", "Use CRIBaseRuntimeSpecConfig.")
  )
);
var clusterRules = each(
  "cluster",
  each("controlPlane.endpoint externalCloudProvider.manifests.*", endpointUrl),
  each("network.dnsDomain", matching(/^(\w[\w-]{0,62}(\.\w[\w-]{0,62})*[._]?)?$/, "a DNS name like cluster.local")),
  each("externalCloudProvider", needs("manifests", "enabled")),
  each("etcd", atMostOne("subnet", "advertisedSubnets")),
  unique("inlineManifests.*.name"),
  each("apiServer", checkAuthorization, each("authorizationConfig", forbidNullItems)),
  each("apiServer controllerManager scheduler", checkResources)
);
var rootRules = {
  v1alpha1: [
    each(
      "persist",
      when(
        ({ flag }) => flag === false,
        (persist) => persist.invalid("true")
      )
    ),
    machineRules,
    clusterRules,
    when(
      isControlPlane,
      (root) => root.at("machine.ca.key").require("on a control plane node"),
      each(
        "cluster.network.cni",
        checkCniName,
        each("urls.*", endpointUrl),
        onlyWith("urls", "name", "custom"),
        onlyWith("flannel.*", "name", "flannel")
      )
    ),
    when(
      isWorker,
      each("machine", atLeastOne("ca.crt", "acceptedCAs")),
      forbidden("machine.ca.key cluster.ca.key cluster.etcd", "on a worker"),
      each("machine.network.interfaces.*", forbidden("vip vlans.*.vip", "on a worker"))
    ),
    when(usesDiscoveryService, checkDiscovery),
    when((root) => root.at("machine.network.kubespan.enabled").flag, checkKubeSpan),
    when((root) => root.at("machine.features.kubernetesTalosAPIAccess.enabled").flag, checkApiAccess)
  ]
};
function checkMachineType(machine) {
  const type = machine.at("type");
  if (type.is("", "join")) type.warn("machine_type_implied", "is read as worker", "Set it to worker or controlplane.");
}
function forbidNullItems({ children }) {
  for (const item of children) if (!item.node) item.error("value_missing", "is empty", "Fill it in or remove it.");
}
function checkPartitions(partitions) {
  for (const partition of partitions.all("*").slice(0, -1)) {
    const size = partition.at("size");
    if (parseByteSize(size.text || "0") === 0)
      size.error("value_missing", "is required for all but the last partition");
  }
}
function checkAuthorization(apiServer) {
  const config = apiServer.at("authorizationConfig");
  for (const flag of apiServer.at("extraArgs").children) {
    if (config.node && /^authorization-(mode$|webhook-)/.test(flag.key)) reportConflict(flag, config);
  }
}
function checkCniName(cni) {
  cni.at("name").require();
  if (cni.at("name").is("custom") && !cni.at("urls").isSet) {
    cni.warn("value_doubtful", "is custom, but has no urls", "Set name to none if you install the CNI yourself.");
  }
}
function checkDiscovery(root) {
  for (const key of ["cluster.id", "cluster.secret"]) root.at(key).require("for the discovery service");
  root.at("cluster.discovery.registries.service.endpoint").expect(urlWithoutPath);
}
function checkKubeSpan(root) {
  const mtu = root.at("machine.network.kubespan.mtu");
  if (mtu.number !== 0 && mtu.number < 1280) mtu.invalid("at least 1280");
  if (!root.before("1.14")) return;
  for (const key of ["discovery.enabled", "id", "secret"]) needs("machine.network.kubespan", `cluster.${key}`)(root);
}
function checkApiAccess(root) {
  const access = root.at("machine.features.kubernetesTalosAPIAccess");
  if (isWorker(root)) access.forbid("on a worker");
  if (root.before("1.12")) needs("kubernetesTalosAPIAccess", "rbac")(root.at("machine.features"));
  for (const role of access.all("allowedRoles.*")) {
    if (role.is("os:image:verifier", "os:meta:writer")) requireVersion(role, "1.13");
  }
}

// src/config/validation/check-across-documents.ts
var sharedNames = [
  /^(Bond|Bridge|DummyLink|Link|VLAN|VRF|Veth|Wireguard)Config$/,
  /^(Existing|User)VolumeConfig$/,
  /^(HCloud|Layer2)VIPConfig$/
];
var controlPlaneKinds = `APIServer AdmissionControl AggregatorCA AuditPolicy Authentication Authorizer ControllerManager
  CoreDNS EtcdEncryption FlannelCNI Proxy Scheduler ServiceAccount TalosAPIAccess`.split(/\s+/).map((name) => `Kube${name}Config`);
function checkAcrossDocuments(documents) {
  const find = (kind, ...patterns) => {
    const found = documents.filter((document) => document.kind === kind);
    return patterns.length === 0 ? found : found.flatMap((document) => document.all(...patterns)).filter(isUsed);
  };
  checkNames(documents);
  checkDependencies(find);
  checkContainerOrder(find("ContainerConfig"));
  for (const root of find("v1alpha1")) {
    requireUntilReplaced(root.at("machine.install"), find("UnattendedInstallConfig"));
    requireUntilReplaced(root.at("cluster.controlPlane"), find("KubeClusterConfig"));
  }
  if (!find("v1alpha1").every(isWorker)) return;
  for (const document of controlPlaneKinds.flatMap((kind) => find(kind))) document.forbid("on a worker");
}
function checkNames(documents) {
  for (const [first, second] of Map.groupBy(documents, ({ document }) => documentKey(document.id)).values()) {
    if (first && second) second.error("document_duplicate", `repeats ${first.reference}`, "Remove one of them.");
  }
  for (const kinds of sharedNames) {
    requireUnique(
      documents.filter(({ kind }) => kinds.test(kind)).flatMap((document) => document.all("name", "peer.name"))
    );
  }
}
function requireUntilReplaced(section, replacements) {
  if (section.isSet || section.since("1.14") || replacements.length > 0) return;
  if (section.before("1.14")) section.require();
  else section.warn("value_missing", "is required before Talos 1.14");
}
function checkDependencies(find) {
  const has = (kind, ...patterns) => find(kind, ...patterns).length > 0;
  const report = (need, ...values) => values.find((value) => value.since("1.14"))?.error("value_missing", `needs ${need}`);
  const roots = find("v1alpha1");
  if (!has("DiscoveryIdentityConfig") && find("v1alpha1", "cluster.id", "cluster.secret").length < 2) {
    report("a DiscoveryIdentityConfig", ...find("DiscoveryServiceConfig"));
  }
  if (!has("DiscoveryServiceConfig") && !roots.some(usesDiscoveryService)) {
    report(
      "a DiscoveryServiceConfig",
      ...find("KubeSpanConfig", "enabled"),
      ...find("v1alpha1", "machine.network.kubespan.enabled")
    );
  }
  if (!has("ResolverConfig", "hostDNS.enabled") && !has("v1alpha1", "machine.features.hostDNS.enabled")) {
    report("hostDNS.enabled for encrypted DNS", ...find("ResolverConfig", "nameservers.*").filter(isEncrypted));
  }
  const hasSecret = has("v1alpha1", "cluster.secretboxEncryptionSecret", "cluster.aescbcEncryptionSecret");
  if (roots.some(isControlPlane) && !hasSecret && !has("KubeEtcdEncryptionConfig")) {
    report(
      "a KubeEtcdEncryptionConfig or cluster.secretboxEncryptionSecret",
      ...find("KubeAPIServerCAConfig"),
      ...find("v1alpha1", "cluster.ca", "cluster.acceptedCAs")
    );
  }
}
function checkContainerOrder(containers) {
  const byName = new Map(containers.map((container) => [container.at("name").text, container]));
  const states = /* @__PURE__ */ new Map();
  const visit = (container) => {
    if (states.has(container)) return;
    states.set(container, "visiting");
    for (const name of container.all("dependsOn.containers.*")) {
      const dependency = byName.get(name.text);
      if (dependency === void 0) name.invalid("the name of a ContainerConfig");
      else if (states.get(dependency) === "visiting") name.error("value_conflict", "creates a dependency cycle");
      else visit(dependency);
    }
    states.set(container, "done");
  };
  containers.forEach(visit);
}
var replacedFields = new Map(
  Object.entries({
    CRIBaseRuntimeSpecConfig: "machine.baseRuntimeSpecOverrides",
    DiscoveryIdentityConfig: "cluster.id cluster.secret",
    DiscoveryServiceConfig: "cluster.discovery",
    HostnameConfig: "machine.network.hostname machine.features.stableHostname!",
    ImageCacheConfig: "machine.features.imageCache",
    KubeAPIServerCAConfig: "cluster.ca",
    KubeAPIServerConfig: "cluster.apiServer cluster.controlPlane.localAPIServerPort",
    KubeAdmissionControlConfig: "cluster.apiServer.admissionControl",
    KubeAggregatorCAConfig: "cluster.aggregatorCA",
    KubeAuditPolicyConfig: "cluster.apiServer.auditPolicy",
    KubeAuthorizerConfig: "cluster.apiServer.admissionControl",
    KubeClusterConfig: "cluster.clusterName cluster.controlPlane.endpoint",
    KubeControllerManagerConfig: "cluster.controllerManager machine.controlPlane.controllerManager",
    KubeCoreDNSConfig: "cluster.coreDNS",
    KubeCredentialProviderConfig: "machine.kubelet",
    KubeEtcdEncryptionConfig: "cluster.secretboxEncryptionSecret cluster.aescbcEncryptionSecret",
    KubeFlannelCNIConfig: "cluster.network",
    KubeNetworkConfig: "cluster.network",
    KubeNodeConfig: `cluster.allowSchedulingOnControlPlanes cluster.allowSchedulingOnMasters
    machine.kubelet.skipNodeRegistration machine.kubelet.registerWithFQDN machine.kubelet.nodeIP
    machine.nodeLabels machine.nodeAnnotations machine.nodeTaints`,
    KubePrismConfig: "machine.features.kubePrism",
    KubeProxyConfig: "cluster.proxy",
    KubeSchedulerConfig: "cluster.scheduler machine.controlPlane.scheduler",
    KubeServiceAccountConfig: "cluster.serviceAccount",
    KubeSpanConfig: "machine.network.kubespan",
    KubeTalosAPIAccessConfig: "machine.features.kubernetesTalosAPIAccess",
    KubeletConfig: "machine.kubelet",
    ResolverConfig: "machine.network.searchDomains machine.network.nameservers machine.network.disableSearchDomain!",
    TimeSyncConfig: "machine.time.disabled! machine.time.servers machine.time.bootTimeout",
    UnattendedInstallConfig: "machine.install"
  })
);
function checkRootConflicts(root, document) {
  for (const path of replacedPaths(document)) {
    const value = root.at(path.replace("!", ""));
    if (!(path.endsWith("!") ? value.flag : value.isSet)) continue;
    value.error(
      "value_conflict",
      `can't be used together with ${document.reference}`,
      "Remove it from the v1alpha1 document."
    );
  }
}
function replacedPaths(document) {
  if (document.kind === "VolumeConfig" && document.at("encryption").isSet) {
    return [`machine.systemDiskEncryption.${document.at("name").text.toLowerCase()}`];
  }
  const paths = replacedFields.get(document.kind)?.split(/\s+/) ?? [];
  return document.at("hostDNS").isSet ? [...paths, "machine.features.hostDNS"] : paths;
}

// src/config/validation/config-value.ts
var ConfigValue = class _ConfigValue {
  validation;
  document;
  path;
  field;
  /** Undefined for `null` too. */
  node;
  /** For an absent value, the line of its parent. */
  origin;
  constructor(validation, document, parent, step = "") {
    const node = parent ? childNode(parent.node, step) : document.root;
    this.validation = validation;
    this.document = document;
    this.path = parent ? [...parent.path, step] : [];
    this.field = parent ? childField(parent.field, step) : findField(document.id.kind);
    this.node = node?.kind === "scalar" && node.value === null ? void 0 : node;
    this.origin = (node?.kind === "scalar" ? void 0 : node?.keyOrigin) ?? node?.origin ?? parent?.origin;
  }
  /** The value at `install.disk`. */
  at(path) {
    return path.split(".").reduce((value, key) => value.child(key), this);
  }
  /** The values that are present at patterns like `vlans.*.vip`. `*` is every key or list item. */
  all(...patterns) {
    const found = [];
    for (const pattern2 of patterns) this.collect(pattern2.split("."), found);
    return found;
  }
  collect(keys, found, depth = 0) {
    const key = keys[depth];
    if (this.node === void 0) return;
    if (key === void 0) found.push(this);
    else if (key === "*") for (const child of this.children) child.collect(keys, found, depth + 1);
    else if (childNode(this.node, key)) this.child(key).collect(keys, found, depth + 1);
  }
  get children() {
    if (this.node?.kind === "list") return this.node.items.map((_, index) => this.child(index));
    return this.node?.kind === "map" ? [...this.node.entries.keys()].map((key) => this.child(key)) : [];
  }
  child(step) {
    return new _ConfigValue(this.validation, this.document, this, step);
  }
  get kind() {
    return this.document.id.kind ?? "v1alpha1";
  }
  get key() {
    return String(this.path.at(-1));
  }
  /** `machine.install.disk` or `mtu in LinkConfig eth0`. */
  get name() {
    const steps = this.path.map((step) => typeof step === "number" || plainKey.test(step) ? step : "(key not shown)");
    const isStrayText = this.field === void 0 && this.node === void 0 && this.key !== "kind" && this.key !== "apiVersion";
    const path = formatPath(isStrayText ? steps.with(-1, "(key without a value)") : steps);
    const { id } = this.document;
    if (path === "") return formatDocumentId(id);
    return id.kind === void 0 ? path : `${path} in ${formatDocumentId(id)}`;
  }
  get text() {
    return this.node?.kind === "scalar" ? this.node.text : "";
  }
  /** Seconds for a duration. 0 if absent or unreadable. */
  get number() {
    return (this.field?.kind === "duration" ? parseDuration(this.text) : parseNumber(this.text)) ?? 0;
  }
  get flag() {
    return parseBoolean(this.text);
  }
  /** A secret or a reference to one: it is set, but its content can't be checked. */
  get isSecret() {
    if (this.node?.kind !== "scalar") return false;
    return this.node.value instanceof Secret || this.node.text.startsWith(sopsValue) || findReferences(this.node, this.validation.secretSchemes).length > 0;
  }
  /** Whether Talos can tell the value from an absent one. */
  get isSet() {
    if (this.node === void 0) return false;
    if (this.field?.pointer) return true;
    if (this.path.join() === "encryption") return this.all("provider", "keys").some(({ isSet }) => isSet);
    if (this.node.kind === "list") return this.all("*").length > 0;
    if (this.node.kind === "map") return this.children.some((child) => this.field?.kind !== "object" || child.isSet);
    if (this.field?.kind === "int") return parseNumber(this.text) !== 0;
    return this.field?.kind === "duration" ? parseDuration(this.text) !== 0 : this.text !== "";
  }
  /** Whether the value is one of these lower-case names. `""` stands for an absent value. */
  is(...names) {
    return names.includes(this.text.toLowerCase());
  }
  /** `since` and `before` are both false if the Talos version is unknown. */
  since(version) {
    return this.validation.talosVersion !== void 0 && existsIn({ since: version }, this.validation.talosVersion);
  }
  before(version) {
    return this.validation.talosVersion !== void 0 && !this.since(version);
  }
  /** `problem` continues a sentence that starts with the value's name. */
  error(code, problem, hint) {
    this.validation.notes.push(finding("error", code, `${this.name} ${problem}`, { written: this, hint }));
  }
  warn(code, problem, hint) {
    this.validation.notes.push(finding("warning", code, `${this.name} ${problem}`, { written: this, hint }));
  }
  invalid(expected, hint) {
    this.error("value_invalid", `must be ${expected}`, hint);
  }
  /** Checks the text, if there is one. */
  expect({ name, hint, test }) {
    if (this.node?.kind === "scalar" && !this.isSecret && !test(this.text)) this.invalid(name, hint);
  }
  require(condition = "") {
    if (!this.isSet) this.error("value_missing", `is required ${condition}`.trim());
  }
  forbid(condition, hint = "Remove it.") {
    if (this.isSet) this.error("value_forbidden", `isn't allowed ${condition}`, hint);
  }
  /** How a finding on another value refers to this one. */
  get reference() {
    return this.origin?.line === void 0 ? this.name : `${this.name} (${this.origin.file}:${this.origin.line})`;
  }
};
var plainKey = /^[\w./*$-]{1,100}(:\d{1,5})?$/;
function childNode(node, step) {
  if (typeof step === "number") return node?.kind === "list" ? node.items[step] : void 0;
  return node?.kind === "map" ? node.entries.get(step) : void 0;
}

// src/config/validation/kubernetes-matrix.ts
var supported = {
  9: { oldest: 27, newest: 32 },
  10: { oldest: 28, newest: 33 },
  11: { oldest: 29, newest: 34 },
  12: { oldest: 30, newest: 35 },
  13: { oldest: 31, newest: 36 },
  14: { oldest: 32, newest: 37 },
  15: { oldest: 33, newest: 38 }
};
function kubernetesRange(talosVersion) {
  const talos = parseTalosVersion(talosVersion);
  return talos?.major === 1 ? supported[talos.minor] : void 0;
}
var imagePaths = new Map([
  ["v1alpha1", Object.values(componentPlaces).map(({ section }) => `${section}.image`)],
  ...Object.values(componentPlaces).map(({ kind }) => [kind, ["image"]])
]);
function checkKubernetes(talosVersion, config) {
  return config.documents.flatMap(
    ({ id, root }) => (imagePaths.get(id.kind ?? "v1alpha1") ?? []).flatMap((path) => {
      const node = scalarAt(root, path);
      const place = id.kind === void 0 ? path : `${formatDocumentId(id)} ${path}`;
      return typeof node?.value === "string" ? checkImage(place, node, talosVersion) : [];
    })
  );
}
function checkImage(place, node, talosVersion) {
  if (node.text.includes("://")) return [];
  const tag = parseImageReference(node.text)?.tag;
  if (tag === void 0) {
    const hint2 = "Add the Kubernetes version as the tag, even if there is a digest.";
    return [finding("error", "image_tag_missing", `${place} has no tag`, { written: node, hint: hint2 })];
  }
  const version = /^v?(\d{1,4})\.(\d{1,4})\./.exec(tag);
  if (version === null) {
    const hint2 = "Talos reads the Kubernetes version from the tag: write it as v1.36.0.";
    const message2 = `${place} has a tag that isn't a version`;
    return [finding("error", "kubernetes_version_unknown", message2, { written: node, hint: hint2 })];
  }
  const range = kubernetesRange(talosVersion ?? "");
  const [, major, minor] = version.map(Number);
  if (range === void 0 || major === 1 && minor !== void 0 && minor >= range.oldest && minor <= range.newest)
    return [];
  const message = `${place} is Kubernetes ${major}.${minor}, Talos ${talosVersion} supports 1.${range.oldest} to 1.${range.newest}`;
  const hint = "Upgrade Kubernetes and Talos in steps that both support.";
  return [finding("error", "kubernetes_unsupported", message, { written: node, hint })];
}

// src/config/validation/validate-config.ts
async function validateConfig(config, context) {
  const talosVersion = parseTalosVersion(context.talosVersion ?? "") && context.talosVersion;
  const secretSchemes = [...knownSchemes, ...context.secretSchemes ?? []];
  const validation = { talosVersion, secretSchemes, notes: [], expressions: /* @__PURE__ */ new Map() };
  const documents = config.documents.map((document) => new ConfigValue(validation, document));
  const root = documents.find(({ kind }) => kind === "v1alpha1");
  for (const document of documents) {
    checkDocument(document);
    checkValues(document, context.role);
    if (root) checkRootConflicts(root, document);
  }
  checkAcrossDocuments(documents);
  if (validation.expressions.size > 0) (await import("./expression-rules-GKCFCMPE.mjs")).checkExpressions(validation.expressions);
  return [...validation.notes, ...checkInstallImage(config), ...checkKubernetes(talosVersion, config)];
}
var rules = { ...rootRules, ...kubernetesRules, ...networkRules, ...storageRules, ...systemRules };
function checkDocument(document) {
  const { kind, apiVersion } = document.document.id;
  if (document.field === void 0 || kind === "v1alpha1") {
    const nearest = nearestName(document.kind, [...documentFields.keys()]);
    reportUnknown(
      document,
      "document_kind_unknown",
      "is an unknown kind of document",
      nearest && `Did you mean ${nearest}?`
    );
  } else if (kind === void 0 && document.at("apiVersion").isSet) {
    document.at("kind").require("in a document with an apiVersion");
  } else if (kind !== void 0 && apiVersion !== "v1alpha1") {
    document.at("apiVersion").invalid("v1alpha1");
  } else if (requireVersion(document, document.field.since)) {
    checkFields(document);
    for (const rule of rules[document.kind] ?? []) rule(document);
  }
}
var hostname = matching(
  /^(?!.{254})([a-z\d]([a-z\d-]{0,61}[a-z\d])?(\.|$))+$/i,
  "a hostname of letters, digits and dashes"
);
var https = matching(/^(?!http:)/, "an https URL");
var vlans = "machine.network.interfaces.*.vlans.*";
var expectations = [
  ["v1alpha1", hostname, "machine.network.hostname"],
  ["v1alpha1", https, "cluster.controlPlane.endpoint"],
  ["v1alpha1", formats.ip, "machine.network.nameservers.*", "machine.network.extraHostEntries.*.ip"],
  ["v1alpha1", formats.ip, "machine.kubelet.clusterDNS.*", `${vlans}.vip.ip`, `${vlans}.routes.*.gateway`],
  ["v1alpha1", formats.cidr, "cluster.network.podSubnets.*", "cluster.network.serviceSubnets.*"],
  ["v1alpha1", formats.cidr, `${vlans}.routes.*.network`],
  ["v1alpha1", matching(/^(create|append|overwrite)$/, "create, append or overwrite"), "machine.files.*.op"],
  ["HostnameConfig", hostname, "hostname"],
  ["KubeClusterConfig", https, "endpoint"]
];
function checkValues(document, role) {
  for (const [, format, ...patterns] of expectations.filter(([kind]) => kind === document.kind)) {
    for (const value of document.all(...patterns)) {
      if (value.text !== "" && !value.isSecret && !format.test(value.text))
        value.warn("value_doubtful", `should be ${format.name}`);
    }
  }
  const type = document.at("machine.type");
  if (role !== void 0 && (role === "worker" ? type.is("controlplane", "init") : type.is("worker", "join"))) {
    const message = `machine.type is ${type.text}, but the node's role in the settings is ${role}`;
    document.validation.notes.push(
      finding("error", "role_mismatch", message, { written: type, hint: "Fix one of them." })
    );
  }
}
function checkInstallImage(config) {
  try {
    const image = readInstallImage(config);
    if (image === void 0 || image.tag !== void 0) return [];
    const hint = "Add the Talos version as the tag, even if there is a digest.";
    return [finding("error", "image_tag_missing", "The install image has no tag", { written: image, hint })];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, hint, location } = error;
    return [{ code: "install_image_invalid", severity: "error", message, hint, location }];
  }
}

// src/config/render-node.ts
var newestTalos = "v1.14.0";
async function renderNode(cluster, node, context) {
  refuseUnfinished(nodeSources(cluster, node.name));
  const { base, patches, schematic, talosVersion, notes } = await readLayers(cluster, node, context);
  const merged = applyPatches(base, patches, {
    talosVersion: talosVersion ?? readInstallImage(base)?.tag ?? newestTalos
  });
  const image = readInstallImage(merged.config);
  return {
    node,
    config: merged.config,
    ...schematic && { schematic },
    ...image !== void 0 && { image: image.reference },
    notes: [
      ...notes,
      ...checkReferences(merged.config, configuredSchemes(cluster.secrets)),
      ...merged.notes,
      ...await validateConfig(merged.config, {
        talosVersion: talosVersion ?? image?.tag,
        role: node.role,
        secretSchemes: configuredSchemes(cluster.secrets)
      }),
      ...checkInstallSchematic(image, schematic)
    ]
  };
}
function refuseUnfinished({ variables, definitions, todo = [] }) {
  const missing2 = Object.entries({ variables, definitions }).flatMap(
    ([key, values]) => Object.keys(values).flatMap((name) => values[name] === null ? [`${key}.${name}`] : [])
  );
  if (missing2.length > 0) {
    throw new UserError(`The settings have no value for ${missing2.join(", ")}`, {
      code: "settings_invalid",
      hint: 'Fill in each value under config. For an empty value, write "" and remove the TODO comment.'
    });
  }
  if (todo.length === 0) return;
  throw new UserError(`The settings have an open question: ${todo[0]}`, {
    code: "settings_invalid",
    hint: "Resolve each entry of config.todo, then remove it."
  });
}
async function readLayers(cluster, node, context) {
  const { topf, generate } = cluster.config;
  if (topf !== void 0)
    return (await import("./read-topf-layers-6DHMSW5L.mjs")).readTopfLayers(topf, cluster, node, context);
  const schematic = await renderSchematic(cluster, node, context);
  const render = await renderer(cluster, node, context, schematic?.id);
  const file = nodePath(cluster.config.base, cluster, node);
  if (cluster.config.base.includes("{node}") && await context.files.read(file, context) === void 0) {
    throw new UserError(`Cannot find the node's config ${cluster.config.base}`, {
      code: "file_missing",
      hint: "If a tool generates it, run that first, such as talhelper genconfig."
    });
  }
  const scope = { node: { ...node, schematic: schematic?.id ?? "" }, cluster: { name: cluster.name } };
  const base = generate ? await (await import("./generate-base-VZRGZ5YR.mjs")).generateBase(generate, scope, context) : parseBase(file, await render(file));
  const layers = cluster.config.patches.map((layer) => renderLayer(cluster, layer, node, render, context));
  const patches = (await Promise.all(layers)).filter((patch) => patch !== void 0);
  const notes = base.documents.length === 0 ? [emptyBase(file)] : [];
  return { base, patches, schematic, talosVersion: cluster.talosVersion, notes };
}
function nodePath(path, cluster, { name, role }) {
  return layerPath(path, { name: nodeSources(cluster, name).fileName, role }, cluster.config.roleNames);
}
var parsedBases = /* @__PURE__ */ new WeakMap();
function parseBase(file, rendered) {
  const parsed = parsedBases.get(rendered) ?? parseMachineConfig(rendered.text, { file, origins: rendered.origins });
  parsedBases.set(rendered, parsed);
  return parsed;
}
function emptyBase(file) {
  const message = `${file} renders to nothing, so the config consists only of patches`;
  return { code: "base_empty", severity: "warning", message, location: { file } };
}
async function renderer(cluster, node, context, schematic = "") {
  const { strict, ...sources } = nodeSources(cluster, node.name);
  const definitionFiles = (sources.definitionFiles ?? []).map((path) => nodePath(path, cluster, node));
  const scope = { node: { ...node, schematic }, cluster: { name: cluster.name } };
  const values = await nodeVariables({ ...sources, definitionFiles }, scope, context);
  return (path) => context.render(path, { ...values, ...strict !== void 0 && { strict } });
}
async function renderSchematic(cluster, node, context) {
  const { schematic } = nodeSources(cluster, node.name);
  if (schematic === void 0) return void 0;
  const file = nodePath(schematic, cluster, node);
  const render = await renderer(cluster, node, context);
  const { text: text2, origins } = await render(file);
  const id = await resolveSchematicId(text2, { ...context, file, origins });
  return { id, text: text2, file };
}
async function renderLayer(cluster, layer, node, render, context) {
  const file = nodePath(layer.path, cluster, node);
  if (layer.optional && await context.files.read(file) === void 0) return void 0;
  const { text: text2, origins } = await render(file);
  return parsePatch(text2, { file, origins });
}
function checkInstallSchematic(image, schematic) {
  if (schematic === void 0 || image?.schematic === void 0 || schematic.id === image.schematic) return [];
  return [
    {
      code: "image_schematic_mismatch",
      severity: "warning",
      // A full id would be redacted, because it looks like a secret.
      message: `The install image names schematic ${image.schematic.slice(0, 8)}\u2026, but ${schematic.file} gives ${schematic.id.slice(0, 8)}\u2026`,
      hint: "Write the image with the variable that holds the schematic id.",
      location: image.origin ?? { file: schematic.file }
    }
  ];
}

// src/config/identify-nodes.ts
var concurrency = 16;
async function identifyNodes(cluster, context) {
  if (cluster.config.topf !== void 0) return identifyTopfNodes(cluster, context);
  const isComplete = cluster.nodes.every((node) => node.role !== void 0 && node.address !== void 0);
  const shared = isComplete ? [] : await renderShared(cluster, { name: "", variables: {} }, context);
  return pMap(cluster.nodes, (entry) => identify(cluster, entry, shared, context), {
    concurrency,
    signal: context.signal
  });
}
async function identifyTopfNodes({ config, nodes }, context) {
  const found = await discoverNodes(config, context.files, context);
  return nodes.map((entry) => {
    const listed = found.nodes.find(({ fileName }) => fileName === (entry.fileName ?? entry.name));
    const { name, role, address } = { ...listed, ...entry };
    if (listed && role && address) return { name, role, address };
    const hint = "Add it there, or remove it from the settings.";
    return {
      name,
      error: found.problem ?? new UserError(`${config.topf} has no node ${name}`, { code: "node_unknown", hint })
    };
  });
}
async function identify(cluster, entry, shared, context) {
  const { name } = entry;
  if (entry.role !== void 0 && entry.address !== void 0)
    return { name, role: entry.role, address: entry.address };
  try {
    const layers = await readLayers2(cluster, entry, context);
    const documents = [];
    const explain = (error) => {
      refuseUnfinished(nodeSources(cluster, name));
      throw error;
    };
    for (const layer of layers)
      documents.push(...await renderLayer2(cluster, entry, layer.path, context).catch(explain));
    const role = entry.role ?? layers.find((layer) => layer.role)?.role ?? machineType(documents) ?? await sharedRole(cluster, entry, context) ?? missingRole(name, layers);
    return { name, role, address: entry.address ?? readAddress(name, documents, shared, layers) };
  } catch (error) {
    if (error instanceof UserError) return { name, error };
    throw error;
  }
}
var roles = ["controlplane", "worker"];
async function readLayers2(cluster, entry, context) {
  const { base, patches, roleNames } = cluster.config;
  const patterns = [base, ...patches.map((patch) => patch.path)].filter((path) => path.includes("{node}"));
  const name = entry.fileName ?? entry.name;
  const candidates = patterns.flatMap((pattern2) => {
    if (!pattern2.includes("{role}")) return [{ path: pattern2.replaceAll("{node}", name) }];
    const possible = entry.role === void 0 ? roles : [entry.role];
    return possible.map((role) => ({ path: layerPath(pattern2, { name, role }, roleNames), role }));
  });
  const found = await Promise.all(candidates.map((layer) => context.files.read(layer.path)));
  const layers = candidates.filter((_, index) => found[index] !== void 0);
  if (layers.length > 0) return layers;
  const paths = list(candidates);
  const reason = paths === "" ? "it has no patch of its own" : `there is no ${paths}`;
  throw new UserError(`Cannot determine the role and address of ${entry.name}: ${reason}`, {
    code: "file_missing",
    hint: `Add the file, or set the role and address of ${entry.name} in the settings.`
  });
}
async function renderLayer2(cluster, entry, path, context) {
  const { name, role = "", address = "" } = entry;
  const sources = nodeSources(cluster, name);
  const place = { name: sources.fileName, role: role || "controlplane" };
  const definitionFiles = (sources.definitionFiles ?? []).map((file) => layerPath(file, place, sources.roleNames));
  const scope = { node: { name, role, address, schematic: "" }, cluster: { name: cluster.name } };
  const values = await nodeVariables({ ...sources, definitionFiles }, scope, context);
  const rendered = await context.render(path, { ...values, strict: false });
  return parseYaml(rendered.text, { file: path, origins: rendered.origins });
}
async function renderShared(cluster, entry, context) {
  const { base, patches } = cluster.config;
  const paths = [base, ...patches.map((patch) => patch.path)].filter((path) => !path.includes("{"));
  const documents = paths.map(async (path) => {
    try {
      return await renderLayer2(cluster, entry, path, context);
    } catch (error) {
      if (error instanceof UserError) return [];
      throw error;
    }
  });
  return (await Promise.all(documents)).flat();
}
async function sharedRole(cluster, entry, context) {
  if (cluster.config.patches.some(({ path }) => path.includes("{role}"))) return void 0;
  const [first, second] = await Promise.all(
    roles.map(async (role) => machineType(await renderShared(cluster, { ...entry, role }, context)))
  );
  return first === second ? first : void 0;
}
function machineType(documents) {
  const type = documents.flatMap((document) => scalarAt(document, "machine.type")?.text ?? []).at(-1);
  if (type === "controlplane" || type === "init") return "controlplane";
  return type === "worker" || type === "join" ? "worker" : void 0;
}
function missingRole(name, layers) {
  throw new UserError(`Cannot determine the role of ${name}: ${list(layers)} sets no machine.type`, {
    code: "settings_invalid",
    hint: `Set machine.type there, or write role: controlplane or role: worker for ${name} into the settings.`,
    location: layers[0] && { file: layers[0].path }
  });
}
function readAddress(name, documents, shared, layers) {
  const finding2 = findAddress(documents, shared);
  if (finding2.kind === "found") return finding2.address;
  if (isIpAddress(name)) return name;
  const reason = finding2.kind === "none" ? `${list(layers)} gives it no static address that the cluster uses` : `${list(layers)} gives it ${finding2.addresses.join(" and ")}, and none of them has the default route`;
  throw new UserError(`Cannot determine the address of ${name}: ${reason}`, {
    code: "settings_invalid",
    hint: `Set the IP address or hostname of ${name} in the settings.`,
    location: layers[0] && { file: layers[0].path }
  });
}
function list(layers) {
  return layers.map((layer) => layer.path).join(", ");
}

// src/config/open-render-context.ts
async function openRenderContext(source, { signal, factory }) {
  const texts = /* @__PURE__ */ new Map();
  const lists = /* @__PURE__ */ new Map();
  const results = /* @__PURE__ */ new Map();
  const files = {
    revision: source.revision,
    read: (path) => once(texts, path, () => source.read(path, { signal })),
    list: (directory, options) => once(lists, `${options?.links} ${directory}`, () => source.list(directory, { ...options, signal }))
  };
  const templates = await readTemplateSettings(files, { signal });
  const render = (file, values) => once(
    results,
    JSON.stringify([file, values], withType),
    () => renderFile(file, { ...values, files, settings: templates, signal })
  );
  return { files, templates, factory, signal, render };
}
function templateNotes({ config }, { templates }) {
  return config.topf === void 0 ? templates.notes : [];
}
function once(cache, key, compute) {
  const result = cache.get(key) ?? compute();
  cache.set(key, result);
  return result;
}
function withType(_, value) {
  if (value instanceof Float) return `float ${value.value}`;
  return typeof value === "object" ? value : `${typeof value} ${value}`;
}
async function renderFile(file, options) {
  const text2 = file.endsWith(".j2") ? "" : await options.files.read(file, {}) ?? "";
  if (text2 === "" || /\{[%#]|\{\{(?! *op:\/\/)/.test(text2)) return renderTemplate(file, options);
  return { text: text2, origins: text2.split("\n").map((_, index) => ({ file, line: index + 1 })) };
}

export {
  mergeUrls,
  kubernetesRange,
  validateConfig,
  renderNode,
  identifyNodes,
  openRenderContext,
  templateNotes
};
