import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { toValue } from "../../../../src/desired/layouts/topf/template-data.ts";
import { functions } from "../../../../src/desired/templates/go/functions.ts";
import { renderGoTemplate } from "../../../../src/desired/templates/go/render-go-template.ts";
import { parseYaml } from "../../../../src/talos/tree/parse-yaml.ts";
import { userError } from "../../../support/user-error.ts";

const go: { data: string; rendered: { template: string; text: string }[]; refused: string[] } = parse(
  readFileSync("test/desired/templates/go/go-results.yaml", "utf8"),
);

function render(template: string, yaml = go.data) {
  const [data = null] = parseYaml(yaml, { file: "data" }).map(toValue);
  return renderGoTemplate(template, { file: "a.tpl", data, environment: new Map() });
}

describe("renderGoTemplate()", () => {
  test.each(go.rendered)("renders $template like Go", ({ template, text }) => {
    expect(render(template).text).toBe(text);
  });

  test.each([
    ["{{ if 0 }}a{{ else if 1 }}b{{ end }}", "b"],
    ["{{ $a := .s | trunc 2 }}{{ $a }}", "a."],
    ["{{ $a := 1 }}{{ $a = (.map).a }}{{ $a }}", "x"],
    ['{{ "a\tb" }}', "a\tb"],
  ])("renders %s as %s", (template, text) => {
    expect(render(template).text).toBe(text);
  });

  test.each(go.refused)("refuses %s like Go", (template) => {
    expect(userError(() => render(`\n${template}`))).toMatchObject({
      code: "template_invalid",
      location: { file: "a.tpl", line: 2 },
    });
  });

  test.each(["getHostByName", "expandenv", "now", "constructor", "template"])(
    "refuses %s by name, even if unused",
    (name) => {
      const { code, message } = userError(() => render(`{{ if false }}{{ ${name} "a" }}{{ end }}`));
      expect([code, message]).toEqual(["template_unsupported", expect.stringContaining(name)]);
    },
  );

  test.each([
    "b64enc .s",
    "quote .s | upper",
    'printf "%s" .s | splitList ""',
    "toJson . | len",
    'eq .s "guess"',
    'printf "%x" .s',
    'printf "%9s" .s',
    "int .s",
    "index .s 0",
    ".s.a",
  ])("refuses to compute %s with a secret", (action) => {
    expect(userError(() => render(`{{ ${action} }}`, "s: ref+op://a/b/c")).code).toBe("template_unsupported");
  });

  test.each([
    ["loops", "{{ range 9999 }}{{ range 9999 }}{{ end }}{{ end }}"],
    ["text", '{{ $a := "a" }}{{ range 99 }}{{ $a = print $a $a }}{{ end }}'],
    ["lists", "{{ $a := list }}{{ range 99 }}{{ $a = list $a $a }}{{ end }}"],
    ["indentation", '{{ indent 999999999 "a" }}'],
    ["nesting", "{{ if 1 }}".repeat(50_000)],
  ])("stops runaway %s", (_, template) => {
    expect(userError(() => render(template)).code).toBe("template_limit");
  });

  test("keeps the template line of each line", () => {
    const { origins } = render("{{/*\n*/ -}}\na:\n{{- range .list }}\n  - {{ . }}\n{{- end }}\nb: 1");
    expect(origins.map((origin) => origin?.line)).toEqual([3, 5, 5, 7]);
  });

  test("has only functions that the docs list", () => {
    const page = readFileSync("docs/reference/templates.md", "utf8");
    expect([...functions.keys()].filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
  });
});
