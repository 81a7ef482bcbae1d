import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  alertBlock,
  bulletList,
  paragraph
} from "./chunk-NYJXBBS6.mjs";
import {
  bold,
  codeSpan,
  escapeMarkdown,
  hintText
} from "./chunk-CLBPKZDL.mjs";

// src/report/render-findings.ts
function isBlocking({ severity }) {
  return severity === "error";
}
function composeFindings(findings) {
  return errorsFirst(findings).map((finding) => {
    const { code, message, evidence, hint = "" } = finding;
    const type = isBlocking(finding) ? "CAUTION" : "WARNING";
    const list = bulletList(firstLines(evidence, 12).map(escapeMarkdown));
    return paragraph(alertBlock(type, `${bold(message)} ${codeSpan(code)}`, hintText(hint), list), "gate findings");
  });
}
function errorsFirst(findings) {
  return findings.toSorted((a, b) => Number(isBlocking(b)) - Number(isBlocking(a)));
}
function firstLines(lines, max) {
  return lines.length > max ? [...lines.slice(0, max), `and ${lines.length - max} more`] : lines;
}

export {
  isBlocking,
  composeFindings
};
