/** Each input takes many minutes with a pattern that is quadratic, so the test would never end. */
import { expect, test } from "vitest";
import { talosFileKind } from "../../src/desired/config/talos-files.ts";
import { assumeValue } from "../../src/desired/layouts/base-and-patches/assume-values.ts";
import { referencedBy } from "../../src/desired/layouts/programs/program.ts";
import { readJust } from "../../src/desired/recipes/read-just.ts";
import { escapeMarkdown } from "../../src/report/text/escape-markdown.ts";

const flood = (text: string) => text.repeat(1_000_000 / text.length);

test.each(["contexts:", "overlay:"])("talosFileKind() reads blank lines after %s", (key) => {
  expect(talosFileKind("notes.yaml", `${key}${flood("\n")}x\n`)).toBeUndefined();
});

test("talosFileKind() still knows a talosconfig with blank lines", () => {
  expect(talosFileKind("notes.yaml", "contexts:\n\n  main:\n\n    endpoints: []\n")).toBe("secrets");
});

test.each(["${", "{{", "$(", "a"])("referencedBy() reads a flood of %s", (text) => {
  const isInput = referencedBy(["main.tf"], new Map([["main.tf", `${flood(text)}.x\nfile("talos/a.yaml")`]]));
  expect(isInput("talos/a.yaml")).toBe(true);
});

test.each(["a", "[a]\n"])("readJust() reads a flood of %j", (text) => {
  const recipes = readJust(new Map([["justfile", `${flood(text)}\n\napply:\n  true\n`]]), "justfile");
  expect(recipes.map(({ name }) => name)).toEqual(["apply"]);
});

test.each(["{{", "{%"])("assumeValue() reads a flood of %s", (text) => {
  expect(assumeValue("name", flood(text), { isPassed: false })).toBeNull();
});

test("escapeMarkdown() reads an address with a flood of dots", () => {
  expect(escapeMarkdown(`https://example.com/${flood(".")}x`)).toContain("example.com");
});
