import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  flagForm,
  formatCommand
} from "./chunk-V4ESXN66.mjs";
import {
  underlineWord
} from "./chunk-QCRQHSPC.mjs";
import {
  clusterFlag,
  commandNames,
  commandTable,
  findCommand,
  flagsOf,
  namesOf,
  stageNames
} from "./chunk-HV6TDKEL.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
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
function readFlagValue(word2, value) {
  if (value.kind === "switch") return value.sets;
  if (value.kind !== "choice") return valueReaders[value.kind](word2);
  if (value.choices.includes(word2.text)) return word2.text;
  const nearest = nearestName(word2.text, value.choices);
  throw new ParseError("value_invalid", `The value must be one of ${value.choices.join(", ")}`, word2, { nearest });
}
var clusterPart = "[A-Za-z0-9](?:[A-Za-z0-9._-]{0,251}[A-Za-z0-9])?";
var names = new RegExp(`^${clusterPart}$`);
var nodes = new RegExp(`^(?:${clusterPart}/)?[A-Za-z0-9](?:[A-Za-z0-9._:-]{0,251}[A-Za-z0-9])?$`);
var selectors = new RegExp(`^(?:${clusterPart}/)?[A-Za-z0-9*?][A-Za-z0-9*?._:-]{0,252}$`);
var selectorHint = "Write names, globs such as talos-m*, all, controlplane or workers, or <cluster>/<node>.";
var groups = /* @__PURE__ */ new Set(["all", "controlplane", "workers"]);
function readCluster(word2) {
  return names.test(word2.text) ? word2.text : invalid(word2, "This isn't a cluster name");
}
function readSelector(word2) {
  return selectors.test(word2.text) ? word2.text : invalid(word2, "This isn't a node selector", selectorHint);
}
function readNode(word2) {
  const { text } = word2;
  const isGroup = groups.has(text.slice(text.indexOf("/") + 1)) || /[*?,]/.test(text);
  if (isGroup) invalid(word2, "This command takes one node", "Use one command per node, with the node's name.");
  return nodes.test(text) ? text : invalid(word2, "This isn't a node name");
}
function readPlan(word2) {
  if (/^[0-9a-f]{32,64}$/i.test(word2.text)) return word2.text.toLowerCase();
  return invalid(word2, "This isn't a plan digest", "Copy all 32 digits of the digest from the plan's comment.");
}
function readSnapshot(word2) {
  if (/^[\w./][\w./:+-]{0,500}$/.test(word2.text)) return word2.text;
  return invalid(word2, "This isn't a snapshot", "Use a name from `etcd snapshots`, latest, or a path without spaces.");
}
var version = /^v?(\d{1,4}\.\d{1,4}\.\d{1,4}(?:-[0-9A-Za-z]+(?:[.-][0-9A-Za-z]+)*)?)$/;
function readVersion(word2) {
  const plain = version.exec(word2.text)?.[1];
  return plain ? `v${plain}` : invalid(word2, "This isn't a version", "Write the full version, such as v1.13.9.");
}
var name = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
var image = new RegExp(
  `^(?:[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::\\d{1,5})?/)?${name}(?:/${name})*(?::\\w[\\w.-]{0,127})?(?:@[a-z0-9]+:[0-9a-f]{32,128})?$`
);
function readImage(word2) {
  const { text } = word2;
  const hint = "Write it as registry/path:tag or registry/path@sha256:\u2026.";
  if (text.length > 512 || !image.test(text)) invalid(word2, "This isn't an image reference", hint);
  const isPinned = /[:@]/.test(text.slice(text.lastIndexOf("/") + 1));
  return isPinned ? text : invalid(word2, "The image has neither a tag nor a digest", hint);
}
var unitSeconds = { s: 1, m: 60, h: 3600 };
function readSeconds(word2) {
  if (!/^(?:\d{1,6}[smh])+$/.test(word2.text)) invalid(word2, "This isn't a duration", "Write it as 90s, 5m or 1h30m.");
  const parts = [...word2.text.matchAll(/(\d+)([smh])/g)];
  const seconds = parts.reduce((sum, [, amount, unit = ""]) => sum + Number(amount) * (unitSeconds[unit] ?? 0), 0);
  return seconds >= 1 && seconds <= 24 * 3600 ? seconds : invalid(word2, "The duration must be between 1s and 24h");
}
var systemPartitions = ["STATE", "EPHEMERAL", "META"];
function readPartitions(word2) {
  const labels = word2.text.split(",").filter((label) => label !== "");
  if (labels.length === 0) invalid(word2, "The partition list is empty", "Write it as STATE,EPHEMERAL.");
  const wrong = labels.find((label) => !systemPartitions.includes(label) && !/^[urs]-[A-Za-z0-9-]{1,34}$/.test(label));
  if (wrong === void 0) return [...new Set(labels)];
  const message = "Partitions are STATE, EPHEMERAL, META, and volumes such as u-<name>";
  throw new ParseError("value_invalid", message, word2, { nearest: nearestName(wrong, systemPartitions) });
}
var maxHours = 87600;
function readHours(word2) {
  const isValid = /^[1-9]\d*$/.test(word2.text) && Number(word2.text) <= maxHours;
  return isValid ? Number(word2.text) : invalid(word2, `The hours must be a whole number from 1 to ${maxHours}`);
}
var talosRoles = ["os:reader", "os:operator", "os:etcd:backup", "os:admin"];
function readRoles(word2) {
  const roles = [...new Set(word2.text.split(","))];
  const wrong = roles.find((role) => !talosRoles.includes(role));
  if (wrong === void 0) return roles;
  const nearest = nearestName(wrong, talosRoles);
  throw new ParseError("value_invalid", "This isn't a Talos role", word2, {
    nearest,
    hint: `Use ${talosRoles.join(", ")}.`
  });
}
var maxTextLength = 200;
function readText(word2) {
  const { text } = word2;
  if (text.trim() === "") invalid(word2, "The text is empty");
  if (text.length > maxTextLength) invalid(word2, `The text is longer than ${maxTextLength} characters`);
  return /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/u.test(text) ? invalid(word2, "The text contains control characters") : text;
}
function invalid(word2, message, hint) {
  throw new ParseError("value_invalid", message, word2, { hint });
}

// src/chatops/read-flags.ts
function sortWords(command, words) {
  const flags = [];
  const args = [];
  const commits = [];
  const rest = [...words];
  for (let word2 = rest.shift(); word2 !== void 0; word2 = rest.shift()) {
    if (!isFlag(word2)) {
      (!word2.quoted && word2.text.startsWith("@") ? commits : args).push(word2);
      continue;
    }
    const flag = takeFlag(word2, rest, flagsOf(command));
    if (flags.some(({ spec }) => spec === flag.spec))
      throw new ParseError("flag_repeated", "Duplicate flag", flag.name);
    flags.push(flag);
  }
  return { flags, args, commits };
}
function isFlag({ text, quoted }) {
  return !quoted && text.startsWith("-");
}
function takeFlag(word2, rest, known) {
  const { text, offset, length } = word2;
  const equals = text.indexOf("=");
  const typed = (equals === -1 ? text : text.slice(0, equals)).replace(/^-+/, "");
  const name2 = { offset, length: equals === -1 ? length : equals };
  const spec = known.find((flag) => flag.name === typed);
  if (spec === void 0 || !text.startsWith("--")) throw unknownFlag(typed, name2, known);
  if (spec.value.kind === "switch") {
    if (equals !== -1) throw new ParseError("value_invalid", `--${spec.name} takes no value`, word2);
    return { spec, name: name2, value: word2 };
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
    const word2 = readWord(line, match[0], match.index);
    words.push(word2);
    token.lastIndex = word2.offset + word2.length;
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
function readCommit({ name: name2, usesCommit }, [word2, second]) {
  if (word2 === void 0) return {};
  if (!usesCommit) throw new ParseError("argument_surplus", `${name2} takes no commit`, word2, { hint: "Remove it." });
  if (second !== void 0) throw new ParseError("argument_surplus", "A command takes only one commit", second);
  if (/^@[0-9a-f]{7,64}$/i.test(word2.text)) return { commit: word2.text.slice(1).toLowerCase() };
  const hint = "Write @ and at least 7 characters of the SHA, such as @3f9a1c2.";
  throw new ParseError("value_invalid", "This isn't a commit SHA", word2, { hint });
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
function splitAtCommas(word2) {
  return [...word2.text.matchAll(/[^,]+/g)].map(
    ({ 0: text, index }) => word2.quoted ? { ...word2, text } : { ...word2, text, offset: word2.offset + index, length: text.length }
  );
}
function readSelectors({ field }, words) {
  const unique = new Map(words.map((word2) => [word2.text, { selector: valueReaders.nodes(word2), ...spanOf(word2) }]));
  return { fields: { [field]: [...unique.keys()] }, selectors: [...unique.values()] };
}
function readStages(words) {
  const named = words.flatMap(splitAtCommas).map((word2) => readFlagValue(word2, { kind: "choice", choices: stageNames }));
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
function surplus(message, word2) {
  return new ParseError("argument_surplus", message, word2, { hint: "Put text with spaces in quotes." });
}

// src/cli/io/read-command.ts
function readCommand2(call, name2) {
  const flags = [...findCommand(name2)?.flags ?? [], clusterFlag].flatMap((flag) => flagWords(flag, call.options));
  const line = [name2, ...call.args.map(word), ...flags].join(" ");
  const parsed = parseCommand(line);
  if (parsed.kind === "problem") throw commandError(call, line, parsed.problem);
  return { ...parsed, line };
}
function commandError({ output }, line, problem) {
  const { message, nearest, hint, offset, length } = problem;
  if (!output.json) for (const shown of underlineWord(line, { offset, length }).split("\n")) output.say(`  ${shown}`);
  const next = nearest === void 0 ? hint : `Did you mean ${nearest}?`;
  const word2 = line.slice(offset, offset + length);
  return new UserError(`${message}: ${word2}`, {
    code: problem.code === "node_unknown" ? "node_unknown" : "command_invalid",
    ...next !== void 0 && { hint: next.replace("/talos ", "talos-chatops ") }
  });
}
function flagWords({ name: name2, value }, options) {
  if (value.kind === "switch") return isGiven(name2, options) ? [`--${name2}`] : [];
  const text = options.text(camelCase(name2));
  const texts = text === void 0 ? options.list(camelCase(name2)) : [text];
  return texts.flatMap((one) => [`--${name2}`, word(one)]);
}
function isGiven(name2, options) {
  return name2.startsWith("no-") ? options.isOff(camelCase(name2.slice(3))) : options.flag(camelCase(name2));
}
function camelCase(name2) {
  return name2.replace(/-([a-z0-9])/g, (_, letter) => letter.toUpperCase());
}
function word(text) {
  if (/^[^\s"'“‘=@-][^\s"]*$/.test(text)) return text;
  return `"${text.replace(/["\\]/g, (character) => `\\${character}`)}"`;
}

export {
  parseCommand,
  readCommand2 as readCommand,
  commandError
};
