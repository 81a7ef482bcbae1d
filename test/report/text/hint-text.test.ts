import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { escapeMarkdown, hintText } from "../../../src/report/text/escape-markdown.ts";

describe("hintText()", () => {
  it("doesn't join a mention or a link across empty code", () => {
    expect(hintText("@` `admins https:/` `/evil.example")).toBe("@ admins https:/ /evil.example");
  });

  it.each([
    { name: "commands as code", hint: "Comment `/talos diff` again.", text: "Comment `/talos diff` again." },
    { name: "code at the start and the end", hint: "`a` or `b`", text: "`a` or `b`" },
    { name: "untrusted markup as text", hint: "Ask *@eve* for `<b>`", text: "Ask \\*@\u2060eve\\* for `<b>`" },
    { name: "an unmatched backtick as text", hint: "it`s", text: "it\\`s" },
    { name: "several lines as one", hint: "first\n`second\nline`\nthird", text: "first `second line` third" },
  ])("shows $name", ({ hint, text }) => {
    expect(hintText(hint)).toBe(text);
  });

  it("only escapes text without code", async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.string({ unit: "grapheme" })), (text) => {
        fc.pre(!text.includes("`"));
        expect(hintText(text)).toBe(escapeMarkdown(text));
      }),
    );
  });
});
