import { X509Certificate } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseTalosconfig } from "../../src/adapters/talos/talosconfig/parse-talosconfig.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { startCliScene } from "../support/cli-scene.ts";
import { runCli } from "../support/run-cli.ts";

test("talosconfig writes a private file that works, and has only the requested rights", async () => {
  const { root, reach, run } = await startCliScene();
  const path = join(root, ".talos", "main-reader");
  const issued = await runCli(["talosconfig", "--hours", "2", ...reach], { environment: { HOME: root } });
  expect(issued).toMatchObject({ code: 0, stderr: "", stdout: expect.stringMatching(/^.*main-reader.*Z\n$/) });
  expect((await stat(path)).mode & 0o777).toBe(0o600);
  const text = await readFile(path, "utf8");
  const { subject, validFrom, validTo } = new X509Certificate(parseTalosconfig(text, { file: path }).certificate);
  expect([subject, Date.parse(validTo) - Date.parse(validFrom)]).toEqual(["O=os:reader", 2 * 3_600_000]);

  const asReader = ["--root", root, "--talosconfig", path];
  expect(await runCli(["etcd", "status", ...asReader])).toMatchObject({ code: 0 });
  expect(await runCli(["talosconfig", "-o", "-", ...asReader])).toMatchObject({ code: 1, stdout: "" });
  expect(await run("talosconfig", "-o", path)).toMatchObject({ code: 1, stderr: expect.stringContaining("--force") });
  expect(await readFile(path, "utf8")).toBe(text);
});

test.each(["--role reader", "--role os:reader,", "--hours 0", "--hours 1.5", "--hours 87601"])(
  "talosconfig refuses %s",
  (flags) => {
    expect(parseCommand(`talosconfig ${flags}`)).toMatchObject({ problem: { code: "value_invalid" } });
  },
);
