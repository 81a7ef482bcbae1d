import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  compareKubernetes,
  describeKubernetesChanges
} from "./chunk-QWOI7GJM.mjs";
import {
  compareSchematics
} from "./chunk-J4Z7CYSZ.mjs";
import {
  createRedactor
} from "./chunk-3EYLYSNH.mjs";
import {
  desireNodes,
  markReferences,
  resolveDesired
} from "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  openRenderContext,
  selectNodes,
  templateNotes
} from "./chunk-NX4RGMCM.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  canonicalSpelling,
  readInstallImage,
  zeroSpelling
} from "./chunk-47DJ4YZ4.mjs";
import {
  parseNumber
} from "./chunk-I7QBXICL.mjs";
import {
  clusterAt
} from "./chunk-M6YPHHBI.mjs";
import {
  documentKey,
  isPlainSecret,
  parseMachineConfig,
  resolvedKey,
  rootDocument
} from "./chunk-B3676QJQ.mjs";
import {
  Secret,
  formatPath,
  isEmpty,
  isNull,
  mapChildren,
  nodeAt
} from "./chunk-MIKBBPY2.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  checkVersionPath,
  childField,
  findField,
  parseTalosVersion
} from "./chunk-JGTHMLV6.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/plan/open-revision.ts
async function openRevision(cluster, files, { factory }, signal) {
  const context = await openRenderContext(files, { signal, ...factory && { factory } });
  return { cluster, context, nodes: await identifyNodes(cluster, context) };
}
async function openBase(cluster, files, ports, signal) {
  return openRevision(await clusterAt(cluster, files, { signal }), files, ports, signal);
}
function chooseNodes(revision, { cluster, selectors }, known) {
  const chosen = new Set(selectNodes(cluster.name, known, selectors).map(({ name }) => name));
  return { ...revision, nodes: revision.nodes.filter(({ name }) => chosen.has(name)) };
}
function invalid(name, error) {
  return { diff: { kind: "invalid", node: { name }, error }, evidence: { name } };
}
function concurrencyOf({ concurrency = 8 }) {
  return concurrency;
}
function desireOptions(ports, total, onFirst) {
  const onRendered = (node) => {
    onFirst?.();
    ports.onProgress?.({ step: "rendered", node, total });
  };
  return { concurrency: concurrencyOf(ports), onRendered };
}

// src/diff/digest-plan.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);

// node_modules/diff/libesm/diff/base.js
var Diff = class {
  diff(oldStr, newStr, options = {}) {
    let callback;
    if (typeof options === "function") {
      callback = options;
      options = {};
    } else if ("callback" in options) {
      callback = options.callback;
    }
    const oldString = this.castInput(oldStr, options);
    const newString = this.castInput(newStr, options);
    const oldTokens = this.removeEmpty(this.tokenize(oldString, options));
    const newTokens = this.removeEmpty(this.tokenize(newString, options));
    return this.diffWithOptionsObj(oldTokens, newTokens, options, callback);
  }
  diffWithOptionsObj(oldTokens, newTokens, options, callback) {
    var _a;
    const done = (value) => {
      value = this.postProcess(value, options);
      if (callback) {
        setTimeout(function() {
          callback(value);
        }, 0);
        return void 0;
      } else {
        return value;
      }
    };
    const newLen = newTokens.length, oldLen = oldTokens.length;
    let editLength = 1;
    let maxEditLength2 = newLen + oldLen;
    if (options.maxEditLength != null) {
      maxEditLength2 = Math.min(maxEditLength2, options.maxEditLength);
    }
    const maxExecutionTime = (_a = options.timeout) !== null && _a !== void 0 ? _a : Infinity;
    const abortAfterTimestamp = Date.now() + maxExecutionTime;
    const bestPath = [{ oldPos: -1, lastComponent: void 0 }];
    let newPos = this.extractCommon(bestPath[0], newTokens, oldTokens, 0, options);
    if (bestPath[0].oldPos + 1 >= oldLen && newPos + 1 >= newLen) {
      return done(this.buildValues(bestPath[0].lastComponent, newTokens, oldTokens));
    }
    let minDiagonalToConsider = -Infinity, maxDiagonalToConsider = Infinity;
    const execEditLength = () => {
      for (let diagonalPath = Math.max(minDiagonalToConsider, -editLength); diagonalPath <= Math.min(maxDiagonalToConsider, editLength); diagonalPath += 2) {
        let basePath;
        const removePath = bestPath[diagonalPath - 1], addPath = bestPath[diagonalPath + 1];
        if (removePath) {
          bestPath[diagonalPath - 1] = void 0;
        }
        let canAdd = false;
        if (addPath) {
          const addPathNewPos = addPath.oldPos - diagonalPath;
          canAdd = addPath && 0 <= addPathNewPos && addPathNewPos < newLen;
        }
        const canRemove = removePath && removePath.oldPos + 1 < oldLen;
        if (!canAdd && !canRemove) {
          bestPath[diagonalPath] = void 0;
          continue;
        }
        if (!canRemove || canAdd && removePath.oldPos < addPath.oldPos) {
          basePath = this.addToPath(addPath, true, false, 0, options);
        } else {
          basePath = this.addToPath(removePath, false, true, 1, options);
        }
        newPos = this.extractCommon(basePath, newTokens, oldTokens, diagonalPath, options);
        if (basePath.oldPos + 1 >= oldLen && newPos + 1 >= newLen) {
          return done(this.buildValues(basePath.lastComponent, newTokens, oldTokens)) || true;
        } else {
          bestPath[diagonalPath] = basePath;
          if (basePath.oldPos + 1 >= oldLen) {
            maxDiagonalToConsider = Math.min(maxDiagonalToConsider, diagonalPath - 1);
          }
          if (newPos + 1 >= newLen) {
            minDiagonalToConsider = Math.max(minDiagonalToConsider, diagonalPath + 1);
          }
        }
      }
      editLength++;
    };
    if (callback) {
      (function exec() {
        setTimeout(function() {
          if (editLength > maxEditLength2 || Date.now() > abortAfterTimestamp) {
            return callback(void 0);
          }
          if (!execEditLength()) {
            exec();
          }
        }, 0);
      })();
    } else {
      while (editLength <= maxEditLength2 && Date.now() <= abortAfterTimestamp) {
        const ret = execEditLength();
        if (ret) {
          return ret;
        }
      }
    }
  }
  addToPath(path, added3, removed2, oldPosInc, options) {
    const last = path.lastComponent;
    if (last && !options.oneChangePerToken && last.added === added3 && last.removed === removed2) {
      return {
        oldPos: path.oldPos + oldPosInc,
        lastComponent: { count: last.count + 1, added: added3, removed: removed2, previousComponent: last.previousComponent }
      };
    } else {
      return {
        oldPos: path.oldPos + oldPosInc,
        lastComponent: { count: 1, added: added3, removed: removed2, previousComponent: last }
      };
    }
  }
  extractCommon(basePath, newTokens, oldTokens, diagonalPath, options) {
    const newLen = newTokens.length, oldLen = oldTokens.length;
    let oldPos = basePath.oldPos, newPos = oldPos - diagonalPath, commonCount = 0;
    while (newPos + 1 < newLen && oldPos + 1 < oldLen && this.equals(oldTokens[oldPos + 1], newTokens[newPos + 1], options)) {
      newPos++;
      oldPos++;
      commonCount++;
      if (options.oneChangePerToken) {
        basePath.lastComponent = { count: 1, previousComponent: basePath.lastComponent, added: false, removed: false };
      }
    }
    if (commonCount && !options.oneChangePerToken) {
      basePath.lastComponent = { count: commonCount, previousComponent: basePath.lastComponent, added: false, removed: false };
    }
    basePath.oldPos = oldPos;
    return newPos;
  }
  equals(left, right, options) {
    if (options.comparator) {
      return options.comparator(left, right);
    } else {
      return left === right || !!options.ignoreCase && left.toLowerCase() === right.toLowerCase();
    }
  }
  removeEmpty(array) {
    const ret = [];
    for (let i = 0; i < array.length; i++) {
      if (array[i]) {
        ret.push(array[i]);
      }
    }
    return ret;
  }
  // eslint-disable-next-line @typescript-eslint/no-unused-vars
  castInput(value, options) {
    return value;
  }
  // eslint-disable-next-line @typescript-eslint/no-unused-vars
  tokenize(value, options) {
    return Array.from(value);
  }
  join(chars) {
    return chars.join("");
  }
  postProcess(changeObjects, options) {
    return changeObjects;
  }
  get useLongestToken() {
    return false;
  }
  buildValues(lastComponent, newTokens, oldTokens) {
    const components = [];
    let nextComponent;
    while (lastComponent) {
      components.push(lastComponent);
      nextComponent = lastComponent.previousComponent;
      delete lastComponent.previousComponent;
      lastComponent = nextComponent;
    }
    components.reverse();
    const componentLen = components.length;
    let componentPos = 0, newPos = 0, oldPos = 0;
    for (; componentPos < componentLen; componentPos++) {
      const component = components[componentPos];
      if (!component.removed) {
        if (!component.added && this.useLongestToken) {
          let value = newTokens.slice(newPos, newPos + component.count);
          value = value.map(function(value2, i) {
            const oldValue = oldTokens[oldPos + i];
            return oldValue.length > value2.length ? oldValue : value2;
          });
          component.value = this.join(value);
        } else {
          component.value = this.join(newTokens.slice(newPos, newPos + component.count));
        }
        newPos += component.count;
        if (!component.added) {
          oldPos += component.count;
        }
      } else {
        component.value = this.join(oldTokens.slice(oldPos, oldPos + component.count));
        oldPos += component.count;
      }
    }
    return components;
  }
};

// node_modules/diff/libesm/diff/array.js
var ArrayDiff = class extends Diff {
  tokenize(value) {
    return value.slice();
  }
  join(value) {
    return value;
  }
  removeEmpty(value) {
    return value;
  }
};
var arrayDiff = new ArrayDiff();
function diffArrays(oldArr, newArr, options) {
  return arrayDiff.diff(oldArr, newArr, options);
}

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
  const removed2 = live.documents.filter((document) => !desiredKeys.has(resolvedKey(document)));
  return [...kept, ...removed2.map(removedDocument)];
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

// src/diff/compare-revisions.ts
var nothing = { documents: [] };
function compareRevisions(head, base) {
  if (head === void 0) {
    if (base === void 0 || base instanceof UserError) throw new Error("no revision has the node");
    return describeWhole(base, compareConfigs(nothing, base.config), [removed]);
  }
  if (base === void 0 || base instanceof UserError) {
    const why = base === void 0 ? added2 : unbuiltBase(base);
    return describeWhole(head, compareConfigs(head.config, nothing), [...head.notes, why]);
  }
  const { node, notes } = head;
  const documents = compareConfigs(head.config, base.config);
  if (documents.length === 0) return { kind: "unchanged", node, notes };
  const version = readInstallImage(base.config)?.tag;
  const reboot = version === void 0 ? { kind: "none" } : forecastReboot(documents, version);
  return { kind: "changed", node, documents, reboot, notes: [...notes, ...checkVersions(head, base.config)] };
}
function checkVersions(head, base) {
  const { tag: version = "", reference = "" } = readInstallImage(base) ?? {};
  const current = { version, secureBoot: reference.includes("-secureboot") };
  return [
    ...parseTalosVersion(version) === void 0 ? [] : checkImageChange(head, current),
    ...describeKubernetesChanges(compareKubernetes(head, base).filter(({ live }) => live !== void 0))
  ];
}
var added2 = { code: "node_added", severity: "info", message: "The node is new: the base does not have it" };
var removed = {
  code: "node_removed",
  severity: "info",
  message: "The node is removed from the repository. This doesn't reset it or shut it down"
};
function describeWhole({ node }, documents, notes) {
  return { kind: "changed", node, documents, reboot: { kind: "none" }, notes };
}
function unbuiltBase({ message, location }) {
  return {
    code: "base_invalid",
    severity: "info",
    message: `The whole config is shown as new, because the base cannot be built: ${message}`,
    location
  };
}

// src/plan/compare-with-base.ts
async function compareWithBase(request, head, base, ports, redactor) {
  const added3 = new Set(head.nodes.map(({ name }) => name));
  const known = [...head.nodes, ...base.nodes.filter(({ name }) => !added3.has(name))];
  const options = desireOptions(ports, selectNodes(request.cluster.name, known, request.selectors).length);
  const render = async (revision) => {
    const { cluster, nodes, context } = chooseNodes(revision, request, known);
    return new Map((await desireNodes(cluster, nodes, context, options)).map((one) => [one.name, one]));
  };
  const [now, old] = await Promise.all([render(head), render(base)]);
  return [.../* @__PURE__ */ new Set([...now.keys(), ...old.keys()])].map(
    (name) => compareRevisionsOf(name, now.get(name), old.get(name), redactor)
  );
}
function compareRevisionsOf(name, head, base, redactor) {
  if (head?.kind === "failed") return invalid(name, head.error);
  if (head === void 0 && base?.kind === "failed") return invalid(name, base.error);
  for (const one of [head, base]) {
    if (one?.kind !== "built") continue;
    redactor.addSource(one.desired.config, "git");
    redactor.learn(one.desired.config);
  }
  return {
    diff: compareRevisions(head?.desired, base?.kind === "failed" ? base.error : base?.desired),
    evidence: { name, ...head && { desired: head.desired } }
  };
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

// src/diff/mark-pending.ts
function markPending(diff, head, base) {
  if (diff.kind !== "changed" && diff.kind !== "unchanged" || head.node.address !== base.node.address) return diff;
  const isUpgradePending = head.image === base.image && head.schematic?.id === base.schematic?.id;
  if (diff.kind === "unchanged") return { ...diff, isUpgradePending };
  const edited = compareConfigs(head.config, base.config);
  const documents = diff.documents.map((document) => {
    const edits = edited.filter((other) => mayBeSame(document, other)).flatMap(({ changes }) => changes);
    const isOwn = (change) => isEncrypted(change) || edits.some((edit) => overlaps(change, edit));
    return { ...document, changes: document.changes.map((change) => ({ ...change, isPending: !isOwn(change) })) };
  });
  return { ...diff, documents, isUpgradePending };
}
function mayBeSame({ id }, { id: unresolved }) {
  return unresolved.name?.includes("://") ? id.kind === unresolved.kind : documentKey(id) === documentKey(unresolved);
}
function isEncrypted({ desired }) {
  return desired !== void 0 && canonicalText(desired, "names").includes("ref+sops:");
}
function overlaps({ path }, { path: other }) {
  const fork = path.findIndex((step, index) => typeof step === "number" || step !== other[index]);
  return typeof path[fork] !== "string" || fork >= other.length || String(other[fork]).includes("://");
}

// src/plan/desire-for-running.ts
function followsRunningVersion({ cluster, command }) {
  if (cluster.config.topf === void 0) return false;
  return /^apply\b/.test(command) || /^diff\b/.test(command) && cluster.onMerge !== "sync";
}
function desireForRunning({ command }, { cluster, nodes, context }, built, readings) {
  const desire = async (forGit, index) => {
    const reading = readings[index];
    if (reading?.kind !== "read") return forGit;
    const { version } = reading.live;
    const running = { ...context, runningVersion: version };
    const [forNode = forGit] = await desireNodes(cluster, nodes.slice(index, index + 1), running, { concurrency: 1 });
    const [now, later] = [problemOf(forNode), problemOf(forGit)];
    if (later && !now) return withNote(forNode, invalidAfterUpgrade(later));
    if (!now || later) return forNode;
    return withNote(/^diff\b/.test(command) ? forGit : forNode, needsUpgrade(version));
  };
  return Promise.all(built.map(desire));
}
function problemOf(one) {
  return one.kind === "failed" ? one.error : one.desired.notes.find(({ severity }) => severity === "error");
}
function withNote(one, note) {
  return one.kind === "failed" ? one : { ...one, desired: { ...one.desired, notes: [...one.desired.notes, note] } };
}
function invalidAfterUpgrade({ message, location }) {
  return {
    code: "patches_outdated",
    severity: "warning",
    message: `The patches don't fit the Talos version in Git: ${message}`,
    hint: "Fix them before you upgrade. talos-chatops validate lists all problems.",
    location
  };
}
function needsUpgrade(version) {
  return {
    code: "patches_need_upgrade",
    severity: "warning",
    message: `The patches fit the Talos version in Git, but not the running ${version}`,
    hint: "Use sync instead of apply. It upgrades the node first."
  };
}

// src/plan/compare-with-live.ts
async function compareWithLive(request, { cluster, nodes, context }, ports, redactor) {
  const { openAccess } = ports;
  if (openAccess === void 0) throw new Error("a live plan needs access to nodes");
  const first = Promise.withResolvers();
  const building = desireNodes(cluster, nodes, context, desireOptions(ports, nodes.length, first.resolve));
  const isNeeded = await Promise.race([first.promise.then(() => true), building.then((built) => built.some(isBuilt))]);
  const followsNodes = followsRunningVersion(request);
  if (!isNeeded && !followsNodes) return (await building).map((one) => compareLiveNode(one, void 0, redactor));
  const access = openAccess();
  try {
    const [forGit, readings, earlier] = await Promise.all([
      building,
      access.then(({ liveNodes }) => readLiveNodes(nodes, liveNodes, ports, context.signal)),
      access.then(({ stores }) => learnEarlier(request, stores, ports, redactor, context.signal))
    ]);
    const built = followsNodes ? await desireForRunning(request, { cluster, nodes, context }, forGit, readings) : forGit;
    const desired = await resolveDesired(built, (await access).stores, context.signal);
    for (const config of configsOf(built)) redactor.addSource(config, "git");
    const compared = desired.map((one, index) => compareLiveNode(one, readings[index], redactor));
    for (const config of configsOf(desired)) redactor.learn(config);
    return earlier && request.marksPending ? await withPending(compared, built, earlier, request) : compared;
  } finally {
    access.then(({ close }) => close()).catch(() => void 0);
  }
}
var isBuilt = ({ kind }) => kind === "built";
async function learnEarlier({ earlier, ...request }, stores, ports, redactor, signal) {
  if (earlier === void 0) return void 0;
  try {
    const { cluster, nodes, context } = await openBase(request.cluster, earlier, ports, signal);
    const built = await desireNodes(cluster, nodes, context, { concurrency: concurrencyOf(ports) });
    for (const config of configsOf(built)) {
      redactor.addSource(config, "git");
      redactor.learn(markReferences(config, stores));
    }
    return { cluster, nodes, context, built };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return void 0;
  }
}
async function withPending(compared, heads, earlier, request) {
  const readings = new Map(
    compared.map(({ evidence: { name, live } }) => [name, live && { kind: "read", live }])
  );
  const bases = followsRunningVersion(request) ? await desireForRunning(
    request,
    earlier,
    earlier.built,
    earlier.nodes.map(({ name }) => readings.get(name))
  ) : earlier.built;
  return compared.map(({ diff, evidence }) => {
    const [head, base] = [heads, bases].map((all) => all.find(({ name }) => name === evidence.name));
    const isRendered = head?.kind === "built" && base?.kind === "built";
    return { diff: isRendered ? markPending(diff, head.desired, base.desired) : diff, evidence };
  });
}
function configsOf(desired) {
  return desired.flatMap((one) => one.kind === "built" ? [one.desired.config] : []);
}
async function readLiveNodes(nodes, liveNodes, ports, signal) {
  const read = async (node) => {
    if ("error" in node) return void 0;
    const reading = await liveNodes.read(node, { signal });
    ports.onProgress?.({ step: "read", node: node.name, total: nodes.length });
    return reading;
  };
  return pMap(nodes, read, { concurrency: concurrencyOf(ports), signal });
}
function compareLiveNode(one, reading, redactor) {
  if (one.kind === "failed") return invalid(one.name, one.error);
  const { name, desired } = one;
  if (reading === void 0) throw new Error(`${name} was not read`);
  if (reading.kind === "problem") {
    const { node, notes } = desired;
    return { diff: { kind: "unreachable", node, problem: reading.problem, notes }, evidence: { name, desired } };
  }
  try {
    const { live } = reading;
    const liveConfig = parseLiveConfig(desired.node, live);
    for (const config of [liveConfig.config, liveConfig.persistent].filter((one2) => one2 !== void 0)) {
      redactor.addSource(config, "live");
      redactor.learn(config);
    }
    return { diff: compareNode(desired, live, liveConfig), evidence: { name, desired, live } };
  } catch (error) {
    if (error instanceof UserError) return invalid(name, error);
    throw error;
  }
}

// src/plan.ts
async function planChanges(request, ports, { signal }) {
  const { files, base, command, cluster } = request;
  const redactor = createRedactor({ key: ports.redactionKey });
  const head = await openRevision(cluster, files, ports, signal);
  const compared = base === void 0 ? await compareWithLive(request, chooseNodes(head, request, head.nodes), ports, redactor) : await compareWithBase(request, head, await openBase(cluster, base, ports, signal), ports, redactor);
  const evidence = compared.map((one) => one.evidence);
  const plan = {
    cluster: cluster.name,
    revision: files.revision,
    command,
    mode: base === void 0 ? "live" : "offline",
    nodes: compared.map(({ diff }) => diff),
    digest: digestPlan({ revision: files.revision, command, nodes: evidence }),
    notes: templateNotes(cluster, head.context)
  };
  return { plan, safe: redactor.plan(plan), evidence, redactor };
}

export {
  openRevision,
  diffArrays,
  canonicalText,
  digestPlan,
  extendDigest,
  sha256,
  compareConfigs,
  forecastReboot,
  parseLiveConfig,
  planChanges
};
