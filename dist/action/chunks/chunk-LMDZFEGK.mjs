import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  findReferences,
  knownSchemes
} from "./chunk-GNHVIQSY.mjs";
import {
  rootDocument
} from "./chunk-FU67CD5M.mjs";
import {
  require_node_querystring
} from "./chunk-JV3HATGO.mjs";
import {
  parseYaml
} from "./chunk-WZLZ75XA.mjs";
import {
  isNull,
  nodeAt,
  scalarAt
} from "./chunk-GXZPFVKY.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  parseBoolean,
  parseByteSize,
  parseDuration,
  parseNumber
} from "./chunk-I7QBXICL.mjs";
import {
  atLeast
} from "./chunk-EDCMZW7G.mjs";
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
function parseSchematic(text, options) {
  const reader = new Reader(options);
  const schematic = readSchematic(reader, readRoot(text, options));
  const doubt = reader.doubt ?? (/(^|[\s[{,])![!<]|^%TAG/m.test(text) ? "it has YAML tags" : void 0);
  return { schematic, ...doubt !== void 0 && { doubt } };
}
function readRoot(text, { file }) {
  const [root, ...more] = parseDocuments(text, file);
  if (root?.kind === "map" && more.length === 0) return root;
  const reason = root === void 0 ? "it is empty" : more.length > 0 ? "it has several documents" : "it isn't a map";
  throw new UserError(`Cannot use the schematic ${file}: ${reason}`, {
    code: "schematic_invalid",
    hint: "For an empty schematic, write customization: {}",
    location: { file }
  });
}
function parseDocuments(text, file) {
  try {
    return parseYaml(text, { file });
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

export {
  parseImageReference,
  isSchematicId,
  readInstallImage,
  installerImage,
  canonicalSpelling,
  zeroSpelling,
  parseSchematic
};
