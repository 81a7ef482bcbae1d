import * as fc from "fast-check";
import { expect, test } from "vitest";
import { UserError } from "../../src/shared/errors.ts";
import { definitions, environment, table } from "../desired/templates/jinja/conformance-table.ts";
import { generatedTemplate } from "../desired/templates/jinja/generated-template.ts";
import { plainSettings, renderText } from "../desired/templates/jinja/render-text.ts";
import { renderMinijinja, type TemplateJob } from "./support/render-minijinja.ts";

/** Lists the templates for which we don't give minijinja's text, or don't fail when it fails. */
async function compare(jobs: readonly TemplateJob[]) {
  const rendered = await renderMinijinja(jobs);

  const differences = [];
  for (const [index, job] of jobs.entries()) {
    const [ours, theirs] = [await renderOurs(job), rendered[index]];
    if (ours !== theirs) differences.push({ template: job.template, ours, theirs });
  }
  return { differences, refused: rendered.filter((text) => text === null).length };
}

async function renderOurs({ template, ...setup }: TemplateJob): Promise<string | null> {
  try {
    return (await renderText(template, setup)).text;
  } catch (error) {
    if (error instanceof UserError) return null;
    throw error;
  }
}

test("renderTemplate() agrees with minijinja on the supported rows of the conformance table", async () => {
  const rows = Object.values(table)
    .flat()
    .filter(({ unsupported }) => unsupported === undefined);
  const jobs = rows.map((row) => ({
    ...row,
    settings: { ...plainSettings, ...row.settings },
    environment,
    definitions,
  }));

  expect((await compare(jobs)).differences).toEqual([]);
});

test.for([
  { seed: 1, changes: {} },
  { seed: 2, changes: { trimBlocks: false, lstripBlocks: false, newline: true } },
  { seed: 3, changes: { strict: true } },
  { seed: 4, changes: { autoescape: "json" } },
] as const)(
  "renderTemplate() agrees with minijinja on generated templates with $changes",
  async ({ seed, changes }) => {
    const settings = { ...plainSettings, ...changes };
    const templates = await fc.sample(generatedTemplate, { numRuns: 1000, seed });

    const { differences, refused } = await compare(
      templates.map((template) => ({ template, settings, environment, definitions })),
    );

    expect(differences).toEqual([]);
    expect(templates.length - refused).toBeGreaterThan(400);
  },
);
