import { describe, expect, test } from "vitest";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const token = "abcdef.0123456789abcdef";
const config = `machine:\n  type: worker\n  token: ${token}\ncluster:\n  token: ${token}\n  ca: { key: ak://talos/KEY }\n`;

describe("talos-chatops redact", () => {
  test("redacts a config's secrets", async () => {
    const directory = await temporaryFolder({ "config.yaml": config });
    const { code, stdout, stderr } = await runCli(["redact", "config.yaml"], { directory });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).not.toContain(token);
    expect(stdout).toContain("type: worker");
    expect(stdout).toContain("ak://talos/KEY");
    expect(stdout).toContain("<secret>");
  });

  test("redacts other text by pattern and says so", async () => {
    const { code, stdout, stderr } = await runCli(["redact"], { stdin: `joined with ${token}\n[not yaml\n` });
    expect(code).toBe(0);
    expect(stdout).toMatch(/^joined with <secret>\n\[not yaml\n$/);
    expect(stderr).toMatch(/YAML/);
  });

  test("reports the input's kind as JSON", async () => {
    const { stdout } = await runCli(["redact", "--json"], { stdin: config });
    expect(JSON.parse(stdout)).toEqual({ kind: "config", text: expect.stringContaining("<secret>") });
  });

  test("redacts by key in any YAML", async () => {
    const { stdout } = await runCli(["redact"], { stdin: "user: me\npassword: hunter2\n" });
    expect(stdout).toMatch(/^user: me\npassword: <secret>\n$/);
  });

  test("refuses a broken config instead of redacting it by pattern", async () => {
    const broken = "cluster:\n  secret: hunter2\n\tcomment: with a tab\n";
    const { code, stdout, stderr } = await runCli(["redact", "--json"], { stdin: broken });
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({ error: { code: "config_invalid" } });
    expect(stdout + stderr).not.toContain("hunter2");
  });

  test("refuses an endless file", async () => {
    const { code, stderr } = await runCli(["redact", "/dev/zero"]);
    expect(code).toBe(1);
    expect(stderr).toMatch(/^error: .* 33554432 /);
  });

  test("prints nothing for empty input", async () => {
    expect(await runCli(["redact"], { stdin: "" })).toMatchObject({ code: 0, stdout: "" });
  });
});
