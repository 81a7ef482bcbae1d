import { describe, expect, test } from "vitest";
import { cliCommandTable } from "../../src/cli/command-table.ts";
import { runCli } from "../support/run-cli.ts";

describe("talos-chatops", () => {
  test("prints usage on stderr without a command", async () => {
    const { code, stdout, stderr } = await runCli([]);
    expect({ code, stdout }).toEqual({ code: 1, stdout: "" });
    for (const { name } of cliCommandTable) expect(stderr).toMatch(new RegExp(`^ {2}${name} |[:,] +${name}(,|$)`, "m"));
  });

  test("shows help on stdout", async () => {
    const { code, stdout, stderr } = await runCli(["--help"]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/--root <folder>/);
  });

  test("help <command> is the same as <command> --help", async () => {
    expect(await runCli(["help", "redact"])).toEqual(await runCli(["redact", "--help"]));
  });

  test.each([
    { args: ["dif"], hint: /^hint: .*\bdiff\?/m },
    { args: ["diff", "--bas"], hint: /^hint: .*--base\?/m },
    { args: ["kubernetes"], hint: /--help/ },
    { args: ["etcd"], hint: /etcd status/ },
    { args: ["help", "dif"], hint: /^hint: .*\bdiff\?/m },
    { args: ["render"], hint: /talos-chatops render --help/ },
    { args: ["render", "a", "b"], hint: /talos-chatops render --help/ },
    { args: ["render", "a", "-o"], hint: /talos-chatops render --help/ },
  ])("refuses $args and says what to do", async ({ args, hint }) => {
    const { code, stdout, stderr } = await runCli(args);
    expect({ code, stdout }).toEqual({ code: 1, stdout: "" });
    expect(stderr).toMatch(/^error: /);
    expect(stderr).toMatch(hint);
  });

  test("prints an error as JSON wherever --json is placed", async () => {
    for (const args of [
      ["--json", "dif"],
      ["dif", "--json"],
      ["redact", "nowhere.yaml", "--json"],
    ]) {
      const { code, stdout } = await runCli(args);
      expect(code).toBe(1);
      expect(JSON.parse(stdout).error).toMatchObject({ code: expect.any(String), message: expect.any(String) });
    }
  });

  test("prints its version", async () => {
    expect((await runCli(["--version"])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
  });

  test("colors errors only if color is enabled", async () => {
    const plain = await runCli(["dif"]);
    const forced = await runCli(["redact", "nowhere"], { environment: { FORCE_COLOR: "1" } });
    const refused = await runCli(["redact", "nowhere", "--no-color"], { environment: { FORCE_COLOR: "1" } });
    const noColor = await runCli(["redact", "nowhere"], { environment: { FORCE_COLOR: "1", NO_COLOR: "1" } });
    expect(plain.stderr).not.toContain("\u001b");
    expect(forced.stderr).toContain("\u001b[31merror:");
    expect(refused.stderr).not.toContain("\u001b");
    expect(noColor.stderr).not.toContain("\u001b");
  });

  test("shows a stack only with --verbose", async () => {
    expect((await runCli(["redact", "nowhere"])).stderr).not.toMatch(/\n {4}at /);
    expect((await runCli(["redact", "nowhere", "--verbose"])).stderr).toMatch(/\n {4}at /);
  });

  test("escapes control characters in untrusted names", async () => {
    const { stderr } = await runCli(["redact", "a\u001b[31m\u202eb.yaml"]);
    expect(stderr).not.toContain("\u001b");
    expect(stderr).not.toContain("\u202e");
    expect(stderr).toContain("a\\u{1b}[31m\\u{202e}b.yaml");
  });
});
