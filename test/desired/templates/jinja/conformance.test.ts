import { describe, expect, test } from "vitest";
import { UserError } from "../../../../src/shared/errors.ts";
import { definitions, environment, type Row, table } from "./conformance-table.ts";
import { plainSettings, renderText } from "./render-text.ts";

async function outcome(row: Row): Promise<string> {
  const settings = { ...plainSettings, ...row.settings };
  try {
    return (await renderText(row.template, { others: row.others, settings, environment, definitions })).text;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const feature = error.code === "template_unsupported" && /j2: (.*) is not supported/.exec(error.message)?.[1];
    return `refused: ${feature || error.code}`;
  }
}

describe("renderTemplate() compared with minijinja-cli", () => {
  test.each(Object.entries(table))("%s", async (_section, rows) => {
    const wrong: unknown[] = [];
    for (const row of rows) {
      const expected = row.expected ?? `refused: ${row.unsupported ?? row.refused}`;
      const actual = await outcome(row);
      if (actual !== expected) wrong.push({ template: row.template, expected, actual });
    }
    expect(wrong).toEqual([]);
    expect(rows.length).toBeGreaterThan(10);
  });
});
