import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isSchematicId
} from "./chunk-47DJ4YZ4.mjs";
import {
  findReferences,
  formatDocumentId,
  knownSchemes
} from "./chunk-B3676QJQ.mjs";
import {
  childrenOf,
  formatPath,
  isNull,
  nodeAt,
  parseYaml
} from "./chunk-MIKBBPY2.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  childField,
  findField
} from "./chunk-JGTHMLV6.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/config/schematic/schematic-id.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/config/schematic/parse-schematic.ts
var bootloaders = ["none", "dual-boot", "sd-boot", "grub"];
var keys = {
  root: ["owner", "overlay", "customization"],
  overlay: ["image", "name", "options"],
  customization: [
    "embeddedMachineConfiguration",
    "extraKernelArgs",
    "meta",
    "systemExtensions",
    "bootloader",
    "secureboot",
    "diskImage"
  ],
  meta: ["key", "value"],
  systemExtensions: ["officialExtensions"],
  secureboot: ["enrollKeys", "includeWellKnownCertificates"],
  diskImage: ["sectorSize"]
};
function parseSchematic(text2, options) {
  const reader = new Reader(options);
  const schematic = readSchematic(reader, readRoot(text2, options));
  const doubt = reader.doubt ?? (/(^|[\s[{,])![!<]|^%TAG/m.test(text2) ? "it has YAML tags" : void 0);
  return { schematic, ...doubt !== void 0 && { doubt } };
}
function readRoot(text2, { file }) {
  const [root, ...more] = parseDocuments(text2, file);
  if (root?.kind === "map" && more.length === 0) return root;
  const reason = root === void 0 ? "it is empty" : more.length > 0 ? "it has several documents" : "it isn't a map";
  throw new UserError(`Cannot use the schematic ${file}: ${reason}`, {
    code: "schematic_invalid",
    hint: "For an empty schematic, write customization: {}",
    location: { file }
  });
}
function parseDocuments(text2, file) {
  try {
    return parseYaml(text2, { file });
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, hint, location } = error;
    throw new UserError(message, { code: "schematic_invalid", hint, location, cause: error });
  }
}
function readSchematic(reader, root) {
  reader.allow(root, "", keys.root);
  refuseReferences(reader, root);
  const customization = reader.map(root, "customization", keys.customization);
  const extensions = reader.map(customization, "systemExtensions", keys.systemExtensions);
  const secureboot = reader.map(customization, "secureboot", keys.secureboot);
  const diskImage = reader.map(customization, "diskImage", keys.diskImage);
  return {
    owner: reader.text(root, "owner"),
    overlay: readOverlay(reader, reader.map(root, "overlay", keys.overlay)),
    embeddedMachineConfiguration: reader.text(customization, "embeddedMachineConfiguration"),
    extraKernelArgs: readKernelArguments(reader, customization),
    meta: readMeta(reader, customization),
    officialExtensions: reader.texts(extensions, "officialExtensions"),
    bootloader: readBootloader(reader, customization),
    enrollKeys: reader.text(secureboot, "enrollKeys"),
    includeWellKnownCertificates: reader.flag(secureboot, "includeWellKnownCertificates"),
    sectorSize: reader.integer(diskImage, "sectorSize", 2 ** 32 - 1)
  };
}
function refuseReferences(reader, node) {
  if (node.kind !== "scalar") {
    for (const child of node.kind === "map" ? node.entries.values() : node.items) refuseReferences(reader, child);
    return;
  }
  const [reference] = findReferences(node, knownSchemes);
  if (reference === void 0) return;
  const hint = "Move the secret to the machine config. Anyone who knows a schematic's id can download its image.";
  throw reader.invalid(`${reference.scheme}:// references aren't resolved in schematics`, node, hint);
}
function readOverlay(reader, overlay) {
  const options = reader.map(overlay, "options");
  return {
    image: reader.text(overlay, "image"),
    name: reader.text(overlay, "name"),
    ...options.entries.size > 0 && { options }
  };
}
function readKernelArguments(reader, customization) {
  const early = reader.list(customization, "extraKernelArgs").find(
    (item) => item.kind === "scalar" && /^talos\.config\.(early|inline)=(?![A-Za-z0-9+/]{12,}=*$)/.test(item.text)
  );
  if (early?.kind !== "scalar") return reader.texts(customization, "extraKernelArgs");
  throw reader.invalid(
    `${early.text.split("=")[0]} doesn't hold a compressed config, and talos-chatops can't build one from a file`,
    early,
    "Pipe the file through zstd and base64 as your recipe does. Put the output into the schematic or its variable."
  );
}
function readMeta(reader, customization) {
  return reader.list(customization, "meta").map((item) => {
    if (item.kind !== "map") throw reader.invalid("an entry of meta must be a map with key and value", item);
    reader.allow(item, "meta", keys.meta);
    return { key: reader.integer(item, "key", 255), value: reader.text(item, "value") };
  });
}
function readBootloader(reader, customization) {
  const written = reader.optionalText(customization, "bootloader")?.toLowerCase() ?? "none";
  const known = bootloaders.find((name) => name === written);
  if (known !== void 0) return known;
  throw reader.invalid(`bootloader must be one of ${bootloaders.join(", ")}`, customization.entries.get("bootloader"));
}
var Reader = class {
  doubt;
  options;
  constructor(options) {
    this.options = options;
  }
  allow(map, place, known) {
    for (const [key, value] of map.entries) {
      if (known.includes(key)) continue;
      const nearest = nearestName(key, known);
      const path = place === "" ? JSON.stringify(key) : `${JSON.stringify(key)} in ${place}`;
      throw new UserError(`Cannot use the schematic ${this.options.file}: ${path} is an unknown field`, {
        code: "schematic_invalid",
        hint: nearest === void 0 ? `Use one of: ${known.join(", ")}.` : `Did you mean ${nearest}?`,
        location: this.locate(("keyOrigin" in value && value.keyOrigin || value.origin)?.line)
      });
    }
  }
  map(parent, key, known) {
    const node = nodeAt(parent, key);
    if (node === void 0) return { kind: "map", entries: /* @__PURE__ */ new Map() };
    if (node.kind !== "map") throw this.invalid(`${key} must be a map`, node);
    if (known !== void 0) this.allow(node, key, known);
    return node;
  }
  list(parent, key) {
    const node = nodeAt(parent, key);
    if (node === void 0) return [];
    if (node.kind !== "list") throw this.invalid(`${key} must be a list`, node);
    if (node.items.some(isNull)) this.doubt ??= `${key} has an empty entry`;
    return node.items.filter((item) => !isNull(item));
  }
  texts(parent, key) {
    return this.list(parent, key).map((item) => {
      if (item.kind === "scalar") return item.text;
      throw this.invalid(`an entry of ${key} must be text`, item);
    });
  }
  text(parent, key) {
    return this.optionalText(parent, key) ?? "";
  }
  optionalText(parent, key) {
    return this.scalar(parent, key, "text")?.text;
  }
  flag(parent, key) {
    const node = this.scalar(parent, key, "true or false");
    if (node === void 0 || typeof node.value === "boolean") return node?.value === true;
    if (node.quoted || !/^(y|n|yes|no|on|off)$/i.test(node.text)) {
      throw this.invalid(`${key} must be true or false`, node);
    }
    this.doubt ??= `${key} is written as ${node.text}`;
    return /^(y|yes|on)$/i.test(node.text);
  }
  integer(parent, key, max) {
    const node = this.scalar(parent, key, "a number");
    if (node === void 0) return 0;
    const { value } = node;
    if (typeof value !== "number" || !Number.isInteger(value) || value < 0 || value > max) {
      throw this.invalid(`${key} must be a whole number from 0 to ${max}`, node);
    }
    if (!/^(0|[1-9]\d*|0x[0-9a-f]+)$/i.test(node.text)) this.doubt ??= `${key} is written as ${node.text}`;
    return value;
  }
  invalid(reason, node, hint) {
    return new UserError(`Cannot use the schematic ${this.options.file}: ${reason}`, {
      code: "schematic_invalid",
      hint,
      location: this.locate(node?.origin?.line)
    });
  }
  scalar(parent, key, kind) {
    const node = nodeAt(parent, key);
    if (node === void 0 || node.kind === "scalar") return node;
    throw this.invalid(`${key} must be ${kind}`, node);
  }
  locate(line) {
    const { file, origins } = this.options;
    if (line === void 0) return { file };
    return origins === void 0 ? { file, line } : origins[line - 1] ?? { file };
  }
};

// src/config/schematic/schematic-id.ts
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
  const keys2 = [...options.entries.keys()];
  if (!keys2.every((key) => /^[A-Za-z]+$/.test(key)))
    throw new NeedsFactory("overlay.options has keys that are not letters only");
  const entries = keys2.sort().map((key) => [scalar("overlay.options", key), option(options.entries.get(key))]);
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

export {
  parseSchematic,
  schematicId,
  resolveSchematicId,
  checkReferences,
  formatField,
  sopsValue
};
