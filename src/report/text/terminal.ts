/** Colors, wrapping and tables for a terminal or a log. */
import { stripVTControlCharacters, styleText } from "node:util";
import { logText, singleLine } from "../../shared/plain-text.ts";

export interface TerminalOptions {
  readonly color: boolean;
  /** The column at which prose wraps. Diffs and tables don't wrap. */
  readonly width: number;
}

type ColorOption = Pick<TerminalOptions, "color">;

export type Color = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

export const severityColors = { error: "red", warning: "yellow", info: "cyan" } as const;

/** Colors the text, unless colors are off. */
export function paint(text: string, color: Color | undefined, options: ColorOption): string {
  return options.color && color && text ? styleText(color, text, { validateStream: false }) : text;
}

/** Returns untrusted text as one line that is safe to print. */
export function logLine(text: string): string {
  return logText(singleLine(text));
}

/** Puts the hint on a new line, to append to a message. */
export function hintLine(hint: string | undefined, options: TerminalOptions): string {
  if (hint === undefined) return "";
  return `\n${wrapText(`  ${paint("hint:", "cyan", options)} ${logLine(hint)}`, options.width)}`;
}

/** Joins the sections that aren't empty, with a blank line between them. */
export function joinSections(sections: readonly string[]): string {
  return `${sections.filter((section) => section !== "").join("\n\n")}\n`;
}

export interface Cell {
  /** Already safe to print. */
  readonly text: string;
  readonly color?: Color;
}

/** A state in both formats: Markdown puts the icon before the text, and a terminal colors the text. */
export interface Badge extends Cell {
  readonly icon: string;
}

/** Lays out rows as an indented table without borders. */
export function alignColumns(rows: readonly (readonly Cell[])[], options: ColorOption): string {
  const widths = (rows[0] ?? [])
    .slice(0, -1)
    .map((_, column) => Math.max(...rows.map((row) => row[column]?.text.length ?? 0)));
  const cellText = ({ text, color }: Cell, column: number) => paint(text.padEnd(widths[column] ?? 0), color, options);
  return rows.map((row) => `  ${row.map(cellText).join("  ")}`.trimEnd()).join("\n");
}

/** Wraps between words and indents the continuation lines. A command stays on one line, so that it can be copied. */
export function wrapText(text: string, width: number, indent = "  "): string {
  return text
    .split("\n")
    .map((line) => wrapLine(line, Math.max(width, 20), indent))
    .join("\n");
}

function wrapLine(line: string, width: number, indent: string): string {
  const lines: string[] = [];
  let current = "";
  for (const word of splitForWrapping(line)) {
    const longer = current === "" ? word : `${current} ${word}`;
    if (stripVTControlCharacters(longer).length > width && current !== "") {
      lines.push(current);
      current = `${indent}${word}`;
    } else current = longer;
  }
  return [...lines, current].join("\n");
}

/** Splits at single spaces. The spaces in a CLI command are masked as NUL meanwhile, so that it stays one word. */
function splitForWrapping(line: string): readonly string[] {
  const protectedLine = line.replace(/`talos-chatops [^`]*`/g, (command) => command.replaceAll(" ", "\0"));
  return protectedLine.split(/(?<=\S) (?=\S)/).map((word) => word.replaceAll("\0", " "));
}
