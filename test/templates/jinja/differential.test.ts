import fc from "fast-check";
import { Environment } from "minijinja-js";
import { expect, test } from "vitest";
import { UserError } from "../../../src/shared/errors.ts";
import { generatedTemplate } from "./generated-template.ts";
import { renderText } from "./render-text.ts";

// The oracle is minijinja 2.11 as WebAssembly, but we follow 2.24. The generator avoids most differences:
// comparison chains, unsorted map keys, keyword arguments of `indent`, and includes. These remain:
const knownGaps: readonly { readonly name: string; readonly touches: (template: string) => boolean }[] = [
  { name: "2.11 keeps variables from one loop iteration to the next", touches: setsInsideLoop },
  {
    name: "2.11 writes true, false and none in lowercase, so they sort differently",
    touches: (template) => /[<>]=? \(/.test(template) && template.includes("|string"),
  },
];

function setsInsideLoop(template: string): boolean {
  let depth = 0;
  for (const [, word] of template.matchAll(/\{%[-+]? (for|endfor|set) /g)) {
    if (word === "set" && depth > 0) return true;
    if (word === "for") depth++;
    if (word === "endfor") depth--;
  }
  return false;
}

const environment = { A: "1", EMPTY: "", NAME: "Cluster-ä", "a.b": "dotted" };
const definitions = { name: "Bob", num: "7" };

const oracle = new Environment();
oracle.trimBlocks = true;
oracle.lstripBlocks = true;

function theirs(template: string): string {
  try {
    return lowercaseConstants(oracle.renderStr(template, { ENV: environment, ...definitions }));
  } catch {
    return "refused";
  }
}

async function ours(template: string): Promise<string> {
  try {
    return lowercaseConstants((await renderText(template, { environment, definitions })).text);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return error.code === "template_invalid" ? "refused" : `refused: ${error.code}`;
  }
}

/** 2.11 prints `true` where 2.24 prints `True`. */
function lowercaseConstants(text: string): string {
  return text.replace(/[TFN]/g, (letter) => letter.toLowerCase());
}

test("renderTemplate() agrees with minijinja on generated templates", async () => {
  let compared = 0;
  let rendered = 0;
  const property = fc.asyncProperty(generatedTemplate, async (template) => {
    fc.pre(!knownGaps.some(({ touches }) => touches(template)));
    const expected = theirs(template);
    compared++;
    if (expected !== "refused") rendered++;
    expect(await ours(template)).toBe(expected);
  });
  await fc.assert(property, { numRuns: 2500, maxSkipsPerRun: 20, seed: 20_240_224 });
  expect(compared).toBeGreaterThanOrEqual(2500);
  expect(rendered).toBeGreaterThanOrEqual(1500);
});
