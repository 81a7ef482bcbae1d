import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  cutText,
  singleLine,
  visibleText
} from "./chunk-PHGQARF4.mjs";

// src/report/text/escape-markdown.ts
var address = /[a-z][a-z0-9+.-]{1,20}:\/\/[^\s<>"'`|]+|\bwww\.[^\s<>"'`|]+/gi;
function escapeMarkdown(text) {
  const line = visibleLine(text, 2e3);
  let result = "";
  let from = 0;
  for (const match of line.matchAll(address)) {
    const found = match[0].replace(/[.,;:!?)\]]+$/, "");
    result += escapeProse(line.slice(from, match.index)) + codeSpan(found);
    from = match.index + found.length;
  }
  return result + escapeProse(line.slice(from));
}
function escapeProse(text) {
  return escapeHtml(text).replace(/[\\`*_{}[\]|~$]/g, "\\$&").replace(/^(\s*)([-+#=]|[0-9]+[.)](?![0-9]))/, (_, space, sign) => `${space}${escapeLast(sign)}`).replace(/GH-(?=[0-9])/gi, "$&\u2060");
}
function escapeLast(sign) {
  return `${sign.slice(0, -1)}\\${sign.slice(-1)}`;
}
function escapeHtml(text) {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replace(/@(?=[\w-])|#(?=[0-9])/g, "$&\u2060");
}
function visibleLine(text, maxLength = 500) {
  return singleLine(visibleText(cutText(text, maxLength)));
}
function htmlText(text) {
  return escapeHtml(visibleLine(text)).replaceAll('"', "&quot;");
}
function bold(text) {
  return `**${escapeMarkdown(text)}**`;
}
function codeSpan(text) {
  const line = visibleLine(text);
  if (line === "") return "";
  const ticks = backticksAround(line, 1);
  const space = ticks.length > 1 ? " " : "";
  return `${ticks}${space}${line}${space}${ticks}`;
}
function backticksAround(text, minimum) {
  const runs = text.match(/`+/g) ?? [];
  return "`".repeat(runs.reduce((count, run) => Math.max(count, run.length + 1), minimum));
}
var maxHintLength = 1e3;
function hintText(hint) {
  if (hint.length > maxHintLength) return escapeMarkdown(hint);
  return hint.split(/`([^`]+)`/).map((part, index) => index % 2 === 1 ? codeSpan(part) || " " : escapeBetween(part)).join("").trim();
}
function escapeBetween(text) {
  const [before, after] = [/^\s/, /\s$/].map((space) => space.test(text) ? " " : "");
  return text.trim() === "" ? before ?? "" : `${before}${escapeMarkdown(text)}${after}`;
}

export {
  escapeMarkdown,
  htmlText,
  bold,
  codeSpan,
  backticksAround,
  hintText
};
