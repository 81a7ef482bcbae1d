import { expect, test } from "vitest";
import { renderText } from "./render-text.ts";

const reference = "ref+op://home/nas/host+";
const render = (expression: string) => renderText(`{{ ${expression} }}`, { environment: { HOST: reference } });

test.each([
  "[ENV.HOST, 'nas'] | sort",
  "[ENV.HOST, 'nas'] | min",
  "[ENV.HOST, 'nas'] | max",
  "[ENV.HOST, 'nas'] | unique",
  "[{'a': ENV.HOST}, {'a': 'nas'}] | sort(attribute='a')",
  "{'a': ENV.HOST, 'b': 'nas'} | dictsort(by='value')",
  "[ENV.HOST] < ['nas']",
  "'nas' is lt(ENV.HOST)",
  "'nas' is in(ENV.HOST)",
  "'nas' is sameas(ENV.HOST)",
  "'nas' is startingwith(ENV.HOST)",
  "['nas'] | select('in', ENV.HOST)",
  "'nas' | replace(ENV.HOST, 'a')",
  "'nas' | split(ENV.HOST)",
  "'nas' | trim(ENV.HOST)",
  "(ENV.HOST ~ ENV.HOST) | trim('+')",
  "{'nas': 1}[ENV.HOST]",
  "[ENV.HOST] in 'nas'",
])("refuses %s, whose result depends on the secret's value", async (expression) => {
  await expect(render(expression)).rejects.toThrow("it uses a secret in an expression");
});

test.each([
  "ENV.HOST | string | safe | indent",
  "ENV.HOST * 1",
  "[ENV.HOST]",
  "{'a': ENV.HOST} | tojson",
  "{'b': ENV.HOST, 'a': 'nas'} | dictsort",
  "'%s' | format(ENV.HOST)",
  "'a' | replace('a', ENV.HOST)",
  "['a', 'b'] | join(ENV.HOST)",
  "ENV.HOST if ENV.HOST > ''",
])("renders %s, which only copies the secret", async (expression) => {
  expect((await render(expression)).text).toContain(reference);
});

const renderBlock = (filter: string) =>
  renderText(`{% filter ${filter} %}\na: 1\nb: {{ ENV.HOST }}\n{% endfilter %}`, { environment: { HOST: reference } });

test.each(["upper", "urlencode", "replace('nas', 'other')", "split(':')"])(
  "refuses %s on a block, because it would corrupt the reference",
  async (filter) => {
    await expect(renderBlock(filter)).rejects.toThrow("it uses a secret in an expression");
  },
);

test.each(["indent(2)", "trim", "tojson", "safe"])("keeps the reference in a block with %s", async (filter) => {
  expect((await renderBlock(filter)).text).toContain(reference);
});
