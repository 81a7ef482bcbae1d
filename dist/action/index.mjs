import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
var __create = Object.create;
var __defProp = Object.defineProperty;
var __getOwnPropDesc = Object.getOwnPropertyDescriptor;
var __getOwnPropNames = Object.getOwnPropertyNames;
var __getProtoOf = Object.getPrototypeOf;
var __hasOwnProp = Object.prototype.hasOwnProperty;
var __require = /* @__PURE__ */ ((x) => typeof require !== "undefined" ? require : typeof Proxy !== "undefined" ? new Proxy(x, {
  get: (a, b) => (typeof require !== "undefined" ? require : a)[b]
}) : x)(function(x) {
  if (typeof require !== "undefined") return require.apply(this, arguments);
  throw Error('Dynamic require of "' + x + '" is not supported');
});
var __commonJS = (cb, mod) => function __require2() {
  try {
    return mod || (0, cb[__getOwnPropNames(cb)[0]])((mod = { exports: {} }).exports, mod), mod.exports;
  } catch (e) {
    throw mod = 0, e;
  }
};
var __copyProps = (to, from, except, desc) => {
  if (from && typeof from === "object" || typeof from === "function") {
    for (let key of __getOwnPropNames(from))
      if (!__hasOwnProp.call(to, key) && key !== except)
        __defProp(to, key, { get: () => from[key], enumerable: !(desc = __getOwnPropDesc(from, key)) || desc.enumerable });
  }
  return to;
};
var __toESM = (mod, isNodeMode, target) => (target = mod != null ? __create(__getProtoOf(mod)) : {}, __copyProps(
  // If the importer is in node compatibility mode or this is not an ESM
  // file that has been converted to a CommonJS file using a Babel-
  // compatible transform (i.e. "__esModule" has not been set), then set
  // "default" to the CommonJS "module.exports" for node compatibility.
  isNodeMode || !mod || !mod.__esModule ? __defProp(target, "default", { value: mod, enumerable: true }) : target,
  mod
));

// required:node:fs
var require_node_fs = __commonJS({
  "required:node:fs"(exports, module) {
    module.exports = __require("node:fs");
  }
});

// src/action/screen-comment.ts
var import_node_fs = __toESM(require_node_fs(), 1);

// src/chatops/read-formatted-abort.ts
var maxLength = 500;
var markup = /~~.*?~~|[`*\u201c\u201d]|(?<!\w)_+|_+(?!\w)|<\/?(?:code|b|strong|em|i|kbd|p|div)>/gi;
var opening = /^(?:\s*(?:edit|update)(?: ?\d)?:)?(?:\s*@[\w/[\]-]+[,:]?)*\s*(?:please,? +)?/i;
var foreignText = /^(?:\s*(?:>|[-+*] )| {4}|\t)/;
var describingVerbs = "stops|aborts|cancels|discards|ends|finishes|means|leaves|lets|releases";
var ambiguousVerbs = "works|fails|takes|seems|waits|makes";
var otherVerbs = "is|was|does|did|has|had|will|won|would|can|cannot|could|should|may|might|must|stopped|worked|failed";
var adverb = "(?:(?:[a-z]+ly|just|also|always|never|still) +)?";
var sentence = new RegExp(
  [
    String.raw`^(?:['\u2019]s|\s*\?)`,
    String.raw`^\s*[:\u2014\u2013-]?\s+${adverb}(?:${describingVerbs})\b`,
    String.raw`^\s+${adverb}(?:${ambiguousVerbs})\b`,
    String.raw`^\s+(?:${otherVerbs})(?:n?['\u2019]t)?\b`,
    String.raw`^\s+(?:if|when|in case|on a|or +/talos)\b`
  ].join("|"),
  "i"
);
function withoutFormatting(line) {
  return line.slice(0, maxLength).replace(markup, "").replace(opening, "").trim();
}
function readFormattedAbort(line) {
  if (foreignText.test(line)) return void 0;
  const [, command, flag = "", rest = ""] = /^(\/talos +(?:abort|cancel))\b(?:[,:]? +(--cluster[ =]+\S+))?(.*)/i.exec(withoutFormatting(line)) ?? [];
  return command === void 0 || sentence.test(rest) ? void 0 : `${command} ${flag} ${rest}`;
}

// src/chatops/find-command-lines.ts
var maxCommands = 10;
var maxLines = 2e3;
var commandStart = /^ {0,3}\/talos(\s|$)/i;
var abortStart = /^\/talos\s+\W?(abort|cancel)\b(?!\s+--(help|dry-run)$)/i;
function scanComment(comment) {
  const { commands: lines, rest } = takeCommands(splitLines(comment));
  const misplaced = findMisplaced(rest);
  return lines.length > 0 || misplaced !== void 0 ? { lines, misplaced } : void 0;
}
function splitLines(comment) {
  const isOwnComment = comment.startsWith("<!-- talos-chatops ");
  if (isOwnComment || !/\/talos/i.test(comment)) return [];
  const text = plainSpaces(comment).replace(/\r\n?/g, "\n");
  const lines = text.replace(/\n\s*\n/g, "\n\n").split("\n", maxLines);
  const commandInHtml = /^ {0,3}(<div>|<p>)?\/talos/i;
  return lines.flatMap((line) => commandInHtml.test(line) ? splitAtHtml(line) : line).slice(0, maxLines);
}
function splitAtHtml(line) {
  const text = line.replace(/<!--[^<>]*-->|<\/?(b|em|i|span|strong)>/gi, "");
  return text.split(/<\/?(?:br|div|p) ?\/?>/i).filter((part) => part.trim() !== "");
}
function takeCommands(lines) {
  const abort = takeFormattedAbort(lines);
  if (abort !== void 0) return abort;
  const commands = [];
  for (const [index, line] of lines.entries()) {
    if (line.trim() === "") continue;
    const mayBeHidden = /<[!a-z]/i.test(lines.slice(0, index).join());
    if (!commandStart.test(line) || mayBeHidden || commands.length === maxCommands)
      return { commands, rest: lines.slice(index) };
    commands.push(toCommand(line, lines.slice(index + 1)));
  }
  return { commands, rest: [] };
}
function takeFormattedAbort(lines) {
  const isFence = (line2 = "") => /^ {0,3}(`{3,}|~{3,})\w*\s*$/.test(line2);
  const index = lines.findIndex((line2) => !isFence(line2) && withoutFormatting(line2) !== "");
  const [line = "", ...below] = lines.slice(index);
  const isInBlock = lines.slice(0, index).some(isFence);
  const isPlain = index === lines.findIndex((text) => text.trim() !== "") && abortStart.test(line.trim());
  if (isPlain || isInBlock && !isFence(below[0])) return void 0;
  const abort = toFormattedAbort(line, below);
  return abort === void 0 ? void 0 : { commands: [abort], rest: isInBlock ? below.slice(1) : below };
}
function toFormattedAbort(line, below = []) {
  const text = readFormattedAbort(line)?.replace(/ +/g, " ").trim();
  return text !== void 0 && abortStart.test(text) ? toCommand(text, below) : void 0;
}
function toCommand(line, below = []) {
  const command = plainDashes(line.trim().replace(/^\/talos/i, "/talos"));
  const isAbort = abortStart.test(command);
  if (!isAbort && !/^\/talos\s+reject\b/.test(command)) return [command, ...findStrayText(below)].join("\n");
  const nextLine = plainDashes(below.find((text) => text.trim() !== "")?.slice(0, 300) ?? "");
  const [, cluster] = /^\S+\s+[`"*]?\w+[`"*]?\s+(?:--force\s+)?(?:`(?=[^ =]+[ =][^ ]+$))?--cluster[ =]+\W?([\w.-]*\w)/.exec(
    command.replaceAll("**", "")
  ) ?? /^[^\w>]*--cluster[ =]+\W?([\w.-]*\w)\W*$/.exec(withoutMarkup(nextLine)) ?? [];
  const stop = isAbort ? "/talos abort" : command;
  return cluster === void 0 || stop.includes("--cluster") ? stop : `${stop} --cluster ${cluster}`;
}
function findStrayText(below) {
  const [own = "", ...others] = ["", ...below].join("\n").split("\n\n");
  const next = others.find((paragraph) => new RegExp("\\p{L}|@\\d{7}", "u").test(withoutMarkup(paragraph))) ?? "";
  const ownText = own.split("\n").filter((line) => line.trim() !== "" && !commandStart.test(line));
  return [...ownText, ...next.split("\n").filter(isFlagLine)].slice(0, 1);
}
var withoutMarkup = (text) => text.replace(/<[^<>]*>|\[x\]/gi, "");
function isFlagLine(line) {
  const flagStart = new RegExp("^\\P{L}*((?<!\\d|--)([\\p{Pd}\\u2212][a-z]|--[A-Z])|@(plan-)?[\\da-f]{7,}\\b)", "u");
  return [flagStart, /^[^\p{L}#]*dry.?run[^\p{L}:]*$/iu].some((pattern) => pattern.test(withoutMarkup(line)));
}
var blockStart = /^[\s\d.)*+-]*(?:(?<fence>`{3,}(?=[^`]*$)|~{3,})|<!--|<(?<tag>blockquote|code|pre)\b)/;
var quoteOrCodeStart = /^( {0,3}>| {4}|\t)|`|~~~|<!--|<(blockquote|code|pre)\b/;
var originalMessageStart = new RegExp("^(_{20}|-{5,} ?\\p{L}|From: )", "u");
function findMisplaced(lines) {
  let blockEnd;
  for (const line of lines) {
    if (blockEnd !== void 0) {
      if (line.includes(blockEnd)) blockEnd = void 0;
      continue;
    }
    if (originalMessageStart.test(line)) return void 0;
    const [ownText = ""] = line.replace(/`[^`]+`/g, "code").split(quoteOrCodeStart, 1);
    const command = [line, ...splitAtHtml(ownText)].find((part) => commandStart.test(part));
    const misplaced = command === void 0 ? toFormattedAbort(line) : toCommand(command);
    if (misplaced !== void 0) return misplaced;
    blockEnd = endOfOpenBlock(line);
  }
  return void 0;
}
var maxFenceLength = 32;
function endOfOpenBlock(line) {
  const groups = blockStart.exec(line)?.groups;
  if (groups === void 0) return void 0;
  const { fence, tag } = groups;
  const end = tag === void 0 ? "-->" : `</${tag}>`;
  return fence?.slice(0, maxFenceLength) ?? (line.includes(end) ? void 0 : end);
}
function plainSpaces(line) {
  return line.replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]|&nbsp;/g, " ").replace(/[\u200b-\u200f\u2060\ufeff]/g, "");
}
function plainDashes(line) {
  return line.replace(/(^|\s)[\u2014\u2013](?=\w)/g, "$1--").replace(/[\u2010\u2011\u2012\u2212]/g, "-");
}

// src/shared/own-issue.ts
var markerStart = "<!-- talos-chatops issue ";
function isAssociated(association) {
  return association === "OWNER" || association === "MEMBER" || association === "COLLABORATOR";
}
function takesCommands({ body, user, author_association }) {
  const hasMarker = typeof body === "string" && body.startsWith(markerStart);
  return hasMarker && (Object(user).type === "Bot" || isAssociated(author_association));
}

// src/shared/untrusted-json.ts
function fieldsOf(value) {
  return typeof value === "object" && !Array.isArray(value) ? Object(value) : {};
}

// src/action/payload.ts
function isBot(user) {
  return fieldsOf(user)["type"] === "Bot";
}

// src/action/screen-comment.ts
function screenRun(environment) {
  if (environment["GITHUB_EVENT_NAME"] !== "issue_comment") return void 0;
  return screenComment(readPayload(environment["GITHUB_EVENT_PATH"]));
}
function screenComment(payload) {
  const issue = fieldsOf(payload["issue"]);
  const { body, user, performed_via_github_app: app } = fieldsOf(payload["comment"]);
  if (typeof body !== "string" || scanComment(body) === void 0) return "the comment has no command";
  if (payload["action"] !== "created") return "only new comments are read";
  if (!issue["pull_request"] && !takesCommands(issue))
    return "the comment is not on a pull request or a talos-chatops issue";
  if (app || isBot(user) || isBot(payload["sender"])) return "a bot or an app wrote the comment";
  return void 0;
}
function readPayload(path = "") {
  try {
    return fieldsOf(JSON.parse((0, import_node_fs.readFileSync)(path, "utf8")));
  } catch {
    return {};
  }
}

// src/action.ts
var reason = screenRun(process.env);
if (reason === void 0) {
  const { runMainStep } = await import("./main.mjs");
  await runMainStep();
} else {
  process.stdout.write(`Nothing to do: ${reason}
`);
}
