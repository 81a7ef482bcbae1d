import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { extname } from "node:path";
import { expect, test } from "vitest";
import { runProgram } from "./support/run-program.ts";

test("ShellCheck has no finding in any of our shell scripts", async () => {
  const scripts = listShellScripts();

  expect(scripts).toEqual(expect.arrayContaining([".ci/run", "deploy/compose/start-runner.sh"]));
  expect(await runProgram("shellcheck", ["--format=gcc", ...scripts])).toEqual({ code: 0, stdout: "", stderr: "" });
});

function listShellScripts(): readonly string[] {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  return execFileSync("git", args, { encoding: "utf8" }).split("\0").filter(existsSync).filter(isShellScript);
}

/** Recognizes a script by its extension or, if it has none, by its first line. */
function isShellScript(file: string): boolean {
  if (extname(file) !== "") return /\.(ba)?sh$/.test(file);
  return /^#!.*\b(ba)?sh\b/.test(readFileSync(file, "utf8"));
}
