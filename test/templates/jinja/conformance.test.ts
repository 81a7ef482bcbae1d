import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { UserError } from "../../../src/shared/errors.ts";
import { plainSettings, renderText } from "./render-text.ts";

// minijinja-cli 2.24.0 wrote every `expected` text and fails on every `refused` template.
// `unsupported` is the feature that our error must name.
const rowSchema = z.object({
  template: z.string(),
  others: z.record(z.string(), z.string()).default({}),
  settings: z.record(z.string(), z.union([z.string(), z.boolean()])).default({}),
  expected: z.string().optional(),
  unsupported: z.string().optional(),
  refused: z.string().optional(),
});
const table = z
  .record(z.string(), z.array(rowSchema))
  .parse(JSON.parse(readFileSync(new URL("goldens/conformance.json", import.meta.url), "utf8")));

const environment = { A: "1", EMPTY: "", "a.b": "dotted", NAME: "Cluster-ä" };
const definitions = { name: "Bob", num: "7" };

async function outcome(row: z.infer<typeof rowSchema>): Promise<string> {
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
