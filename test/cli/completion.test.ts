import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { cliCommandTable, globalOptions } from "../../src/cli/command-table.ts";
import { completionScript, shells } from "../../src/cli/commands/completion.ts";
import { bundles } from "../support/bundles.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const bash = completionScript("bash", cliCommandTable, globalOptions);

/** The completions of bash for the last word. */
function complete(...words: readonly string[]): readonly string[] {
  const ask = `COMP_LINE="$*"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _talos_chatops; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const program = `talos-chatops() { "${process.execPath}" "${bundles}/cli/index.mjs" "$@"; }`;
  const script = `${program}\n${bash}\n${ask}`;
  return execFileSync("bash", ["-c", script, "bash", "talos-chatops", ...words], { encoding: "utf8" }).split("\n");
}

describe("completionScript()", () => {
  test.each([
    { words: ["upg"], offers: ["upgrade", "upgrade-k8s"] },
    { words: ["etcd", ""], offers: ["snapshot"] },
    { words: ["etcd", "snapshot", "--dry"], offers: ["--dry-run"] },
    { words: ["apply", "--mode", ""], offers: ["auto", "powercycle", "no-reboot", "staged", "try"] },
    { words: ["reboot", "--mode", "p"], offers: ["powercycle"] },
    { words: ["--root", "upgrade", "apply", "all", "--without"], offers: ["--without-lock"] },
    { words: ["apply", "contr"], offers: ["controlplane"] },
    { words: ["help", "rol"], offers: ["rollback"] },
    { words: ["completion", "f"], offers: ["fish"] },
  ])("offers $offers for $words in bash", ({ words, offers }) => {
    expect(complete(...words)).toEqual(expect.arrayContaining(offers));
  });

  test.each([
    { words: ["upgrade", "lab/"], offers: ["lab/m2"] },
    { words: ["reset", "--cluster", "prod", "m"], offers: ["m1"] },
    { words: ["health", "--cluster", "prod", "m"], offers: [] },
    { words: ["reboot", "--config", "missing.yaml", "w"], offers: ["workers"] },
  ])("offers the nodes $offers for $words in bash", async ({ words, offers }) => {
    const root = await temporaryFolder({
      ".github/talos-chatops.yaml": `clusters:
        prod: { config: { base: base.yaml }, nodes: { m1: { address: 192.0.2.1 } } }
        lab: { config: { base: base.yaml }, nodes: { m2: { address: 192.0.2.2 } } }`,
    });
    expect(complete("--root", root, ...words).filter(Boolean)).toEqual(offers);
  });

  test.each(shells)("names every command and flag in %s", (shell) => {
    const script = completionScript(shell, cliCommandTable, globalOptions);
    for (const { name, options = [] } of cliCommandTable) {
      for (const word of name.split(" ")) expect(script).toContain(word);
      for (const { flags } of options) expect(script).toContain(/--([a-z0-9-]+)/.exec(flags)?.[1]);
    }
  });
});

describe("talos-chatops completion", () => {
  test("prints the script", async () => {
    expect(await runCli(["completion", "bash"])).toMatchObject({ code: 0, stdout: bash });
  });

  test("refuses an unknown shell", async () => {
    const { code, stderr } = await runCli(["completion", "zhs"]);
    expect(code).toBe(1);
    expect(stderr).toMatch(/^hint: (?!.*bash).*\bzsh\b/m);
  });
});
