import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { cliCommandTable } from "../../src/cli/command-table.ts";

const page = readFileSync("docs/reference/cli.md", "utf8");
const commentsPage = readFileSync("docs/reference/commands.md", "utf8");

function sectionOf(source: string, title: string): string {
  const [, section = ""] = source.split(`\n## ${title}\n`);
  return section.split("\n## ")[0] ?? "";
}

/** The options that "Change a cluster" describes for all commands. */
const confirmations = ["--dry-run", "--yes", "--confirm"];

describe("docs/reference/cli.md", () => {
  test.each(cliCommandTable.filter(({ name }) => name !== "version"))(
    "lists $name, and describes every option that commands.md doesn't",
    ({ name, options = [] }) => {
      const sections = sectionOf(page, name) + sectionOf(commentsPage, name);
      expect(page).toContain(`\`${name}\``);
      expect(sections).toMatch(new RegExp(`(talos-chatops|/talos) ${name}\\b`));
      for (const { flags } of options) {
        const [long = ""] = /--[a-z-]+/.exec(flags) ?? [];
        const isShared = confirmations.includes(long) && sectionOf(commentsPage, name) !== "";
        expect(isShared ? sectionOf(page, "Change a cluster") : sections).toContain(long);
      }
    },
  );

  test("shows only commands that exist", () => {
    const shown = [...page.matchAll(/talos-chatops ([a-z]+[a-z0-9-]*(?: (?:defrag|snapshots?|status)\b)?)/g)].map(
      (match) => match[1] ?? "",
    );
    const names = cliCommandTable.map(({ name }) => name);
    expect(shown.filter((name) => !names.includes(name))).toEqual([]);
  });
});
