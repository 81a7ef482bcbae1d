import { describe, expect, test } from "vitest";
import { splitTemplate } from "../../../../src/desired/templates/go/split-template.ts";
import { GoTemplateError } from "../../../../src/desired/templates/go/values.ts";

const split = (template: string) => [...splitTemplate(template, { line: 1 })].map(({ content }) => content);

describe("splitTemplate()", () => {
  test.each([
    ["a {{ .s | upper -}} b", ["a ", [".s", "|", "upper"], "b"]],
    ["a {{- 1}}", ["a", ["1"]]],
    ["a {{-1}}", ["a ", ["-1"]]],
    ["a\u00a0 {{- 1}}", ["a\u00a0", ["1"]]],
    ["{{ (.map).a }}", ["", ["(", ".map", ").a"]]],
    ["a{{/* }} */}}b", ["a", "b"]],
  ])("splits %s", (template, parts) => {
    expect(split(template)).toEqual(parts);
  });

  test.each(["{{ .my-key }}", "{{ .s"])("refuses %s", (template) => {
    expect(() => split(template)).toThrow(GoTemplateError);
  });
});
