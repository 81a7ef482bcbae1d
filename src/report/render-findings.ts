/** Gate findings with their evidence, errors first. */

import type { Safe } from "../diff/redaction/redact-data.ts";
import { isAbsence } from "../health/absent-workers.ts";
import { errorsFirst, type GateFinding } from "../health/gate.ts";
import { isUpgraderConflict } from "../health/gates/gate-upgraders.ts";
import { isSurprise } from "../health/surprises.ts";
import { acceptsList, type ConsentName, consentReasons } from "../shared/consents.ts";
import { logText, shortLines } from "../shared/plain-text.ts";
import { isAlert } from "./render-alerts.ts";
import { isFailedChange } from "./render-failed-changes.ts";
import { bold, codeSpan, escapeMarkdown, hintText, htmlText } from "./text/escape-markdown.ts";
import { alertBlock, bulletList, foldedList, paragraph } from "./text/markdown.ts";
import { isLarge, listNames } from "./text/node-tables.ts";
import type { Piece } from "./text/pack-pieces.ts";
import { hintLine, logLine, paint, type TerminalOptions, wrapText } from "./text/terminal.ts";

type Findings = readonly Safe<GateFinding>[];

/** Checks whether a finding stops the operation. */
export function isBlocking({ severity }: Pick<GateFinding, "severity">): boolean {
  return severity === "error";
}

/** Checks whether a finding only says what the operation does. */
export function isPlanLine({ severity }: Pick<GateFinding, "severity">): boolean {
  return severity === "info";
}

/**
 * Splits findings by place in a plan: `failed` changes before any offer, `lead` at the top, informational `lines` below
 * the table, and the `rest`.
 */
export function splitLead(findings: Findings): Readonly<Record<"failed" | "lead" | "rest" | "lines", Findings>> {
  // A surprise comes first, unless an error keeps the plan from running anyway.
  const isLead = findings.some(isBlocking) ? isUpgraderConflict : isSurprise;
  return {
    failed: findings.filter(isFailedChange),
    lead: findings.filter(isLead),
    rest: findings.filter((one) => !isFailedChange(one) && !isLead(one) && !isPlanLine(one)),
    lines: findings.filter(isPlanLine),
  };
}

/** Writes a sentence for each `--allow` flag of an offered command, with the risk that it accepts. */
export function describeRisks(consents: readonly ConsentName[] = []): readonly string[] {
  return consents.map(
    (name) => `⚠️ ${codeSpan(`--allow ${name}`)} accepts this risk: ${hintText(consentReasons[name])}`,
  );
}

/**
 * Renders an alert or a paragraph per finding. If many findings share a code, all but the first are collapsed.
 *
 * @param isMany says when findings that differ only in their node are merged
 */
export function composeFindings(findings: Findings, isMany = isLarge): readonly Piece[] {
  const foldable = listShown(findings).filter((finding) => !listsAccepted(finding));
  const byCode = Map.groupBy(foldable, ({ code, severity }) => `${severity} ${code}`);
  const largeGroups = [...byCode.values()].filter(isLarge);
  const folded = new Set(largeGroups.flatMap((group) => group.slice(1)));

  const expanded = listShown(findings).filter((finding) => !folded.has(finding));
  return groupAlike(expanded, isMany).flatMap(({ finding, others }) => {
    const group = largeGroups.find(([first]) => first === finding) ?? [];
    return [composeFinding(finding, others), ...foldAcceptedLines(finding), ...foldFindings(finding, group.slice(1))];
  });
}

/** The evidence of an accepted check or hold is never shortened, because the approver accepts each line. */
const listsAccepted = ({ consent }: Safe<GateFinding>) => acceptsList(consent);

/** The most evidence lines in the alert of such a finding. An alert is never split, so it must fit in a comment. */
const maxAcceptedLines = 12;

function foldAcceptedLines(finding: Safe<GateFinding>): readonly Piece[] {
  const lines = listsAccepted(finding) ? finding.evidence.slice(maxAcceptedLines) : [];
  return foldedList(`${lines.length} more accepted failures`, lines.map(escapeMarkdown), "the accepted failures");
}

/** Lists findings briefly. Those that differ only in their node share a line. */
function foldFindings(expanded: Safe<GateFinding>, findings: Findings): readonly Piece[] {
  const items = groupAlike(findings).flatMap(({ finding: { message, evidence, hint }, others }) => {
    const details = [
      ...shortLines(evidence, 12).map(escapeMarkdown),
      hint === expanded.hint ? "" : hintText(hint ?? ""),
    ];
    const nameChunks = Map.groupBy(others, (_, index) => Math.floor(index / namesPerItem));
    return [
      [escapeMarkdown(message), ...details].filter(Boolean).join("<br>"),
      ...[...nameChunks.values()].map((names) => `Also affects ${listNames(names, codeSpan)}`),
    ];
  });
  return foldedList(`${findings.length} more of <code>${htmlText(expanded.code)}</code>`, items, "errors and warnings");
}

/** The most node names in one list item. An item is never split, so it must fit in a comment. */
const namesPerItem = 200;

/**
 * Merges findings that differ only in their node, if there are many or if they are about absent workers.
 *
 * `others` lists the affected nodes other than the finding's own node.
 */
function groupAlike(findings: Findings, isMany = isLarge) {
  // A hint that lists all affected nodes is the same for each of them as it is.
  const byHint = Map.groupBy(findings, ({ code, hint = "" }) => `${code} ${hint}`);
  // The index gives a finding its own group. Splitting at the node's name makes "m01 is off" equal to "m02 is off".
  const groups = Map.groupBy(findings, ({ node, code, severity, message, evidence, hint = "" }, index) => {
    if (node === undefined) return index;

    const isSharedHint = byHint.get(`${code} ${hint}`)?.some((other) => other.node !== node);
    const texts = [message, ...evidence].map((text) => text.split(node));
    return JSON.stringify([code, severity, texts, isSharedHint ? [hint] : hint.split(node)]);
  });

  const otherNodesByFinding = new Map<Safe<GateFinding>, readonly string[]>();
  for (const group of groups.values()) {
    const [first, ...rest] = group;
    if (first && (isMany(group) || isAbsence(first))) {
      const otherNodes = rest.flatMap(({ node }) => node ?? []);
      otherNodesByFinding.set(first, otherNodes);
    } else for (const finding of group) otherNodesByFinding.set(finding, []);
  }
  // Restore the original order. A finding that was merged into another has no entry.
  return findings.flatMap((finding) => {
    const others = otherNodesByFinding.get(finding);
    return others ? [{ finding, others }] : [];
  });
}

function composeFinding(finding: Safe<GateFinding>, others: readonly string[]): Piece {
  const { code, message, evidence, hint = "" } = finding;
  const type = isBlocking(finding) ? "CAUTION" : "WARNING";
  const lines = listsAccepted(finding) ? evidence.slice(0, maxAcceptedLines) : shortLines(evidence, 12);
  const list = bulletList(lines.map(escapeMarkdown));
  const sameFor = others.length === 0 ? "" : `Also affects ${listNames(others, codeSpan)}`;
  if (isPlanLine(finding)) {
    const line = `${escapeMarkdown(message)}. ${hintText(hint)}`.trim();
    return paragraph([line, list, sameFor].filter(Boolean).join("\n\n"), "the notes on the order");
  }
  return paragraph(
    alertBlock(type, `${bold(message)} ${codeSpan(code)}`, sameFor, hintText(hint), list),
    "errors and warnings",
  );
}

/** Renders one section for each finding. */
export function terminalFindings(
  findings: Findings,
  options: TerminalOptions,
  { errorLabel = "refused:", maxEvidence = 8 } = {},
): readonly string[] {
  return groupAlike(listShown(findings)).map(({ finding, others }) => {
    const { code, message, evidence, hint, url } = finding;
    const label = isBlocking(finding) ? paint(errorLabel, "red", options) : paint("warning:", "yellow", options);
    const title = wrapText(`${label} ${logLine(message)} ${paint(`(${code})`, "dim", options)}`, options.width);
    const list = shortLines(evidence, listsAccepted(finding) ? Infinity : maxEvidence).map((line) =>
      wrapText(`  - ${logLine(line)}`, options.width, "    "),
    );
    if (url !== undefined) list.push(`  - ${logLine(url)}`);
    if (others.length > 0) list.push(wrapText(`  Also affects ${listNames(others, logText)}`, options.width, "    "));
    if (isPlanLine(finding))
      return [wrapText(logLine(`${message}. ${hint ?? ""}`.trim()), options.width), ...list].join("\n");
    return [title, ...list].join("\n") + hintLine(hint, options);
  });
}

/** Puts errors first, and leaves out the alerts, which have a section of their own. */
const listShown = (findings: Findings): Findings => errorsFirst(findings).filter((finding) => !isAlert(finding));
