import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  collectNotes,
  countChanges,
  groupNodes,
  nameNodes,
  needsReboot,
  needsUpgrade
} from "./chunk-NXK2SKNF.mjs";
import {
  alertBlock,
  codeFence,
  isCommit,
  link,
  paragraph,
  tablePieces
} from "./chunk-NYJXBBS6.mjs";
import {
  codeSpan,
  escapeMarkdown,
  hintText,
  htmlText
} from "./chunk-CLBPKZDL.mjs";
import {
  cutText,
  plural,
  roleText,
  shortList,
  visibleText
} from "./chunk-PHGQARF4.mjs";
import {
  diffArrays
} from "./chunk-Z2NULEUA.mjs";
import {
  documentKey,
  formatDocumentId
} from "./chunk-FU67CD5M.mjs";
import {
  encodeYaml
} from "./chunk-DZNSPNPI.mjs";
import {
  formatPath
} from "./chunk-GXZPFVKY.mjs";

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
function linkSource(location, plan, context) {
  const { file, line } = location;
  const label = codeSpan(line === void 0 ? file : `${file}:${line}`);
  return link(label, blobUrl(file, line === void 0 ? "" : `#L${line}`, plan, context));
}
var maxLinks = 12;
function linkSources(sources, plan, context) {
  const links = sources.slice(0, maxLinks).map((source, index) => {
    const { file, from, to } = source;
    const name = sources[index - 1]?.file === file ? "" : file;
    const anchor = from === void 0 ? "" : `#L${from}${to === from ? "" : `-L${to}`}`;
    const label = codeSpan(from === void 0 ? file : `${name}:${formatLines(source)}`);
    return link(label, blobUrl(file, anchor, plan, context));
  });
  const more = sources.length - links.length;
  return `${links.join(", ")}${more > 0 ? ` and ${more} more places` : ""}`;
}
function blobUrl(file, anchor, plan, context) {
  const steps = file.split("/");
  if (context.repositoryUrl === void 0 || !isCommit(plan.revision)) return void 0;
  if (steps.some((step) => step === "" || step === "." || step === "..")) return void 0;
  const path = steps.map((step) => encodeURIComponent(step).replace(/[()'!*]/g, encodeCharacter)).join("/");
  return `${context.repositoryUrl}/blob/${plan.revision}/${path}${anchor}`;
}
function encodeCharacter(character) {
  return `%${character.charCodeAt(0).toString(16).toUpperCase()}`;
}

// src/report/plan/compose-diffs.ts
function composeDiffs(plan, context, maxLineLength = 1e3) {
  const groups = groupChanges(plan);
  let shown = 0;
  return groups.flatMap((group) => {
    shown += group.added + group.removed;
    const details = detailsOf(group, plan, shown <= maxOpenLines);
    const name = `the diff of ${nameNodes(group.nodes, plan).short}`;
    return group.documents.flatMap(
      (document) => composeDocument(document, { plan, context, maxLineLength, details, name })
    );
  });
}
var maxOpenLines = 60;
function detailsOf(group, plan, isOpen) {
  const { short, list } = nameNodes(group.nodes, plan, (node) => `<code>${htmlText(node)}</code>`);
  const who = `${short.slice(0, 1).toUpperCase()}${short.slice(1)}`;
  const title = `<b>${who}</b> \xB7 ${plural(group.changes, "change")} \xB7 +${group.added} \u2212${group.removed}`;
  const start = isOpen ? "<details open>" : "<details>";
  return {
    open: `${start}<summary>${title}</summary>

${list === void 0 ? "" : `On ${list}

`}`,
    reopen: `${start}<summary>${title} (continued)</summary>

`,
    close: "</details>\n\n"
  };
}
var actions = { added: "new document", removed: "document removed", changed: "" };
function composeDocument(document, options) {
  const { plan, context, maxLineLength, details, name } = options;
  const action = actions[document.kind];
  const title = `**${codeSpan(formatDocumentId(document.id))}**${action === "" ? "" : ` \u2013 ${action}`}`;
  const heading = { open: `${title}

`, reopen: `${title} (continued)

`, close: "" };
  const chunks = document.hunks.flatMap((hunk) => hunkChunks(hunk, document.kind, maxLineLength));
  const fence = codeFence(chunks.join(""), "diff");
  const pieces = chunks.map((text2) => ({ wrappers: [details, heading, fence], text: text2, name }));
  const sources = sourceLines(document.hunks.flatMap((hunk) => hunk.changes));
  if (sources.length === 0) return pieces;
  const text = `<sub>Source: ${linkSources(sources, plan, context)}</sub>

`;
  return [...pieces, { wrappers: [details, heading], text, name }];
}
var chunkLines = 150;
var chunkLength = 8e3;
function hunkChunks(hunk, kind, maxLineLength) {
  const header = hunkHeader(hunk, kind);
  const chunks = [];
  let chunk = [`@@ ${header}`];
  let length = 0;
  for (const { sign, text } of hunk.lines) {
    const line = `${sign}${cutText(visibleText(text), maxLineLength)}`;
    if (chunk.length > chunkLines || length + line.length > chunkLength) {
      chunks.push(`${chunk.join("\n")}
`);
      chunk = [];
      length = 0;
    }
    chunk.push(line);
    length += line.length + 1;
  }
  return [...chunks, `${chunk.join("\n")}
`];
}
function hunkHeader(hunk, kind) {
  const place = hunk.breadcrumb === "" ? kind === "changed" ? "top level" : "whole document" : hunk.breadcrumb;
  const sources = formatSources(sourceLines(hunk.changes));
  const source = sources === "" ? "" : ` ${sources}`;
  return cutText(visibleText(`${place} @@${source}`).replaceAll("\n", " "), 300);
}

// src/report/plan/compose-plan.ts
function composeTable(plan) {
  const columns = plan.mode === "offline" ? 3 : 5;
  const rows = plan.nodes.map((node) => nodeCells(node).slice(0, columns));
  return tablePieces(["Node", "Role", "Config", "Reboot", "Image"].slice(0, columns), rows);
}
function nodeCells(node) {
  const role = "role" in node ? roleText(node.role) : "\u2013";
  const image = "image" in node && node.image ? imageCell(node.image) : "\u2013";
  return [codeSpan(node.name), role, stateCell(node), rebootCell(node), image];
}
function stateCell(node) {
  switch (node.kind) {
    case "unchanged":
      return "\u{1F7E2} unchanged";
    case "changed":
      return `\u{1F7E1} **${plural(countChanges(node), "change")}**`;
    case "unreachable":
      return `\u26AA ${node.reason}`;
    case "invalid":
      return "\u{1F534} invalid";
    case "withheld":
      return `\u26AB ${plural(node.changes, "change")}, withheld`;
    default:
      return node;
  }
}
function rebootCell(node) {
  if (needsUpgrade(node)) return "**yes**, to upgrade";
  if (node.kind !== "changed") return "\u2013";
  return node.reboot.kind === "none" ? "no" : "**yes**, after a drain";
}
function imageCell({ liveVersion, desiredVersion, upgrade }) {
  const live = codeSpan(liveVersion);
  if (upgrade === "none") return live;
  if (upgrade === "schematic") return `${live}, **different schematic**`;
  return `${live} \u2192 **${codeSpan(desiredVersion ?? "unknown")}${upgrade === "version" ? "" : ", different schematic"}**`;
}
function composeRemarks(plan, context) {
  const offline = "Compared offline, head against base. No node was contacted and no secret was read.";
  const problems = groupNodes(plan.nodes, (node) => problemText(node, plan, context)).map(
    ({ kind, names, text }) => alertBlock(kind === "invalid" ? "CAUTION" : "WARNING", boldNodes(names, plan) + text)
  );
  const notes = collectNotes(plan).map((note) => noteText(note, plan, context));
  const item = ({ names, text }) => `${boldNodes(names, plan)}: ${text}`;
  return [
    ...plan.mode === "offline" ? [paragraph(alertBlock("NOTE", offline), "a note")] : [],
    ...problems.map((text) => paragraph(text, "a problem")),
    ...listSection("Notes", notes),
    ...listSection("Reboots", groupNodes(plan.nodes.filter(needsReboot), rebootText).map(item)),
    ...listSection("Upgrades", groupNodes(plan.nodes.filter(needsUpgrade), upgradeText).map(item))
  ];
}
function listSection(title, items) {
  const wrappers = [{ open: `### ${title}

`, close: "\n" }];
  return items.map((item) => ({ wrappers, text: `- ${item}
`, name: title.toLowerCase() }));
}
var maxListed = 40;
function boldNodes(nodes, plan) {
  const { short, list } = nameNodes(nodes, plan, escapeMarkdown);
  const names = list === void 0 || nodes.length > maxListed ? short : list;
  return `**${names.replace(/^all /, "All ")}**`;
}
function sentences(message, place, hint) {
  const text = `${escapeMarkdown(message)}${place}`;
  if (hint === void 0) return text;
  return `${text}${/[.!?]$/.test(text) ? "" : "."} ${hintText(hint)}`;
}
function problemText(node, plan, context) {
  switch (node.kind) {
    case "unreachable":
      return ` could not be compared (${node.reason}): ${sentences(node.message, "", node.hint)}`;
    case "invalid": {
      const place = node.location === void 0 ? "" : ` (${linkSource(node.location, plan, context)})`;
      return `: invalid config. ${sentences(node.message, place, node.hint)}`;
    }
    case "withheld":
      return `: ${plural(node.changes, "change")}, not shown because redaction failed.`;
    case "changed":
    case "unchanged":
      return "";
    default:
      return node;
  }
}
var icons = { error: "\u{1F534}", warning: "\u{1F7E1}", info: "\u{1F535}" };
function noteText({ note, nodes }, plan, context) {
  const who = nodes.length === 0 || nodes.length === plan.nodes.length ? "" : `${boldNodes(nodes, plan)}: `;
  const place = note.location === void 0 ? "" : ` \u2013 ${linkSource(note.location, plan, context)}`;
  return `${icons[note.severity]} ${who}${sentences(note.message, place, note.hint)}`;
}
function rebootText(node) {
  const { paths } = node.reboot;
  const why = paths.length === 0 ? "" : `, because of ${shortList(paths.map(codeSpan), 8)}`;
  return `the changes **need a reboot**${why}`;
}
function upgradeText({ image }) {
  const steps = [versionStep(image), schematicStep(image)].filter((step) => step !== "");
  const reasons = escapeMarkdown(image.reasons.join("; "));
  const target = image.desiredImage === void 0 ? "" : `<br>to ${codeSpan(image.desiredImage)}`;
  return `${steps.join(", ")}${reasons === "" ? "" : ` (${reasons})`}${target}`;
}
function versionStep(image) {
  if (image.upgrade === "schematic") return "";
  return `Talos ${codeSpan(image.liveVersion)} \u2192 ${codeSpan(image.desiredVersion ?? "unknown")}`;
}
function schematicStep(image) {
  if (image.upgrade === "version") return "";
  const short = (id) => codeSpan(id === void 0 ? "none" : id.slice(0, 8));
  return `schematic ${short(image.liveSchematic)} \u2192 ${short(image.desiredSchematic)}`;
}

export {
  composeDiffs,
  composeTable,
  composeRemarks
};
