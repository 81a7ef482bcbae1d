import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  alignColumns,
  hintLine,
  joinSections,
  logLine,
  paint,
  severityColors,
  wrapText
} from "./chunk-RMW5XAXI.mjs";
import {
  logText,
  plural,
  roleText
} from "./chunk-QCRQHSPC.mjs";
import {
  diffArrays
} from "./chunk-OGQJXIQX.mjs";
import {
  isRefusedByTalos
} from "./chunk-NX4RGMCM.mjs";
import {
  documentKey,
  encodeYaml,
  formatDocumentId
} from "./chunk-B3676QJQ.mjs";
import {
  formatPath
} from "./chunk-MIKBBPY2.mjs";
import {
  formatLocation
} from "./chunk-2GYGV5KD.mjs";

// src/report/plan/result-json.ts
function resultJson(plan) {
  const { cluster, revision, command, mode, digest } = plan;
  const nodes = plan.nodes.map(nodeResult);
  return {
    version: 1,
    kind: "plan",
    cluster,
    revision,
    command,
    mode,
    changed: nodes.some(
      ({ changeCount, image }) => changeCount > 0 || image !== void 0 && image.upgrade !== "none"
    ),
    reboot: nodes.some((node) => node.reboot?.kind === "automatic"),
    nodes,
    digest,
    notes: plan.notes.map(noteResult)
  };
}
function nodeResult(node) {
  const changes = node.kind === "changed" ? changeResults(node) : [];
  return {
    name: node.name,
    state: node.kind,
    notes: node.notes.map(noteResult),
    ..."role" in node && { role: node.role, address: node.address },
    changes,
    changeCount: node.kind === "withheld" ? node.changes : changes.length,
    ...node.kind === "changed" && { reboot: node.reboot },
    ..."image" in node && node.image && { image: node.image },
    ...node.kind === "unreachable" && { reasonCode: node.reason, ...problemOf(node) },
    ...node.kind === "invalid" && { reasonCode: node.code, ...problemOf(node) }
  };
}
function changeResults(node) {
  return node.documents.flatMap(
    (document) => document.changes.map(({ kind, path, origin }) => ({
      kind,
      document: formatDocumentId(document.id),
      path: formatPath(path),
      ...origin && { location: origin }
    }))
  );
}
function noteResult(note) {
  return { code: note.code, severity: note.severity, ...problemOf(note) };
}
function problemOf({ message, hint, location }) {
  return { message, ...hint !== void 0 && { hint }, ...location && { location } };
}

// src/report/plan/summarize-plan.ts
function summarizePlan(plan) {
  const count2 = (matches) => plan.nodes.filter(matches).length;
  const counts = {
    nodes: plan.nodes.length,
    changed: count2((node) => node.kind === "changed"),
    unchanged: count2((node) => node.kind === "unchanged"),
    unreachable: count2((node) => node.kind === "unreachable"),
    invalid: count2(isInvalid),
    withheld: count2((node) => node.kind === "withheld"),
    upgrades: count2(needsUpgrade)
  };
  return { ...counts, headline: headline(counts) };
}
function isInvalid(node) {
  return node.kind === "invalid" || node.kind === "changed" && node.notes.some(isRefusedByTalos);
}
function needsUpgrade(node) {
  return "image" in node && node.image !== void 0 && node.image.upgrade !== "none";
}
function headline(counts) {
  const { nodes, changed, unchanged, upgrades, unreachable, invalid, withheld } = counts;
  if (nodes === 0) return "no nodes selected";
  const parts = [];
  if (changed > 0) parts.push(`${changed} of ${plural(nodes, "node")} ${changed === 1 ? "changes" : "change"}`);
  else if (unchanged === nodes) parts.push(upgrades > 0 ? "no changes to the config" : "no changes");
  else if (unchanged > 0) parts.push(`no changes on ${unchanged} of ${plural(nodes, "node")}`);
  if (upgrades > 0) parts.push(`${upgrades} ${upgrades === 1 ? "needs" : "need"} an upgrade`);
  if (invalid > 0) parts.push(`${invalid} invalid`);
  if (unreachable > 0) parts.push(`${unreachable} unreachable`);
  if (withheld > 0) parts.push(`${withheld} withheld`);
  return parts.join(", ");
}
function countChanges(node) {
  return node.documents.reduce((sum, document) => sum + document.changes.length, 0);
}
function needsReboot(node) {
  return node.kind === "changed" && node.reboot.kind !== "none";
}
var severities = ["error", "warning", "info"];
function collectNotes(plan) {
  const shared = /* @__PURE__ */ new Map();
  const add = (note, node) => {
    const key = JSON.stringify([note.code, note.severity, note.message, note.hint, note.location]);
    const entry = shared.get(key) ?? { note, nodes: [] };
    if (node !== void 0) entry.nodes.push(node);
    shared.set(key, entry);
  };
  for (const note of plan.notes) add(note);
  for (const node of plan.nodes) for (const note of node.notes) add(note, node.name);
  return [...shared.values()].sort((a, b) => severities.indexOf(a.note.severity) - severities.indexOf(b.note.severity));
}
function groupNodes(nodes, describe) {
  return [...Map.groupBy(nodes, describe)].filter(([text]) => text !== "").map(([text, members]) => ({ text, kind: members[0]?.kind, names: members.map((node) => node.name) }));
}
var maxNames = 6;
var maxExceptions = 3;
function nameNodes(nodes, plan, write = (name) => name) {
  const others = plan.nodes.filter((node) => !nodes.includes(node.name)).map((node) => node.name);
  if (others.length === 0 && nodes.length > 1) return { short: `all ${nodes.length} nodes` };
  const names = nodes.map(write).join(", ");
  if (nodes.length <= maxNames) return { short: names };
  if (others.length <= maxExceptions) {
    return { short: `${nodes.length} nodes, all but ${others.map(write).join(", ")}` };
  }
  return { short: `${nodes.length} nodes`, list: names };
}

// src/report/changes/compare-lines.ts
var maxEditLength = 600;
function compareLines(live, desired) {
  if (live.length === 0 || desired.length === 0) return [part("removed", live), part("added", desired)].flat();
  const edit = diffArrays([...live], [...desired], { maxEditLength, comparator: (a, b) => a.text === b.text });
  if (edit === void 0) return compareByPath(live, desired);
  return edit.flatMap(({ added, removed, value }) => part(removed ? "removed" : added ? "added" : "equal", value));
}
function part(kind, lines) {
  return lines.length === 0 ? [] : [{ kind, lines }];
}
function compareByPath(live, desired) {
  const inLive = new Set(live.map(identify));
  const inDesired = new Set(desired.map(identify));
  const parts = [];
  const add = (kind, line) => {
    const last = parts.at(-1);
    if (last?.kind === kind) last.lines.push(line);
    else parts.push({ kind, lines: [line] });
  };
  let [liveAt, desiredAt] = [0, 0];
  for (let step = 0; step < live.length + desired.length; step += 1) {
    const [a, b] = [live[liveAt], desired[desiredAt]];
    if (a !== void 0 && b !== void 0 && identify(a) === identify(b)) {
      add("equal", b);
      liveAt += 1;
      desiredAt += 1;
    } else if (a !== void 0 && (b === void 0 || !inDesired.has(identify(a)) || inLive.has(identify(b)))) {
      add("removed", a);
      liveAt += 1;
    } else if (b !== void 0) {
      add("added", b);
      desiredAt += 1;
    }
  }
  return parts;
}
function identify(line) {
  return `${formatPath(line.path)}
${line.text}`;
}

// src/report/changes/outline-yaml.ts
function outlineYaml(text) {
  const outline = new Outline();
  return text.replace(/\n$/, "").split("\n").map((line) => ({ text: line, path: outline.follow(line) }));
}
var blockStart = /(^|\s)[|>][-+0-9]*$/;
var Outline = class {
  steps = [];
  /** Set inside a block scalar, which includes all lines indented deeper than its key. */
  blockIndent;
  inQuotes = false;
  follow(line) {
    const indent = /^ */.exec(line)?.[0].length ?? 0;
    if (this.isInsideValue(line, indent)) return this.path();
    this.blockIndent = void 0;
    let rest = line.slice(indent);
    let column = indent;
    while (rest === "-" || rest.startsWith("- ")) {
      this.enterItem(column);
      column += 2;
      rest = rest.slice(2);
    }
    const key = readKey(rest);
    if (key !== void 0) {
      this.leave(column);
      this.steps.push({ indent: column, step: key.name });
    }
    const value = key === void 0 ? rest : key.rest;
    if (blockStart.test(value)) this.blockIndent = key === void 0 ? column - 2 : column;
    this.inQuotes = value.startsWith('"') && !endsQuotes(value.slice(1));
    return this.path();
  }
  isInsideValue(line, indent) {
    if (this.inQuotes) {
      this.inQuotes = !endsQuotes(line);
      return true;
    }
    return this.blockIndent !== void 0 && (line.trim() === "" || indent > this.blockIndent);
  }
  enterItem(column) {
    const last = this.steps.find((step) => step.indent === column);
    this.leave(column);
    this.steps.push({ indent: column, step: typeof last?.step === "number" ? last.step + 1 : 0 });
  }
  leave(column) {
    this.steps = this.steps.filter((step) => step.indent < column);
  }
  path() {
    return this.steps.map((step) => step.step);
  }
};
var quotedKey = /^("(?:[^"\\]|\\.)*"|'(?:[^']|'')*'):(?:[ \t]+(.*))?$/s;
var plainKey = /^((?:[^: \t"'#]|:(?=[^ \t])|[ \t"'](?=.)|(?<=[^ \t])#)+):(?:[ \t]+(.*))?$/s;
function readKey(text) {
  if (text.startsWith("? ")) return { name: unquote(text.slice(2)), rest: "" };
  const quoted = quotedKey.exec(text);
  if (quoted !== null) return { name: unquote(quoted[1] ?? ""), rest: quoted[2] ?? "" };
  if (text.startsWith('"') || text.startsWith("'")) return void 0;
  const plain = plainKey.exec(text);
  return plain === null ? void 0 : { name: plain[1] ?? "", rest: plain[2] ?? "" };
}
function unquote(key) {
  if (key.startsWith("'")) return key.slice(1, -1).replaceAll("''", "'");
  if (!key.startsWith('"')) return key;
  try {
    return String(JSON.parse(key));
  } catch {
    return key.slice(1, -1);
  }
}
function endsQuotes(text) {
  return /^(?:[^"\\]|\\.|\\$)*"\s*$/s.test(text);
}

// src/report/changes/encode-document.ts
var prunedLevels = 2;
function encodeDocument(document) {
  const { live, desired } = document;
  if (live === void 0 || desired === void 0) return { live: encode(live), desired: encode(desired) };
  const levels = document.id.kind === void 0 ? prunedLevels : 0;
  const [liveBranches, desiredBranches] = differingBranches(live, desired, levels);
  return { live: encodePruned(liveBranches, live), desired: encodePruned(desiredBranches, desired) };
}
function encodePruned(branches, whole) {
  return encode(branches).map((line) => {
    const section2 = line.path.length === 1 ? whole.entries.get(String(line.path[0])) : void 0;
    const hasKeys = section2?.kind === "map" && section2.entries.size > 0;
    return hasKeys ? { ...line, text: line.text.replace(/ \{\}$/, "") } : line;
  });
}
function encode(root) {
  if (root === void 0 || root.entries.size === 0) return [];
  return outlineYaml(encodeYaml(root, { secret: () => "<secret>" }));
}
function differingBranches(live, desired, levels) {
  if (levels === 0) return [live, desired];
  const liveEntries = /* @__PURE__ */ new Map();
  const desiredEntries = /* @__PURE__ */ new Map();
  for (const key of /* @__PURE__ */ new Set([...live.entries.keys(), ...desired.entries.keys()])) {
    const [a, b] = [live.entries.get(key), desired.entries.get(key)];
    if (a !== void 0 && b !== void 0 && isEqual(a, b)) continue;
    const isDeeper = a?.kind === "map" && b?.kind === "map" && a.entries.size > 0 && b.entries.size > 0;
    const [liveBranch, desiredBranch] = isDeeper ? differingBranches(a, b, levels - 1) : [a, b];
    if (liveBranch !== void 0) liveEntries.set(key, liveBranch);
    if (desiredBranch !== void 0) desiredEntries.set(key, desiredBranch);
  }
  return [inOrder(live, liveEntries), inOrder(desired, desiredEntries)];
}
function inOrder(map, branches) {
  const entries = [...map.entries.keys()].flatMap((key) => {
    const branch = branches.get(key);
    return branch === void 0 ? [] : [[key, branch]];
  });
  return { kind: "map", entries: new Map(entries) };
}
function isEqual(a, b) {
  if (a.kind === "scalar") return b?.kind === "scalar" && a.value === b.value && a.text === b.text;
  if (a.kind === "list") {
    if (b?.kind !== "list" || a.items.length !== b.items.length) return false;
    return a.items.every((item, index) => isEqual(item, b.items[index]));
  }
  if (b?.kind !== "map" || a.entries.size !== b.entries.size) return false;
  return [...a.entries].every(([key, value]) => isEqual(value, b.entries.get(key)));
}

// src/report/changes/diff-document.ts
var contextLines = 3;
function diffDocument(document) {
  const { live, desired } = encodeDocument(document);
  const runs = diffLines(live, desired);
  const blocks = document.kind === "changed" ? runs.flatMap(splitRun).map((run) => withinSection(run, document)) : runs;
  const changes = assignChanges(document.changes, blocks);
  return blocks.map((block, index) => ({ ...block, changes: changes[index] ?? [] }));
}
function isShownElsewhere(block, { changes, elsewhere = [] }) {
  const touches = ({ path }) => [...block.removed, ...block.added].some((line) => isAtOrBelow(line.path, path) || isAtOrBelow(path, line.path));
  return block.changes.length === 0 && elsewhere.some(touches) && !changes.some(touches);
}
function diffLines(live, desired) {
  const blocks = [];
  let equal = [];
  let current;
  const finish = (after) => {
    if (current !== void 0) blocks.push({ ...current, after: after.slice(0, contextLines) });
    current = void 0;
  };
  for (const part2 of compareLines(live, desired)) {
    if (part2.kind === "equal") {
      finish(part2.lines);
      equal = part2.lines;
      continue;
    }
    current ??= { removed: [], added: [], before: equal.slice(-contextLines), gap: equal.length };
    current[part2.kind] = current[part2.kind].concat(part2.lines);
  }
  finish([]);
  return blocks;
}
function splitRun(run) {
  const oldPaths = run.removed.map((line) => formatPath(line.path));
  const newPaths = run.added.map((line) => formatPath(line.path));
  if (new Set(oldPaths).size < oldPaths.length || new Set(newPaths).size < newPaths.length) return [run];
  const positions = new Map(newPaths.map((path, index) => [path, index]));
  const units = [];
  const add = (line, side) => {
    if (line === void 0) return;
    const last = units.at(-1);
    if (last !== void 0 && isAtOrBelow(line.path, last.path)) last[side].push(line);
    else units.push({ path: line.path, removed: [], added: [], [side]: [line] });
  };
  let next = 0;
  for (const [index, line] of run.removed.entries()) {
    const partner = positions.get(oldPaths[index] ?? "") ?? -1;
    for (; next < partner; next += 1) add(run.added[next], "added");
    add(line, "removed");
    if (partner === next) {
      add(run.added[next], "added");
      next += 1;
    }
  }
  for (; next < run.added.length; next += 1) add(run.added[next], "added");
  return units.map(({ removed, added }, index) => ({
    removed,
    added,
    before: index === 0 ? run.before : [],
    after: index === units.length - 1 ? run.after : [],
    gap: index === 0 ? run.gap : 0
  }));
}
function withinSection(block, document) {
  const changed = [...block.removed, ...block.added];
  const isOtherSection = (line, beside) => beside !== void 0 && sectionOf(document, line) !== sectionOf(document, beside);
  const first = block.before.findLastIndex((line) => isOtherSection(line, changed[0]));
  const end = block.after.findIndex((line) => isOtherSection(line, changed.at(-1)));
  return { ...block, before: block.before.slice(first + 1), after: block.after.slice(0, end < 0 ? void 0 : end) };
}
function sectionOf(document, line) {
  return document.id.kind === void 0 ? formatPath(line.path.slice(0, 2)) : "";
}
function isAtOrBelow(path, above) {
  return path.length >= above.length && above.every((step, index) => path[index] === step);
}
function assignChanges(changes, blocks) {
  const inAdded = blockByPath(blocks, (block) => block.added);
  const inRemoved = blockByPath(blocks, (block) => block.removed);
  const assigned = blocks.map(() => []);
  for (const change of changes) {
    const path = formatPath(change.path);
    const sides = change.kind === "removed" ? [inRemoved, inAdded] : [inAdded, inRemoved];
    const index = sides[0]?.get(path) ?? sides[1]?.get(path) ?? 0;
    assigned[index]?.push(change);
  }
  return assigned;
}
function blockByPath(blocks, linesOf) {
  const found = /* @__PURE__ */ new Map();
  for (const [index, block] of blocks.entries()) {
    for (const { path } of linesOf(block)) {
      for (const above of pathsAbove(path)) if (!found.has(above)) found.set(above, index);
    }
  }
  return found;
}
function pathsAbove(path) {
  return path.map((_, index) => formatPath(path.slice(0, path.length - index)));
}

// src/report/changes/group-changes.ts
var known = /* @__PURE__ */ new WeakMap();
function groupChanges(plan) {
  const groups = known.get(plan) ?? findGroups(plan);
  known.set(plan, groups);
  return groups;
}
function findGroups(plan) {
  const groups = Map.groupBy(collectBlocks(plan), (block) => JSON.stringify(block.nodes));
  return [...groups.values()].map(describeGroup).sort((a, b) => b.nodes.length - a.nodes.length);
}
function collectBlocks(plan) {
  const shared = /* @__PURE__ */ new Map();
  for (const node of plan.nodes) {
    if (node.kind !== "changed") continue;
    for (const document of node.documents) {
      for (const [index, block] of diffDocument(document).entries()) {
        if (isShownElsewhere(block, document)) continue;
        const key = blockKey(document, block);
        const known2 = shared.get(key);
        if (known2 === void 0) {
          shared.set(key, { document, nodes: [node.name], index, block, before: block.before, after: block.after });
        } else addNode(known2, node.name, block);
      }
    }
  }
  return [...shared.values()];
}
function blockKey(document, block) {
  const side = (lines) => lines.map((line) => [formatPath(line.path), line.text]);
  return JSON.stringify([documentKey(document.id), document.kind, side(block.removed), side(block.added)]);
}
function addNode(shared, name, block) {
  shared.nodes.push(name);
  shared.before = commonStart([...shared.before].reverse(), [...block.before].reverse()).reverse();
  shared.after = commonStart(shared.after, block.after);
}
function commonStart(a, b) {
  const differs = a.findIndex((line, index) => line.text !== b[index]?.text);
  return a.slice(0, differs < 0 ? a.length : differs);
}
function describeGroup(blocks) {
  const byDocument = Map.groupBy(blocks, (block) => block.document);
  const documents = [...byDocument].map(([document, ofDocument]) => ({
    id: document.id,
    kind: document.kind,
    hunks: joinNeighbors(ofDocument).map(describeHunk)
  }));
  return {
    nodes: blocks[0]?.nodes ?? [],
    documents,
    changes: count(blocks, (block) => block.block.changes),
    added: count(blocks, (block) => block.block.added),
    removed: count(blocks, (block) => block.block.removed)
  };
}
function count(blocks, list) {
  return blocks.reduce((sum, block) => sum + list(block).length, 0);
}
function joinNeighbors(blocks) {
  const hunks = [];
  let last;
  for (const block of blocks) {
    const touches = last !== void 0 && block.index === last.index + 1 && section(block) === section(last) && block.block.gap <= Math.min(last.after.length + block.before.length, 2 * contextLines);
    if (touches) hunks.at(-1)?.push(block);
    else hunks.push([block]);
    last = block;
  }
  return hunks;
}
function section({ document, block }) {
  const [line] = [...block.removed, ...block.added];
  return line === void 0 ? "" : sectionOf(document, line);
}
function describeHunk(blocks) {
  const paths = blocks.flatMap(({ block }) => [...block.removed, ...block.added].map((line) => line.path));
  const lines = [];
  for (const [position, { block, before, after }] of blocks.entries()) {
    const shown = position === 0 ? before.length : Math.max(0, block.gap - (blocks[position - 1]?.after.length ?? 0));
    lines.push(...withSign(" ", before.slice(before.length - shown)));
    lines.push(...withSign("-", block.removed), ...withSign("+", block.added), ...withSign(" ", after));
  }
  return {
    breadcrumb: breadcrumbOf(enclosingPath(paths), blocks[0]?.document),
    lines: dedent(trimContext(lines)),
    changes: blocks.flatMap(({ block }) => block.changes)
  };
}
function breadcrumbOf(path, document) {
  const breadcrumb = formatPath(path);
  if (!/^machine\.files\[\d+\]$/.test(breadcrumb)) return breadcrumb;
  const [live, desired] = [document?.live, document?.desired].map((root) => {
    const file = [...path, "path"].reduce(childOf, root);
    return file?.kind === "scalar" ? file.text : "";
  });
  return live === desired && /^[\w./-]{1,200}$/.test(live ?? "") ? `${breadcrumb} (${live})` : breadcrumb;
}
function childOf(node, step) {
  if (node?.kind === "list") return node.items[Number(step)];
  return node?.kind === "map" ? node.entries.get(String(step)) : void 0;
}
function withSign(sign, lines) {
  return lines.map(({ text }) => ({ sign, text }));
}
function trimContext(lines) {
  const column = smallest(lines.filter((line) => line.sign !== " ").map(columnOf));
  const first = lines.findIndex((line) => line.sign !== " ");
  const last = lines.findLastIndex((line) => line.sign !== " ");
  const isOutside = (line) => columnOf(line) < column;
  const inside = lines.slice(0, first).findLastIndex(isOutside) + 1;
  const from = inside + lines.slice(inside).findIndex((line) => line.sign !== " " || columnOf(line) === column);
  const end = lines.slice(last + 1).findIndex(isOutside);
  return lines.slice(from, end < 0 ? void 0 : last + 1 + end);
}
function columnOf(line) {
  return /^ *(?:- )*/.exec(line.text)?.[0].length ?? 0;
}
function enclosingPath(paths) {
  const [first = [], ...others] = paths;
  const differs = first.findIndex((step, index) => others.some((path) => path[index] !== step));
  const common = differs < 0 ? first : first.slice(0, differs);
  return common.length > 0 && paths.some((path) => path.length === common.length) ? common.slice(0, -1) : common;
}
function dedent(lines) {
  const indents = lines.filter((line) => line.text.trim() !== "").map((line) => line.text.search(/\S/));
  const indent = smallest(indents);
  return lines.map((line) => ({ sign: line.sign, text: line.text.slice(indent) }));
}
function smallest(numbers) {
  return numbers.reduce((least, number) => Math.min(least, number), Number.POSITIVE_INFINITY);
}

// src/report/plan/source-lines.ts
function sourceLines(changes) {
  const origins = changes.flatMap((change) => change.origin ?? []);
  const byFile = Map.groupBy(origins, (origin) => origin.file);
  return [...byFile].flatMap(([file, places]) => {
    const lines = [...new Set(places.map((place) => place.line))].filter((line) => line !== void 0);
    return lines.length === 0 ? [{ file }] : joinLines(lines).map(([from, to]) => ({ file, from, to }));
  });
}
function joinLines(lines) {
  const ranges = [];
  for (const line of [...lines].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last !== void 0 && line === last[1] + 1) last[1] = line;
    else ranges.push([line, line]);
  }
  return ranges;
}
function formatLines({ from, to }) {
  if (from === void 0) return "";
  return to === void 0 || to === from ? `${from}` : `${from}-${to}`;
}
var maxRanges = 4;
function formatSources(sources) {
  const [first] = sources;
  if (first === void 0) return "";
  const ranges = sources.filter((source) => source.file === first.file).map(formatLines);
  const lines = ranges.slice(0, maxRanges).join(",");
  const more = ranges.length > maxRanges || sources.length > ranges.length ? " \u2026" : "";
  return `${first.file}${lines === "" ? "" : `:${lines}`}${more}`;
}

// src/report/plan/render-terminal.ts
function renderTerminal(plan, options) {
  const title = paint(`${logText(plan.cluster)}: ${summarizePlan(plan).headline}`, "bold", options);
  const table = alignColumns(plan.nodes.map(nodeCells), options);
  return joinSections([title, table, ...terminalChanges(plan, options), paint(footerText(plan), "dim", options)]);
}
function terminalChanges(plan, options) {
  const section2 = ({ names, text }, color) => {
    const [first, ...rest] = text.split("\n");
    return [paint(wrapText(`${listNodes(names, plan)}: ${first}`, options.width), color, options), ...rest].join("\n");
  };
  return [
    ...groupNodes(plan.nodes, (node) => problemText(node, options)).map((group) => section2(group, "red")),
    ...noteTexts(plan, options),
    ...groupNodes(plan.nodes.filter(needsReboot), rebootText).map((group) => section2(group)),
    ...groupNodes(plan.nodes.filter(needsUpgrade), upgradeText).map((group) => section2(group)),
    ...groupChanges(plan).map((group) => groupText(group, plan, options))
  ];
}
function nodeCells(node) {
  return [
    { text: logText(node.name) },
    { text: "role" in node ? roleText(node.role) : "" },
    stateCell(node),
    needsReboot(node) ? { text: "drain and reboot", color: "yellow" } : { text: "" },
    { text: "image" in node && node.image ? imageText(node.image) : "" }
  ];
}
function stateCell(node) {
  switch (node.kind) {
    case "unchanged":
      return { text: "unchanged", color: "green" };
    case "changed":
      return { text: plural(countChanges(node), "change"), color: "yellow" };
    case "unreachable":
      return { text: node.reason, color: "red" };
    case "invalid":
      return { text: "invalid", color: "red" };
    case "withheld":
      return { text: `${plural(node.changes, "change")}, withheld`, color: "red" };
    default:
      return node;
  }
}
function imageText({ liveVersion, desiredVersion, upgrade }) {
  const version = upgrade.includes("version") ? ` \u2192 ${desiredVersion ?? "unknown"}` : "";
  return logText(`${liveVersion}${version}${upgrade.includes("schematic") ? ", different schematic" : ""}`);
}
function problemText(node, options) {
  if (node.kind === "withheld") return "changes not shown because redaction failed";
  if (node.kind !== "unreachable" && node.kind !== "invalid") return "";
  const place = node.kind === "invalid" && node.location !== void 0 ? ` (${formatLocation(node.location)})` : "";
  return `${logLine(`${node.message}${place}`)}${hintLine(node.hint, options)}`;
}
function noteTexts(plan, options) {
  return collectNotes(plan).map(({ note, nodes }) => {
    const label = paint(`${note.severity}:`, severityColors[note.severity], options);
    const who = nodes.length === 0 ? "" : `${nodes.map(logText).join(", ")}: `;
    const place = note.location === void 0 ? "" : ` (${logText(formatLocation(note.location))})`;
    const text = `${label} ${who}${logLine(note.message)}${place}`;
    return `${wrapText(text, options.width)}${hintLine(note.hint, options)}`;
  });
}
function rebootText({ reboot }) {
  const why = reboot.paths.length === 0 ? "" : `, because of ${logLine(reboot.paths.join(", "))}`;
  return `the changes need a reboot${why}`;
}
function upgradeText(node) {
  const { reasons, desiredImage, liveSchematic, desiredSchematic, upgrade } = node.image;
  const short = (id) => logText(id?.slice(0, 8) ?? "none");
  const schematic = upgrade === "version" ? "" : `, schematic ${short(liveSchematic)} \u2192 ${short(desiredSchematic)}`;
  const why = reasons.length === 0 ? "" : ` (${logLine(reasons.join("; "))})`;
  return `needs an upgrade${schematic}${why}${desiredImage === void 0 ? "" : `
  to ${logLine(desiredImage)}`}`;
}
function listNodes(names, plan) {
  const { short, list } = nameNodes(names, plan, logText);
  return list ?? short;
}
function groupText(group, plan, options) {
  const title = `${listNodes(group.nodes, plan)} \xB7 ${plural(group.changes, "change")} \xB7 +${group.added} \u2212${group.removed}`;
  const lines = [paint(title, "bold", options)];
  for (const document of group.documents) {
    const action = { added: " (new document)", removed: " (document removed)", changed: "" }[document.kind];
    lines.push(paint(`--- ${logText(formatDocumentId(document.id))}${action}`, "bold", options));
    for (const hunk of document.hunks) {
      const sources = formatSources(sourceLines(hunk.changes));
      const place = hunk.breadcrumb === "" ? "" : ` ${hunk.breadcrumb}`;
      lines.push(paint(logText(`@@${place} @@${sources === "" ? "" : ` ${sources}`}`), "cyan", options));
      lines.push(...hunk.lines.map((line) => hunkLine(line, options)));
    }
  }
  return lines.join("\n");
}
function hunkLine({ sign, text }, options) {
  const line = logText(`${sign}${text}`);
  if (sign === " ") return line;
  return paint(line, sign === "+" ? "green" : "red", options);
}
function footerText(plan) {
  const revision = plan.revision.replace(/^([0-9a-f]{7})[0-9a-f]{33,57}/, "$1");
  const mode = plan.mode === "offline" ? " \xB7 offline: head against base" : "";
  return `revision ${logText(revision)} \xB7 digest ${plan.digest.slice(0, 12)}${mode}`;
}

export {
  resultJson,
  isInvalid,
  needsUpgrade,
  renderTerminal,
  terminalChanges,
  footerText
};
