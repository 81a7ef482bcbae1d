import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  escapeMarkdown
} from "./chunk-CLBPKZDL.mjs";
import {
  shortList
} from "./chunk-PHGQARF4.mjs";

// src/report/text/pack-pieces.ts
var commentLimits = { maxUnits: 6e4, maxBytes: 24e4, maxParts: 4 };
var summaryLimits = { maxUnits: 9e5, maxBytes: 9e5, maxParts: 1 };
function paginate(pieces, layout) {
  const { parts, omitted } = packPieces(pieces, layout);
  return (parts.length === 0 ? [""] : parts).map((body, index, { length }) => {
    const number = length === 1 ? "" : ` (${index + 1}/${length})`;
    const end = index === length - 1 ? omissionNotice(omitted, layout.fullText) : `Continued in part ${index + 2} of ${length}.

`;
    const state = index === 0 && layout.state ? `: ${layout.state}` : "";
    return `## ${layout.title}${state}${number}

${body}${end}${layout.footer}`;
  });
}
function omissionNotice(omitted, fullText) {
  if (omitted.length === 0) return "";
  const names = [...new Set(omitted.map((piece) => piece.name))].map(escapeMarkdown);
  return `> [!IMPORTANT]
> Too long to show here. See ${fullText} for ${shortList(names, 10, "; ")}.

`;
}
function packPieces(pieces, limits) {
  const parts = [];
  const opened = /* @__PURE__ */ new Set();
  let part = emptyPart;
  for (const [index, piece] of pieces.entries()) {
    let next = append(part, piece, opened);
    if (part.text !== "" && !fits(next, limits)) {
      parts.push(closed(part));
      if (parts.length === limits.maxParts) return { parts, omitted: pieces.slice(index) };
      next = append(emptyPart, piece, opened);
    }
    part = next;
    for (const wrapper of piece.wrappers) opened.add(wrapper);
  }
  return { parts: part.text === "" ? parts : [...parts, closed(part)], omitted: [] };
}
var emptyPart = { text: "", bytes: 0, open: [] };
function append(part, piece, opened) {
  const shared = part.open.findIndex((wrapper, depth2) => piece.wrappers[depth2] !== wrapper);
  const depth = shared < 0 ? part.open.length : shared;
  const closing = closingText(part.open.slice(depth));
  const opening = piece.wrappers.slice(depth).map((wrapper) => opened.has(wrapper) && wrapper.reopen || wrapper.open);
  const added = closing + opening.join("") + piece.text;
  return { text: part.text + added, bytes: part.bytes + Buffer.byteLength(added), open: piece.wrappers };
}
function fits(part, limits) {
  const closing = closingText(part.open);
  return part.text.length + closing.length <= limits.maxUnits && part.bytes + Buffer.byteLength(closing) <= limits.maxBytes;
}
function closed(part) {
  return part.text + closingText(part.open);
}
function closingText(wrappers) {
  return wrappers.reduceRight((text, wrapper) => text + wrapper.close, "");
}

export {
  commentLimits,
  summaryLimits,
  paginate,
  omissionNotice,
  packPieces
};
