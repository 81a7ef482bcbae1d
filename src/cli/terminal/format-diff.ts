import { structuredPatch } from "diff";
import { logLine, paint } from "../../report/text/terminal.ts";
import { logText } from "../../shared/plain-text.ts";
import type { CommandCall } from "./command.ts";

/** Formats the change of a file for the terminal. Without `text`, the file is deleted. */
export function formatDiff(
  { output: { terminal } }: CommandCall,
  { path, old = "", text }: { readonly path: string; readonly old?: string; readonly text?: string },
): string {
  const heading = paint(logLine(path), "bold", terminal);
  if (text === undefined) return `${heading} is deleted\n`;

  const colorLine = (line: string) => {
    const shown = logText(line);
    if (line.startsWith("+")) return paint(shown, "green", terminal);
    return line.startsWith("-") ? paint(shown, "red", terminal) : shown;
  };
  const { hunks } = structuredPatch(path, path, old, text, "", "", { context: 2 });
  return `${heading}\n${hunks.map(({ lines }) => lines.map(colorLine).join("\n")).join("\n …\n")}\n`;
}
