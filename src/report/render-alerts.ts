/** The alerts at the top of a plan: nodes without a config, access grants, changed settings, and release changes. */

import { grantCode } from "../diff/dangers/find-grants.ts";
import { releaseCode } from "../diff/dangers/release-notes.ts";
import { settingCode } from "../diff/describe-forms.ts";
import { unconfiguredCode } from "../diff/note-absent.ts";
import type { Problem } from "../shared/errors.ts";
import { hintText } from "./text/escape-markdown.ts";
import type { Piece } from "./text/pack-pieces.ts";
import { logLine, paint, type TerminalOptions, wrapText } from "./text/terminal.ts";

export interface AlertLine extends Problem {
  readonly code: string;
  /** The nodes and the template's line, already written for the output's format. */
  readonly where: string;
}

const sections = [
  { code: unconfiguredCode, title: "Nodes without a config", name: "nodes without a config" },
  {
    code: grantCode,
    title: "Grants access",
    name: "changes that grant access",
    end: "This list may be incomplete. Any change can grant access, so read the diff.",
  },
  { code: settingCode, title: "Effective changes, including Talos defaults", name: "changed settings" },
  { code: releaseCode, title: "Talos release changes that affect this cluster", name: "release notes" },
];

/** Checks whether a note or a finding belongs in an alert section. */
export function isAlert(note: { readonly code: string }): boolean {
  return sections.some(({ code }) => code === note.code);
}

/** Writes each section as an alert, which can continue in the next comment. */
export function composeAlerts(lines: readonly AlertLine[]): readonly Piece[] {
  return sections.flatMap(({ code, title, name, end }) => {
    const wrappers = [{ open: `> [!WARNING]\n> **${title}**\n>\n`, close: end ? `>\n> ${end}\n\n` : "\n" }];
    const own = lines.filter((line) => line.code === code);
    return own.map((line) => ({ wrappers, text: `> - ${lineText(line, hintText)}\n`, name }));
  });
}

/** Renders the non-empty alert sections for a terminal. */
export function terminalAlerts(lines: readonly AlertLine[], options: TerminalOptions): readonly string[] {
  return sections.flatMap(({ code, title, end }) => {
    const own = lines.filter((line) => line.code === code);
    const items = own.map((line) => wrapText(`  - ${lineText(line, logLine)}`, options.width, "    "));
    const last = end ? [wrapText(`  ${end}`, options.width, "  ")] : [];
    return items.length === 0 ? [] : [paint(`${title}:`, "yellow", options), ...items, ...last].join("\n");
  });
}

function lineText({ message, hint, where }: AlertLine, write: (text: string) => string): string {
  return `${write(message)}${where === "" ? "" : ` (${where})`}${hint === undefined ? "" : `. ${write(hint)}`}`;
}
