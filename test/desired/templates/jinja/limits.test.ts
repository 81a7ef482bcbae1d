import { describe, expect, test } from "vitest";
import { renderText } from "./render-text.ts";

describe("renderTemplate() stops", () => {
  test.each([
    { name: "evaluating", template: `${"{% for a in range(9999) %}".repeat(3)}${"{% endfor %}".repeat(3)}` },
    { name: "parsing", template: `{% if 0 %}${"{{ 1 }}".repeat(140_000)}{% endif %}` },
    { name: "in one filter", template: "{{ ('a b' * 790000)|title }}" },
  ])("at the time limit while it is $name", async ({ template }) => {
    const limits = { timeoutMs: 5, steps: Infinity, allocated: Infinity };
    await expect(renderText(template, { limits })).rejects.toThrow("takes longer than 5 ms");
  });

  test.each(["t in s", "s|split(t)", "s|replace(t, '')"])("before a quadratic search: %s", async (search) => {
    const template = `{% set s = 'a' * 200000 %}{% set t = 'a' * 5000 ~ 'b' ~ 'a' * 5000 %}{{ ${search} }}`;
    await expect(renderText(template)).rejects.toThrow("too long to search for");
  });

  test("renderTemplate() stops when it is cancelled", async () => {
    const signal = AbortSignal.abort(new Error("cancelled"));
    await expect(renderText("x", { signal })).rejects.toThrow("cancelled");
  });

  test("renderTemplate() renders what stays within the limits", async () => {
    const { text } = await renderText("{% for i in range(300) %}{% for j in range(300) %}x{% endfor %}{% endfor %}");
    expect(text).toHaveLength(90_000);
  });
});
