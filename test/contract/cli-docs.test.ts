import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { cliCommandTable } from "../../src/cli/command-table.ts";

const page = readFileSync("docs/reference/cli.md", "utf8");

function sectionOf(command: string): string {
  const [, section = ""] = page.split(`\n## ${command}\n`);
  return section.split("\n## ")[0] ?? "";
}

describe("docs/reference/cli.md", () => {
  test.each(cliCommandTable.filter(({ name }) => name !== "version"))(
    "describes $name with every option",
    ({ name, options = [] }) => {
      const section = sectionOf(name);
      expect(section).toContain(`talos-chatops ${name}`);
      for (const { flags } of options) {
        const [long] = /--[a-z-]+/.exec(flags) ?? [];
        expect(section).toContain(long);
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
