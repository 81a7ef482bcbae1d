import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  backticksAround,
  codeSpan
} from "./chunk-CLBPKZDL.mjs";

// src/report/text/markdown.ts
function paragraph(text, name) {
  return { wrappers: [], text: `${text}

`, name };
}
function alertBlock(type, ...paragraphs) {
  const lines = `[!${type}]
${paragraphs.filter(Boolean).join("\n\n")}`.split("\n");
  return lines.map((line) => `> ${line}`.trimEnd()).join("\n");
}
function bulletList(items) {
  return items.map((item) => `- ${item}`).join("\n");
}
function codeBlock(text, language = "") {
  const { open, close } = codeFence(text, language);
  return `${open}${text}
${close.trimEnd()}`;
}
function codeFence(text, language) {
  const ticks = backticksAround(text, 3);
  return { open: `${ticks}${language}
`, close: `${ticks}

` };
}
function tableText(header, rows) {
  return [`${rowText(header).replaceAll("  ", " ")}
|${"---|".repeat(header.length)}`, ...rows.map(rowText)].join(
    "\n"
  );
}
function tablePieces(header, rows) {
  const wrappers = [{ open: `${tableText(header, [])}
`, close: "\n" }];
  return rows.map((row) => ({ wrappers, text: `${rowText(row)}
`, name: "table rows" }));
}
function rowText(cells) {
  return `| ${cells.map((cell) => cell.replace(/\\?\|/g, "\\|")).join(" | ")} |`;
}
function suggestCommands(commands) {
  if (commands.length === 0) return [];
  return [paragraph(`Next, post a new comment:

${codeBlock(commands.join("\n"))}`, "the next commands")];
}
function footerLine(facts, { runUrl }) {
  const all = runUrl === void 0 ? facts : [...facts, link("workflow run", runUrl)];
  return all.length === 0 ? "" : `<sub>${all.join(" \xB7 ")}</sub>
`;
}
function link(label, url) {
  return url === void 0 ? label : `[${label}](${url})`;
}
function linkRevision(revision, { repositoryUrl }) {
  if (!isCommit(revision)) return codeSpan(revision);
  return link(codeSpan(revision.slice(0, 7)), repositoryUrl && `${repositoryUrl}/commit/${revision}`);
}
function isCommit(revision) {
  return /^[0-9a-f]{40}([0-9a-f]{24})?$/.test(revision);
}
function safeLink(label, url) {
  return url !== void 0 && /^https?:\/\/[\w.:-]+(\/[\w.~%+@-]+)*\/?(#[\w-]+)?$/.test(url) ? `[${label}](${url})` : label;
}

export {
  paragraph,
  alertBlock,
  bulletList,
  codeBlock,
  codeFence,
  tableText,
  tablePieces,
  suggestCommands,
  footerLine,
  link,
  linkRevision,
  isCommit,
  safeLink
};
