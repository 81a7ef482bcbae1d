import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/report/text/plain-text.ts
function visibleText(text) {
  return text.replaceAll("\r\n", "\n").toWellFormed().replace(hidden, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}
var hidden = new RegExp("[\\p{Cf}\\u2028\\u2029\\u115f\\u1160\\u3164\\uffa0]|(?![\\n\\t])\\p{Cc}", "gu");
function logText(text) {
  return visibleText(text).replace(/(^|\s):(?=:[^\n]*::)/g, "$1\\u{3a}").replace(/##(?=\[)/g, "#\\u{23}");
}
function singleLine(text) {
  return text.replace(/\s+/g, " ").trim();
}
function cutText(text, maxLength) {
  if (text.length <= maxLength) return text;
  return `${text.slice(0, maxLength).toWellFormed()} \u2026 (${text.length - maxLength} more characters)`;
}
function plural(count, noun) {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
function shortList(items, max, separator = ", ") {
  return items.slice(0, max).join(separator) + (items.length > max ? ` and ${items.length - max} more` : "");
}
function roleText(role = "") {
  return role === "controlplane" ? "control plane" : role;
}
function durationText(ms) {
  const seconds = Math.max(ms > 0 ? 1 : 0, Math.round(ms / 1e3));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return both(minutes, "min", seconds % 60, "s");
  return both(Math.floor(minutes / 60), "h", minutes % 60, "min");
}
function both(greater, unit, rest, restUnit) {
  return rest === 0 ? `${greater} ${unit}` : `${greater} ${unit} ${rest} ${restUnit}`;
}
var around = { before: 40, total: 100 };
function underlineWord(line, { offset, length }) {
  const start = offset > around.total - around.before ? offset - around.before : 0;
  const cut = line.slice(start, start + around.total);
  const before = `${start > 0 ? "\u2026" : ""}${shown(line.slice(start, offset))}`;
  const word = shown(line.slice(offset, Math.min(offset + length, start + around.total)));
  const after = shown(cut.slice(offset + length - start));
  const more = start + around.total < line.length ? "\u2026" : "";
  const mark = " ".repeat([...before].length) + "^".repeat(Math.max(1, [...word].length));
  return [`${before}${word}${after}${more}`.trimEnd(), mark].join("\n");
}
function shown(text) {
  return visibleText(text).replace(/[\n\t]/g, " ");
}
function bytesText(bytes) {
  const units = ["B", "KiB", "MiB", "GiB"];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const amount = bytes / 1024 ** power;
  return `${power === 0 ? amount : amount.toFixed(1)} ${units[power]}`;
}

export {
  visibleText,
  logText,
  singleLine,
  cutText,
  plural,
  shortList,
  roleText,
  durationText,
  underlineWord,
  bytesText
};
