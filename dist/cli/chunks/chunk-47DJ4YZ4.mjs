import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_querystring
} from "./chunk-JV3HATGO.mjs";
import {
  parseBoolean,
  parseByteSize,
  parseDuration,
  parseNumber
} from "./chunk-I7QBXICL.mjs";
import {
  documentId,
  formatDocumentId,
  rootDocument
} from "./chunk-B3676QJQ.mjs";
import {
  formatPath,
  isEmpty,
  mapChildren,
  scalarAt
} from "./chunk-MIKBBPY2.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  findField
} from "./chunk-JGTHMLV6.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/images/image-reference.ts
var component = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
var registry = "(?:[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:]+\\])(?::[0-9]{1,5})?";
var pattern = new RegExp(
  `^(?:(?<registry>${registry})/)?(?<path>${component}(?:/${component})*)(?::(?<tag>\\w[\\w.-]{0,127}))?(?:@(?<digest>[a-z0-9]+:[0-9a-f]{32,128}))?$`
);
var factoryForm = /(?:^|\/)(?:(?<platform>[a-z0-9]+)-)?installer(?<secureBoot>-secureboot)?\/(?<schematic>[^/]+)$/;
var folder = new RegExp(`^${component}$`);
var schematicId = /^[0-9a-f]{64}$/;
var maxLength = 512;
function parseImageReference(reference) {
  if (reference.length > maxLength) return void 0;
  const { registry: host, path, tag, digest } = pattern.exec(reference)?.groups ?? {};
  if (path === void 0) return void 0;
  if (host !== void 0 && !isHost(host) && !folder.test(host)) return void 0;
  const split = host === void 0 || isHost(host) ? { registry: host, path } : { path: `${host}/${path}` };
  const installer = parseInstaller(split.path);
  return {
    reference,
    repository: split.registry === void 0 ? split.path : `${split.registry}/${split.path}`,
    registry: split.registry ?? "docker.io",
    path: split.path,
    ...tag && { tag },
    ...digest && { digest },
    ...installer && { installer }
  };
}
function isSchematicId(text) {
  return schematicId.test(text);
}
function isHost(text) {
  return /[.:[]/.test(text) || text === "localhost";
}
function parseInstaller(path) {
  const { platform, secureBoot, schematic } = factoryForm.exec(path)?.groups ?? {};
  return schematic ? { ...platform && { platform }, secureBoot: secureBoot !== void 0, schematic } : void 0;
}
function readInstallImage(config) {
  const node = imageNode(config);
  if (node === void 0 || typeof node.value !== "string") return void 0;
  const image = parseImageReference(node.value);
  if (image === void 0) throw invalid(node, "it isn't an image reference");
  const schematic = schematicOf(image, node);
  const { registry: registry2, path, installer, ...parts } = image;
  return { ...parts, ...schematic !== void 0 && { schematic }, origin: node.origin };
}
function imageNode(config) {
  const root = rootDocument(config)?.root;
  const unattended = config.documents.find((document) => document.id.kind === "UnattendedInstallConfig")?.root;
  return scalarAt(root, "machine.install.image") ?? scalarAt(unattended, "installer.image");
}
function schematicOf(image, node) {
  const schematic = image.installer?.schematic;
  if (schematic === void 0 || isSchematicId(schematic)) return schematic;
  const isFactory = image.registry.startsWith("factory.") || /^(null|none|undefined)$/.test(schematic);
  if (isFactory) throw invalid(node, "its schematic is not 64 hex digits");
  return void 0;
}
function invalid(node, reason) {
  return new UserError(`Cannot use the install image: ${reason}`, {
    code: "config_invalid",
    hint: "Write it as factory.talos.dev/metal-installer/SCHEMATIC:VERSION, with the variable that holds the schematic id.",
    location: node.origin
  });
}
function installerImage(parts) {
  if (!isSchematicId(parts.schematic)) {
    throw new UserError("Cannot determine the installer image: its schematic is not 64 hex digits", {
      code: "schematic_invalid",
      hint: "Check it with talos-chatops schematic."
    });
  }
  const prefix = atLeast(parts.version, "1.10") ? `${parts.platform}-` : "";
  const name = `${prefix}installer${parts.secureBoot ? "-secureboot" : ""}`;
  return `${new URL(parts.factory).host}/${name}/${parts.schematic}:${parts.version}`;
}

// src/config/fields/canonical-spelling.ts
var import_node_querystring = __toESM(require_node_querystring(), 1);
function canonicalSpelling(text, field) {
  if (field.trimmed) return text.replace(/^[\t\n\v\f\r]+/, "");
  if (field.kind === "enum") return field.values.find((value) => value.toLowerCase() === text.toLowerCase()) ?? text;
  return spellings[field.kind]?.(text) ?? text;
}
function zeroSpelling(field) {
  return field.zero ?? zeros[field.kind] ?? "";
}
var zeros = {
  bool: "false",
  int: "0",
  "file-mode": "0o0",
  duration: "0s",
  "routing-table": "unspec"
};
var spellings = {
  bool: (text) => parseBoolean(text)?.toString(),
  int: (text) => parseInteger(text)?.toString(),
  "file-mode": (text) => parseInteger(text)?.toString(8).replace(/^/, "0o"),
  duration: spellDuration,
  "byte-size": spellSize,
  "byte-size-or-percent": spellSize,
  "size-condition": (text) => text.trim(),
  base64: spellBase64,
  "base64-certificate": spellBase64,
  "base64-key": spellBase64,
  ip: spellAddress,
  cidr: spellAddress,
  "ip-port": spellAddress,
  mac: spellMac,
  "routing-table": (text) => /^[a-z]+$/i.exec(text)?.[0].toLowerCase(),
  "port-range": spellPorts,
  url: spellUrl
};
function parseInteger(text) {
  const number = parseNumber(text);
  return Number.isSafeInteger(number) ? number : void 0;
}
function spellDuration(text) {
  const seconds = parseDuration(text);
  if (seconds === void 0) return void 0;
  return seconds < 0 ? `-${formatSeconds(-seconds)}` : formatSeconds(seconds);
}
function formatSeconds(seconds) {
  const ns = Math.round(seconds * 1e9);
  if (ns === 0) return "0s";
  if (ns < 1e3) return `${ns}ns`;
  if (ns < 1e9) return ns < 1e6 ? `${ns / 1e3}\xB5s` : `${ns / 1e6}ms`;
  const minutes = Math.floor(ns / 6e10);
  const rest = (ns % 6e10 / 1e9).toFixed(9).replace(/\.?0+$/, "");
  return `${Math.floor(minutes / 60)}h${minutes % 60}m${rest}s`.replace(/^0h(0m)?/, "");
}
var sizeUnits = ["TiB", "TB", "GiB", "GB", "MiB", "MB", "KiB", "kB", "B"];
function spellSize(text) {
  const bytesOf = (size) => Math.floor(parseByteSize(size) ?? Number.NaN);
  const bytes = bytesOf(text);
  return sizeUnits.filter((unit) => unit === "B" || bytes >= bytesOf(`1${unit}`)).map((unit) => `${Number((bytes / bytesOf(`1${unit}`)).toFixed(1))}${unit}`).find((size) => bytesOf(size) === bytes);
}
function spellBase64(text) {
  return text.replace(/[\r\n]/g, "");
}
function spellAddress(text) {
  return text.replace(
    /(?<=^\[?)[\da-f:.]+/i,
    (address) => URL.parse(`http://[${address}]`)?.hostname.slice(1, -1) ?? address
  );
}
function spellMac(text) {
  const digits = text.replaceAll(":", "").toLowerCase();
  return /^[\da-f]+$/.test(digits) ? digits.replace(/..(?!$)/g, "$&:") : void 0;
}
function spellPorts(text) {
  if (!/^\d+-\d+$/.test(text)) return parseInteger(text)?.toString();
  return [...new Set(text.split("-").map(Number))].join("-");
}
function spellUrl(text) {
  const [, scheme, user, host, path = "", rest = ""] = /^(https?|tcp|udp|grpc):\/\/(?:([^/?#]*)@)?([^/?#]*)([^?#]*)(.*)$/is.exec(text) ?? [];
  const hasSecretReference = text.split("://").length > 2;
  if (scheme === void 0 || hasSecretReference) return void 0;
  const [name = "", ...password] = user?.split(":").map((part) => escapeAnew(part, /[^\w.~$&+,;=-]+/g)) ?? [];
  const login = user === void 0 ? "" : `${name}${password.length > 0 ? ":" : ""}${password.join("%3A")}@`;
  const escapedPath = /[^\w.~$&+,;=:@/!'()*[\]%-]/.test(path) ? escapeAnew(path, /[^\w.~$&+,;=:@/-]+/g) : path;
  return `${scheme.toLowerCase()}://${login}${host}${escapedPath}${rest.replace(/#$/, "")}`;
}
function escapeAnew(text, reserved) {
  const decoded = (0, import_node_querystring.unescape)(text);
  if (decoded.includes("\uFFFD")) return text;
  return decoded.replace(reserved, (part) => Buffer.from(part).toString("hex").toUpperCase().replace(/../g, "%$&"));
}

// src/config/merge/merge-place.ts
var MergePlace = class _MergePlace {
  field;
  context;
  path;
  constructor(context, path = []) {
    this.context = context;
    this.path = path;
    this.field = findField(context.document.kind, path);
  }
  get rule() {
    const { document, talosVersion } = this.context;
    if (document.kind === "RoutingRuleConfig" && !atLeast(talosVersion, "1.14")) return "refused";
    if (this.path.join(".") === "searchDomains.domains" && atLeast(talosVersion, "1.14")) return "replace";
    return this.field && mergeRule(this.field, talosVersion);
  }
  since(version) {
    return atLeast(this.context.talosVersion, version);
  }
  get isFreeYaml() {
    return this.field?.kind === "any";
  }
  below(step) {
    return new _MergePlace(this.context, [...this.path, step]);
  }
  fail(node, reason, hint) {
    return patchError({ ...this.context, path: this.path, origin: node?.origin }, reason, hint);
  }
  warn(code, node, reason, hint) {
    const place = { ...this.context, path: this.path, origin: node?.origin };
    const message = `${formatPlace(place)}${reason}`;
    this.context.notes.push({ code, severity: "warning", message, hint, location: locationOf(place) });
  }
};
function mergeRule(field, talosVersion) {
  if (field.merge !== void 0) return field.merge;
  switch (field.kind) {
    case "object":
      if (field.fields.get("key")?.kind === "base64-key") return "pair";
      return field.pointer ? void 0 : "struct";
    case "map":
      return field.item.kind === "string-or-list" && atLeast(talosVersion, "1.13") ? "values" : void 0;
    case "url":
      return "url";
    case "cel":
    case "byte-size":
      return "cleared";
    case "byte-size-or-percent":
      return atLeast(talosVersion, "1.12") ? "size" : "cleared";
    case "size-condition":
      return "refused";
    case "bool":
    case "base64":
    case "mac":
      return "zero-wins";
    default:
      return field.pointer && atLeast(talosVersion, "1.12") ? "zero-wins" : void 0;
  }
}
function patchError(place, reason, hint) {
  return new UserError(`Cannot apply the patch ${place.file}: ${formatPlace(place)}${reason}`, {
    code: "patch_failed",
    location: locationOf(place),
    hint
  });
}
function locationOf(place) {
  return place.origin ?? { file: place.file };
}
function formatPlace(place) {
  const document = place.document?.kind === void 0 ? [] : [formatDocumentId(place.document)];
  const path = place.path === void 0 || place.path.length === 0 ? [] : [formatPath(place.path)];
  return [...document, ...path, ""].join(" ");
}

// src/config/merge/read-patch-document.ts
var rootKeys = ["cluster", "debug", "machine", "persist"];
function readPatchDocument(node, file) {
  const id = identify(node, file);
  const { origin } = node;
  if (isDeleteMarker(node)) {
    if (id.kind !== void 0) return [{ id, deletes: [{ path: [], origin }], origin }];
    throw patchError({ file, origin: node.origin }, "the v1alpha1 document cannot be deleted");
  }
  const deletes = [];
  const root = extractDeletions(node, [], file, deletes);
  if (root?.kind !== "map" || isEmptyRoot(root)) {
    return deletes.length === 0 ? [] : [{ id, deletes, origin }];
  }
  refuseUnknown(root, id, file);
  return [{ id, deletes, root, origin }];
}
function identify(node, file) {
  const id = documentId(node);
  if (id.kind === void 0 || id.apiVersion !== void 0) return id;
  const place = { file, origin: node.origin };
  throw patchError(place, `a ${id.kind} document has no apiVersion`, "Write apiVersion: v1alpha1.");
}
function refuseUnknown(root, id, file) {
  if (id.kind !== void 0 || rootKeys.some((key) => root.entries.has(key))) return;
  const [first = ""] = root.entries.keys();
  const nearest = nearestName(first, rootKeys);
  throw patchError(
    { file, origin: root.entries.get(first)?.origin ?? root.origin },
    nearest === void 0 ? "a document has neither kind nor any key of the v1alpha1 document" : `${nearest} is misspelt, and the document has no kind`,
    nearest === void 0 ? "A patch of the v1alpha1 document starts with machine: or cluster:." : `Write ${nearest}: instead of ${first}:.`
  );
}
function isEmptyRoot(root) {
  return [...root.entries].every(([key, value]) => key === "version" && value.kind === "scalar");
}
function extractDeletions(node, path, file, deletes) {
  if (node.kind === "scalar" || isEmpty(node)) return node;
  if (node.kind === "map" && isDeleteMarker(node)) {
    deletes.push(readDeletion(node, path, file));
    return void 0;
  }
  const rest = mapChildren(node, (child, step) => extractDeletions(child, [...path, step], file, deletes));
  return isEmpty(rest) ? void 0 : rest;
}
function readDeletion({ entries, origin }, markerPath, file) {
  const isItem = typeof markerPath.at(-1) === "number";
  const path = isItem ? markerPath.slice(0, -1) : markerPath;
  if (path.some((step) => typeof step === "number")) {
    const hint2 = "Delete the whole element and add it again.";
    throw patchError({ file, path, origin }, "cannot be deleted: it is inside a list element", hint2);
  }
  if (!isItem) return { path, origin };
  const [key, value] = [...entries].find(([name]) => name !== "$patch") ?? [];
  if (key !== void 0) return { path, origin, element: { key, value: value?.kind === "scalar" ? value.text : "" } };
  const hint = "Add one of the element's keys next to $patch: delete.";
  throw patchError({ file, path, origin }, "does not say which element to delete", hint);
}
var isDeleteMarker = (map) => scalarAt(map, "$patch")?.text === "delete";

export {
  parseImageReference,
  isSchematicId,
  readInstallImage,
  installerImage,
  canonicalSpelling,
  zeroSpelling,
  MergePlace,
  patchError,
  readPatchDocument,
  isEmptyRoot
};
