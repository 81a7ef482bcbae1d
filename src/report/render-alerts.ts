/** The first section of every plan: the changes that grant access. */

import { grantCode } from "../diff/dangers/find-grants.ts";
import type { Problem } from "../shared/errors.ts";
import { hintText } from "./text/escape-markdown.ts";
import type { Piece } from "./text/pack-pieces.ts";
import { logLine, paint, type TerminalOptions, wrapText } from "./text/terminal.ts";

export interface GrantLine extends Problem {
  /** The nodes and the template's line, already written for the output's format. */
  readonly where: string;
}

const title = "Grants access";

/** Checks whether a note or a finding belongs in this section. */
export function isGrant({ code }: { readonly code: string }): boolean {
  return code === grantCode;
}

/** Writes the section as an alert, which can continue in the next comment. */
export function composeGrants(lines: readonly GrantLine[]): readonly Piece[] {
  const wrappers = [{ open: `> [!WARNING]\n> **${title}**\n>\n`, close: "\n" }];
  return lines.map((line) => ({
    wrappers,
    text: `> - ${lineText(line, hintText)}\n`,
    name: "changes that grant access",
  }));
}

/** Writes the section for a terminal. It is empty without lines. */
export function terminalGrants(lines: readonly GrantLine[], options: TerminalOptions): string {
  const items = lines.map((line) => wrapText(`  - ${lineText(line, logLine)}`, options.width, "    "));
  return items.length === 0 ? "" : [paint(`${title}:`, "yellow", options), ...items].join("\n");
}

function lineText({ message, hint, where }: GrantLine, write: (text: string) => string): string {
  return `${write(message)}${where === "" ? "" : ` (${where})`}${hint === undefined ? "" : `. ${write(hint)}`}`;
}
