import { describe, expect, test } from "vitest";
import { cliCommandTable } from "../../src/cli/command-table.ts";
import { callCli } from "../support/call-cli.ts";

describe("talos-chatops", () => {
  test("groups the commands in its help", async () => {
    const { stdout } = await callCli(["--help"]);
    expect(stdout).toMatch(/^Change a cluster:\n {2}sync /m);
    expect(stdout).toMatch(/^Other commands:\n {2}completion .*\n {2}help /m);
    expect(stdout.match(/^\S.*:$/gm)?.at(-1)).toBe("Options:");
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
