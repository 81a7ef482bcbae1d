/** `status`, `health` and `etcd status` for a terminal or a log. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { ClusterReport } from "../../health/cluster-report.ts";
import { findingsIn } from "../../health/gate-codes/gate-table.ts";
import { logText } from "../../shared/plain-text.ts";
import { completeHint, type HintSubject, inTerminal, type Reader } from "../complete-hint.ts";
import { terminalFindings } from "../render-findings.ts";
import { terminalNodeTable } from "../text/node-tables.ts";
import {
  alignColumns,
  type Cell,
  type Color,
  joinSections,
  logLine,
  paint,
  type TerminalOptions,
  wrapText,
} from "../text/terminal.ts";
import { type Column, memberColumns, nodeColumns, nonEmptyColumns, problemsFirst, type Tone } from "./health-tables.ts";
import {
  describeAreas,
  etcdHeadline,
  healthHeadline,
  lockText,
  nodesHeadline,
  statusRemarks,
} from "./summarize-cluster.ts";

type Report = Safe<ClusterReport>;

const colors: Readonly<Record<Tone, Color>> = { good: "green", notice: "yellow", bad: "red" };
const findingStyle = { errorLabel: "error:", maxEvidence: Number.POSITIVE_INFINITY };

/** Renders `status`: the nodes, etcd's findings and the lock. */
export function renderStatusTerminal(
  report: Report,
  options: TerminalOptions,
  { subject = {}, reader = inTerminal }: { readonly subject?: HintSubject; readonly reader?: Reader } = {},
): string {
  const notes = report.nodes.flatMap(({ name, notes }) =>
    notes.map((note) => (note.startsWith(name) ? note : `${name}: ${note}`)),
  );
  return joinSections([
    title(report, nodesHeadline(report), options),
    nodeTable(report, options),
    notes.map((note) => wrapText(logLine(note), options.width)).join("\n"),
    ...terminalFindings(findingsIn(report.findings, "etcd"), options, findingStyle),
    wrapText(paint(logLine(lockText(report) ?? ""), "yellow", options), options.width),
    ...statusRemarks(report).map(({ text, tone }) =>
      paint(wrapText(logLine(completeHint(text, subject, reader)), options.width), colors[tone], options),
    ),
  ]);
}

/** Renders `health`: one row per area, then all findings. */
export function renderHealthTerminal(report: Report, options: TerminalOptions): string {
  const areas = describeAreas(report).map(({ name, text, tone }) => {
    const mark = { good: "ok", notice: "note", bad: "bad" }[tone];
    return [{ text: mark, color: colors[tone] }, { text: name }, { text: logLine(text) }];
  });
  return joinSections([
    title(report, healthHeadline(report), options),
    alignColumns(areas, options),
    ...terminalFindings(report.findings, options, findingStyle),
  ]);
}

/** Renders `etcd status`: the members and their findings. */
export function renderEtcdTerminal(report: Report, options: TerminalOptions): string {
  return joinSections([
    title(report, etcdHeadline(report), options),
    table(memberColumns, report.etcd.members, options),
    ...terminalFindings(findingsIn(report.findings, "etcd"), options, findingStyle),
  ]);
}

function title({ cluster }: Report, headline: string, options: TerminalOptions): string {
  return paint(`${logText(cluster)}: ${headline}`, "bold", options);
}

function nodeTable({ nodes }: Report, options: TerminalOptions): string {
  const columns = nonEmptyColumns(nodeColumns, nodes);
  const rows = problemsFirst(nodes).map((node) => ({
    name: node.name,
    cells: columns.map((column) => cellOf(column, node)),
  }));
  return terminalNodeTable(rows, options, [{ title: "Node" }, ...columns].map(titleCell));
}

function titleCell({ title }: { readonly title: string }): Cell {
  return { text: title.toUpperCase(), color: "dim" };
}

function table<Row>(all: readonly Column<Row>[], rows: readonly Row[], options: TerminalOptions): string {
  const columns = nonEmptyColumns(all, rows);
  const header = columns.map(titleCell);
  return alignColumns([header, ...rows.map((row) => columns.map((column) => cellOf(column, row)))], options);
}

function cellOf<Row>(column: Column<Row>, row: Row): Cell {
  const tone = column.tone?.(row);
  return { text: logText(column.text(row) ?? ""), color: tone && colors[tone] };
}
