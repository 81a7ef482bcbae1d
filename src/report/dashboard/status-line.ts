/** Each status line ends with a hidden marker, from which a later job can recompute the dashboard's first line. */

import { type Status, statuses } from "../status.ts";

export interface StatusLine {
  readonly status: Status;
  /** Markdown, on one line. */
  readonly text: string;
}

/** Renders a line with the icon and the hidden marker of its status. */
export function statusLine(status: Status, text: string): string {
  return `${statuses[status].sign ?? "✋"} ${text} <!-- status ${status} -->`;
}

/** Reads all lines that `statusLine` has written. */
export function readStatusLines(markdown: string): readonly StatusLine[] {
  const matches = [...markdown.matchAll(/^\S+ (.*) <!-- status ([a-z-]+) -->$/gm)];
  return matches.flatMap(([, text = "", status = ""]) => (isStatus(status) ? { status, text } : []));
}

const isStatus = (name: string): name is Status => Object.hasOwn(statuses, name);
