import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  flagForm,
  formatCommand
} from "./chunk-46ODJMBA.mjs";
import {
  commandNames,
  commandTable,
  findCommand,
  flagsOf,
  namesOf,
  stageNames
} from "./chunk-YAPXMYYT.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";

// src/chatops/parsed-command.ts
var ParseError = class extends Error {
  problem;
  constructor(code, message, { offset, length }, { nearest, hint } = {}) {
    super(message);
    this.problem = { code, message, offset, length, ...nearest && { nearest }, ...hint && { hint } };
  }
};
function catchProblem(parse) {
  try {
    return parse();
  } catch (error) {
    if (error instanceof ParseError) return { kind: "problem", problem: error.problem };
    throw error;
  }
}
function spanOf(first, last = first) {
  return { offset: first.offset, length: last.offset + last.length - first.offset };
}

// src/chatops/read-value.ts
var valueReaders = {
  cluster: readCluster,
  hours: readHours,
  image: readImage,
  node: readNode,
  nodes: readSelector,
  partitions: readPartitions,
  plan: readPlan,
  roles: readRoles,
  seconds: readSeconds,
  snapshot: readSnapshot,
  text: readText,
  version: readVersion
};
function readFlagValue(word, value) {
  if (value.kind === "switch") return value.sets;
  if (value.kind !== "choice") return valueReaders[value.kind](word);
  if (value.choices.includes(word.text)) return word.text;
  const nearest = nearestName(word.text, value.choices);
  throw new ParseError("value_invalid", `The value must be one of ${value.choices.join(", ")}`, word, { nearest });
}
var clusterPart = "[A-Za-z0-9](?:[A-Za-z0-9._-]{0,251}[A-Za-z0-9])?";
var names = new RegExp(`^${clusterPart}$`);
var nodes = new RegExp(`^(?:${clusterPart}/)?[A-Za-z0-9](?:[A-Za-z0-9._:-]{0,251}[A-Za-z0-9])?$`);
var selectors = new RegExp(`^(?:${clusterPart}/)?[A-Za-z0-9*?][A-Za-z0-9*?._:-]{0,252}$`);
var selectorHint = "Write names, globs such as talos-m*, all, controlplane or workers, or <cluster>/<node>.";
var groups = /* @__PURE__ */ new Set(["all", "controlplane", "workers"]);
function readCluster(word) {
  return names.test(word.text) ? word.text : invalid(word, "This isn't a cluster name");
}
function readSelector(word) {
  return selectors.test(word.text) ? word.text : invalid(word, "This isn't a node selector", selectorHint);
}
function readNode(word) {
  const { text } = word;
  const isGroup = groups.has(text.slice(text.indexOf("/") + 1)) || /[*?,]/.test(text);
  if (isGroup) invalid(word, "This command takes one node", "Use one command per node, with the node's name.");
  return nodes.test(text) ? text : invalid(word, "This isn't a node name");
}
function readPlan(word) {
  if (/^[0-9a-f]{32,64}$/i.test(word.text)) return word.text.toLowerCase();
  return invalid(word, "This isn't a plan digest", "Copy all 32 digits of the digest from the plan's comment.");
}
function readSnapshot(word) {
  if (/^[\w./][\w./:+-]{0,500}$/.test(word.text)) return word.text;
  return invalid(word, "This isn't a snapshot", "Use a name from `etcd snapshots`, latest, or a path without spaces.");
}
var version = /^v?(\d{1,4}\.\d{1,4}\.\d{1,4}(?:-[0-9A-Za-z]+(?:[.-][0-9A-Za-z]+)*)?)$/;
function readVersion(word) {
  const plain = version.exec(word.text)?.[1];
  return plain ? `v${plain}` : invalid(word, "This isn't a version", "Write the full version, such as v1.13.9.");
}
var name = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
var image = new RegExp(
  `^(?:[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::\\d{1,5})?/)?${name}(?:/${name})*(?::\\w[\\w.-]{0,127})?(?:@[a-z0-9]+:[0-9a-f]{32,128})?$`
);
function readImage(word) {
  const { text } = word;
  const hint = "Write it as registry/path:tag or registry/path@sha256:\u2026.";
  if (text.length > 512 || !image.test(text)) invalid(word, "This isn't an image reference", hint);
  const isPinned = /[:@]/.test(text.slice(text.lastIndexOf("/") + 1));
  return isPinned ? text : invalid(word, "The image has neither a tag nor a digest", hint);
}
var unitSeconds = { s: 1, m: 60, h: 3600 };
function readSeconds(word) {
  if (!/^(?:\d{1,6}[smh])+$/.test(word.text)) invalid(word, "This isn't a duration", "Write it as 90s, 5m or 1h30m.");
  const parts = [...word.text.matchAll(/(\d+)([smh])/g)];
  const seconds = parts.reduce((sum, [, amount, unit = ""]) => sum + Number(amount) * (unitSeconds[unit] ?? 0), 0);
  return seconds >= 1 && seconds <= 24 * 3600 ? seconds : invalid(word, "The duration must be between 1s and 24h");
}
var systemPartitions = ["STATE", "EPHEMERAL", "META"];
function readPartitions(word) {
  const labels = word.text.split(",").filter((label) => label !== "");
  if (labels.length === 0) invalid(word, "The partition list is empty", "Write it as STATE,EPHEMERAL.");
  const wrong = labels.find((label) => !systemPartitions.includes(label) && !/^[urs]-[A-Za-z0-9-]{1,34}$/.test(label));
  if (wrong === void 0) return [...new Set(labels)];
  const message = "Partitions are STATE, EPHEMERAL, META, and volumes such as u-<name>";
  throw new ParseError("value_invalid", message, word, { nearest: nearestName(wrong, systemPartitions) });
}
var maxHours = 87600;
function readHours(word) {
  const isValid = /^[1-9]\d*$/.test(word.text) && Number(word.text) <= maxHours;
  return isValid ? Number(word.text) : invalid(word, `The hours must be a whole number from 1 to ${maxHours}`);
}
var talosRoles = ["os:reader", "os:operator", "os:etcd:backup", "os:admin"];
function readRoles(word) {
  const roles = [...new Set(word.text.split(","))];
  const wrong = roles.find((role) => !talosRoles.includes(role));
  if (wrong === void 0) return roles;
  const nearest = nearestName(wrong, talosRoles);
  throw new ParseError("value_invalid", "This isn't a Talos role", word, {
    nearest,
    hint: `Use ${talosRoles.join(", ")}.`
  });
}
var maxTextLength = 200;
function readText(word) {
  const { text } = word;
  if (text.trim() === "") invalid(word, "The text is empty");
  if (text.length > maxTextLength) invalid(word, `The text is longer than ${maxTextLength} characters`);
  return /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/u.test(text) ? invalid(word, "The text contains control characters") : text;
}
function invalid(word, message, hint) {
  throw new ParseError("value_invalid", message, word, { hint });
}

// src/chatops/read-flags.ts
function sortWords(command, words) {
  const flags = [];
  const args = [];
  const commits = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== void 0; word = rest.shift()) {
    if (!isFlag(word)) {
      (!word.quoted && word.text.startsWith("@") ? commits : args).push(word);
      continue;
    }
    const flag = takeFlag(word, rest, flagsOf(command));
    if (flags.some(({ spec }) => spec === flag.spec))
      throw new ParseError("flag_repeated", "Duplicate flag", flag.name);
    flags.push(flag);
  }
  return { flags, args, commits };
}
function isFlag({ text, quoted }) {
  return !quoted && text.startsWith("-");
}
function takeFlag(word, rest, known) {
  const { text, offset, length } = word;
  const equals = text.indexOf("=");
  const typed = (equals === -1 ? text : text.slice(0, equals)).replace(/^-+/, "");
  const name2 = { offset, length: equals === -1 ? length : equals };
  const spec = known.find((flag) => flag.name === typed);
  if (spec === void 0 || !text.startsWith("--")) throw unknownFlag(typed, name2, known);
  if (spec.value.kind === "switch") {
    if (equals !== -1) throw new ParseError("value_invalid", `--${spec.name} takes no value`, word);
    return { spec, name: name2, value: word };
  }
  const inline = { text: text.slice(equals + 1), offset: offset + equals + 1, length: length - equals - 1 };
  const value = equals === -1 ? rest.shift() : { ...inline, quoted: true };
  if (value !== void 0 && !isFlag(value)) return { spec, name: name2, value };
  throw new ParseError("value_missing", `--${spec.name} needs a value`, name2, {
    hint: `Write it as ${flagForm(spec)}.`
  });
}
function unknownFlag(typed, span, known) {
  const names2 = known.map(({ name: name2 }) => name2);
  const nearest = nearestName(typed, names2);
  const advice = nearest ? { nearest: `--${nearest}` } : { hint: `Use one of --${names2.join(", --")}.` };
  return new ParseError("flag_unknown", "This command has no such flag", span, advice);
}
var writeFlags = {
  dryRun: false,
  acceptDowntime: false,
  allowExtensionChange: false,
  withoutLock: false
};
function readFlags({ flags }, given) {
  const fields = flags.some(({ field }) => field === "dryRun") ? { ...writeFlags } : {};
  for (const { field, value } of flags) {
    if (value.kind === "switch") fields[field] = !value.sets;
    else if ("fallback" in value) fields[field] = value.fallback;
  }
  for (const { spec, value } of given) fields[spec.field] = readFlagValue(value, spec.value);
  return fields;
}
function requireCompatibleFlags(command, given, fields) {
  for (const { spec, name: name2 } of given) {
    if (given.some((other) => other.spec.name === spec.excludes)) {
      throw new ParseError("flag_conflict", `--${spec.name} and --${spec.excludes} can't be used together`, name2);
    }
    const condition = command.flags.find((flag) => flag.name === spec.onlyWith?.flag);
    if (condition && fields[condition.field] !== spec.onlyWith?.value) {
      const needed = `--${condition.name} ${spec.onlyWith?.value}`;
      throw new ParseError("flag_conflict", `--${spec.name} is only for ${needed}`, name2, { hint: `Add ${needed}.` });
    }
  }
}

// src/chatops/split-words.ts
var closing = { '"': '"', "'": "'", "\u201C": '\u201D"\u201C', "\u2018": "\u2019'\u2018" };
function splitWords(line) {
  const words = [];
  const token = /\S+/g;
  for (let match = token.exec(line); match !== null; match = token.exec(line)) {
    const word = readWord(line, match[0], match.index);
    words.push(word);
    token.lastIndex = word.offset + word.length;
  }
  return words;
}
function readWord(line, token, offset) {
  const start = closing[token.charAt(0)] ? 0 : token.indexOf("=") + 1;
  const ends = closing[token.charAt(start)];
  if (ends === void 0) return { text: token, offset, length: token.length, quoted: false };
  const { text, end } = readQuoted(line, offset + start, ends);
  if (/\S/.test(line.charAt(end))) {
    throw new ParseError("quote_open", "A space must follow the closing quote", { offset: end - 1, length: 1 });
  }
  return { text: token.slice(0, start) + text, offset, length: end - offset, quoted: start === 0 };
}
function readQuoted(line, start, ends) {
  let text = "";
  for (let position = start + 1; position < line.length; position++) {
    const character = line.charAt(position);
    if (ends.includes(character)) return { text, end: position + 1 };
    text += character === "\\" ? line.charAt(++position) : character;
  }
  throw new ParseError("quote_open", "This quote is never closed", { offset: start, length: line.length - start });
}

// src/chatops/parse-command.ts
var maxLineLength = 4e3;
function parseCommand(line) {
  return catchProblem(() => {
    if (line.length <= maxLineLength) return readCommand(splitWords(line));
    const message = `The line is longer than ${maxLineLength} characters`;
    throw new ParseError("line_too_long", message, { offset: 0, length: line.length });
  });
}
function readCommand(all) {
  const words = all[0]?.text === "/talos" ? all.slice(1) : all;
  const [first, second] = words;
  if (first === void 0) return { kind: "command", command: { name: "help" }, selectors: [] };
  const subcommand = second && findCommand(`${first.text} ${second.text}`);
  const spec = subcommand ?? findCommand(first.text);
  if (spec === void 0) throw unknownCommand(first, second);
  const rest = words.slice(subcommand ? 2 : 1);
  const nameSpan = spanOf(first, subcommand && second);
  return spec.name === "can" ? readCan(rest, nameSpan) : readFields(spec, rest, nameSpan);
}
function unknownCommand(first, second) {
  const group = commandNames.filter((name2) => name2.startsWith(`${first.text} `));
  if (group.length > 0) {
    const nearest2 = nearestName(second ? `${first.text} ${second.text}` : first.text, group) ?? group[0];
    return new ParseError("command_unknown", `Use ${group.join(" or ")}`, spanOf(first, second), { nearest: nearest2 });
  }
  const nearest = nearestName(first.text, commandTable.flatMap(namesOf));
  const advice = nearest ? { nearest } : { hint: "Run /talos help to list the commands." };
  return new ParseError("command_unknown", "There is no such command", first, advice);
}
function readCan(words, nameSpan) {
  const [first] = words;
  if (first === void 0 || first.text === "/talos" && words.length === 1) {
    const hint = "Add the command to check: /talos can upgrade all.";
    throw new ParseError("argument_missing", "can needs a command", nameSpan, { hint });
  }
  const { command, selectors: selectors2 } = readCommand(words);
  if (command.name !== "can")
    return { kind: "command", command: { name: "can", line: formatCommand(command) }, selectors: selectors2 };
  throw new ParseError("value_invalid", "can needs a different command", first, { hint: "Remove this word." });
}
function readFields(spec, words, nameSpan) {
  const { flags, args, commits } = sortWords(spec, words);
  const flagFields = readFlags(spec, flags);
  const commit = readCommit(spec, commits);
  const { fields, selectors: selectors2 } = readArguments(spec, args, nameSpan);
  requireCompatibleFlags(spec, flags, flagFields);
  const command = { name: spec.name, ...flagFields, ...fields, ...commit };
  requireOneCluster(spec, command, selectors2);
  if (spec.risk !== "destroy" && !("confirm" in command)) return { kind: "command", command, selectors: selectors2 };
  const span = flags.find((flag) => flag.spec.field === "confirm")?.value ?? selectors2[0] ?? nameSpan;
  return checkConfirmation(command, selectors2, span);
}
function readCommit({ name: name2, usesCommit }, [word, second]) {
  if (word === void 0) return {};
  if (!usesCommit) throw new ParseError("argument_surplus", `${name2} takes no commit`, word, { hint: "Remove it." });
  if (second !== void 0) throw new ParseError("argument_surplus", "A command takes only one commit", second);
  if (/^@[0-9a-f]{7,64}$/i.test(word.text)) return { commit: word.text.slice(1).toLowerCase() };
  const hint = "Write @ and at least 7 characters of the SHA, such as @3f9a1c2.";
  throw new ParseError("value_invalid", "This isn't a commit SHA", word, { hint });
}
function requireOneCluster({ risk }, { cluster }, selectors2) {
  const qualified = selectors2.filter(({ selector }) => selector.includes("/"));
  const expected = cluster ?? (risk === "read" ? void 0 : qualified[0]?.selector.split("/")[0]);
  const other = expected && qualified.find(({ selector }) => !selector.startsWith(`${expected}/`));
  if (!other) return;
  throw new ParseError("flag_conflict", "This is a different cluster", other, { hint: "Use one command per cluster." });
}
function checkConfirmation(command, selectors2, span) {
  if (!("node" in command)) return checkClusterConfirmation(command, span);
  const { name: name2, node, confirm, dryRun } = command;
  const bare = node.slice(node.indexOf("/") + 1);
  const isConfirmed = confirm === node || confirm === bare;
  if (isConfirmed || confirm === void 0 && dryRun) return { kind: "command", command, selectors: selectors2 };
  if (confirm !== void 0) {
    throw new ParseError("confirmation_wrong", "--confirm doesn't match the node's name", span, { nearest: bare });
  }
  const message = `${name2} must be confirmed with the node's name`;
  const hint = `Type: /talos ${formatCommand({ ...command, confirm: bare })}`;
  const problem = { code: "confirmation_missing", message, ...spanOf(span), hint };
  return { kind: "unconfirmed", command, selectors: selectors2, problem };
}
function checkClusterConfirmation(command, span) {
  if (command.confirm !== void 0 || command.dryRun) return { kind: "command", command, selectors: [] };
  const message = `${command.name} must be confirmed with the cluster's name`;
  const hint = `Type: /talos ${formatCommand({ ...command, confirm: command.cluster ?? "<cluster>" })}`;
  const problem = { code: "confirmation_missing", message, ...spanOf(span), hint };
  return { kind: "unconfirmed", command, selectors: [], problem };
}
function readArguments({ args: [spec], name: name2 }, all, nameSpan) {
  const words = spec?.kind === "nodes" ? all.flatMap(splitAtCommas) : all;
  const [first, second] = words;
  if (first === void 0 && spec?.required) throw missing(name2, spec, nameSpan);
  if (spec?.kind === "nodes") return readSelectors(spec, words);
  if (spec?.kind === "stages") return { fields: { [spec.field]: readStages(words) }, selectors: [] };
  if (first === void 0) return { fields: {}, selectors: [] };
  if (spec === void 0) throw surplus(`${name2} takes no arguments`, first);
  if (spec.kind === "command" || spec.kind === "line") {
    return { fields: { [spec.field]: readTopic(words, spanOf(first, words.at(-1))) }, selectors: [] };
  }
  const value = valueReaders[spec.kind](first);
  if (second !== void 0) throw surplus(`${name2} takes one ${spec.kind}`, second);
  const selectors2 = spec.kind === "node" ? [{ selector: value, ...spanOf(first) }] : [];
  return { fields: { [spec.field]: value }, selectors: selectors2 };
}
function splitAtCommas(word) {
  return [...word.text.matchAll(/[^,]+/g)].map(
    ({ 0: text, index }) => word.quoted ? { ...word, text } : { ...word, text, offset: word.offset + index, length: text.length }
  );
}
function readSelectors({ field }, words) {
  const unique = new Map(words.map((word) => [word.text, { selector: valueReaders.nodes(word), ...spanOf(word) }]));
  return { fields: { [field]: [...unique.keys()] }, selectors: [...unique.values()] };
}
function readStages(words) {
  const named = words.flatMap(splitAtCommas).map((word) => readFlagValue(word, { kind: "choice", choices: stageNames }));
  return stageNames.filter((stage) => named.includes(stage));
}
function readTopic(words, span) {
  const typed = words.map(({ text }) => text).join(" ");
  const found = findCommand(typed.replace(/^\/talos /, ""));
  if (found !== void 0) return found.name;
  const nearest = nearestName(typed, commandTable.flatMap(namesOf));
  throw new ParseError("command_unknown", "There is no such command", span, { nearest });
}
function missing(name2, { kind, description }, span) {
  const what = kind === "nodes" ? "nodes" : `a ${kind}`;
  return new ParseError("argument_missing", `${name2} needs ${what}`, span, { hint: `Name ${what}: ${description}.` });
}
function surplus(message, word) {
  return new ParseError("argument_surplus", message, word, { hint: "Put text with spaces in quotes." });
}

export {
  parseCommand
};
