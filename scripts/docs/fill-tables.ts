import { readFileSync } from "node:fs";

type Rows = readonly (readonly string[])[];

/** By the name in their marker. The first row is the header. */
export type Tables = Readonly<Record<string, Rows>>;

/** Returns the page with a new table below each marker. The text around them is written by hand. */
export function fillTables(path: string, tables: Tables): string {
  return Object.entries(tables).reduce(
    (page, [name, rows]) => {
      const marker = `<!-- npm run generate:docs writes this table: ${name} -->\n\n`;
      const [before, after] = page.split(marker);
      if (after === undefined) throw new Error(`${path} lacks the line ${marker}`);
      return `${before}${marker}${formatTable(rows)}${after.replace(/^(\|.*\n)*/, "")}`;
    },
    readFileSync(path, "utf8"),
  );
}

function formatTable([header = [], ...rows]: Rows): string {
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;
  return `${line(header)}|${"---|".repeat(header.length)}\n${rows.map(line).join("")}`;
}

export function splitDefault(description: string): { meaning: string; fallback: string | undefined } {
  const [found = "", fallback] = / \(default: ([^)]+)\)/.exec(description) ?? [];
  return { meaning: description.replace(found, ""), fallback };
}
