import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isSchematicId,
  parseSchematic
} from "./chunk-LMDZFEGK.mjs";
import {
  findReferences,
  knownSchemes
} from "./chunk-GNHVIQSY.mjs";
import {
  documentId,
  formatDocumentId
} from "./chunk-FU67CD5M.mjs";
import {
  childrenOf,
  formatPath,
  isEmpty,
  mapChildren,
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  childField,
  findField
} from "./chunk-EDCMZW7G.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/schematic/schematic-id.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function schematicId(text2, options) {
  const { schematic, doubt } = parseSchematic(text2, options);
  if (doubt !== void 0) return { kind: "needs-factory", reason: doubt };
  try {
    const canonical = `${mapLines(toTree(schematic), "").join("\n")}
`;
    return { kind: "computed", id: (0, import_node_crypto.createHash)("sha256").update(canonical).digest("hex"), canonical };
  } catch (error) {
    if (error instanceof NeedsFactory) return { kind: "needs-factory", reason: error.message };
    throw error;
  }
}
var NeedsFactory = class extends Error {
};
function toTree(schematic) {
  const { image, name, options } = schematic.overlay;
  const overlay = { image: scalar("overlay.image", image), name: scalar("overlay.name", name) };
  return fields({
    owner: text("owner", schematic.owner),
    overlay: image || name || options ? fields({ ...overlay, options: options && optionsTree(options) }) : void 0,
    customization: customizationTree(schematic)
  });
}
function customizationTree({ bootloader, sectorSize, ...schematic }) {
  const meta = schematic.meta.map(({ key, value }) => fields({ key: String(key), value: scalar("meta", value) }));
  return fields({
    embeddedMachineConfiguration: text("embeddedMachineConfiguration", schematic.embeddedMachineConfiguration),
    extraKernelArgs: list("extraKernelArgs", schematic.extraKernelArgs),
    meta: meta.length === 0 ? void 0 : meta,
    systemExtensions: unlessEmpty({ officialExtensions: list("officialExtensions", schematic.officialExtensions) }),
    bootloader: bootloader === "none" ? void 0 : bootloader,
    secureboot: unlessEmpty({
      enrollKeys: text("enrollKeys", schematic.enrollKeys),
      includeWellKnownCertificates: schematic.includeWellKnownCertificates ? "true" : void 0
    }),
    diskImage: unlessEmpty({ sectorSize: sectorSize === 0 ? void 0 : String(sectorSize) })
  });
}
function fields(values) {
  return new Map(Object.entries(values).flatMap(([key, value]) => value === void 0 ? [] : [[key, value]]));
}
function unlessEmpty(values) {
  const map = fields(values);
  return map.size === 0 ? void 0 : map;
}
function list(name, items) {
  return items.length === 0 ? void 0 : items.map((item) => scalar(name, item));
}
function text(name, value) {
  return value === "" ? void 0 : scalar(name, value);
}
function optionsTree(options) {
  const keys = [...options.entries.keys()];
  if (!keys.every((key) => /^[A-Za-z]+$/.test(key)))
    throw new NeedsFactory("overlay.options has keys that are not letters only");
  const entries = keys.sort().map((key) => [scalar("overlay.options", key), option(options.entries.get(key))]);
  return fields(Object.fromEntries(entries));
}
function option(node) {
  if (node?.kind === "map") return node.entries.size === 0 ? "{}" : optionsTree(node);
  if (node?.kind === "list") return node.items.length === 0 ? "[]" : node.items.map(optionItem);
  if (node === void 0 || !literalBlock.test(node.text)) return node && optionScalar(node);
  return `${node.text.endsWith("\n") ? "|" : "|-"}
${node.text.trimEnd()}`;
}
var literalBlock = /^(?=.*\n)([!-~]([ -~]*[!-~])?(\n|$))+$/;
function optionItem(node) {
  if (node.kind === "scalar") return optionScalar(node);
  throw new NeedsFactory("overlay.options has a list that holds more than plain values");
}
function optionScalar(node) {
  if (typeof node.value === "string") return scalar("overlay.options", node.value);
  if (typeof node.value === "boolean") return String(node.value);
  if (node.value === null) return "null";
  if (/^(0|-?[1-9]\d{0,14})$/.test(node.text)) return node.text;
  throw new NeedsFactory("overlay.options has a number in an uncommon form");
}
var plain = /^(?:[A-Za-z_/]|-{0,2}[A-Za-z])[!-~]*$/;
var plainWithSign = /^\d[A-Za-z0-9_.-]*[=/][!-~]*$/;
var oldBoolean = /^(y|Y|yes|Yes|YES|n|N|no|No|NO|on|On|ON|off|Off|OFF)$/;
var otherType = /^(true|True|TRUE|false|False|FALSE|null|Null|NULL|0|[1-9]\d{0,14})$/;
function scalar(name, value) {
  if (value === "") return '""';
  if (oldBoolean.test(value)) throw new NeedsFactory(`${name} has the value ${value}`);
  if (otherType.test(value)) return `"${value}"`;
  if ((plain.test(value) || plainWithSign.test(value)) && !value.endsWith(":")) return value;
  throw new NeedsFactory(`${name} has a value with uncommon characters`);
}
function mapLines(map, indent) {
  return [...map].flatMap(([key, value]) => {
    if (typeof value === "string") return [`${indent}${key}: ${value.replaceAll("\n", `
${indent}    `)}`];
    const lines = nestedLines(value, `${indent}    `);
    return lines.length === 0 ? [`${indent}${key}: {}`] : [`${indent}${key}:`, ...lines];
  });
}
function nestedLines(value, indent) {
  return value instanceof Map ? mapLines(value, indent) : listLines(value, indent);
}
function listLines(items, indent) {
  return items.flatMap((item) => {
    if (typeof item === "string") return [`${indent}- ${item}`];
    const [first = "", ...others] = nestedLines(item, `${indent}  `);
    return [`${indent}- ${first.trimStart()}`, ...others];
  });
}
async function resolveSchematicId(text2, options) {
  const { file, factory, signal } = options;
  const computed = schematicId(text2, options);
  if (computed.kind === "computed") return computed.id;
  if (factory === void 0) {
    throw new UserError(`Cannot compute the id of the schematic ${file}: ${computed.reason}`, {
      code: "schematic_invalid",
      hint: "Write the value in a simpler form. The Image Factory can't be contacted here.",
      location: { file }
    });
  }
  const id = await factory.submit(text2, { signal });
  if (isSchematicId(id)) return id;
  throw new UserError(`Cannot use the image factory's answer for ${file}: it isn't a schematic id`, {
    code: "factory_failed",
    hint: "Check that the factory setting is the address of an image factory."
  });
}

// src/config/secrets/check-references.ts
function checkReferences(config, schemes) {
  const notes = /* @__PURE__ */ new Map();
  for (const document of config.documents) {
    const report = (problem, path, { origin }) => {
      if (problem === void 0 || notes.has(problem.subject)) return;
      notes.set(problem.subject, {
        code: "secret_unresolvable",
        severity: "error",
        message: `Cannot resolve ${problem.subject} in ${formatField(document, path)}`,
        hint: problem.hint,
        location: origin
      });
    };
    const visit = (node, path, field, inherited) => {
      const shown = field?.shown ?? inherited;
      if (node.kind === "scalar") report(checkValue(node, shown, schemes), path, node);
      for (const [step, child] of childrenOf(node)) {
        const problem = checkKey(String(step), schemes);
        if (problem) report(problem, path, child);
        else visit(child, [...path, step], childField(field, step), shown);
      }
    };
    visit(document.root, [], findField(document.id.kind));
  }
  return [...notes.values()];
}
function formatField({ id }, path) {
  return id.kind === void 0 && path.length > 0 ? formatPath(path) : `${formatDocumentId(id)} ${formatPath(path)}`.trimEnd();
}
var sopsValue = "ENC[AES256_GCM,";
var variable = /\$\{[A-Z_][A-Z0-9_]*[}:-]/;
var knownScheme = new RegExp(`(ref\\+[a-z0-9]{1,30}|(?<![A-Za-z0-9])(?:${knownSchemes.join("|")}))://`);
function checkKey(text2, schemes) {
  const isPlaceholder = variable.test(text2) || knownScheme.test(text2);
  if (!isPlaceholder && findReferences({ text: text2, quoted: false }, schemes).length === 0) return void 0;
  return { subject: "a reference in a key", hint: "Write the key as plain text. Only values can be secrets." };
}
function checkValue(node, shown, schemes) {
  const { value: text2, quoted, replacedUrl } = node;
  if (typeof text2 !== "string") return void 0;
  let rest = "";
  let end = 0;
  for (const reference of findReferences({ text: text2, quoted }, schemes)) {
    const problem = checkReference(reference, text2, schemes);
    if (problem) return problem;
    rest += `${text2.slice(end, reference.index)} `;
    end = reference.end;
  }
  return checkPlainText(rest + text2.slice(end), shown, schemes) ?? (replacedUrl && checkValue(replacedUrl, shown, schemes));
}
function checkReference(reference, text2, schemes) {
  const { scheme, path, index, end } = reference;
  if (!schemes.includes(scheme)) return noStore(scheme);
  const isWrapped = /(?:\{\{|\$[{(]) *["']?$/.test(text2.slice(Math.max(0, index - 8), index));
  const isCutShort = !reference.filter && !"+}".includes(text2.charAt(end - 1)) && /[$*[{\p{L}]/u.test(text2.charAt(end));
  const isNested = text2.endsWith("ref+", end) && /^\w+:\/\//.test(text2.slice(end, end + 30));
  const lacksNames = scheme === "op" && !/^[^/]+(?:\/[^/]+){2,3}$/.test(path);
  if (isWrapped || isCutShort || isNested || lacksNames) return malformed(scheme);
  return scheme.startsWith("ref+") ? checkValsParameters(reference) : void 0;
}
function checkValsParameters({ scheme, path }) {
  if (/^[^?]*(?:\?(?:(?:format|region|version)=[\w-]+(?:&|(?=#|$)))+(?:#[^?]*)?)?$/.test(path)) return void 0;
  return {
    subject: `the parameters of a ${scheme}:// reference`,
    hint: "Configure vals with environment variables. A reference may only set format, region and version."
  };
}
function checkPlainText(text2, shown, schemes) {
  if (text2.includes(sopsValue)) {
    return {
      subject: "a SOPS-encrypted value",
      hint: "Keep it in a SOPS file of its own, and refer to it as ref+sops://FILE#/path/of/key."
    };
  }
  const isCredential = shown === "secret" || shown === "certificate";
  const scheme = (knownScheme.exec(text2) ?? (isCredential ? /^([a-z][a-z0-9+-]{0,20}):\/\//i.exec(text2) : null))?.[1];
  if (scheme !== void 0) {
    const hasStore = schemes.includes(scheme) || scheme === "ref+op";
    return hasStore ? malformed(scheme) : noStore(scheme);
  }
  if (!hasVariable(text2, shown) && !(isCredential && credentialPlaceholder.test(text2))) return void 0;
  return {
    subject: "a placeholder for envsubst or a similar tool",
    hint: "Use a reference such as env://NAME for a secret, or {{ ENV.NAME }} for any other value."
  };
}
var credentialPlaceholder = /^(?:\$[A-Z_][A-Z0-9_]*|\$\{.*\}|\$\(.*\)|\{\{.*\}\}|<[\w:/#. -]+>)\n?$/;
function hasVariable(text2, shown) {
  if (!variable.test(text2) || shown === "opaque" || text2.startsWith("talos.config=")) return false;
  const isFreeText = shown === "hidden" || shown === "file" || shown === "public";
  return !isFreeText || /^(?:\w+=)?\$\{[^}]*\}$/.test(text2);
}
function noStore(scheme) {
  const program = scheme.startsWith("ref+") ? '[vals, eval, -f, "-"]' : "a program that reads such references";
  const setting = scheme === "file" ? "secrets.file" : `secrets.commands.${scheme} to ${program}`;
  const isUnsafe = /^ref\+(?:exec|file|envsubst|http)/.test(scheme);
  return {
    subject: `the ${scheme}:// reference`,
    hint: isUnsafe ? "Use env:// or file:// instead. This backend would give pull requests access to the runner." : `Set ${setting} in the settings.`
  };
}
function malformed(scheme) {
  const path = /^(?:ref\+)?op$/.test(scheme) ? "vault/item/field" : "path";
  return {
    subject: `a malformed ${scheme}:// reference`,
    hint: `Write it as ${scheme}://${path}. For a variable part, use {{ ENV.NAME }}.`
  };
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
  MergePlace,
  patchError,
  readPatchDocument,
  isEmptyRoot,
  schematicId,
  resolveSchematicId,
  checkReferences,
  formatField,
  sopsValue
};
