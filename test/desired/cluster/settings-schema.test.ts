import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";

const published = readFileSync("docs/settings.schema.json", "utf8");

describe("docs/settings.schema.json", () => {
  const validate = new Ajv({ strict: false }).compile(JSON.parse(published));

  test.each([
    "test/desired/settings/every-setting.yaml",
    "examples/talos-v1.11/.github/talos-chatops.yaml",
    "examples/talos-v1.13/.github/talos-chatops.yaml",
  ])("accepts %s", (path) => {
    expect(validate(parse(readFileSync(path, "utf8"))), JSON.stringify(validate.errors)).toBe(true);
  });

  test.each([
    { name: "an unknown key", text: "clusters: { main: { config: { base: a, bases: b } } }" },
    { name: "a version without its key", text: "clusters: { main: { versions: { talos: { file: a } } } }" },
    { name: "an absolute path", text: "clusters: { main: { config: { base: /a } } }" },
    { name: "a wrong role", text: "clusters: { main: { config: { base: a }, nodes: { m: { role: master } } } }" },
  ])("refuses $name", ({ text }) => {
    expect(validate(parse(text))).toBe(false);
  });
});
