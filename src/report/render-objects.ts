/** The Kubernetes objects that a plan writes or keeps. */

import type { Safe } from "../diff/redaction/redact-data.ts";
import { type ObjectChange, objectTitle } from "../operations/state/object-change.ts";
import { codeSpan, escapeMarkdown } from "./text/escape-markdown.ts";
import { tablePieces } from "./text/markdown.ts";
import type { Piece } from "./text/pack-pieces.ts";
import { alignColumns, logLine, paint, type TerminalOptions } from "./text/terminal.ts";

type Objects = readonly Safe<ObjectChange>[];

const actions = {
  delete: { icon: "💥", text: "delete", color: "red" },
  overwrite: { icon: "💥", text: "overwrite", color: "red" },
  create: { icon: "🟡", text: "create", color: undefined },
  change: { icon: "🟡", text: "change", color: undefined },
  "may-change": { icon: "🟡", text: "may change", color: undefined },
  keep: { icon: "⚪", text: "keep", color: "dim" },
} as const;

/** Lists the objects as a Markdown table. */
export function composeObjects(objects: Objects = []): readonly Piece[] {
  const rows = objects.map((object) => {
    const { icon, text } = actions[object.action];
    return [`${icon} ${text}`, codeSpan(objectTitle(object)), escapeMarkdown(object.detail)];
  });
  return tablePieces(["Action", "Kubernetes object", "Details"], rows);
}

/** Lists the objects for a terminal. Empty if there are none. */
export function terminalObjects(objects: Objects, options: TerminalOptions): string {
  if (objects.length === 0) return "";

  const rows = objects.map((object) => [
    actions[object.action],
    { text: logLine(objectTitle(object)) },
    { text: logLine(object.detail) },
  ]);
  return `${paint("Kubernetes objects:", "bold", options)}\n${alignColumns(rows, options)}`;
}
