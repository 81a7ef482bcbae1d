/** `status`, `health` and `etcd status` as Markdown. */

import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { ClusterReport, NodeReport } from "../../health/cluster-report.ts";
import { findingsIn } from "../../health/gate-codes/gate-table.ts";
import { completeHint, type HintSubject, inComment } from "../complete-hint.ts";
import { composeFindings } from "../render-findings.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "../text/escape-markdown.ts";
import { paragraph, tablePieces } from "../text/markdown.ts";
import { composeNodeTable } from "../text/node-tables.ts";
import type { Piece } from "../text/pack-pieces.ts";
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

const signs: Readonly<Record<Tone, string>> = { good: "🟢", notice: "🟡", bad: "🔴" };

/** Writes the answer to `status`: the nodes, etcd's findings and the lock. */
export function composeStatus(report: Report, subject: HintSubject = {}): readonly Piece[] {
  const notes: Column<Safe<NodeReport>> = { title: "Notes", text: (node) => node.notes.join("; ") };
  const lock = lockText(report);
  return [
    lead(report, nodesHeadline(report)),
    ...nodeTable([...nodeColumns, notes], report.nodes),
    ...composeFindings(findingsIn(report.findings, "etcd")),
    ...(lock === undefined ? [] : [paragraph(`🔒 ${escapeMarkdown(lock)}.`, "the lock")]),
    ...statusRemarks(report).map(({ text }) =>
      paragraph(hintText(completeHint(text, subject, inComment)), "the cluster's health"),
    ),
  ];
}

/** Writes the answer to `health`: one row per area, then all findings. */
export function composeHealth(report: Report): readonly Piece[] {
  const rows = describeAreas(report).map(({ name, text, tone }) => [signs[tone], name, escapeMarkdown(text)]);
  return [
    lead(report, healthHeadline(report)),
    ...tablePieces(["", "Area", "Result"], rows),
    ...composeFindings(report.findings),
  ];
}

/** Writes the answer to `etcd status`: the members and their findings. */
export function composeEtcd(report: Report): readonly Piece[] {
  return [
    lead(report, etcdHeadline(report)),
    ...table(memberColumns, report.etcd.members),
    ...composeFindings(findingsIn(report.findings, "etcd")),
  ];
}

function lead({ cluster }: Report, headline: string): Piece {
  return paragraph(`${bold(cluster)}: ${headline}`, "the cluster's state");
}

/** Renders a table of the nodes, without empty columns. */
export function nodeTable(all: readonly Column<Safe<NodeReport>>[], nodes: Report["nodes"]): readonly Piece[] {
  const columns = nonEmptyColumns(all, nodes);
  const rows = problemsFirst(nodes).map((node) => ({
    name: node.name,
    cells: columns.map((column) => cellText(column, node)),
  }));
  return composeNodeTable(["Node", ...columns.map(({ title }) => title)], rows);
}

function table<Row>(all: readonly Column<Row>[], rows: readonly Row[]): readonly Piece[] {
  const columns = nonEmptyColumns(all, rows);
  const header = columns.map(({ title }) => title);
  const cells = rows.map((row) => columns.map((column) => cellText(column, row)));
  return tablePieces(header, cells);
}

function cellText<Row>(column: Column<Row>, row: Row): string {
  const text = (column.isCode ? codeSpan : escapeMarkdown)(column.text(row) ?? "");
  const tone = column.tone?.(row);
  return tone === undefined ? text : `${signs[tone]} ${text}`;
}
