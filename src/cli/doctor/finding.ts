import {
  joinSections,
  logLine,
  paint,
  severityColors,
  type TerminalOptions,
  wrapText,
} from "../../report/text/terminal.ts";
import type { Problem } from "../../shared/errors.ts";
import { UserError } from "../../shared/errors.ts";
import { logText, plural } from "../../shared/plain-text.ts";

/** The sections of the `doctor` report, in display order. */
export const areas = ["settings", "workflow", "environment", "credentials", "runners", "app", "talosconfig"] as const;

export type Area = (typeof areas)[number];

export interface Finding extends Problem {
  readonly area: Area;
  /** `unknown` means that the check isn't possible from this machine or with these credentials. */
  readonly severity: "ok" | "unknown" | "warning" | "error";
  /** Stable reason code, snake_case. */
  readonly code: string;
}

export type Findings = Iterable<Finding>;

/** Returns a function for each severity that creates a finding in the area. */
export function findingsOf(area: Area) {
  const create =
    (severity: Finding["severity"]) =>
    (code: string, message: string, hint?: string): Finding => {
      const finding = { area, severity, code, message };
      return hint ? { ...finding, hint } : finding;
    };
  return { ok: create("ok"), unknown: create("unknown"), warning: create("warning"), error: create("error") };
}

/** Runs a check, and turns a thrown `UserError` into a finding so that the other checks still run. */
export async function tryCheck(area: Area, work: () => Promise<Findings>): Promise<readonly Finding[]> {
  try {
    return [...(await work())];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;

    const place = error.location?.line === undefined ? "" : ` (line ${error.location.line})`;
    return [findingsOf(area).error(error.code, `${error.message}${place}`, error.hint)];
  }
}

/** Formats findings for the terminal: a headline with the counts, then a section for each area. */
export function renderFindings(title: string, findings: readonly Finding[], options: TerminalOptions): string {
  const sections = [...Map.groupBy(findings, ({ area }) => area)].map(([area, group]) =>
    [area, ...group.map((finding) => findingText(finding, options))].join("\n"),
  );
  return joinSections([paint(`${logText(title)}: ${headline(findings)}`, "bold", options), ...sections]);
}

function headline(findings: readonly Finding[]): string {
  const { error, warning, unknown } = Object.groupBy(findings, ({ severity }) => severity);

  const counts = [error ? plural(error.length, "error") : "no errors"];
  if (warning) counts.push(plural(warning.length, "warning"));
  if (unknown) counts.push(`${unknown.length} unknown`);
  return counts.join(", ");
}

const colors = { ...severityColors, ok: "green", unknown: "dim" } as const;
const markWidth = "warning".length;
const indent = " ".repeat(markWidth + 4);

function findingText({ severity, code, message, hint }: Finding, options: TerminalOptions): string {
  const mark = paint(severity.padEnd(markWidth), colors[severity], options);
  const suffix = severity === "ok" ? "" : ` ${paint(`(${code})`, "dim", options)}`;
  const fix = hint === undefined ? "" : `\n${indent}${paint("fix:", "cyan", options)} ${logLine(hint)}`;
  return wrapText(`  ${mark}  ${logLine(message)}${suffix}${fix}`, options.width, indent);
}
