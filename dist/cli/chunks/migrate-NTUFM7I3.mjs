import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  proposeFiles
} from "./chunk-TGISNU5S.mjs";
import {
  formatSettings,
  isCandidate,
  proposeTopf
} from "./chunk-EPZPBCZA.mjs";
import {
  openGitHub,
  openRepositoryFiles,
  readDefaultBranch
} from "./chunk-AUZPLWA2.mjs";
import {
  formatNote,
  showNotes
} from "./chunk-CACFDJAI.mjs";
import {
  writeFileAtomically
} from "./chunk-N7VSWBUU.mjs";
import {
  renderTerminal,
  resultJson
} from "./chunk-VEU7ROYL.mjs";
import "./chunk-R7ZAIHCU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  findIgnored
} from "./chunk-ATYGOZKX.mjs";
import {
  clusterOptions,
  openFactory,
  openPlanAccess,
  openRepository,
  readCluster,
  settingsPath
} from "./chunk-HI4CP3AN.mjs";
import {
  logText
} from "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import {
  compareConfigs,
  planChanges
} from "./chunk-OGQJXIQX.mjs";
import "./chunk-QWOI7GJM.mjs";
import "./chunk-J4Z7CYSZ.mjs";
import "./chunk-3EYLYSNH.mjs";
import {
  desireNodes
} from "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  openRenderContext,
  validateConfig
} from "./chunk-NX4RGMCM.mjs";
import {
  applyPatches,
  readPatchDocuments
} from "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import {
  readAgeKeys
} from "./chunk-W75M6XLX.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  decryptSops
} from "./chunk-5ZTS3YCB.mjs";
import "./chunk-QR3WH4G5.mjs";
import "./chunk-KXC3JVE5.mjs";
import "./chunk-2VQWEO4N.mjs";
import {
  Struct,
  emptySchematic,
  print,
  renderGoTemplate,
  requiredAt
} from "./chunk-PTHQWNJC.mjs";
import {
  schematicId
} from "./chunk-MQ73Z77M.mjs";
import {
  readInstallImage
} from "./chunk-47DJ4YZ4.mjs";
import {
  goScalar
} from "./chunk-6PCKZ6UX.mjs";
import "./chunk-JV3HATGO.mjs";
import {
  isIpAddress,
  parseBoolean
} from "./chunk-I7QBXICL.mjs";
import {
  readSettings
} from "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import {
  usableName
} from "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import {
  buildMap,
  buildScalar,
  generateConfig,
  parseSecretsBundle,
  readSecretsBundle
} from "./chunk-BJBX3DLI.mjs";
import {
  adaptReferences,
  readRequired,
  readWithReferences
} from "./chunk-7SULNG7C.mjs";
import "./chunk-M6YPHHBI.mjs";
import {
  configuredSchemes,
  documentId,
  encodeYaml,
  formatDocumentId,
  isReference,
  rootDocument
} from "./chunk-B3676QJQ.mjs";
import {
  parseSopsFile
} from "./chunk-5IB6UIN2.mjs";
import {
  childrenOf,
  equalNodes,
  formatPath,
  isEmpty,
  isNull,
  mapChildren,
  mapScalars,
  meaning,
  nodeAt,
  parseDocuments,
  parseYaml,
  scalarAt,
  scalarsOf,
  withText
} from "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import {
  Lexer,
  cst_exports,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  visit
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  atLeast,
  childField,
  existsIn,
  findField,
  list,
  object
} from "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/migrate.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_promises = __toESM(require_promises(), 1);
var import_node_path7 = __toESM(require_node_path(), 1);

// src/migrate/remarks.ts
function refusal({ origin }, message, hint) {
  return new UserError(message, { code: "config_invalid", hint, location: origin });
}
var Remarks = class {
  notes = /* @__PURE__ */ new Map();
  get all() {
    return [...this.notes.values()];
  }
  get hasErrors() {
    return this.all.some(({ severity }) => severity === "error");
  }
  add(note) {
    this.notes.set(JSON.stringify([note.message, note.location]), note);
  }
  warn(code, { origin }, message, hint) {
    this.add({ code, severity: "warning", message, hint, location: origin });
  }
  refuse({ code, message, hint, location }, place) {
    this.add({ code, severity: "error", message, hint, location: location ?? place?.origin });
  }
  /** @param place used if the error has no location */
  async attempt(place, step) {
    try {
      return await step();
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.refuse(error, place);
      return void 0;
    }
  }
};

// src/migrate/prove.ts
function withWrites(files, writes) {
  const below = (folder) => [...writes.keys()].filter((path) => folder === "" || path.startsWith(`${folder}/`));
  return {
    revision: files.revision,
    read: async (path, options) => writes.get(path) ?? files.read(path, options),
    list: async (folder, options) => [.../* @__PURE__ */ new Set([...await files.list(folder, options), ...below(folder)])].sort()
  };
}
async function renderAll(cluster, files, signal) {
  const context = await openRenderContext(files, { signal });
  return desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 4 });
}
async function prove({ writes, cluster, expected }, files, remarks, signal) {
  const rendered2 = await renderAll(cluster, withWrites(files, writes), signal);
  const proofs = [];
  for (const name of /* @__PURE__ */ new Set([...expected.keys(), ...rendered2.map((one) => one.name)])) {
    const [before, after] = [expected.get(name), rendered2.find((one) => one.name === name)];
    if (before === void 0 || after?.kind !== "built") {
      const unmatched = refusal({}, `The node ${name} is in only one of the layouts`, "List the same nodes in both.");
      remarks.refuse(after?.kind === "failed" ? after.error : unmatched, { origin: { file: cluster.config.base } });
      proofs.push({ name, result: "invalid", explained: [], accepted: false });
      continue;
    }
    const { config, notes } = after.desired;
    const differences = describeDifferences(config, before.config);
    const errors = notes.filter(isError);
    const obstacles = errors.length > 0 ? errors : await checkUpgrade(config, cluster);
    for (const note of [...differences, ...obstacles, ...notes.filter(({ code }) => code.endsWith("_secret"))])
      remarks.add(note);
    const same2 = before.explained.length > 0 ? "equivalent" : "identical";
    const result = differences.length > 0 ? "different" : errors.length > 0 ? "invalid" : same2;
    proofs.push({ name, result, explained: before.explained, accepted: obstacles.length === 0 });
  }
  return proofs;
}
var isError = ({ severity }) => severity === "error";
function describeDifferences(after, before) {
  return compareConfigs(byCiphertext(after), byCiphertext(before)).flatMap(
    ({ id, changes }) => changes.map(({ kind, path, live, origin }) => ({
      code: "config_differs",
      severity: "error",
      message: `${`${formatDocumentId(id)} ${formatPath(path)}`.trim()} is ${kind} in the new layout`,
      hint: "If the value is text that looks like a number, put it in quotes. Otherwise, set it in only one patch.",
      location: live?.origin ?? origin
    }))
  );
}
function byCiphertext({ documents }) {
  const file = /(?<=ref\+sops:\/\/)[^?+]*(?=\?version=)/g;
  const roots = documents.map(
    ({ root: root2 }) => mapScalars(root2, (node) => node.text.includes("ref+sops") ? withText(node, node.text.replace(file, "")) : node)
  );
  return { documents: roots.flatMap((root2) => root2.kind === "map" ? { id: documentId(root2), root: root2 } : []) };
}
async function checkUpgrade(config, { secrets }) {
  const notes = await validateConfig(config, { talosVersion: "1.14", secretSchemes: configuredSchemes(secrets) });
  return notes.filter(isError).map((note) => ({
    ...note,
    severity: "warning",
    message: `Fix before the upgrade to Talos 1.14: ${note.message}`
  }));
}

// src/migrate/documents/move-lines.ts
function moveLines(source, move) {
  const lines = readLines(source.replace(/\r?\n$/, ""));
  const blocks = move.fields.flatMap((field) => findBlocks(lines, field.from).map((block) => ({ ...block, field })));
  const [first] = blocks;
  if (first === void 0) return source;
  const { rest, comments } = withoutParents(
    lines.filter((line) => !blocks.some((block) => block.lines.includes(line))),
    blocks
  );
  const existing = rest.findIndex(({ text: text2 }) => text2 === `kind: ${move.kind}`) + 1;
  const shared2 = first.head.conditions.filter(
    (one) => !existing && blocks.every(({ head }) => head.conditions.includes(one))
  );
  const body = [...Map.groupBy(blocks, ({ field }) => "to" in field ? field.to.replace(/\.?\w+$/, "") : "")].flatMap(
    ([parent, group]) => [
      ...parent ? [`${parent}:`] : [],
      ...group.flatMap(
        (block) => wrap(
          rewrite(block, block.field, parent ? 2 : 0),
          block.head.conditions.filter((one) => !shared2.includes(one))
        )
      )
    ]
  );
  const texts = rest.map(({ text: text2 }) => text2);
  const header = ["---", ...comments, "apiVersion: v1alpha1", `kind: ${move.kind}`];
  const all = existing ? texts.toSpliced(existing, 0, ...comments, ...body) : [...texts, ...wrap([...header, ...body], shared2)];
  const text = `${all.join("\n")}
`.replace(/^ *\{% if [^%]*%\}\n *\{% endif %\}\n/gm, "").replace(/^---\n+(?=---\n)/gm, "");
  return source.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
}
function readLines(source) {
  let parents = [];
  let conditions = [];
  return source.split(/\r?\n/).map((text) => {
    const [indent, bare] = [text.search(/\S/), text.trim()];
    const word = /^\{%[-+]? *(\w+)[^%]*%\}$/.exec(bare)?.[1];
    const kind = word ? "statement" : bare === "" ? "blank" : /^\{?#/.test(bare) ? "comment" : "content";
    conditions = conditionsAfter(conditions, word, bare);
    const key = /^(\w+):( |$)/.exec(bare)?.[1];
    const depth = indent + (bare.startsWith("- ") ? 1 : 0);
    if (kind === "content")
      parents = [...parents.filter((parent) => parent.indent < depth), { indent: depth, key: key ?? "-" }];
    return {
      text,
      kind,
      indent,
      path: parents.map((parent) => parent.key).join("."),
      hasKey: key !== void 0,
      conditions
    };
  });
}
function conditionsAfter(open, word, statement) {
  if (word === "if") return [...open, statement];
  if (word === "elif" || word === "else") return [...open.slice(0, -1), `${open.at(-1)}
${statement}`];
  return word === "endif" ? open.slice(0, -1) : open;
}
function findBlocks(lines, path) {
  return lines.flatMap((head, index) => {
    if (!head.hasKey || head.path !== path) return [];
    const next = lines.findIndex(
      (line, at) => at > index && line.kind === "content" && !line.path.startsWith(`${path}.`)
    );
    const inside = lines.slice(index, next < 0 ? void 0 : next);
    let end = index + 1 + inside.findLastIndex(({ kind, indent }) => kind === "content" || kind === "comment" && indent > head.indent);
    while (end < lines.length && isOpen(lines.slice(index, end))) end += 1;
    const start = lines.slice(0, index).findLastIndex(
      ({ kind, indent, text }) => kind !== "comment" || indent !== head.indent || text.includes("yaml-language-server")
    ) + 1;
    return { head, lines: lines.slice(start, end) };
  });
}
function isOpen(lines) {
  const count = (pattern) => lines.flatMap(({ text }) => text.match(pattern) ?? []).length;
  return count(/\{%[-+]? *(if|for)\b/g) > count(/\{%[-+]? *end(if|for)\b/g);
}
function withoutParents(lines, blocks) {
  const parents = blocks.flatMap(
    ({ head }) => [...head.path.matchAll(/\./g)].map(({ index }) => head.path.slice(0, index))
  );
  let rest = lines;
  const comments = [];
  for (const path of new Set(parents.sort((a, b) => b.length - a.length))) {
    const isEmpty2 = ({ head, lines: lines2 }) => /^ *\w+: *(#|$)/.test(head.text) && lines2.every((line) => line === head || ["comment", "blank"].includes(line.kind));
    const empty = findBlocks(rest, path).filter(isEmpty2).flatMap((block) => block.lines);
    comments.unshift(...commentsOf(empty));
    rest = rest.filter((line) => !empty.includes(line));
  }
  return { rest, comments };
}
var commentsOf = (lines) => lines.flatMap(({ text }) => /\{?#.*/.exec(text)?.[0] ?? []);
function rewrite({ head, lines }, field, indent) {
  if (field.kind === "implied") return commentsOf(lines);
  return lines.map((line) => {
    const text = line.text && " ".repeat(indent) + line.text.replace(new RegExp(`^ {0,${head.indent}}`), "");
    if (line !== head) return field.kind === "addresses" ? text.replace(/^ *- /, "$&address: ") : text;
    const renamed = text.replace(/\w+/, field.to.replace(/.*\./, ""));
    if (field.kind === "negated") return renamed.replace(/(?<=: +)(true|false)\b/, (flag) => String(flag !== "true"));
    return field.kind === "same" ? renamed : renamed.replace(/\[.*?\]/, (list2) => list2.replace(/[^\s,[\]][^,\]]*/g, "{ address: $& }"));
  });
}
function wrap(texts, conditions) {
  return texts.length === 0 ? [] : [...conditions, ...texts, ...conditions.map(() => "{% endif %}")];
}

// src/migrate/documents/move-values.ts
function usedFields(config, { fields }) {
  return fields.flatMap((field) => {
    const value = nodeAt(rootDocument(config)?.root, field.from);
    return value ? { field, value } : [];
  });
}
function moveValues(config, move) {
  const [old, used] = [rootDocument(config), usedFields(config, move)];
  if (old === void 0 || used.length === 0) return config;
  if (move.needs?.some((path) => !nodeAt(old.root, path))) return void 0;
  const existing = config.documents.find(({ id }) => id.kind === move.kind);
  let [root2, target] = [
    old.root,
    existing?.root ?? buildMap({ apiVersion: "v1alpha1", kind: move.kind }, { file: "" })
  ];
  for (const { field, value } of used) {
    root2 = without(root2, field.from.split("."));
    if (field.kind === "implied" && scalarAt(old.root, field.from)?.text === field.value) continue;
    const converted = convert(value, field);
    if (field.kind === "implied" || converted === void 0 || nodeAt(target, field.to)) return void 0;
    target = withValue(target, field.to.split("."), converted);
  }
  const others = config.documents.filter((document) => document !== old && document !== existing);
  return { documents: [{ ...old, root: root2 }, ...others, { id: documentId(target), root: target }] };
}
function convert(value, { kind }) {
  if (kind === "addresses" && value.kind === "list")
    return mapChildren(value, (address) => withValue(void 0, ["address"], address));
  if (kind !== "negated") return value;
  const flag = value.kind === "scalar" ? parseBoolean(value.text) : void 0;
  return flag === void 0 ? void 0 : buildScalar(!flag, value.origin);
}
function without(map, [step, ...rest]) {
  return mapChildren(map, (child, key) => {
    if (key !== step) return child;
    const left = rest.length > 0 && child.kind === "map" ? without(child, rest) : void 0;
    return left && !isEmpty(left) ? left : void 0;
  });
}
function withValue(map, [step = "", ...rest], value) {
  const entries = new Map(map?.kind === "map" ? map.entries : []);
  return {
    kind: "map",
    entries: entries.set(step, rest.length > 0 ? withValue(entries.get(step), rest, value) : value)
  };
}

// src/migrate/documents/moves.ts
var same = (from, to) => ({ kind: "same", from, to });
var keep = (parent, ...keys2) => keys2.map((key) => same(`${parent}.${key}`, key));
var enabled = (parent) => ({ kind: "negated", from: `${parent}.disabled`, to: "enabled" });
var implied = (from, value = "true") => ({ kind: "implied", from, value });
var [prism, access] = ["machine.features.kubePrism", "machine.features.kubernetesTalosAPIAccess"];
var component = ["image", "extraArgs", "env", "resources"];
var moves = [
  { kind: "HostnameConfig", fields: keep("machine.network", "hostname") },
  {
    kind: "ResolverConfig",
    fields: [
      { kind: "addresses", from: "machine.network.nameservers", to: "nameservers" },
      same("machine.network.searchDomains", "searchDomains.domains"),
      same("machine.network.disableSearchDomain", "searchDomains.disableDefault"),
      ...keep("machine.features", "hostDNS")
    ]
  },
  {
    kind: "TimeSyncConfig",
    fields: [
      enabled("machine.time"),
      ...keep("machine.time", "bootTimeout"),
      same("machine.time.servers", "ntp.servers")
    ],
    needs: ["machine.time.servers"]
  },
  { kind: "SysctlConfig", fields: [same("machine.sysctls", "params")] },
  { kind: "SysfsConfig", fields: [same("machine.sysfs", "params")] },
  { kind: "UdevRulesConfig", fields: keep("machine.udev", "rules") },
  {
    kind: "KubePrismConfig",
    fields: [implied(`${prism}.enabled`), ...keep(prism, "port")],
    needs: [`${prism}.enabled`]
  },
  {
    kind: "KubeTalosAPIAccessConfig",
    fields: [implied(`${access}.enabled`), ...keep(access, "allowedRoles", "allowedKubernetesNamespaces")],
    needs: [`${access}.enabled`]
  },
  {
    kind: "KubeNetworkConfig",
    fields: [
      implied("cluster.network.cni.name", "none"),
      ...keep("cluster.network", "dnsDomain", "podSubnets", "serviceSubnets")
    ],
    needs: ["cluster.network.cni.name", "cluster.network.dnsDomain"]
  },
  { kind: "KubeControllerManagerConfig", fields: keep("cluster.controllerManager", ...component) },
  { kind: "KubeSchedulerConfig", fields: keep("cluster.scheduler", ...component, "config") },
  { kind: "KubeCoreDNSConfig", fields: [enabled("cluster.coreDNS"), ...keep("cluster.coreDNS", "image")] }
];
function movesFor(versions) {
  const exists = (kind, path) => versions.every((version) => existsIn(findField(kind, path?.split(".")) ?? {}, version));
  return moves.filter(({ kind }) => exists(kind)).map((move) => ({
    ...move,
    fields: move.fields.filter((field) => field.kind === "implied" || exists(move.kind, field.to))
  }));
}

// src/migrate/documents/convert-to-documents.ts
async function convertToDocuments(cluster, others, files, remarks, signal) {
  const base = { origin: { file: cluster.config.base } };
  if (cluster.config.topf || cluster.config.generate)
    throw refusal(
      base,
      `Cannot migrate ${cluster.name}: its base is generated`,
      "To keep its patches on Talos 1.14, see docs/migrate.md#upgrade-to-talos-114."
    );
  const own = await renderAll(cluster, files, signal);
  const foreign = (await Promise.all(others.map((other) => renderAll(other, files, signal)))).flat();
  for (const one of [...own, ...foreign]) if (one.kind === "failed") remarks.refuse(one.error, base);
  const built = own.flatMap((one) => one.kind === "built" ? one.desired : []);
  for (const note of built.flatMap(({ notes }) => notes.filter(isError))) remarks.add(note);
  if (remarks.hasErrors) return void 0;
  const versions = built.flatMap(({ config }) => cluster.talosVersion ?? readInstallImage(config)?.tag ?? []);
  if (versions.length < built.length)
    throw refusal(base, "Cannot find the Talos version", "Set talosVersion in the settings.");
  const shared2 = filesOf(foreign);
  const templates = { files, paths: new Set([...filesOf(own)].filter((path) => !shared2.has(path))), signal };
  const expected = new Map(built.map(({ node, config }) => [node.name, { config, explained: [] }]));
  let conversion = { cluster, writes: /* @__PURE__ */ new Map(), expected, nextSteps: nextSteps(versions) };
  for (const move of movesFor(versions)) {
    const [used] = built.flatMap(({ config }) => usedFields(config, move));
    if (used === void 0) continue;
    const result = await tryMove(move, conversion, templates);
    if (typeof result !== "string") conversion = result;
    else remarks.warn("field_stays", used.value, `${used.field.from} isn't moved to ${move.kind}: ${result}`);
  }
  return conversion;
}
function filesOf(nodes) {
  const documents = nodes.flatMap((one) => one.kind === "built" ? one.desired.config.documents : []);
  return new Set(documents.flatMap(({ root: root2 }) => scalarsOf(root2)).flatMap(({ origin }) => origin?.file ?? []));
}
async function tryMove(move, conversion, { files, paths, signal }) {
  const writes = new Map(conversion.writes);
  for (const path of paths) {
    const source = writes.get(path) ?? await files.read(path, { signal }) ?? "";
    const text = moveLines(source, move);
    if (text !== source) writes.set(path, text);
  }
  const expected = /* @__PURE__ */ new Map();
  for (const after of await renderAll(conversion.cluster, withWrites(files, writes), signal)) {
    const before = conversion.expected.get(after.name);
    const config = before && moveValues(before.config, move);
    if (before === void 0 || config === void 0) return "the document would have another effect";
    if (after.kind === "failed" || compareConfigs(after.desired.config, config).length > 0)
      return "its lines can't be moved as they are written";
    const error = after.desired.notes.find(isError);
    if (error !== void 0) return error.message;
    const moved = usedFields(before.config, move).map(({ field }) => field.from).join(", ");
    expected.set(after.name, {
      config,
      explained: before.explained.concat(moved ? `${move.kind} replaces ${moved}` : [])
    });
  }
  return { ...conversion, writes, expected };
}
function nextSteps(versions) {
  const again = versions.every((version) => atLeast(version, "1.14")) ? [] : ["After the upgrade to Talos 1.14, run migrate again. That version has more documents."];
  return ["Review the files, then run talos-chatops sync.", ...again];
}

// src/migrate/talhelper/convert-talhelper.ts
var import_node_path6 = __toESM(require_node_path(), 1);

// src/migrate/talhelper/check-reencoding.ts
function checkSource(source, file, remarks) {
  const { documents, lineCounter } = parseDocuments(source);
  for (const document of documents) {
    visit(document, {
      Scalar(position, { type, value, source: written, range }) {
        const place = { origin: { file, line: lineCounter.linePos(range?.[0] ?? 0).line } };
        if (type === "BLOCK_FOLDED" && /^[ \t]|\n\n(?![^\n])/m.test(String(value)))
          remarks.refuse(
            refusal(place, "talhelper adds empty lines to this folded text", "Start it with | instead of >.")
          );
        if (position === "key" && typeof value !== "string" && String(value) !== written)
          remarks.refuse(refusal(place, "talhelper may respell this key", "Put it in quotes."));
      }
    });
  }
}
function checkResult({ documents }, remarks) {
  for (const node of documents.flatMap(({ root: root2 }) => scalarsOf(root2)).filter(({ text }) => text.startsWith("\n")))
    remarks.refuse(refusal(node, "talhelper may drop the empty line at the start of this text", "Remove that line."));
}

// src/migrate/talhelper/comments.ts
function splitComments(source) {
  const parts = [];
  let [line, previous] = [1, ""];
  for (const text of new Lexer().lex(source)) {
    const isComment = text.startsWith("#") && previous !== cst_exports.SCALAR;
    previous = text;
    if ([cst_exports.SCALAR, cst_exports.DOCUMENT, cst_exports.FLOW_END].includes(text)) continue;
    const last = parts.at(-1);
    if (last && !last.isComment && !isComment) last.text += text;
    else parts.push({ text, isComment, line });
    line += text.split("\n").length - 1;
  }
  return parts;
}
var Comments = class {
  comments = [];
  written = /* @__PURE__ */ new Set();
  read(file, source) {
    const lines = source.split("\n");
    for (const part of splitComments(source)) {
      if (!part.isComment || part.text.includes("yaml-language-server")) continue;
      const line = lines.findIndex((text, index) => index + 1 >= part.line && !/^\s*(#|$|---)/.test(text)) + 1;
      this.comments.push({ text: part.text.slice(1), file, line, isTrailing: line === part.line });
    }
  }
  /** Comments of `sources` that belong to no written value go to the top. */
  encode(documents, sources = []) {
    const taken = /* @__PURE__ */ new Set();
    const texts = documents.map((root2) => {
      const document = parseDocument(encodeYaml(root2, { secret: String }), { intAsBigInt: true });
      this.attach(document.contents, root2, taken);
      return document.toString({ lineWidth: 0 });
    });
    return asLines(sources.flatMap(originsOf).flatMap((origin) => this.take(origin, taken))) + texts.join("---\n");
  }
  unwritten() {
    return asLines(this.comments.filter((comment) => !this.written.has(comment)));
  }
  attach(target, source, taken) {
    for (const [index, [, child]] of [...childrenOf(source)].entries()) {
      const pair = isMap(target) ? target.items[index] : void 0;
      const value = isSeq(target) ? target.items[index] : pair?.value;
      const start = pair?.key ?? value;
      for (const { text, isTrailing } of this.take(startOf(child), taken)) {
        if (isTrailing && isScalar(value)) value.comment = text;
        else if (isNode(start)) start.commentBefore = start.commentBefore ? `${start.commentBefore}
${text}` : text;
      }
      this.attach(value, child, taken);
    }
  }
  take(origin, taken) {
    const found = this.comments.filter(
      (one) => one.file === origin?.file && one.line === origin.line && !taken.has(one)
    );
    for (const comment of found) for (const set of [taken, this.written]) set.add(comment);
    return found;
  }
};
var startOf = (node) => node.kind === "scalar" ? node.origin : node.keyOrigin ?? node.origin;
var asLines = (comments) => comments.map(({ text }) => `#${text}
`).join("");
function originsOf(node) {
  return [startOf(node), ...[...childrenOf(node)].flatMap(([, child]) => originsOf(child))];
}

// src/migrate/talhelper/talconfig.ts
var import_node_path2 = __toESM(require_node_path(), 1);

// src/migrate/talhelper/drop-ignored.ts
var anything = { kind: "any" };
var root = (path) => findField(void 0, path.split(".")) ?? anything;
var keys = (names, kind = "") => Object.fromEntries(names.split(/\s+/).map((name) => [name, findField(kind, [name]) ?? anything]));
var shared = {
  ...keys(`nodeLabels nodeAnnotations nodeTaints disableSearchDomain nameservers extraManifests certSANs patches
    talosImageURL noSchematicValidate schematic imageSchematic filenameTmpl`),
  machineSpec: object(keys("mode arch secureboot useUKI bootMethod imageSuffix")),
  machineDisks: root("machine.disks"),
  machineFiles: list(object(keys("content permissions path op skipEnvsubst"))),
  kernelModules: root("machine.kernel.modules"),
  networkInterfaces: root("machine.network.interfaces"),
  ingressFirewall: object({
    defaultAction: anything,
    rules: list(object(keys("name portSelector ingress", "NetworkRuleConfig")))
  }),
  extensionServices: list(object(keys("name configFiles environment", "ExtensionServiceConfig"))),
  volumes: list(object(keys("name provisioning encryption", "VolumeConfig"))),
  userVolumes: list(object(keys("name volumeType provisioning filesystem encryption", "UserVolumeConfig")))
};
var talconfig = object({
  ...keys(`clusterName talosVersion kubernetesVersion endpoint domain allowSchedulingOnMasters patches imageFactory
    allowSchedulingOnControlPlanes additionalMachineCertSans additionalApiServerCertSans clusterPodNets clusterSvcNets`),
  inlineManifests: list(object(keys("name contents skipEnvsubst"))),
  cniConfig: root("cluster.network.cni"),
  controlPlane: object(shared),
  worker: object(shared),
  nodes: list(
    object({
      ...shared,
      ...keys(`hostname ipAddress controlPlane installDisk ignoreHostname overridePatches overrideExtraManifests
        overrideMachineCertSANs`),
      installDiskSelector: root("machine.install.diskSelector")
    })
  )
});
var removedKeys = ["configPatches", "inlinePatch", "extensions"];
function dropIgnored(node, remarks, field = talconfig) {
  if (node.kind === "scalar" || field.kind !== "object" && field.kind !== "list") return node;
  return mapChildren(node, (child, key) => {
    const [known, place] = [childField(field, key), { origin: startOf(child) }];
    if (isNull(child)) return void 0;
    if (known !== void 0) return dropIgnored(child, remarks, known);
    if (typeof key === "number") remarks.refuse(refusal(place, "Expected a map, found a list", "Remove the dash."));
    else if (removedKeys.includes(key))
      remarks.refuse(refusal(place, `talhelper no longer has ${key}`, "Move it to patches or schematic."));
    else if (!/^(x-|[._])/.test(key))
      remarks.warn("key_ignored", place, `talhelper ignores ${key}, so it isn't converted`);
    return void 0;
  });
}

// src/migrate/talhelper/variables.ts
var import_node_path = __toESM(require_node_path(), 1);
var mark = (name) => `\uE000${name}\uE001`;
var hasMark = (text) => text.includes("\uE000");
function replaceMarks(text, replace) {
  return text.replace(/\uE000(.*?)\uE001/g, (whole, name) => replace(name) ?? whole);
}
var Variables = class {
  known = /* @__PURE__ */ new Map();
  used = /* @__PURE__ */ new Set();
  folder;
  remarks;
  constructor(folder, remarks) {
    this.folder = folder;
    this.remarks = remarks;
  }
  readEncrypted({ file, documents }) {
    for (const [name, node] of documents.flatMap((root2) => [...childrenOf(root2)])) {
      if (node.kind !== "scalar" || !/^[\w.]+$/.test(String(name))) throw notVariable(node);
      const isPlain = !/^ENC\[|[$\\]/.test(node.text);
      if (isPlain) this.known.set(String(name), { kind: "plain", text: node.text, origin: node.origin });
      else this.addEncrypted(String(name), file, String(name), node);
    }
  }
  addEncrypted(name, file, path, { origin }) {
    this.known.set(name, {
      kind: "encrypted",
      text: `ref+sops://${import_node_path.posix.relative(this.folder, file)}#/${path}+`,
      origin
    });
  }
  /** talhelper reads the file as dotenv, even if it looks like YAML. */
  readPlain(file, source) {
    const earlier = /* @__PURE__ */ new Map();
    const expand = (text) => text.replace(/\\\$|\$\{?([A-Z\d_]+)\}?/g, (_, name) => name ? earlier.get(name) ?? "" : "$");
    for (const [index, line] of source.split("\n").entries()) {
      if (/^\s*(#|$)|^---$/.test(line)) continue;
      const origin = { file, line: index + 1 };
      const [, name, single, double, bare] = /^\s*(?:export )?([\w.]+)\s*[:=]\s*(?:'([^']*)'|"([^"\\]*)"|(?!["'\s])(.*?))(?:\s+#.*|\s*)$/.exec(line) ?? [];
      if (name === void 0) throw notVariable({ origin });
      const text = single ?? expand(double ?? bare ?? "");
      earlier.set(name, text);
      this.known.set(name, { kind: "plain", text, origin });
    }
  }
  /** Leaves comments as they are. */
  markYaml(source, { file, line: first = 1 }) {
    return splitComments(source).map(({ text, isComment, line }) => isComment ? text : this.markText(text, { file, line: first + line - 1 })).join("");
  }
  markText(text, { file, line = 1 }) {
    return text.replace(/\$\$|\$(?!_\b)([\p{L}\d_]+)|\$\{([^}\n]*)\}?/gu, (whole, bare, braced, offset) => {
      const origin = { file, line: line + text.slice(0, offset).split("\n").length - 1 };
      return whole === "$$" ? "$" : this.markOne(bare ?? braced, origin);
    });
  }
  withPlainValues(text) {
    return replaceMarks(
      text,
      (name) => this.known.get(name)?.kind === "plain" ? this.known.get(name)?.text : void 0
    );
  }
  withReferences(text) {
    return replaceMarks(text, (name) => this.known.get(name)?.text);
  }
  markOne(expression, origin) {
    const [, name, fallback] = /^([A-Za-z_]\w*)(?::?[-=]([^${]*))?$/.exec(expression) ?? [];
    const variable = this.known.get(name ?? "");
    if (name === void 0 || variable?.text === "") {
      const message = name ? `The variable ${name} is empty` : "Cannot convert this use of $";
      this.remarks.refuse(refusal({ origin }, message, "Write the value itself. For a dollar sign, write $$."));
      return "";
    }
    if (fallback !== void 0 && (variable?.kind ?? "shell") === "shell") {
      const hint = "If your shell sets it for talhelper, add it to talenv.yaml first.";
      this.remarks.warn("variable_default", { origin }, `No env file sets ${name}, so its default is used`, hint);
      return fallback;
    }
    if (variable === void 0) {
      this.known.set(name, { kind: "shell", text: `ref+env://${name}+`, origin });
      const hint = "Set it wherever talos-chatops runs. If it isn't a secret, add it to talenv.yaml first.";
      this.remarks.warn(
        "variable_unset",
        { origin },
        `No env file sets ${name}, so it is read from the environment`,
        hint
      );
    } else this.used.add(variable);
    return mark(name);
  }
};
function notVariable(place) {
  return refusal(place, "Cannot read this line as a variable", "Write NAME: value on one line, without backslashes.");
}

// src/migrate/talhelper/talconfig.ts
async function readTalconfig({ file, envFiles, secretFile }, files, remarks) {
  const folder = import_node_path2.posix.dirname(file);
  const [variables, comments, encrypted] = [
    new Variables(folder, remarks),
    new Comments(),
    /* @__PURE__ */ new Map()
  ];
  const source = await readText(file, files);
  const [written] = parseYaml(source, { file });
  if (written?.kind !== "map" || isEncrypted(source))
    throw refusal({ origin: { file } }, `${file} isn't a plain YAML map`, "Keep secrets in talenv.sops.yaml.");
  comments.read(file, source);
  checkSource(source, file, remarks);
  const copied = /* @__PURE__ */ new Set([file]);
  for (const path of envFiles.length > 0 ? envFiles : await findDefaults(folder, "talenv", files)) {
    const text = await readText(path, files);
    if (isEncrypted(text)) {
      const sops = parseSopsFile(text, path);
      encrypted.set(path, sops);
      variables.readEncrypted(sops);
    } else {
      copied.add(path);
      comments.read(path, text);
      variables.readPlain(path, text);
    }
  }
  const root2 = dropIgnored(substitute(written, variables, file), remarks);
  const bundleFile = secretFile ?? (await findDefaults(folder, "talsecret", files)).at(-1);
  if (bundleFile !== void 0)
    return { file, folder, files, root: root2, written, bundleFile, encrypted, copied, variables, comments, remarks };
  const hint = "Add the cluster's talsecret.sops.yaml next to this file, or pass its path with --secret-file.";
  throw refusal(written, "Cannot find the secrets bundle", hint);
}
var isEncrypted = (text) => text.includes("ENC[AES256_GCM,") && /^\s*"?sops["_:]/m.test(text);
async function readText(file, files) {
  return (await readRequired(file, files)).replaceAll("\r\n", "\n");
}
async function findDefaults(folder, name, files) {
  const paths = ["yaml", "sops.yaml", "yml", "sops.yml"].map((ending) => import_node_path2.posix.join(folder, `${name}.${ending}`));
  const texts = await Promise.all(paths.map((path) => files.read(path)));
  return paths.filter((_, index) => texts[index] !== void 0);
}
function substitute(node, variables, file) {
  const expand = (text2) => variables.withPlainValues(variables.markText(text2, node.origin ?? { file }));
  if (node.kind === "list") return mapChildren(node, (item) => substitute(item, variables, file));
  if (node.kind === "map") {
    const entries = [...node.entries].map(
      ([key, child]) => [expand(key), key === "patches" ? child : substitute(child, variables, file)]
    );
    return { ...node, entries: new Map(entries) };
  }
  const text = expand(node.text);
  if (text === node.text) return respell(node);
  return respell(
    (node.quoted ? void 0 : parseYaml(text, { file, origins: [node.origin] })[0]) ?? withText(node, text)
  );
}
function respell(node) {
  if (node.kind !== "scalar" || /^0o[0-7]{3}$/.test(node.text)) return node;
  const value = goScalar(node);
  return value === null || typeof value === "string" ? node : { ...node, value, text: print(value) };
}
function plainAt(map, key) {
  const node = scalarAt(map, key);
  if (node === void 0 || !hasMark(node.text)) return node;
  throw refusal(node, `${key} needs a variable that is encrypted or not set`, "Set the variable in talenv.yaml.");
}
function flagAt(map, key, fallback = false) {
  const node = plainAt(map, key);
  const value = node === void 0 ? fallback : parseBoolean(node.text);
  if (value !== void 0) return value;
  throw refusal(node ?? {}, `${key} isn't a boolean`, "Write true or false.");
}
function itemsAt(map, key) {
  const list2 = nodeAt(map, key);
  if (list2 === void 0 || list2.kind === "list")
    return list2?.items.filter((item) => item.kind !== "scalar" || item.value !== null) ?? [];
  throw refusal(list2, `${key} isn't a list`, "Write one entry per line.");
}
var entriesOf = (map) => Object.fromEntries(map?.kind === "map" ? map.entries : []);

// src/migrate/talhelper/link-documents.ts
var ignored = "cidr dummy ignore bridgePort bond.primary bond.adActorSystem vip.hcloud vip.equinixMetal dhcpOptions.duidv6";
function linkDocuments(devices, remarks) {
  const used = new Set(devices.map((device) => scalarAt(device, "interface")?.text));
  const links2 = devices.map((device) => ({ name: nameOf(device, used), device, remarks }));
  for (const path of ignored.split(" "))
    for (const node of devices.flatMap((device) => nodeAt(device, path) ?? []))
      remarks.warn("key_ignored", node, `talhelper ignores ${path} from Talos 1.12 on, so it isn't converted`);
  return [ownAlias, memberAliases, bond, dhcp, vip, plainLink, vlans, wireguard, bridge].flatMap(
    (step) => links2.flatMap(step)
  );
}
var prefixes = Object.entries({ bond: "bond", bridge: "br", wireguard: "wg" });
var logicalPrefix = (device) => prefixes.find(([key]) => nodeAt(device, key))?.[1];
function nameOf(device, used) {
  const given = scalarAt(device, "interface")?.text;
  if (given !== void 0 || !nodeAt(device, "deviceSelector")) return given ?? "";
  const prefix = logicalPrefix(device) ?? "ethSel";
  let index = 0;
  while (used.has(prefix + index)) index += 1;
  used.add(prefix + index);
  return prefix + index;
}
var selectorTerms = Object.entries({
  hardwareAddr: "mac(link.hardware_addr)",
  permanentAddr: "mac(link.permanent_addr)",
  busPath: "link.bus_path",
  driver: "link.driver",
  pciID: "link.pciid"
});
function alias(name, selector) {
  const terms = selectorTerms.flatMap(([key, term]) => {
    const pattern = scalarAt(selector, key);
    return pattern ? `glob("${pattern.text}", ${term})` : [];
  });
  if (scalarAt(selector, "physical")) terms.push(`link.type ${flagAt(selector, "physical") ? "==" : "!="} 1`);
  return terms.length === 0 ? [] : [{ kind: "LinkAliasConfig", name, selector: { match: terms.join(" && ") } }];
}
function ownAlias({ name, device }) {
  return alias(name, nodeAt(device, "deviceSelector"));
}
function memberAliases({ name, device }) {
  return itemsAt(device, "bond.deviceSelectors").flatMap((selector, index) => alias(`${name}-m${index}`, selector));
}
var bondNames = {
  mode: "bondMode",
  arpIPTarget: "arpIpTargets",
  resendIgmp: "resendIGMP",
  tlbDynamicLb: "tlbLogicalLb",
  peerNotifyDelay: "peerNotifDelay"
};
function bond(link) {
  const { name, device } = link;
  const written = nodeAt(device, "bond");
  const members = itemsAt(written, "deviceSelectors").map((_, index) => `${name}-m${index}`);
  const options = Object.entries(entriesOf(written)).filter(([key]) => !["interfaces", "deviceSelectors", "primary", "adActorSystem"].includes(key)).map(([key, node]) => [bondNames[key] ?? key, node.kind === "list" ? node : nonZero(written, key)]);
  const links2 = [...itemsAt(written, "interfaces"), ...members];
  return written ? [{ kind: "BondConfig", name, links: links2, ...Object.fromEntries(options), ...addressing(link) }] : [];
}
function dhcp({ name, device }) {
  return [4, 6].filter((version) => flagAt(device, "dhcp") && flagAt(device, `dhcpOptions.ipv${version}`, version === 4)).map((version) => ({
    kind: `DHCPv${version}Config`,
    name,
    routeMetric: nonZero(device, "dhcpOptions.routeMetric")
  }));
}
function vip({ name, device }) {
  const address = scalarAt(device, "vip.ip");
  return address ? [{ kind: "Layer2VIPConfig", name: address, link: name }] : [];
}
function plainLink(link) {
  const settings = addressing(link);
  const isNeeded = !logicalPrefix(link.device) && Object.values(settings).some(Boolean);
  return isNeeded ? [{ kind: "LinkConfig", name: link.name, ...settings }] : [];
}
function vlans({ name: parent, device, remarks }) {
  return itemsAt(device, "vlans").flatMap((vlan) => {
    const vlanID = nonZero(vlan, "vlanId");
    const link = { name: `${parent}.${vlanID?.text}`, device: vlan, remarks };
    return vlanID ? [{ kind: "VLANConfig", name: link.name, vlanID, parent, ...addressing(link) }, ...dhcp(link), ...vip(link)] : [];
  });
}
function wireguard(link) {
  const written = nodeAt(link.device, "wireguard");
  const peers = itemsAt(written, "peers").map((peer) => {
    const endpoint = plainAt(peer, "endpoint");
    if (endpoint === void 0 || /^([\d.]+|\[.*\]):\d+$/.test(endpoint.text)) return peer;
    link.remarks.warn("key_ignored", endpoint, "talhelper ignores an endpoint with a host name, so it isn't converted");
    return { ...entriesOf(peer), endpoint: void 0 };
  });
  return written ? [{ kind: "WireguardConfig", name: link.name, ...entriesOf(written), peers, ...addressing(link) }] : [];
}
function bridge(link) {
  const written = nodeAt(link.device, "bridge");
  const { interfaces: links2, stp } = entriesOf(written);
  const vlan = flagAt(written, "vlan.vlanFiltering") ? { filtering: true } : void 0;
  return written ? [{ kind: "BridgeConfig", name: link.name, links: links2, stp, vlan, ...addressing(link) }] : [];
}
function addressing({ device, remarks }) {
  const addresses = itemsAt(device, "addresses").map((node) => ({ address: withLength(node, remarks) }));
  const routes = itemsAt(device, "routes").map((route) => {
    const { network, ...rest } = entriesOf(route);
    const isDefault = ["0.0.0.0/0", "::/0", void 0].includes(scalarAt(route, "network")?.text);
    return { destination: isDefault ? void 0 : network, ...rest };
  });
  return {
    mtu: nonZero(device, "mtu"),
    ...addresses.length > 0 && { addresses },
    ...routes.length > 0 && { routes }
  };
}
function withLength(node, remarks) {
  if (node.kind !== "scalar" || node.text.includes("/")) return node;
  if (!hasMark(node.text)) return withText(node, `${node.text}/${node.text.includes(":") ? 128 : 32}`);
  remarks.warn(
    "address_unchecked",
    node,
    "This address is a secret, and Talos needs it with a prefix length",
    "If the secret has none, add /32 or /128 after it, as talhelper did."
  );
  return node;
}
function nonZero(map, key) {
  const node = scalarAt(map, key);
  return node?.text === "0" ? void 0 : node;
}

// src/migrate/talhelper/read-node.ts
function readNode(own, talconfig2) {
  const isControlPlane = flagAt(own, "controlPlane");
  const section = nodeAt(talconfig2.root, isControlPlane ? "controlPlane" : "worker");
  const given = Object.entries(entriesOf(own)).filter(
    ([key, node]) => key === "machineSpec" ? !Object.values(entriesOf(node)).every(isZero) : !isZero(node)
  );
  const fields = { kind: "map", entries: new Map([...Object.entries(entriesOf(section)), ...given]) };
  const url = plainAt(fields, "talosImageURL")?.text;
  return {
    host: readHost(own),
    role: isControlPlane ? "controlplane" : "worker",
    own,
    section,
    fields,
    image: url ? `${url}:${mark(".TalosVersion")}` : factoryImage(fields, talconfig2),
    schematic: url ? { id: /[\da-f]{64}$/.exec(url)?.[0] ?? emptySchematic } : readSchematic(fields, talconfig2)
  };
}
var isZero = (node) => node.kind === "scalar" && (node.text === "" || node.value === false);
function readHost(own) {
  const address = requiredAt(own, "ipAddress", scalarAt);
  if (address.text.includes(","))
    throw refusal(address, "A node has several addresses", "Write one node for each machine.");
  const hostname = requiredAt(own, "hostname", scalarAt);
  const host = hasMark(hostname.text) ? hostname.text.replace(/\..*/, "") : hostname.text;
  if (/^\w[\w.-]*$/.test(host)) return host;
  throw refusal(
    hostname,
    "Cannot name a folder after this hostname",
    "Write the part before the first dot as plain text."
  );
}
function factoryImage(fields, { root: root2, file }) {
  const values = {
    RegistryURL: plainAt(root2, "imageFactory.registryURL")?.text ?? "factory.talos.dev",
    Mode: plainAt(fields, "machineSpec.mode")?.text ?? "metal",
    Secureboot: flagAt(fields, "machineSpec.secureboot"),
    ID: mark(".SchematicID"),
    Version: mark(".TalosVersion")
  };
  const template = plainAt(root2, "imageFactory.installerURLTmpl");
  if (template) return renderGoTemplate(template.text, { file, data: new Struct(values), environment: /* @__PURE__ */ new Map() }).text;
  return `${values.RegistryURL}/${values.Mode}-installer${values.Secureboot ? "-secureboot" : ""}/${values.ID}:${values.Version}`;
}
function imageSettings({ image, schematic }) {
  const [, factory, platform, secureboot, end] = /^(.+)\/([\w-]+)-installer(-secureboot)?\/([^/]+)$/.exec(image) ?? [];
  if (![schematic.id, mark(".SchematicID")].some((id) => end === `${id}:${mark(".TalosVersion")}`)) return void 0;
  return {
    ...factory !== "factory.talos.dev" && { factory },
    ...platform !== "metal" && { platform },
    ...secureboot && { secureboot: true }
  };
}
function readSchematic(fields, { comments, file }) {
  const node = nodeAt(fields, "schematic");
  if (node === void 0) return { id: emptySchematic };
  const text = comments.encode([node], [node]);
  const computed = schematicId(text, { file, origins: text.split("\n").map(() => node.origin) });
  if (computed.kind === "computed" && !hasMark(text)) return { id: computed.id, text };
  const reason = computed.kind === "computed" ? "it needs a variable that is encrypted or not set" : computed.reason;
  throw refusal(
    node,
    `Cannot compute the schematic's id: ${reason}`,
    "Set talosImageURL to the image without its tag."
  );
}
function withNodeValues(text, { host, schematic }, talconfig2) {
  const values = {
    ".Node.Host": host,
    ".SchematicID": schematic.id,
    ".TalosVersion": talosVersion(talconfig2).text
  };
  return replaceMarks(text, (name) => values[name]);
}
function talosVersion({ root: root2 }) {
  const node = requiredAt(root2, "talosVersion", plainAt);
  if (!atLeast(node.text, "1.14")) return withText(node, node.text.replace(/^v?/, "v"));
  throw refusal(
    node,
    "talhelper has no released form of the config for Talos 1.14",
    "Set talosVersion to the version that you last generated the configs for. Raise it again after the migration."
  );
}

// src/migrate/talhelper/read-patch.ts
var import_node_path3 = __toESM(require_node_path(), 1);
async function readPatch({ entry, scope, isManifest }, node, talconfig2) {
  if (entry.kind !== "scalar") throw refusal(entry, "A patch isn't text", "Start it with |- or write @FILE.");
  const { variables, comments } = talconfig2;
  const isVerbatim = isManifest || /^[\w./-]+$/.test(entry.text);
  const path = isVerbatim || entry.text.startsWith("@") ? pathOf(entry, talconfig2) : void 0;
  const name = path && import_node_path3.posix.basename(path).replace(/^\d+[-_]|\.(ya?ml|json|tpl)\b/g, "");
  const source = path ? await readText(path, talconfig2.files) : entry.text;
  if (path && isEncrypted(source))
    return { name: name ?? "", scope, text: source, documents: await readEncrypted(path, source, talconfig2) };
  if (path) talconfig2.copied.add(path);
  const start = path ? { file: path, line: 1 } : { file: talconfig2.file, line: (entry.origin?.line ?? 0) + 1 };
  const mark2 = (text2) => isVerbatim ? text2 : variables.markYaml(text2, start);
  const render = (text2) => (isManifest || !isVerbatim) && splitComments(text2).some((part) => !part.isComment && part.text.includes("{{")) ? renderActions(text2, start, node, talconfig2) : text2;
  const text = path ? mark2(render(source)) : render(mark2(source));
  if (path) checkSource(text, path, talconfig2.remarks);
  const origins = text.split("\n").map((_, index) => ({ ...start, line: start.line + index }));
  const documents = parseYaml(variables.withPlainValues(text), { file: start.file, origins });
  return {
    name: name ?? topicOf(documents[0]),
    scope,
    text: comments.encode([], [entry]) + withFinalNewline(text),
    documents
  };
}
function pathOf(entry, { folder, file, variables }) {
  const written = variables.withPlainValues(variables.markText(entry.text, entry.origin ?? { file })).replace(/^@/, "").trim();
  const path = import_node_path3.posix.join(folder, written);
  if (!written.startsWith("/") && !path.startsWith("../")) return path;
  throw refusal(entry, `${written} is outside the repository`, "Move it into the repository, and use a relative path.");
}
function readEncrypted(file, source, talconfig2) {
  const line = source.split("\n").findIndex((text) => /^[^#]*(\$[\w{$]|\{\{)/.test(text)) + 1;
  if (line > 0)
    throw refusal(
      { origin: { file, line } },
      "An encrypted patch has a variable or a template",
      "Move that part to a plain patch."
    );
  talconfig2.encrypted.set(file, parseSopsFile(source, file));
  return readWithReferences(file, talconfig2);
}
var simpleAction = /\{\{-?\s*(\.[.\w]+|"[^"]*"|`[^`]*`)\s*-?\}\}/g;
function renderActions(text, { file, line = 1 }, node, talconfig2) {
  const place = { origin: { file, line: line + text.slice(0, text.indexOf("{{")).split("\n").length - 1 } };
  const unsupported = refusal(place, "Cannot convert this template", "Write its result instead.");
  const computes = text.replace(simpleAction, "").includes("{{");
  const ClusterName = scalarAt(talconfig2.root, "clusterName")?.text ?? "";
  if (computes && (hasMark(text + ClusterName) || /\benv\s+"/.test(text))) throw unsupported;
  const InstallImage = computes ? withNodeValues(node.image, node, talconfig2) : node.image;
  const data = new Struct({
    MachineConfig: new Struct({ MachineType: node.role, MachineInstall: new Struct({ InstallImage }) }),
    ClusterConfig: new Struct({ ClusterName })
  });
  try {
    const rendered2 = renderGoTemplate(text, { file, data, environment: /* @__PURE__ */ new Map() }).text;
    if (computes) talconfig2.remarks.warn("template_replaced", place, "This template is replaced by its current result");
    return rendered2;
  } catch (error) {
    throw error instanceof UserError ? unsupported : error;
  }
}
function withFinalNewline(text) {
  const meaningOf = (one) => parseYaml(one, { file: "" }).map(meaning).join();
  const candidates = [`${text}
`, `${text.replace(/^(.*[:-] [|>])\n/s, "$1-\n")}
`];
  return text.endsWith("\n") ? text : candidates.find((one) => meaningOf(one) === meaningOf(text)) ?? text;
}
function topicOf(root2) {
  const [section] = Object.values(entriesOf(root2));
  const name = scalarAt(root2, "kind")?.text.replace(/Config$/, "") ?? Object.keys(entriesOf(section))[0] ?? "";
  return name.replace(/(?<=[a-z])(?=[A-Z])|\W+/g, "-").toLowerCase();
}

// src/migrate/talhelper/field-patches.ts
var aescbcVariable = "aescbcencryptionsecret";
async function fieldPatches(node, talconfig2) {
  const { root: root2, file, comments } = talconfig2;
  const toPatch = ([name, keys2, ...data], from, scope) => {
    const sources = keys2.split(" ").flatMap((key) => nodeAt(from, key) ?? []);
    const documents = data.flatMap(
      (one) => one["kind"] ? buildMap({ apiVersion: "v1alpha1", ...one }, { file }) : withoutEmpty(buildMap(one, { file })) ?? []
    );
    return { name, scope, documents, text: documents.length > 0 ? comments.encode(documents, sources) : "" };
  };
  const scopeOf = ([, keys2]) => keys2.split(" ").some((key) => nodeAt(node.own, key)) ? "node" : "role";
  return [
    ...(await clusterDrafts(node, talconfig2)).map((draft) => toPatch(draft, root2, "all")),
    ...node.role === "controlplane" ? [toPatch(controlPlaneDraft(root2), root2, "role")] : [],
    ...(await nodeDrafts(node, talconfig2)).map((draft) => toPatch(draft, node.fields, scopeOf(draft)))
  ].filter(({ documents }) => documents.length > 0);
}
function withoutEmpty(node) {
  if (node.kind === "scalar") return node;
  const isWritten = node.kind === "map" && node.origin?.line !== void 0;
  const rest = node.kind === "map" && !isWritten ? mapChildren(node, withoutEmpty) : node;
  return isEmpty(rest) && !isWritten ? void 0 : rest;
}
var hasLinkDocuments = (talconfig2) => atLeast(talosVersion(talconfig2).text, "1.12");
async function clusterDrafts(node, talconfig2) {
  const { root: root2, variables } = talconfig2;
  const { domain, clusterPodNets, clusterSvcNets, cniConfig, additionalMachineCertSans } = entriesOf(root2);
  const network = { dnsDomain: domain, podSubnets: clusterPodNets, serviceSubnets: clusterSvcNets, cni: cniConfig };
  const inlineManifests = await withContents(itemsAt(root2, "inlineManifests"), "contents", talconfig2);
  const aescbcEncryptionSecret = variables.known.has(aescbcVariable) ? mark(aescbcVariable) : void 0;
  const written = scalarAt(node.own, "hostname")?.text ?? "";
  const hostname = mark(".Node.Host") + written.slice(node.host.length);
  const naming = hasLinkDocuments(talconfig2) ? { kind: "HostnameConfig", auto: "off", hostname } : { machine: { network: { hostname } } };
  return [
    ["cluster-network", "", { cluster: { network } }],
    ["cert-sans", "", { machine: { certSANs: additionalMachineCertSans } }],
    ["inline-manifests", "inlineManifests", { cluster: { inlineManifests } }],
    ["etcd-encryption", "", { cluster: { aescbcEncryptionSecret } }],
    ["hostname", "", flagAt(node.own, "ignoreHostname") ? {} : naming],
    [
      "install-image",
      "",
      imageSettings(node) ? {} : { machine: { install: { image: node.image.replace(node.schematic.id, mark(".SchematicID")) } } }
    ]
  ];
}
function controlPlaneDraft(root2) {
  const keys2 = ["allowSchedulingOnControlPlanes", "allowSchedulingOnMasters"];
  const allowSchedulingOnControlPlanes = keys2.some((key) => flagAt(root2, key)) || void 0;
  const apiServer = { certSANs: nodeAt(root2, "additionalApiServerCertSans") };
  return ["control-plane", keys2.join(" "), { cluster: { allowSchedulingOnControlPlanes, apiServer } }];
}
async function nodeDrafts(node, talconfig2) {
  const { fields, own, section } = node;
  const { installDisk, installDiskSelector, machineDisks, kernelModules, nodeTaints, ingressFirewall } = entriesOf(fields);
  const each = (key, kind) => itemsAt(fields, key).map((item) => ({ kind, ...entriesOf(item) }));
  const usesImageArguments = hasLinkDocuments(talconfig2) || flagAt(fields, "machineSpec.useUKI");
  const kernelArguments = "schematic.customization.extraKernelArgs";
  const extraKernelArgs = usesImageArguments ? [] : itemsAt(fields, kernelArguments);
  const certSANs = [
    own,
    flagAt(own, "overrideMachineCertSANs") && nodeAt(own, "certSANs") ? void 0 : section
  ].flatMap((map) => itemsAt(map, "certSANs"));
  const defaultAction = {
    kind: "NetworkDefaultActionConfig",
    ingress: scalarAt(ingressFirewall, "defaultAction") ?? "accept"
  };
  return [
    [
      "install-disk",
      "installDisk installDiskSelector",
      { machine: { install: { disk: installDisk, diskSelector: installDiskSelector } } }
    ],
    ["kernel-arguments", kernelArguments, { machine: { install: { extraKernelArgs } } }],
    ["disks", "machineDisks", { machine: { disks: machineDisks } }],
    ["kernel-modules", "kernelModules", { machine: { kernel: { modules: kernelModules } } }],
    ["labels", "nodeLabels", { machine: { nodeLabels: labels(node, talconfig2) } }],
    ["annotations", "nodeAnnotations", { machine: { nodeAnnotations: rendered("nodeAnnotations", node, talconfig2) } }],
    ["taints", "nodeTaints", { machine: { nodeTaints: entriesOf(nodeTaints) } }],
    [
      "files",
      "machineFiles",
      { machine: { files: await withContents(itemsAt(fields, "machineFiles"), "content", talconfig2) } }
    ],
    ["cert-sans", "certSANs", { machine: { certSANs } }],
    ["nameservers", "nameservers disableSearchDomain", resolver(fields, talconfig2)],
    [
      "firewall",
      "ingressFirewall",
      ingressFirewall ? defaultAction : {},
      ...each("ingressFirewall.rules", "NetworkRuleConfig")
    ],
    ["extension-services", "extensionServices", ...each("extensionServices", "ExtensionServiceConfig")],
    ["volumes", "volumes", ...each("volumes", "VolumeConfig")],
    ["user-volumes", "userVolumes", ...each("userVolumes", "UserVolumeConfig")],
    ["network", "networkInterfaces", ...links(itemsAt(fields, "networkInterfaces"), talconfig2)]
  ];
}
function labels(node, talconfig2) {
  const isReplaced = node.role === "controlplane" && nodeAt(node.fields, "nodeLabels") !== void 0;
  const deletion = { "node.kubernetes.io/exclude-from-external-load-balancers": { $patch: "delete" } };
  return { ...isReplaced && deletion, ...rendered("nodeLabels", node, talconfig2) };
}
function rendered(key, node, talconfig2) {
  const map = nodeAt(node.fields, key);
  return entriesOf(
    map && mapScalars(
      map,
      (value) => value.text.includes("{{") ? withText(value, renderActions(value.text, value.origin ?? talconfig2, node, talconfig2)) : value
    )
  );
}
function resolver(fields, talconfig2) {
  const [nameservers, disableDefault] = [itemsAt(fields, "nameservers"), flagAt(fields, "disableSearchDomain")];
  if (nameservers.length === 0 && !disableDefault) return {};
  return hasLinkDocuments(talconfig2) ? {
    kind: "ResolverConfig",
    nameservers: nameservers.map((address) => ({ address })),
    searchDomains: { disableDefault }
  } : { machine: { network: { nameservers, disableSearchDomain: disableDefault || void 0 } } };
}
function links(interfaces, talconfig2) {
  return hasLinkDocuments(talconfig2) ? linkDocuments(interfaces, talconfig2.remarks) : [{ machine: { network: { interfaces } } }];
}
function withContents(items, key, talconfig2) {
  const read = async (item) => {
    const [entry, rest] = [scalarAt(item, key), { ...entriesOf(item), skipEnvsubst: void 0 }];
    if (!entry?.text.startsWith("@")) return rest;
    const path = pathOf(entry, talconfig2);
    talconfig2.copied.add(path);
    const text = await readRequired(path, talconfig2.files);
    if (isEncrypted(text)) throw refusal(entry, "Cannot include an encrypted file", "Move it into an encrypted patch.");
    if (flagAt(item, "skipEnvsubst")) return { ...rest, [key]: text };
    throw refusal(
      entry,
      "talhelper reformats this file as YAML, so its exact text is unknown",
      "Set skipEnvsubst: true to use the file as it is. If it has variables, write its text here instead."
    );
  };
  return Promise.all(items.map(read));
}

// src/migrate/talhelper/convert-node.ts
var mergeRules = { talosVersion: "v1.14.0" };
async function convertNode(node, bundle, talconfig2) {
  const { remarks } = talconfig2;
  const patches = [];
  let config = generate(node, bundle, talconfig2);
  const apply = (patch) => {
    patch.documents.forEach(refuseSecretKeys);
    const parsed = readPatchDocuments(patch.documents, patch.documents[0]?.origin?.file ?? talconfig2.file);
    const others = parsed.kind === "strategic" ? [] : config.documents.slice(1);
    if (others.length > 0)
      remarks.warn(
        "patch_outdated",
        patch.documents[0] ?? {},
        "The last talhelper refuses this JSON patch, because the config has several documents. It is applied to the first",
        "Your nodes have a config from an older talhelper or talosVersion. Read the live diff before you apply."
      );
    const target = { documents: config.documents.filter((document) => !others.includes(document)) };
    const next = { documents: [...applyPatches(target, [parsed], mergeRules).config.documents, ...others] };
    if (patch.text.trim() !== "")
      patches.push(parsed.kind === "strategic" ? patch : toStrategic(patch, config, next, talconfig2));
    config = next;
  };
  await remarks.attempt(node.own, async () => (await fieldPatches(node, talconfig2)).forEach(apply));
  for (const one of patchEntries(node, talconfig2.root))
    await remarks.attempt(one.entry, async () => apply(await readPatch(one, node, talconfig2)));
  checkResult(config, remarks);
  return { ...node, patches, config: await withoutMarks(config, node, talconfig2) };
}
function refuseSecretKeys(node) {
  for (const [key, child] of childrenOf(node)) {
    if (hasMark(String(key)))
      throw refusal(
        { origin: startOf(child) },
        "A key needs a variable that is encrypted or not set",
        "Set the variable in talenv.yaml. Only values can be secrets."
      );
    refuseSecretKeys(child);
  }
}
function generate({ role, image }, bundle, talconfig2) {
  const { root: root2, file, variables } = talconfig2;
  const [version, endpoint] = [talosVersion(talconfig2), requiredAt(root2, "endpoint", scalarAt)];
  return generateConfig({
    role,
    bundle,
    talosVersion: version,
    kubernetesVersion: requiredAt(root2, "kubernetesVersion", plainAt),
    clusterName: requiredAt(root2, "clusterName", scalarAt),
    endpoint: withText(endpoint, variables.withReferences(endpoint.text)),
    installImage: withText(version, image),
    origin: { file }
  });
}
function patchEntries({ own, section }, root2) {
  const from = (map, key, scope) => itemsAt(map, key).map((entry) => ({ entry, scope, isManifest: key !== "patches" }));
  const inherited = (key, override) => flagAt(own, override) && nodeAt(own, key) ? [] : from(section, key, "role");
  return [
    ...inherited("patches", "overridePatches"),
    ...from(own, "patches", "node"),
    ...from(root2, "patches", "all"),
    ...from(own, "extraManifests", "node"),
    ...inherited("extraManifests", "overrideExtraManifests")
  ];
}
function toStrategic(patch, before, after, { comments, file }) {
  const operations = patch.documents.flatMap((list2) => list2.kind === "list" ? list2.items : []);
  const copy = operations.find((operation) => nodeAt(operation, "from"));
  if (copy) throw refusal(copy, "Cannot convert copy or move in a JSON patch", "Use add and remove.");
  const documents = effectOf(before.documents[0]?.root, after.documents[0]?.root, []).flatMap(
    (data) => data ? buildMap(data, { file }) : []
  );
  const heading = splitComments(patch.text).flatMap(({ isComment, text }) => isComment ? `${text}
` : []);
  return {
    ...patch,
    name: patch.name || topicOf(documents[0]),
    documents,
    text: heading.join("") + comments.encode(documents)
  };
}
function effectOf(before, after, path) {
  const [old, now] = [entriesOf(before), entriesOf(after)];
  const effects = Object.keys({ ...old, ...now }).map((key) => ({
    key,
    parts: changeOf(old[key], now[key], [...path, key])
  }));
  return [0, 1].map((index) => {
    const entries = effects.flatMap(({ key, parts }) => parts[index] ? [[key, parts[index]]] : []);
    return entries.length > 0 ? Object.fromEntries(entries) : void 0;
  });
}
function changeOf(old, now, path) {
  if (equalNodes(old, now)) return [];
  const rule = findField(void 0, path)?.merge;
  if (old === void 0 || now && rule === "replace" || now?.kind === "scalar" && now.value)
    return [void 0, now];
  if (old.kind === "map" && now?.kind === "map") return effectOf(old, now, path);
  if (old.kind === "list" && now?.kind === "list" && !rule && old.items.every((item, index) => equalNodes(item, now.items[index])))
    return [void 0, now.items.slice(old.items.length)];
  return [{ $patch: "delete" }, now];
}
async function withoutMarks({ documents }, node, talconfig2) {
  const expand = (text) => talconfig2.variables.withReferences(withNodeValues(text, node, talconfig2));
  const roots = documents.map(
    ({ root: root2 }) => mapScalars(root2, (value) => hasMark(value.text) ? withText(value, expand(value.text)) : value)
  );
  const adapted = await adaptReferences(roots, talconfig2);
  return { documents: adapted.flatMap((root2) => root2.kind === "map" ? { id: documentId(root2), root: root2 } : []) };
}

// src/migrate/talhelper/secrets.ts
var import_node_path4 = __toESM(require_node_path(), 1);
async function convertBundle(talconfig2) {
  const { bundleFile: file, variables } = talconfig2;
  const source = await readText(file, talconfig2.files);
  const marked = isEncrypted(source) ? "" : variables.markYaml(source, { file });
  const bundle = hasMark(marked) ? parseSecretsBundle(parseYaml(marked, { file })[0], file) : await readSecretsBundle(file, talconfig2);
  const { aescbc } = bundle;
  if (isEncrypted(source)) talconfig2.encrypted.set(file, parseSopsFile(source, file));
  if (aescbc && isEncrypted(source)) variables.addEncrypted(aescbcVariable, file, `secrets/${aescbcVariable}`, aescbc);
  else if (aescbc)
    variables.known.set(aescbcVariable, {
      kind: "plain",
      text: variables.withReferences(aescbc.text),
      origin: aescbc.origin
    });
  const copied = hasMark(marked) ? parseYaml(marked, { file }).flatMap(scalarsOf) : aescbc ? [aescbc] : [];
  const plain = copied.find(({ text: text2 }) => text2 !== "" && !isReference(variables.withReferences(text2)));
  if (plain)
    throw refusal(plain, "A secret of the bundle would be copied in plain text", "Encrypt its file with SOPS.");
  if (!hasMark(marked)) return { bundle, file };
  const text = replaceMarks(
    marked,
    (name) => variables.known.get(name)?.kind === "shell" ? `ref+envsubst://$${name}` : variables.known.get(name)?.text
  );
  return { bundle, file: import_node_path4.posix.join(talconfig2.folder, "secret-references.yaml"), text };
}
async function checkEncrypted({ encrypted, variables, remarks, bundleFile }, readKeys) {
  for (const [file, source] of encrypted) {
    const place = { origin: { file } };
    if (!meaning(source.metadata).includes("AGE ENCRYPTED FILE")) {
      remarks.refuse(
        refusal(
          source.metadata ?? place,
          `${file} has no age recipient`,
          "Add one to .sops.yaml, and run sops updatekeys."
        )
      );
      continue;
    }
    if (file === bundleFile) continue;
    try {
      const values = (await decryptSops(source, await readKeys())).flatMap(scalarsOf);
      const hint = "Change the secret first. See docs/migrate.md#secrets.";
      for (const node of values.filter((value) => isInterpreted(value, variables)))
        remarks.refuse(refusal(node, "talhelper may change this secret, because it has special characters", hint));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      remarks.warn(
        "secrets_unchecked",
        place,
        `Secrets were compared only by name: ${error.message}`,
        "With the age key, migrate also finds values that talhelper changes, such as those with a $."
      );
    }
  }
}
function isInterpreted({ text, origin }, { known, used }) {
  const isInFile = (variable) => variable.origin?.file === origin?.file;
  if (![...known.values()].some(isInFile)) return /\$[\w{$]|\{\{/.test(text);
  const isUsed = [...used].some((variable) => isInFile(variable) && variable.origin?.line === origin?.line);
  return isUsed && /\$[A-Z\d_{]|[\\\n']|^[[{"&*!#\s]|\s#|\s$/.test(text);
}

// src/migrate/talhelper/write-topf.ts
var import_node_path5 = __toESM(require_node_path(), 1);

// src/migrate/talhelper/place-patches.ts
var topfRole = ({ role }) => role === "worker" ? role : "control-plane";
function placePatches(nodes) {
  const stacks = nodes.map((node) => ({
    folders: ["all", topfRole(node), `node/${node.host}`],
    uses: node.patches.map(toUse)
  }));
  const findMisplaced = ({ folders, uses }) => uses.filter((use, index) => {
    const readers = stacks.filter((other) => other.folders[use.depth] === folders[use.depth]);
    const isShared = readers.every(
      (other) => other.uses.some(({ key, depth }) => key === use.key && depth <= use.depth)
    );
    return !isShared || uses.slice(0, index).some((earlier) => earlier.depth > use.depth && overlap(earlier, use));
  });
  for (let moved = stacks.flatMap(findMisplaced); moved.length > 0; moved = stacks.flatMap(findMisplaced))
    for (const use of moved) use.depth += 1;
  return new Map(
    stacks.flatMap(
      ({ folders, uses }) => folders.flatMap(
        (folder, depth) => uses.filter((use) => use.depth === depth).map(({ patch }, index, { length }) => {
          const number = String(index + 1).padStart(Math.max(2, String(length).length), "0");
          return [patch, `${folder}/${number}-${patch.name.replace(/[^\w.-]+/g, "-") || "patch"}`];
        })
      )
    )
  );
}
function toUse(patch, index, all) {
  const identify = ({ name, scope, text }) => `${scope} ${name} ${text}`;
  const repeats = all.slice(0, index).filter((other) => identify(other) === identify(patch)).length;
  return {
    patch,
    key: `${repeats} ${identify(patch)}`,
    paths: patch.documents.flatMap(touchedPaths),
    depth: ["all", "role", "node"].indexOf(patch.scope)
  };
}
function touchedPaths(root2) {
  const kind = scalarAt(root2, "kind")?.text;
  if (kind === void 0) return leafPaths(root2);
  return [`${kind}/${kind === "LinkAliasConfig" ? "" : scalarAt(root2, "name")?.text}/`];
}
function leafPaths(node) {
  if (node.kind !== "map" || isEmpty(node) || node.entries.has("$patch")) return [""];
  return [...node.entries].flatMap(([key, child]) => leafPaths(child).map((path) => `${key}/${path}`));
}
function overlap(a, b) {
  return a.paths.some((one) => b.paths.some((other) => one.startsWith(other) || other.startsWith(one)));
}

// src/migrate/talhelper/write-topf.ts
var contractComment = `# talos-chatops generates the config in the form of this version, which the patches are written for.
# Keep it when you raise talosVersion: newer versions of Talos accept this form. topf itself ignores it.
`;
async function writeTopf(nodes, bundleFile, talconfig2) {
  const { folder, root: root2, file, comments, variables } = talconfig2;
  const patchesDir = await choosePatchesDir(talconfig2);
  const writes = /* @__PURE__ */ new Map();
  const write = (path, text) => writes.set(import_node_path5.posix.join(folder, patchesDir ?? "", path), text);
  const data = {};
  for (const [{ text }, path] of placePatches(nodes)) {
    if (hasMark(text)) write(`${path}.yaml.tpl`, toTemplate(text, data, talconfig2));
    else write(`${path}.yaml`, text);
  }
  const images = nodes.map((node) => {
    const { id, text } = node.schematic;
    const path = `schematics/${schematicName(node, nodes)}.yaml`;
    if (text !== void 0) write(path, text);
    const schematicId2 = text === void 0 ? id : `@${import_node_path5.posix.join(patchesDir ?? "", path)}`;
    return { ...imageSettings(node), ...schematicId2 !== emptySchematic && { schematicId: schematicId2 } };
  });
  const isShared = new Set(images.map((image) => JSON.stringify(image))).size === 1;
  const encode = (map) => comments.encode([
    mapScalars(
      buildMap(map, { file }),
      (node) => hasMark(node.text) ? withText(node, variables.withReferences(node.text)) : node
    )
  ]);
  const version = talosVersion(talconfig2);
  const sections = [
    encode({
      clusterName: scalarAt(root2, "clusterName"),
      clusterEndpoint: scalarAt(root2, "endpoint"),
      talosVersion: atDefinition(version, "talosVersion", talconfig2),
      kubernetesVersion: atDefinition(scalarAt(root2, "kubernetesVersion"), "kubernetesVersion", talconfig2),
      ...isShared && images[0],
      secretsPath: import_node_path5.posix.relative(folder, bundleFile),
      patchesDir
    }),
    contractComment + encode({ versionContract: version.text.split(".", 2).join(".") }),
    Object.keys(data).length > 0 ? encode({ data }) : "",
    encode({
      nodes: nodes.map(
        (node, index) => buildMap({ ...nodeEntry(node), ...!isShared && images[index] }, node.own.origin ?? { file })
      )
    }),
    comments.unwritten().replace(/^#/, "# Other comments from talhelper's files:\n#")
  ];
  return writes.set(import_node_path5.posix.join(folder, "topf.yaml"), sections.filter(Boolean).join("\n"));
}
async function choosePatchesDir({ files, folder }) {
  const lists = ["all", "control-plane", "worker", "node", "schematics"].map(
    (name) => files.list(import_node_path5.posix.join(folder, name))
  );
  return (await Promise.all(lists)).flat().length > 0 ? "topf" : void 0;
}
function toTemplate(text, data, talconfig2) {
  const expression = (name) => {
    const variable = talconfig2.variables.known.get(name);
    if (variable === void 0) return name;
    if (variable.kind === "shell") return `env "${name}"`;
    if (name === variableAt("kubernetesVersion", talconfig2)) return ".KubernetesVersion";
    if (name === variableAt("talosVersion", talconfig2))
      return variable.text.startsWith("v") ? ".TalosVersion" : 'trimPrefix "v" .TalosVersion';
    data[name] = buildScalar(variable.kind === "plain" ? variable.text : variable.text.slice(0, -1), variable.origin);
    return `.Data.${name}`;
  };
  return replaceMarks(text.replace(/\{\{+|\{(?=\uE000)/g, '{{ "$&" }}'), (name) => `{{ ${expression(name)} }}`);
}
function variableAt(key, { written }) {
  return /^\$\{?(\w+)\}?$/.exec(scalarAt(written, key)?.text ?? "")?.[1];
}
function atDefinition(node, key, talconfig2) {
  return node && { ...node, origin: talconfig2.variables.known.get(variableAt(key, talconfig2) ?? "")?.origin ?? node.origin };
}
function schematicName(node, nodes) {
  const isSame = ({ schematic }) => schematic.text === node.schematic.text;
  if (nodes.every(isSame)) return "all";
  return nodes.every((other) => isSame(other) === (other.role === node.role)) ? topfRole(node) : (nodes.find(isSame) ?? node).host;
}
function nodeEntry(node) {
  return { host: node.host, ip: dnsAddress(node) ? void 0 : scalarAt(node.own, "ipAddress"), role: topfRole(node) };
}
function dnsAddress({ own }) {
  const address = scalarAt(own, "ipAddress")?.text ?? "";
  return isIpAddress(address) || hasMark(address) ? void 0 : address;
}

// src/migrate/talhelper/convert-talhelper.ts
async function convertTalhelper(request, files, remarks) {
  const talconfig2 = await readTalconfig(request, files, remarks);
  const secrets = await convertBundle(talconfig2);
  const nodes = [];
  for (const entry of itemsAt(talconfig2.root, "nodes"))
    await remarks.attempt(
      entry,
      async () => nodes.push(await convertNode(readNode(entry, talconfig2), secrets.bundle, talconfig2))
    );
  await checkEncrypted(talconfig2, request.readAgeKeys);
  for (const file of await request.findIgnored([...talconfig2.copied]))
    remarks.refuse(
      refusal(
        { origin: { file } },
        `Git ignores ${file}, so it may hold secrets that must not be copied`,
        "Encrypt it with SOPS, or add it to Git."
      )
    );
  if (!remarks.hasErrors) await checkNodes(nodes, talconfig2);
  if (remarks.hasErrors) return void 0;
  const topf = import_node_path6.posix.join(talconfig2.folder, "topf.yaml");
  const isNew = await files.read(topf) === void 0;
  const writes = await writeTopf(nodes, secrets.file, talconfig2);
  if (secrets.text !== void 0) writes.set(secrets.file, secrets.text);
  for (const file of isNew ? writes.keys() : [])
    if (await files.read(file) !== void 0)
      throw refusal({ origin: { file } }, `Cannot write ${file}: it exists`, "Rename it.");
  const settings = /* @__PURE__ */ new Map([
    [request.settingsPath, await writeSettings(request.settingsPath, writes, nodes, talconfig2)]
  ]);
  const all = new Map(isNew ? [...writes, ...settings] : []);
  const { clusters } = await readSettings(withWrites(files, isNew ? all : settings), { path: request.settingsPath });
  const cluster = clusters.find(({ config }) => config.topf === topf);
  if (cluster === void 0) throw new Error("the settings lack the converted cluster");
  const expected = new Map(nodes.map(({ host, config }) => [usableName(host), { config, explained: [] }]));
  return { writes: all, cluster, expected, nextSteps: nextSteps2(topf, talconfig2) };
}
async function checkNodes(nodes, talconfig2) {
  const { root: root2, remarks } = talconfig2;
  if (nodes.length === 0) throw refusal(root2, "There are no nodes", "List them under nodes.");
  for (const [, second] of Map.groupBy(nodes, ({ host }) => usableName(host)).values())
    if (second) remarks.refuse(refusal(second.own, `Two nodes are named ${second.host}`, "Rename one of them."));
  for (const { config } of nodes)
    for (const note of (await validateConfig(config, { talosVersion: talosVersion(talconfig2).text })).filter(isError))
      remarks.add(note);
  const worker = nodeAt(root2, "worker");
  if (worker && nodes.every(({ role }) => role !== "worker"))
    remarks.warn("key_ignored", worker, "There are no workers, so their section isn't converted");
}
function shellVariables({ variables }) {
  return [...variables.known].filter(([, { kind }]) => kind === "shell").map(([name]) => name);
}
async function writeSettings(path, writes, nodes, talconfig2) {
  const { files, folder, bundleFile } = talconfig2;
  const [topf, environment] = [import_node_path6.posix.join(folder, "topf.yaml"), shellVariables(talconfig2)];
  const proposal = proposeTopf(topf, new Map([...writes, [bundleFile, await readText(bundleFile, files)]]));
  const secrets = { ...proposal.secrets, ...environment.length > 0 && { environment } };
  const needsAddresses = nodes.some((node) => (dnsAddress(node) ?? node.host) !== node.host);
  const listed = needsAddresses ? nodes.map((node) => ({ name: node.host, role: void 0, address: dnsAddress(node) })) : [];
  const fresh = formatSettings([{ ...proposal, secrets, nodes: listed }]).replace(
    "talos-chatops init",
    "talos-chatops migrate"
  );
  const existing = await files.read(path);
  if (existing === void 0) return fresh;
  const { clusters } = await readSettings(files, { path });
  if (clusters.some(({ config }) => config.topf === topf)) return existing;
  const name = clusters.find(({ config }) => config.base.startsWith(import_node_path6.posix.join(folder, "clusterconfig/")))?.name;
  const document = parseDocument(existing);
  if (name === void 0) {
    const free = clusters.some((one) => one.name === proposal.name) ? `${proposal.name}-${clusters.length + 1}` : proposal.name;
    document.setIn(["clusters", free], parseDocument(fresh).getIn(["clusters", proposal.name]));
    document.setIn(["clusters", free, "environment"], `talos-${free}`);
  } else {
    document.setIn(["clusters", name, "config"], { topf });
    for (const [key, value] of Object.entries(secrets))
      if (!document.hasIn(["clusters", name, "secrets", key]))
        document.setIn(["clusters", name, "secrets", key], value);
  }
  return document.toString({ lineWidth: 0, nullStr: "" });
}
function nextSteps2(topf, talconfig2) {
  return [
    `When talos-chatops diff shows no changes, delete ${talconfig2.file} and its patches. Keep the secrets bundle and encrypted env files.`,
    `To upgrade, raise talosVersion in ${topf}. Leave versionContract as it is.`
  ];
}

// src/cli/commands/migrate.ts
async function run(call) {
  const { options, output, signal } = call;
  const destination = await openDestination(call);
  const remarks = new Remarks();
  const conversion = await remarks.attempt({}, () => convert2(call, destination, remarks));
  const nodes = conversion ? await prove(conversion, destination.files, remarks, signal) : [];
  const proven = remarks.hasErrors ? void 0 : conversion;
  const live = proven && !options.flag("offline") ? await compareLive(call, destination, proven, remarks) : void 0;
  const [files, notes, nextSteps3] = [[...proven?.writes.keys() ?? []].sort(), remarks.all, proven?.nextSteps ?? []];
  const written = files.length > 0 && !options.flag("check");
  const proof = nodes.flatMap(describeNode);
  const summary = [
    "```",
    ...proof,
    ...notes.filter(({ location }) => location).map((note) => formatNote(note, false)),
    "```",
    ...nextSteps3.map((step) => `- ${step}`)
  ];
  const pullRequest = proven && written ? await destination.save(proven.writes, summary.join("\n")) : void 0;
  if (output.json) {
    output.writeJson({
      version: 1,
      kind: "migrate",
      nodes,
      notes,
      files,
      written,
      pullRequest,
      nextSteps: nextSteps3,
      live: live && resultJson(live)
    });
  } else {
    showNotes(notes, output);
    if (live) output.write(`${renderTerminal(live, output.terminal)}
`);
    const changes = pullRequest ? [`opened ${pullRequest}`] : files.map((file) => `${written ? "wrote" : "would write"} ${file}`);
    const blocks = [changes, proof, written ? nextSteps3 : ["Nothing was written."]].filter(({ length }) => length > 0);
    output.write(`${logText(blocks.map((lines) => lines.join("\n")).join("\n\n"))}
`);
  }
  if (proven === void 0) return 1;
  return live?.nodes.some(({ kind }) => kind === "changed") ? 2 : 0;
}
async function openDestination(call) {
  const local = await openRepository(call);
  if (!call.options.flag("pullRequest")) return { ...local, save: (writes) => writeAll(local, writes) };
  const { github } = await openGitHub(call, local.root);
  if (github === void 0) {
    const hint = "Run gh auth login or set GITHUB_TOKEN. Outside a clone, pass --repository.";
    throw new UserError("Cannot open a pull request: the token or the repository is unknown", {
      code: "input_invalid",
      hint
    });
  }
  const branch = await readDefaultBranch(github, call);
  const save = (writes, summary) => {
    const files = [...writes].map(([path, text]) => ({ path, text }));
    const body = `Written by \`talos-chatops migrate\`.

${summary}`;
    return proposeFiles(github, branch, { command: "migrate", title: "Migrate the Talos configs", body, files }, call);
  };
  return { root: local.root, files: openRepositoryFiles(github, branch.sha), save };
}
async function convert2(call, { root: root2, files }, remarks) {
  const { args, options, environment } = call;
  const fromRoot = (path) => (0, import_node_path7.relative)(root2, (0, import_node_path7.resolve)(call.directory, path)).split(import_node_path7.sep).join("/");
  const found = args.length > 0 ? args.map(fromRoot) : (await files.list("", call)).filter((path) => /(^|\/)talconfig\.ya?ml$/.test(path) && isCandidate(path));
  const [file, other] = found;
  if (file === void 0 || args.length === 0 && options.text("cluster") !== void 0) {
    const cluster = await readCluster(call, { root: root2, files }, []);
    const { clusters } = await readSettings(files, { path: settingsPath(call, root2) });
    return convertToDocuments(
      cluster,
      clusters.filter(({ name }) => name !== cluster.name),
      files,
      remarks,
      call.signal
    );
  }
  if (other !== void 0)
    throw new UserError(`Cannot choose between ${found.join(", ")}`, {
      code: "input_invalid",
      hint: `Name one, such as: talos-chatops migrate ${file}`
    });
  const secretFile = options.text("secretFile");
  const paths = {
    file,
    envFiles: options.list("envFile").map(fromRoot),
    secretFile: secretFile && fromRoot(secretFile)
  };
  return convertTalhelper(
    {
      ...paths,
      settingsPath: settingsPath(call, root2),
      readAgeKeys: () => readAgeKeys(environment),
      findIgnored: (copied) => findIgnored(root2, copied)
    },
    files,
    remarks
  );
}
async function compareLive(call, repository, conversion, remarks) {
  const context = call.options.text("context");
  const cluster = { ...conversion.cluster, ...context !== void 0 && { context } };
  const files = withWrites(repository.files, conversion.writes);
  const openAccess = () => openPlanAccess(cluster, files, clusterOptions(call, repository));
  const ports = { factory: await openFactory(cluster), redactionKey: (0, import_node_crypto.randomBytes)(32), openAccess };
  try {
    return (await planChanges({ cluster, files, selectors: ["all"], command: "diff all" }, ports, call)).safe;
  } catch (error) {
    if (!(error instanceof UserError) || call.signal.aborted) throw error;
    remarks.warn("live_unchecked", {}, `Not compared with the live nodes: ${error.message}`, error.hint);
    return void 0;
  }
}
function describeNode({ name, result, explained, accepted }) {
  if (result === "different" || result === "invalid") return [`${name}: ${result}`];
  const upgrade = accepted ? "Talos 1.14 accepts it" : "see the warnings about Talos 1.14";
  return [`${name}: ${result} before and after; ${upgrade}`, ...explained.map((line) => `  ${line}`)];
}
async function writeAll({ root: root2, files }, writes) {
  const put = async (path, text) => {
    const file = (0, import_node_path7.join)(root2, path);
    const mode = (await (0, import_promises.stat)(file).catch(() => void 0))?.mode ?? 420;
    await (text === void 0 ? (0, import_promises.rm)(file) : writeFileAtomically(file, text, { replace: true, mode }));
  };
  const replaced = /* @__PURE__ */ new Map();
  for (const [path, text] of writes) {
    try {
      const old = await files.read(path);
      await put(path, text);
      replaced.set(path, old);
    } catch (cause) {
      for (const entry of replaced) await put(...entry);
      throw new UserError(`Cannot write ${path} (${systemErrorCode(cause)}). No file was changed`, {
        code: "input_invalid",
        hint: "Check that you can create its folder and write to it.",
        cause
      });
    }
  }
}
export {
  run
};
