import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { findAbortLines, findCommandLines, maxCommands, scanComment } from "../../src/chatops/find-command-lines.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { hostileUnits, longestComment, outlookReply } from "../support/hostile-comments.ts";

describe("findCommandLines()", () => {
  it.each([
    { name: "a plain line", comment: "/talos diff" },
    { name: "text below it", comment: "/talos diff\n\nThanks" },
    { name: "blank lines and CRLF", comment: "\r\n \r\n/talos diff\r\n" },
    { name: "outer spaces", comment: "  /talos diff  " },
    { name: "a no-break space", comment: "/talos\u00a0diff&nbsp;" },
    { name: "a byte order mark", comment: "\ufeff/talos diff" },
    { name: "a capital letter", comment: "/Talos diff" },
    { name: "hidden arguments", comment: "/talos diff <!-- all -->" },
    { name: "trailing HTML", comment: "/talos diff<br /></div>" },
    { name: "HTML below it", comment: '/talos diff\n\n<img src="a.png">' },
    { name: "HTML around it", comment: "<p>/talos diff</p>" },
    { name: "a name below it", comment: "/talos diff\n\n\u2014Alice" },
    { name: "a signature", comment: "/talos diff\n\n-- \nAlice" },
    { name: "a mention below it", comment: "/talos diff\n\n@bob, please check" },
    { name: "a flag in a later paragraph", comment: "/talos diff\n\nI will try --dry-run next" },
    { name: "a dry run in its explanation", comment: "/talos diff\n\nDry run looked fine" },
    { name: "a heading about a dry run", comment: "/talos diff\n\n### Dry run\nLooked fine" },
    { name: "the output of a dry run", comment: "/talos diff\n\nDry run:\n```\nok\n```" },
    { name: "a dry run in another script", comment: "/talos diff\n\nГотово\nВсё хорошо после dry-run." },
    { name: "a list below it", comment: "/talos diff\n\n- first\n- 3-node cluster\n---" },
    { name: "a forwarded email below it", comment: "/talos diff\n\n-----Original Message-----" },
    { name: "a flag two paragraphs below it", comment: "/talos diff\n\nNext time:\n\n--json" },
    { name: "spaces in the blank line", comment: "/talos diff\r\n \t\r\nm01" },
    { name: "a flag in a quote", comment: "/talos diff\n\n> /talos sync --dry-run" },
    { name: "an email's original below it", comment: outlookReply("/talos diff", "/talos reboot all") },
  ])("finds a command with $name", ({ comment }) => {
    expect(findCommandLines(comment)).toEqual(["/talos diff"]);
  });

  it.each([
    { name: "an email's original", comment: outlookReply("Please don't", "/talos diff") },
    { name: "the original of an empty email", comment: outlookReply("", "/talos diff") },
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

  it.each([
    "/talos diff *-m* *w*",
    "/talos sync <node>",
    '/talos lock --reason "a \\"b\\" & _c_ < d"',
    "/talos reboot a `--dry-run`",
  ])("keeps the arguments of %s", (command) => expect(findCommandLines(command)).toEqual([command]));

  it("reads a long dash as two short ones", () => {
    expect(findCommandLines("/talos diff \u2014json a\u2011b")).toEqual(["/talos diff --json a-b"]);
  });

  it("limits the number of commands", () => {
    expect(findCommandLines("/talos diff\n".repeat(50))).toHaveLength(maxCommands);
  });

  it.each([
    ...["\n--dry-run", "\r\n\r\n      --dry-run", "\n\u2014dry-run", "<br>--dry-run", "\nm02 --dry-run"],
    ...[" \\\n--dry-run", "\n\n`--dry-run`", "\n\n- --dry-run", "\n-dry-run", "\n--now\n--dry-run"],
    ...["\n-- dry-run", "\n\u2014 dry-run", "\n`\u2014dry-run`", "<br>\n<b>--dry-run</b>", "\nm02\n--dry-run"],
    ...["\n<!-- a -->\n--dry-run", "\n\n1. --dry-run", "\n\n```\n--dry-run\n```", "\n\n--now\n\n--dry-run"],
    ...["\n\n<p>--dry-run</p>", "\n-cluster lab", "\n\n    --no-drain", "\n@3f9a1c2", "\n\n~~~sh\n--dry-run"],
    ...["\n\nFlags:\n--dry-run", "\n> --dry-run", "\n\n![a](b.png)\n--dry-run", "\n\uff0d\uff0ddry-run", "\ndry-run"],
    ...["\n\n``` bash\n--no-drain", "\n\n```shell-session\n--no-drain", "\n```--no-drain"],
    ...["\n\nFlags:\n- `--dry-run`", "\n\nFlags:\n**--dry-run**.", "\ndry run", "\n(dryrun)"],
    ...["\nm02", "\n- m02\n- m03", "\nDry run please", "\nexcept m01", "<br />Sent from my phone", "\n> a", "\n."],
    ...["\n    /talos status", "\n\n@3f9a1c2", "\n\n@plan-5e1d07c3a9b4", "\n\n-- dry-run", "\n\n\u2014now"],
    ...["\n\n--Now", "\n\n- [x] --now", "\n\n\u2212now", "\n\n> --now"],
    ...["\n\nDry run", "\n\nDRY-RUN", "\n\n\u2014Dry-run", "\n\n- [X] --now", "\n\n---\n\n--now", "<br><br>m02"],
    ...["\n\n<!-- a -->\n\n--now", "\n\nFlags:\n--now", "\n\n@4821937"],
  ])("lets the parser refuse a command that is followed by %j", (rest) => {
    expect(findCommandLines(`/talos reboot m01${rest}`).map(parseCommand)).toMatchObject([
      { problem: { code: "text_misplaced" } },
    ]);
  });

  it.each([
    { comment: "/talos status\n/talos sync\nm01", kinds: ["problem", "problem"] },
    { comment: "/talos status\n\n/talos sync\nm01", kinds: ["command", "problem"] },
    { comment: "/talos abort\n/talos status\nOops", kinds: ["command", "problem"] },
  ])("refuses only the commands that share a paragraph with text in $comment", ({ comment, kinds }) => {
    expect(findCommandLines(comment).map((line) => parseCommand(line).kind)).toEqual(kinds);
  });

  it.each([
    ...["abort", "cancel", '"abort"', "\u201cabort\u201d", "Abort", "CANCEL", "abort!", "abort wrong version"],
    ...["abort it's wrong", "abort --force", "abort --dry-run was missing", "abort\nNot on --cluster main"],
    ...[
      "abort I forgot --cluster lab",
      "abort, --cluster lab was wrong",
      "abort. --cluster lab is fine",
      "abort \u2014forgot --cluster lab",
      "abort\u2014wrong --cluster flag",
      "abort (--cluster missing)",
      "abort `--cluster lab` was wrong",
      "abort\n\n--cluster was missing",
      "abort\n\nI meant\n--cluster lab",
      "abort\n\n> --cluster lab",
      "abort\n--dry-run was meant, and --cluster too",
    ],
  ])("reads %j as an abort", (text) => expect(findCommandLines(`/talos ${text}`)).toEqual(["/talos abort"]));

  it.each([
    "abort --help",
    "abort --dry-run",
    "aborted",
    "help abort",
    "lock --reason abort",
    "abort --help\n&nb\u200bsp;/talos lock",
  ])("doesn't read %j as an abort", (text) =>
    expect(findAbortLines(`/talos ${text}`, { isEdited: false })).toEqual([]),
  );

  it.each(["\nEDIT: /talos abort", "\n\n**Edit:** `/talos abort`", "\n\nUpdate 2: @bot /talos abort"])(
    "reads %j as an abort if it is added to a command",
    (text) => expect(findAbortLines(`/talos upgrade all${text}`, { isEdited: true })).toEqual(["/talos abort"]),
  );

  it.each([
    ...[
      "`/talos abort`",
      "``/talos abort``",
      "`` /talos abort ``",
      "```/talos abort```",
      "```text\n/talos abort\n```\n",
    ],
    ...["**/talos abort**", "*/talos abort*", "__/talos abort__", "**`/talos abort`**", "<code>/talos abort</code>"],
    ...["@talos-chatops /talos abort", "@talos-chatops[bot], `/talos cancel`", "**@bob @acme/ops: /Talos Abort!**"],
    ...["`/talos abort` please", "`/talos abort`, wrong node", "@bot /talos abort this is the wrong version"],
    ...["\r\n`/talos abort`\r\n\r\nSorry", "**/talos abort** (pods are crashing)", "@bot\u00a0/talos abort"],
    ...["`/talos abort` - takes too long", "**/talos abort**: still fails on m2"],
    ...["`/talos abort` pods are crashing", "@bot /talos abort looks wrong", "`/talos abort` - why is m1 down?"],
    ...["/talos **abort**", "/talos _abort_", "**/talos** abort", "@bot /talos `abort`", "@bot please /talos abort"],
    ...["@bot\n`/talos abort`", "~~/talos sync~~\n/talos abort", "~~/talos sync~~ /talos abort", "“/talos abort”"],
    ...["```\n/talos abort\n```\n\nSent from my iPhone", "<p><code>/talos abort</code></p>"],
    ...[
      "`/talos abort<br>/talos reset w1`",
      "<code>/talos abort\n/talos sync\n\n</code>",
      "```/talos abort\n/talos sync\n```",
    ],
  ])("reads the formatted %j as an abort", (comment) => expect(findCommandLines(comment)).toEqual(["/talos abort"]));

  it.each([
    ...["> `/talos abort`", "> To stop it, comment `/talos abort`.", "- `/talos abort`", "    `/talos abort`"],
    ...[
      "`/talos abort` stops the rollout",
      "`/talos abort` would be safer",
      "**/talos abort** didn't work",
      "`/talos abort`?",
    ],
    ...["@bob `/talos abort` is the way out", "@bob you can use /talos abort", "Should we `/talos abort`"],
    ...["Use this:\n```\n/talos abort\n```", "```\n/talos abort\n/talos sync\n```", "~~/talos abort~~"],
    ...["`/talos aborted`", "`/talos sync`", "**/talos sync**", "@bot /talos sync", "```\n/talos sync\n```"],
    ...["`/talos abort` discards the operation", "`/talos abort` or `/talos continue`?"],
    ...["`/talos abort`: stops the rollout", "`/talos abort` really stops it", "`/talos abort`'s reply is odd"],
    ...["@bob `/talos abort` in case it hangs", "`/talos abort`? Or wait.", "`/talos abort --help`"],
  ])("finds nothing in %j", (comment) => expect(scanComment(comment)).toBeUndefined());

  it("tells the author of a formatted abort below other text", () => {
    expect(scanComment("> A hint\n\n`/talos abort`")).toEqual({ lines: [], misplaced: "/talos abort" });
  });

  it.each([
    "`/talos abort --cluster my_lab`",
    "`/talos abort`, --cluster my_lab",
    "/talos abort --cluster **my_lab**",
    "@bot **/talos abort** --cluster my_lab",
  ])("keeps the cluster of the formatted %j", (comment) =>
    expect(findCommandLines(comment)).toEqual(["/talos abort --cluster my_lab"]),
  );

  it.each(["`abort --cluster lab`", "*abort* --cluster lab", "abort `--cluster lab`"])(
    "keeps the cluster of %j",
    (text) => expect(findCommandLines(`/talos ${text}`)).toEqual(["/talos abort --cluster lab"]),
  );

  it.each([
    " --cluster lab.1",
    " --cluster=lab.1",
    ' \u2014cluster "lab.1"',
    "\n`--cluster lab.1`",
    "\n--cluster lab.1<br>",
    "\n\n--cluster lab.1.",
  ])("doesn't drop the cluster in %j from `abort` or `reject`", (text) => {
    for (const name of ["abort", "reject"]) {
      const commands = findCommandLines(`/talos ${name}${text}`).map(parseCommand);
      expect(commands).toMatchObject([{ command: { name, cluster: "lab.1" } }]);
    }
  });

  it("takes an abort's cluster from inline code or behind --force, but not from the next command", () => {
    expect(findCommandLines("/talos abort `--cluster lab`")).toEqual(["/talos abort --cluster lab"]);
    expect(findCommandLines("/talos abort --force --cluster lab")).toEqual(["/talos abort --cluster lab"]);
    expect(findCommandLines("/talos abort\n/talos sync\n--cluster lab")[0]).toBe("/talos abort");
  });

  it.each(["\nNot on --cluster main", " <!--", "\n```\ntalosctl --nodes a"])("reads no further after %j", (text) => {
    expect(findCommandLines(`/talos status${text}\n/talos abort`)).toHaveLength(1);
  });

  it.each(["Wrong version", "I forgot --dry-run", "\n`--dry-run` was missing", "\u2014Bob"])(
    "doesn't take %j as the flags of `abort` or `reject`",
    (text) => {
      expect(findCommandLines(`/talos abort\n${text}`)).toEqual(["/talos abort"]);
      expect(findCommandLines(`/talos reject\n${text}`)).toEqual(["/talos reject"]);
    },
  );

  it("finds nothing in a fully quoted comment", async () => {
    const markup = fc.constantFrom("\n", "\r", "\n\n", "\n/talos diff", "```", "- ", "    ", "<p>", "</blockquote>");
    const unit = fc.oneof(markup, fc.string({ unit: "grapheme", maxLength: 2 }));
    await fc.assert(
      fc.property(fc.string({ unit }), (body) => {
        const quoted = `${body}\n/talos diff`.split(/\r\n|[\n\r\u2028\u2029]/).map((line) => `> ${line}`);
        expect(findCommandLines(quoted.join("\n"))).toEqual([]);
      }),
    );
  });
});

describe("scanComment()", () => {
  it("returns a command below a line of spaces", () => {
    expect(scanComment(" \n/talos abort")).toEqual({ lines: ["/talos abort"] });
  });

  it.each(["Stop!", "> a\n", "> <!--", "if a <b", "```\n/talos sync\n```", "```a```", "<!-- a -->", "<pre>\n</pre>"])(
    "reports a command below %j as misplaced",
    (text) => expect(scanComment(`${text}\n/Talos abort`)).toEqual({ lines: [], misplaced: "/talos abort" }),
  );

  it.each(["Stop<br>/talos abort", "<p>Not `m01`</p><p>/talos abort</p>"])("reports the command in %j", (comment) => {
    expect(scanComment(comment)).toEqual({ lines: [], misplaced: "/talos abort" });
  });

  it("compares only the start of a fence, whose length would otherwise multiply the time for each line", () => {
    const comment = `Log\n${"~".repeat(80_000)}\n${"~".repeat(32)}\n/talos abort`;
    expect(scanComment(comment)?.misplaced).toBe("/talos abort");
  });

  it.each(["/talos status\nand then\n", "/talos status\n".repeat(maxCommands)])(
    "reports a command after %j",
    (text) => {
      expect(scanComment(`${text}/talos abort`)?.misplaced).toBe("/talos abort");
    },
  );

  it.each([
    "No\n> /talos abort",
    "Try\n````\n```\n/talos abort\n````",
    "1. ~~~\n   /talos abort",
    "Try\n\n    /talos abort",
    "<blockquote>\n/talos abort",
    "<blockquote><p>/talos abort</p></blockquote>",
    "> No<br>/talos abort",
    "<div>No</div><blockquote><div>/talos abort</div></blockquote>",
    "Try\n\n    <p>/talos abort</p>",
    "Use `<br>/talos abort` in a table",
    "No <!-- <br>/talos abort -->",
    "<!-- talos-chatops answer 1 -->\n/talos abort",
    outlookReply("Please don't", "/talos abort"),
  ])("ignores %j", (comment) => expect(scanComment(comment)).toBeUndefined());

  // At this size, a quadratic step takes far longer than a test may.
  it("reads any comment of the largest size, and takes no command from below other text", async () => {
    const unit = fc.string({ unit: fc.constantFrom(...hostileUnits), minLength: 1, maxLength: 3 });
    const starts = ["/talos abort ", "/talos sync\n", "a\n"];
    const examples = starts.flatMap((start) => hostileUnits.map((text): [string, string] => [start, text]));

    const property = fc.property(fc.constantFrom(...starts), unit, (start, text) => {
      const { lines = [] } = scanComment(longestComment(start, text, "a`\n\nNo\n/talos unlock")) ?? {};
      expect(lines.map(parseCommand)).not.toContainEqual(parseCommand("unlock"));
    });
    await fc.assert(property, { examples, numRuns: examples.length + 100 });
  });
});
