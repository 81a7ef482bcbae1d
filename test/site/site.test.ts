/** The rules of the documentation site. `npm run docs:build` applies them to the real pages. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { findBrokenLinks } from "../../site/find-broken-links.ts";
import { locateLink } from "../../site/locate-link.ts";
import { findUnlistedPages, readSidebar } from "../../site/read-sidebar.ts";
import { publisher } from "../../src/shared/publisher.ts";

const index = `# Documentation

- [Not in a section](guides/jobs.md)

## Start

- [**Sync** \`<node>\`](guides/sync.md#windows), and [Jobs](guides/jobs.md)
- No link
- Read the
  [decisions](decisions)
- [Examples](../examples)

## Only text
`;

const files = {
  "docs/README.md": index,
  "docs/guides/sync.md": "# Sync",
  "docs/guides/jobs.md": "# Jobs",
  "docs/decisions/0001.md": "# Use a Lease",
  "docs/settings.schema.json": "{}",
  "examples/README.md": "# Examples",
};

const repository = mkdtempSync(join(tmpdir(), "site-"));
const docs = join(repository, "docs");
const github = `https://github.com/${publisher}`;
for (const [path, text] of Object.entries(files)) {
  mkdirSync(dirname(join(repository, path)), { recursive: true });
  writeFileSync(join(repository, path), text);
}
afterAll(() => rmSync(repository, { recursive: true }));

test.each([
  ["jobs.md#1-add--run", "/guides/jobs#1-add--run"],
  ["../README.md", "/"],
  ["/docs/guides/jobs.md", "/guides/jobs"],
  ["#windows", "#windows"],
  ["https://example.com/a.md", "https://example.com/a.md"],
  ["../../examples/README.md#examples", `${github}/blob/main/examples/README.md#examples`],
  ["../../examples", `${github}/tree/main/examples`],
  ["../settings.schema.json", `${github}/blob/main/docs/settings.schema.json`],
])("locateLink() leads %s to %s", (href, expected) => {
  expect(locateLink(href, { page: "guides/sync.md", docs })).toBe(expected);
});

describe("findBrokenLinks()", () => {
  test.each([
    ["jobs.md#hooks", []],
    ["#windows", []],
    ["../../examples", []],
    ["jobs.md#hook", ["links to #hook, but docs/guides/jobs.md has no such heading"]],
    ["#hooks", ["links to #hooks, but docs/guides/sync.md has no such heading"]],
    ["#app", ["links to #app, but docs/guides/sync.md has no such heading"]],
    ["gone.md", ["links to docs/guides/gone.md, which doesn't exist"]],
    ["jobs", ["links to docs/guides/jobs, which doesn't exist"]],
    ["../../src/gone.ts", ["links to src/gone.ts, which doesn't exist"]],
  ])("judges a link to %s", (href, problems) => {
    const link = `<a href="${locateLink(href, { page: "guides/sync.md", docs })}">`;
    const pages = [
      {
        source: "docs/guides/sync.md",
        path: "/guides/sync",
        html: `<p id="app"><main><h2 id="windows">${link}</main>`,
      },
      { source: "docs/guides/jobs.md", path: "/guides/jobs", html: '<main><h2 id="hooks"></main>' },
    ];
    expect(findBrokenLinks(pages)).toEqual(problems.map((problem) => `docs/guides/sync.md: ${problem}`));
  });

  test("doesn't pass a page whose content it can't find", () => {
    expect(() => findBrokenLinks([{ source: "docs/README.md", path: "/", html: "<body>" }])).toThrow("docs/README.md");
  });
});

test("readSidebar() takes the first link of each bullet in a section", () => {
  const items = [
    { text: "Sync &lt;node>", link: "/guides/sync#windows" },
    { text: "decisions", collapsed: true, items: [{ text: "Use a Lease", link: "/decisions/0001" }] },
    { text: "Examples", link: `${github}/tree/main/examples` },
  ];
  expect(readSidebar(docs)).toEqual([{ text: "Start", collapsed: false, items }]);
});

test("findUnlistedPages() reports a page that the index only mentions", () => {
  expect(findUnlistedPages(readSidebar(docs), docs)).toEqual([expect.stringContaining("docs/guides/jobs.md")]);
});
