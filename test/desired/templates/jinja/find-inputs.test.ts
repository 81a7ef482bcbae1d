import { describe, expect, test } from "vitest";
import { findInputs } from "../../../../src/desired/templates/jinja/index.ts";

function namesIn(text: string) {
  const inputs = findInputs("a.j2", new Map([["a.j2", text]]));
  const names = (kind: string) => inputs.filter((input) => input.kind === kind).map(({ name }) => name);
  return { environment: names("variable"), definitions: names("definition") };
}

describe("findInputs()", () => {
  test.each([
    {
      text: "{{ ENV.A }} {% if ENV['b.c'] %}{{ ENV[\"D\"] }}{% endif %}",
      environment: ["A", "b.c", "D"],
      definitions: [],
    },
    {
      text: "{{ one }} {{- two.three | indent(4) -}} {% if four is defined and not five %}{% endif %}",
      environment: [],
      definitions: ["one", "two", "four", "five"],
    },
    {
      text: "{% set x = y %}{% for k, v in z %}{{ x }}{{ k }}{{ v }}{{ loop.index }}{% endfor %}",
      environment: [],
      definitions: ["y", "z"],
    },
    { text: "{% set a = a or b[c:] %}{% include 'a.j2' %}{{ a }}", environment: [], definitions: ["a", "b", "c"] },
    { text: "{# ENV.A {{ one }} #}{% raw %}{{ ENV.B }}{% endraw %} ENV.C", environment: [], definitions: [] },
    { text: "{{ 'text with words' ~ \"{{ op://x\" }}", environment: [], definitions: [] },
    {
      text: "{{ value | join(', ', attribute='name') }} {{ range(3) }} {{ {'key': other} }}",
      environment: [],
      definitions: ["value", "other"],
    },
  ])("finds the names in $text", ({ text, environment, definitions }) => {
    expect(namesIn(text)).toEqual({ environment, definitions });
  });
});
