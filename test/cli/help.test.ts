import { describe, expect, test } from "vitest";
import { cliCommandTable } from "../../src/cli/command-table.ts";
import { callCli } from "../support/call-cli.ts";

describe("talos-chatops", () => {
  test("describes the common commands first, and then lists every other command by name", async () => {
    const { stdout } = await callCli(["--help"]);
    const [, , common = "", more = ""] = stdout.split("\n\n");
    const described = common.match(/(?<=^ {2})\S+(?= +\w)/gm) ?? [];
    const listed = [...more.matchAll(/: +(.+)/g)].flatMap(([, names = ""]) => names.split(", "));

    expect(stdout.match(/^\S.*:$/gm)).toEqual(["Common commands:", "More commands:", "Options:"]);
    expect(described.join(" ")).toBe("setup doctor status diff sync apply upgrade reboot continue abort");
    expect([...described, ...listed].sort()).toEqual([...cliCommandTable.map(({ name }) => name), "help"].sort());
  });

  test.each(cliCommandTable)(
    "shows help of $name with its options and examples",
    async ({ name, options = [], examples }) => {
      const { code, stdout } = await callCli([name, "--help"]);
      expect(code).toBe(0);
      expect(stdout).toMatch(new RegExp(`^Usage: talos-chatops ${name}`));
      for (const { flags } of options) expect(stdout).toContain(flags);
      for (const { line } of examples) expect(stdout).toContain(`$ talos-chatops ${line}`);
      expect(stdout).toContain("--json");
    },
  );
});
