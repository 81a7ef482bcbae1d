import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  diffArrays
} from "./chunk-Z2NULEUA.mjs";
import {
  compareKubernetes,
  describeKubernetesChanges
} from "./chunk-QFKU2AF2.mjs";
import {
  canonicalSpelling,
  parseSchematic,
  readInstallImage,
  zeroSpelling
} from "./chunk-LMDZFEGK.mjs";
import {
  documentKey,
  parseMachineConfig,
  resolvedKey,
  rootDocument
} from "./chunk-FU67CD5M.mjs";
import {
  isPlainSecret
} from "./chunk-DZNSPNPI.mjs";
import {
  equalNodes,
  formatPath,
  isEmpty,
  isNull,
  mapChildren,
  nodeAt
} from "./chunk-GXZPFVKY.mjs";
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  parseNumber
} from "./chunk-I7QBXICL.mjs";
import {
  atLeast,
  checkVersionPath,
  childField,
  findField
} from "./chunk-EDCMZW7G.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/diff/digest-plan.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// src/diff/compare-trees.ts
function compareTrees(desired, live, path = []) {
  if (desired.kind === "map" && live.kind === "map") return compareMaps(desired, live, path);
  if (desired.kind === "list" && live.kind === "list") return compareLists(desired, live, path);
  return canonicalText(desired) === canonicalText(live) ? [] : [{ ...added(desired, path), kind: "changed", live }];
}
function canonicalText(node, secrets = "values") {
  if (node.kind === "scalar") return JSON.stringify(secrets === "names" ? withoutSecret(node) : plainValue(node));
  if (node.kind === "list") return `[${node.items.map((item) => canonicalText(item, secrets))}]`;
  const entries = [...node.entries].sort(([a], [b]) => a < b ? -1 : 1);
  return `{${entries.map(([key, value]) => `${JSON.stringify(key)}:${canonicalText(value, secrets)}`)}}`;
}
function plainValue({ value, text: written, quoted }) {
  if (value === null) return null;
  const text = typeof value === "object" ? value.reveal() : typeof value === "number" ? written : String(value);
  return quoted && needsQuotes(text) ? { quoted: text } : text;
}
function needsQuotes(text) {
  return text === "true" || text === "false" || parseNumber(text) !== void 0;
}
function withoutSecret(node) {
  return typeof node.value === "object" && node.value !== null ? [node.value.references] : plainValue(node);
}
function compareMaps(desired, live, path) {
  const changes = [];
  for (const [key, value] of desired.entries) {
    const other = live.entries.get(key);
    const below = [...path, key];
    if (other === void 0) changes.push(added(value, below));
    else changes.push(...compareTrees(value, other, below));
  }
  for (const [key, value] of live.entries) {
    if (!desired.entries.has(key)) changes.push({ kind: "removed", path: [...path, key], live: value });
  }
  return changes;
}
function compareLists(desired, live, path) {
  return differingRanges(desired, live).flatMap(({ desiredStart, liveStart, inserted, deleted }) => [
    ...inserted.flatMap((item, offset) => {
      const [old, below] = [deleted[offset], [...path, desiredStart + offset]];
      return old === void 0 ? [added(item, below)] : compareTrees(item, old, below);
    }),
    ...deleted.map((item, offset) => ({ kind: "removed", path: [...path, liveStart + offset], live: item })).slice(inserted.length)
  ]);
}
var maxEditLength = 1e3;
function differingRanges(desired, live) {
  const texts = ({ items }) => items.map((item) => canonicalText(item));
  let [desiredStart, liveStart, desiredEnd, liveEnd] = [0, 0, 0, 0];
  const rangeUpTo = (desiredStop, liveStop) => ({
    desiredStart,
    liveStart,
    inserted: desired.items.slice(desiredStart, desiredStop),
    deleted: live.items.slice(liveStart, liveStop)
  });
  const ranges = [];
  for (const part of diffArrays(texts(desired), texts(live), { maxEditLength }) ?? []) {
    if (!part.added) desiredEnd += part.count;
    if (!part.removed) liveEnd += part.count;
    if (part.added || part.removed) continue;
    ranges.push(rangeUpTo(desiredEnd - part.count, liveEnd - part.count));
    [desiredStart, liveStart] = [desiredEnd, liveEnd];
  }
  return [...ranges, rangeUpTo()];
}
function added(desired, path) {
  return { kind: "added", path, desired, origin: desired.origin };
}

// src/diff/digest-plan.ts
function digestPlan({ revision, command, nodes, more = {} }) {
  const parts = Object.fromEntries([
    ["revision", sha256(revision)],
    ["command", sha256(command)],
    ["nodes", sha256(JSON.stringify(nodes.map(({ name }) => name)))],
    ...nodes.flatMap(nodeParts)
  ]);
  return extendDigest(parts, more);
}
function extendDigest(base, more) {
  const parts = { ...base, ...Object.fromEntries(Object.entries(more).map(([name, text]) => [name, sha256(text)])) };
  return { value: sha256(JSON.stringify(parts)), parts };
}
function nodeParts({ name, desired, live }) {
  const documents = desired?.config.documents.map(({ root }) => canonicalText(root, "names")) ?? [];
  const image = [desired?.image, desired?.schematic?.id, live?.version, live?.schematicId];
  return [
    [`desired/${name}`, sha256(documents.join("\n"))],
    [`live/${name}`, sha256(live === void 0 ? "" : live.config)],
    [`secrets/${name}`, desired === void 0 || live === void 0 ? sha256("") : secretsPart(desired, live)],
    [`image/${name}`, sha256(JSON.stringify(image))]
  ];
}
function secretsPart(desired, live) {
  const key = (0, import_node_crypto.createHash)("sha256").update("talos-chatops secrets of a plan\n").update(live.config).digest();
  const secrets = desired.config.documents.map(({ id, root }) => [documentKey(id), ...secretValues(root)]);
  return (0, import_node_crypto.createHmac)("sha256", key).update(JSON.stringify(secrets)).digest("hex");
}
function secretValues(node) {
  if (node.kind === "list") return node.items.flatMap(secretValues);
  if (node.kind === "map") {
    const entries = [...node.entries].sort(([a], [b]) => a < b ? -1 : 1);
    return entries.flatMap(([, value]) => secretValues(value));
  }
  return typeof node.value === "object" && node.value !== null ? [node.value.reveal()] : [];
}
function sha256(data) {
  return (0, import_node_crypto.createHash)("sha256").update(data).digest("hex");
}

// src/diff/compare-configs.ts
function compareConfigs(desired, live) {
  const liveByKey = new Map(live.documents.map((document) => [resolvedKey(document), document]));
  const desiredKeys = new Set(desired.documents.map((document) => resolvedKey(document)));
  const kept = desired.documents.flatMap((document) => compareDocument(document, liveByKey.get(resolvedKey(document))));
  const removed = live.documents.filter((document) => !desiredKeys.has(resolvedKey(document)));
  return [...kept, ...removed.map(removedDocument)];
}
function compareDocument(desired, live) {
  const tree = normaliseDocument(desired);
  if (live === void 0) {
    const change = { kind: "added", path: [], desired: tree, origin: tree.origin };
    return [{ id: desired.id, kind: "added", desired: tree, changes: [change] }];
  }
  const liveTree = normaliseDocument(live);
  const changes = compareTrees(tree, liveTree);
  if (changes.length === 0) return [];
  return [{ id: desired.id, kind: "changed", desired: tree, live: orderLike(liveTree, tree), changes }];
}
function removedDocument(document) {
  const live = normaliseDocument(document);
  return { id: document.id, kind: "removed", live, changes: [{ kind: "removed", path: [], live }] };
}
function orderLike(map, model) {
  const entries = /* @__PURE__ */ new Map();
  for (const key of /* @__PURE__ */ new Set([...model.entries.keys(), ...map.entries.keys()])) {
    const value = map.entries.get(key);
    if (value !== void 0) entries.set(key, orderNode(value, model.entries.get(key)));
  }
  return { ...map, entries };
}
function orderNode(node, model) {
  if (node.kind === "map" && model?.kind === "map") return orderLike(node, model);
  if (node.kind !== "list" || model?.kind !== "list") return node;
  return { ...node, items: node.items.map((item, index) => orderNode(item, model.items[index])) };
}
function forecastReboot(documents, talosVersion) {
  const kind = atLeast(talosVersion, "1.14") ? "manual" : "automatic";
  const needsReboot = kind === "manual" ? waitsForBoot : forcesReboot;
  const paths = documents.flatMap(
    ({ id, changes }) => changes.filter(({ path }) => needsReboot(id.kind, path)).map(({ path }) => formatPath(id.kind === void 0 ? path : [id.kind, ...path]))
  );
  return paths.length === 0 ? { kind: "none" } : { kind, paths: [...new Set(paths)] };
}
function waitsForBoot(kind, path) {
  return fieldsAlong(kind, path).some((field) => field?.readAtBoot);
}
function forcesReboot(kind, path) {
  return kind === void 0 && !fieldsAlong(kind, path).some((field) => field?.immediate);
}
function fieldsAlong(kind, path) {
  return Array.from({ length: path.length + 1 }, (_, depth) => findField(kind, path.slice(0, depth)));
}
function normaliseDocument({ id, root }) {
  return normaliseMap(root, findField(id.kind) ?? freeYaml);
}
var freeYaml = { kind: "any" };
function normaliseMap(map, field) {
  return mapChildren(map, (value, key) => {
    const child = childField(field, key) ?? freeYaml;
    const normal = normalise(value, child);
    const isUnset = field.kind === "object" && (isNull(value) || equalsAbsent(normal, child));
    return isUnset ? void 0 : normal;
  });
}
function normalise(node, field) {
  if (node.kind === "map") return normaliseMap(node, field);
  if (node.kind === "scalar") return field.kind === "any" ? normaliseFree(node) : normaliseTyped(node, field);
  return mapChildren(
    node,
    (item) => field.kind === "list" && isNull(item) ? void 0 : normalise(item, childField(field, 0) ?? freeYaml)
  );
}
function normaliseFree(node) {
  if (node.value instanceof Secret) return { ...node, quoted: !isPlainSecret(node.value.reveal(), node) };
  if (node.quoted) return { ...node, quoted: needsQuotes(node.text) };
  if (typeof node.value === "bigint") return node;
  const number = parseNumber(node.text);
  if (number !== void 0) return { ...node, value: number, text: String(number) };
  const timestamp = `${node.text}T00:00:00Z`;
  return /^\d{4}-\d\d-\d\d$/.test(node.text) ? { ...node, value: timestamp, text: timestamp } : node;
}
function normaliseTyped(node, field) {
  const { value } = node;
  const text = value === null ? zeroSpelling(field) : canonicalSpelling(textOf(node), field);
  if (text === node.text && !node.quoted && value === typedValue(text, field)) return node;
  if (!(value instanceof Secret)) return { ...node, value: typedValue(text, field), text, quoted: false };
  return { ...node, value: new Secret(text, value.references, value.revealPieces()), quoted: false };
}
function typedValue(text, { kind }) {
  if (kind === "bool" && /^(true|false)$/.test(text)) return text === "true";
  const isNumeric = ["int", "file-mode", "port-range", "routing-table"].includes(kind);
  return isNumeric && text !== "" && Number.isSafeInteger(Number(text)) ? Number(text) : text;
}
function equalsAbsent(node, field) {
  if (field.kind === "any" || field.pointer && !field.offByDefault) return false;
  if (node.kind === "scalar") return textOf(node) === zeroSpelling(field) || textOf(node) === "";
  return isEmpty(node);
}
function textOf({ value, text }) {
  return value instanceof Secret ? value.reveal() : text;
}

// src/config/schematic/compare-schematics.ts
function compareSchematics(live, desired) {
  if (live === void 0) return ["the content of the booted schematic is unknown"];
  const from = read(live);
  const to = read(desired);
  if (from === void 0) return ["the booted schematic has unknown fields"];
  if (to === void 0) return ["the desired schematic cannot be read"];
  return explain(from, to);
}
function read(text) {
  try {
    return parseSchematic(text, { file: "schematic" }).schematic;
  } catch (error) {
    if (error instanceof UserError) return void 0;
    throw error;
  }
}
function explain(from, to) {
  const extensions = compareExtensions(from.officialExtensions, to.officialExtensions);
  const kernelArguments = compareLists2(from.extraKernelArgs, to.extraKernelArgs, describeArgument);
  const hiddenChange = (name, key) => from[key] === to[key] ? [] : [`${name} ${from[key] ? to[key] ? "changed" : "removed" : "added"}`];
  const others = [
    ...changeOf("owner", from.owner, to.owner),
    ...compareOverlays(from.overlay, to.overlay),
    ...changeOf("bootloader", from.bootloader, to.bootloader, "none"),
    ...changeOf("secure boot key enrollment", from.enrollKeys, to.enrollKeys),
    ...hiddenChange("well-known secure boot certificates", "includeWellKnownCertificates"),
    ...changeOf("sector size", String(from.sectorSize), String(to.sectorSize), "0"),
    ...compareMeta(from, to),
    ...hiddenChange("embedded machine configuration", "embeddedMachineConfiguration")
  ];
  const sentences = [...extensions.sentences, ...kernelArguments.sentences, ...others];
  const moved = [...extensions.moved ? ["extensions"] : [], ...kernelArguments.moved ? ["kernel arguments"] : []];
  if (moved.length === 0) return sentences;
  if (sentences.length === 0) return [`same content in another order (${moved.join(" and ")})`];
  return [...sentences, `${moved.join(" and ")} in another order`];
}
function compareExtensions(from, to) {
  const [before, after] = [new Set(from), new Set(to)];
  const isRenamed = (name) => {
    const current = extensionName(name);
    return current !== name && !after.has(name) && after.has(current) && !before.has(current);
  };
  const updated = from.map((name) => isRenamed(name) ? extensionName(name) : name);
  const { sentences, moved } = compareLists2(updated, to, (name) => name);
  return {
    sentences: [...from.filter(isRenamed).map((name) => `${name} is now called ${extensionName(name)}`), ...sentences],
    moved
  };
}
function compareLists2(from, to, describe) {
  const added2 = without(to, from);
  const removed = without(from, to);
  const kept = without(from, removed);
  const moved = without(to, added2).some((item, index) => item !== kept[index]);
  const [before, after] = [new Set(from), new Set(to)];
  return {
    sentences: [
      ...added2.map((item) => `${describe(item)} added${before.has(item) ? " once more" : ""}`),
      ...removed.map((item) => `${describe(item)} removed${after.has(item) ? " once" : ""}`)
    ],
    moved
  };
}
function without(list, other) {
  const left = /* @__PURE__ */ new Map();
  for (const item of other) left.set(item, (left.get(item) ?? 0) + 1);
  return list.filter((item) => {
    const count = left.get(item) ?? 0;
    left.set(item, count - 1);
    return count <= 0;
  });
}
function describeArgument(argument) {
  const [name = argument] = argument.split("=", 1);
  const value = argument.slice(name.length + 1);
  const isHarmless = value.length <= 32 && !value.includes("://") && !name.startsWith("talos.config");
  return `kernel argument ${isHarmless ? argument : `${name}=\u2026`}`;
}
function compareOverlays(from, to) {
  const describe = (overlay) => [overlay.name, overlay.image].filter((part) => part !== "").join(" of ");
  const options = new Set([from, to].flatMap((overlay) => [...overlay.options?.entries.keys() ?? []]));
  const changed = [...options].filter((key) => {
    const [before, after] = [from, to].map((overlay) => overlay.options?.entries.get(key));
    return !before || !after || !equalNodes(before, after);
  });
  return [
    ...changeOf("overlay", describe(from), describe(to)),
    ...changed.map((key) => `overlay option ${key} changed`)
  ];
}
function compareMeta(from, to) {
  const meta = (schematic) => schematic.meta.map(({ key, value }) => `${key}=${value}`);
  const { sentences, moved } = compareLists2(meta(from), meta(to), (item) => `meta value ${item.split("=", 1)[0]}`);
  return [...sentences, ...moved ? ["meta values in another order"] : []];
}
function changeOf(name, from, to, none = "") {
  if (from === to) return [];
  if (from === none) return [`${name} ${to} added`];
  return to === none ? [`${name} ${from} removed`] : [`${name} changed from ${from} to ${to}`];
}
var renamed = /* @__PURE__ */ new Map([
  ["siderolabs/amdgpu-firmware", "siderolabs/amdgpu"],
  ["siderolabs/gasket", "siderolabs/gasket-driver"],
  ["siderolabs/i915-ucode", "siderolabs/i915"],
  ["siderolabs/nonfree-kmod-nvidia", "siderolabs/nonfree-kmod-nvidia-lts"],
  ["siderolabs/nvidia-container-toolkit", "siderolabs/nvidia-container-toolkit-lts"],
  ["siderolabs/nvidia-fabricmanager", "siderolabs/nvidia-fabric-manager-lts"],
  ["siderolabs/nvidia-open-gpu-kernel-modules", "siderolabs/nvidia-open-gpu-kernel-modules-lts"],
  ["siderolabs/talos-vmtoolsd", "siderolabs/vmtoolsd-guest-agent"],
  ["siderolabs/usb-modem", "siderolabs/usb-modem-drivers"],
  ["siderolabs/v4l-uvc", "siderolabs/v4l-uvc-drivers"],
  ["siderolabs/xe-guest-utilities", "siderolabs/xen-guest-agent"]
]);
function extensionName(name) {
  return renamed.get(name) ?? name;
}

// src/diff/compare-images.ts
function compareImages(desired, live) {
  const image = readInstallImage(desired.config);
  const desiredVersion = image?.tag;
  const desiredSchematic = image?.schematic ?? desired.schematic?.id;
  const version = desiredVersion !== void 0 && desiredVersion !== live.version;
  const schematic = desiredSchematic !== void 0 && desiredSchematic !== live.schematicId;
  return {
    liveVersion: live.version,
    ...desiredVersion !== void 0 && { desiredVersion },
    ...live.schematicId !== void 0 && { liveSchematic: live.schematicId },
    ...desiredSchematic !== void 0 && { desiredSchematic },
    ...image !== void 0 && { desiredImage: image.reference },
    upgrade: version ? schematic ? "version-and-schematic" : "version" : schematic ? "schematic" : "none",
    reasons: schematic ? explainSchematics(desired, desiredSchematic, live) : []
  };
}
function explainSchematics(desired, desiredId, live) {
  if (live.schematicId === void 0) return ["the booted image isn't from an Image Factory"];
  if (desired.schematic?.id !== desiredId) return [];
  return compareSchematics(live.schematic, desired.schematic.text);
}
function checkImageChange({ node, config }, current) {
  const image = readInstallImage(config);
  const notes = [];
  if (current.secureBoot && image !== void 0 && !image.reference.includes("-secureboot")) {
    notes.push({
      code: "secureboot_installer_lost",
      severity: "error",
      message: `${node.name} booted with secure boot, but its install image is not a secure-boot installer`,
      hint: "Use the installer whose name ends in -secureboot."
    });
  }
  if (image?.tag !== void 0) notes.push(...checkVersionPath(current.version, image.tag));
  return notes;
}

// src/diff/compare-node.ts
function compareNode(desired, live, liveConfig) {
  const documents = compareConfigs(desired.config, liveConfig.config);
  const kubernetes = compareKubernetes(desired, liveConfig.config);
  const versionNotes = describeKubernetesChanges(kubernetes.filter((change) => change.live !== void 0));
  const common = {
    node: desired.node,
    image: compareImages(desired, live),
    notes: [
      ...desired.notes,
      ...checkIdentity(desired, live),
      ...checkImageChange(desired, live),
      ...versionNotes,
      ...stagedNote(desired, liveConfig)
    ]
  };
  if (documents.length === 0) return { kind: "unchanged", ...common };
  return { kind: "changed", documents, kubernetes, reboot: forecastReboot(documents, live.version), ...common };
}
function stagedNote({ node }, { config, persistent }) {
  if (persistent === void 0 || compareConfigs(persistent, config).length === 0) return [];
  return [
    {
      code: "config_staged",
      severity: "warning",
      message: `${node.name} has a config on disk that differs from the active one (staged, or an unconfirmed try)`,
      hint: "It becomes active at the next boot. The diff compares with the active config."
    }
  ];
}
function parseLiveConfig(node, live) {
  const parse = (bytes, which) => parseMachineConfig(new TextDecoder().decode(bytes), { file: `${which} config of ${node.name}` });
  const config = parse(live.config, "active");
  return live.persistentConfig === void 0 ? { config } : { config, persistent: parse(live.persistentConfig, "persistent") };
}
function checkIdentity({ node, config }, live) {
  const hostname = desiredHostname(config);
  if (hostname === void 0 || live.hostname === "" || firstLabel(hostname) === firstLabel(live.hostname)) return [];
  return [
    {
      code: "hostname_differs",
      severity: "warning",
      message: `${node.name} has the hostname ${live.hostname.slice(0, 253)}, but its config sets ${hostname}`,
      hint: "Check its address, unless you are renaming it. This may be another node."
    }
  ];
}
function desiredHostname(config) {
  const document = config.documents.find(({ id }) => id.kind === "HostnameConfig")?.root;
  const found = nodeAt(document, "hostname") ?? nodeAt(rootDocument(config)?.root, "machine.network.hostname");
  return found?.kind === "scalar" && typeof found.value === "string" && found.value !== "" ? found.value : void 0;
}
function firstLabel(hostname) {
  return (hostname.split(".")[0] ?? "").toLowerCase();
}

export {
  extensionName,
  canonicalText,
  digestPlan,
  extendDigest,
  secretValues,
  sha256,
  compareConfigs,
  forecastReboot,
  checkImageChange,
  compareNode,
  parseLiveConfig
};
