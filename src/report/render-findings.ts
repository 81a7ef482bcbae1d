/** Gate findings with their evidence, errors first. */
import type { GateFinding } from "../health/gate.ts";
import type { Safe } from "../redaction/redact-data.ts";
import { bold, codeSpan, escapeMarkdown, hintText } from "./text/escape-markdown.ts";
import { alertBlock, bulletList, paragraph } from "./text/markdown.ts";
import type { Piece } from "./text/pack-pieces.ts";
import { hintLine, logLine, paint, type TerminalOptions, wrapText } from "./text/terminal.ts";

type Findings = readonly Safe<GateFinding>[];

/** Checks whether a finding stops the operation. */
export function isBlocking({ severity }: Pick<GateFinding, "severity">): boolean {
  return severity === "error";
}

/** Writes one alert for each finding. */
export function composeFindings(findings: Findings): readonly Piece[] {
  return errorsFirst(findings).map((finding) => {
    const { code, message, evidence, hint = "" } = finding;
    const type = isBlocking(finding) ? "CAUTION" : "WARNING";
    const list = bulletList(firstLines(evidence, 12).map(escapeMarkdown));
    return paragraph(alertBlock(type, `${bold(message)} ${codeSpan(code)}`, hintText(hint), list), "gate findings");
  });
}

/** Renders one section for each finding. */
export function terminalFindings(
  findings: Findings,
  options: TerminalOptions,
  { errorLabel = "refused:", maxEvidence = 8 } = {},
): readonly string[] {
  return errorsFirst(findings).map((finding) => {
    const { code, message, evidence, hint } = finding;
    const label = isBlocking(finding) ? paint(errorLabel, "red", options) : paint("warning:", "yellow", options);
    const title = wrapText(`${label} ${logLine(message)} ${paint(`(${code})`, "dim", options)}`, options.width);
    const list = firstLines(evidence, maxEvidence).map((line) =>
      wrapText(`  - ${logLine(line)}`, options.width, "    "),
    );
    return [title, ...list].join("\n") + hintLine(hint, options);
  });
}

function errorsFirst(findings: Findings): Findings {
  return findings.toSorted((a, b) => Number(isBlocking(b)) - Number(isBlocking(a)));
}

function firstLines(lines: readonly string[], max: number): readonly string[] {
  return lines.length > max ? [...lines.slice(0, max), `and ${lines.length - max} more`] : lines;
}
