import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findCommandLines, maxCommands } from "../../src/chatops/find-command-lines.ts";

describe("findCommandLines()", () => {
  it.each([
    { name: "a plain line", comment: "/talos diff" },
    { name: "text around it", comment: "Please:\n/talos diff\nThanks" },
    { name: "CRLF", comment: "Please:\r\n/talos diff\r\n" },
    { name: "outer spaces", comment: "  /talos diff  " },
    { name: "a no-break space", comment: "/talos\u00a0diff" },
    { name: "a byte order mark", comment: "\ufeff/talos diff" },
    { name: "a fence that is closed", comment: "```\n/talos plan\n```\n/talos diff" },
    { name: "a capital letter", comment: "/Talos diff" },
    { name: "a longer fence", comment: "````\n```\n/talos plan\n````\n/talos diff" },
    { name: "a quote that ended", comment: "> /talos plan\n\n/talos diff" },
    { name: "a hidden text that ended", comment: "<!-- /talos plan -->\n/talos diff" },
    { name: "several lines of hidden text", comment: "<!--\n/talos plan\n-->\n/talos diff" },
    { name: "a list above it", comment: "3. a\n/talos diff" },
    { name: "a hard line break", comment: "a  \n/talos diff  \nb" },
    { name: "a tag in a code span", comment: "`<pre>`\n/talos diff" },
    { name: "a footnote elsewhere", comment: "a[^1]\n/talos diff\n\n[^1]: a note" },
    { name: "hidden arguments", comment: "/talos diff <!-- all -->" },
    { name: "a raw block that ended", comment: "<pre>\n/talos plan\n</pre>\n/talos diff" },
  ])("finds a command with $name", ({ comment }) => {
    expect(findCommandLines(comment)).toEqual(["/talos diff"]);
  });

  it.each([
    { name: "a fence", comment: "```\n/talos diff\n```" },
    { name: "a fence of tildes", comment: "~~~ yaml\n/talos diff\n~~~" },
    { name: "a fence that is never closed", comment: "```\n/talos diff" },
    { name: "a fence that a shorter one does not close", comment: "````\n```\n/talos diff" },
    { name: "indented code", comment: "    /talos diff" },
    { name: "code after a tab", comment: "\t/talos diff" },
    { name: "inline code", comment: "`/talos diff`" },
    { name: "a quote", comment: "> /talos diff" },
    { name: "a nested quote", comment: ">> /talos diff" },
    { name: "a quote's lazy continuation", comment: "> said:\n/talos diff" },
    { name: "hidden text", comment: "<!-- x\n/talos diff\n-->" },
    { name: "hidden text that is never closed", comment: "<!--\n/talos diff" },
    { name: "a raw block", comment: "<pre>\n/talos diff" },
    { name: "the title of a link definition", comment: '[a]: /b "\n/talos diff\n"' },
    { name: "the title of a link", comment: '[a](/b "\n/talos diff\n")' },
    { name: "the label of a link", comment: "[a][\n/talos diff\n]\n\n[/talos diff]: /b" },
    { name: "the title of a link that GitHub removes", comment: '[a](javascript:b "\n/talos diff\n")' },
    { name: "an attribute", comment: 'a <b title="\n/talos diff\n">b</b>' },
    { name: "an attribute over several paragraphs", comment: "<div title='\n\n/talos diff\n\n<br x='>" },
    { name: "CDATA", comment: "<![CDATA[\n/talos diff\n]]>" },
    { name: "a processing instruction", comment: "<?x\n/talos diff\n?>" },
    { name: "a declaration", comment: "<!X\n/talos diff\n>" },
    { name: "alt text", comment: "![\n/talos diff\n](a.png)" },
    { name: "a code span over several lines", comment: "`a\n/talos diff\n`" },
    { name: "a fence in a list", comment: "- ```\n  /talos diff\n  ```" },
    { name: "a fence after a no-break space", comment: "\u00a0```\n```\n/talos diff" },
    { name: "a footnote", comment: "[^1]: a note\n/talos diff" },
    { name: "a collapsed section", comment: "<details>\n\n/talos diff\n\n</details>" },
    { name: "a quote that closes itself", comment: "> </blockquote>\n> /talos diff" },
    { name: "a quote that closes itself in a paragraph", comment: "> a </blockquote>\n/talos diff" },
    { name: "a quote that closes its list", comment: "- > </ul>\n  > /talos diff" },
    { name: "a quote that closes its section", comment: "<details>\n\n> </details>\n> /talos diff" },
    { name: "a quote directly below a picture", comment: '<img src="a.png">\n> a<br>/talos diff' },
    { name: "a quote after a byte order mark", comment: "\ufeff> a<br>/talos diff" },
    { name: "an HTML quote", comment: "<blockquote>\n\n/talos diff" },
    { name: "a hidden element", comment: "<div hidden>\n\n/talos diff" },
    { name: "a formula", comment: "$$\\phantom{\n/talos diff\n}$$" },
    { name: "struck-through text", comment: "~~a\n/talos diff\nb~~" },
    { name: "a list item", comment: "- /talos diff\n\n- /talos diff" },
    { name: "a heading", comment: "# /talos diff" },
    { name: "a table", comment: "| a |\n|-|\n| /talos diff |" },
    { name: "hidden text that looks like a table", comment: "<!--|a\n-|-\n\n/talos diff" },
    { name: "a footnote that starts with a link definition", comment: "[^1]: [a]: /b\n/talos diff" },
    { name: "a declaration after a bracket", comment: "[<!X \n/talos diff\na>" },
    { name: "a tag whose escape belongs to a URL", comment: "http://a.b/\\<pre>\n/talos diff" },
    { name: "too much markup", comment: `${"<div>".repeat(13_000)}\n\n/talos diff` },
    { name: "the middle of a line", comment: "run /talos diff" },
    { name: "a longer word", comment: "/talosctl diff\n/talos-x diff" },
    { name: "a path", comment: "/talos/nodes/a.yaml" },
  ])("finds none in $name", ({ comment }) => {
    expect(findCommandLines(comment)).toEqual([]);
  });

  it("returns several commands in order", () => {
    expect(findCommandLines("/talos diff a\n\n/talos diff b")).toEqual(["/talos diff a", "/talos diff b"]);
  });

  it.each(["/talos diff *-m* *w*", '/talos lock --reason "a \\"b\\" & _c_ < d"', "/talos reboot a `--dry-run`"])(
    "keeps the arguments of %s",
    (command) => expect(findCommandLines(command)).toEqual([command]),
  );

  it("reads a long dash as two short ones", () => {
    expect(findCommandLines("/talos diff \u2014json a\u2011b")).toEqual(["/talos diff --json a-b"]);
  });

  it("limits the number of commands", () => {
    expect(findCommandLines("/talos diff\n".repeat(50))).toHaveLength(maxCommands);
  });

  it.each(["> <details>plan</details></blockquote>\n> /talos reboot all", "> a\n>\n>", ">"])(
    "finds the author's command below the quote %j",
    (quote) => {
      expect(findCommandLines(`${quote}\n\n/talos diff`)).toEqual(["/talos diff"]);
    },
  );

  it("finds nothing in a fully quoted comment", () => {
    const markup = fc.constantFrom("\n", "\r", "\n\n", "\n/talos diff", "```", "- ", "    ", "<p>", "</blockquote>");
    const unit = fc.oneof(markup, fc.string({ unit: "grapheme", maxLength: 2 }));
    fc.assert(
      fc.property(fc.string({ unit }), (body) => {
        const quoted = `${body}\n/talos diff`.split(/\r\n|[\n\r\u2028\u2029]/).map((line) => `> ${line}`);
        expect(findCommandLines(quoted.join("\n"))).toEqual([]);
      }),
    );
  });

  it("terminates for any text", () => {
    const hostile = ["<!--".repeat(20_000), "`".repeat(60_000), "<pre ".repeat(12_000), "> ".repeat(30_000)];
    for (const text of hostile) expect(findCommandLines(`${text}\n/talos diff`)).toBeDefined();
  });
});
