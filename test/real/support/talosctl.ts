import { globSync, readFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { packages } from "./programs.ts";
import { outputOf, runProgram } from "./run-program.ts";

/** talosctl knows only the documents and fields of its own version. */
export const talosctlVersion = `v${packages.conda.find((pin) => pin.startsWith("talosctl="))?.split("=")[1]}`;

/** Runs `talosctl validate`. Returns why it refuses the config, if it does. */
export async function validateWithTalosctl(config: string): Promise<string | undefined> {
  const directory = await temporaryFolder({ "config.yaml": config });
  const { code, stderr } = await runProgram("talosctl", ["validate", "--mode", "metal", "--config", "config.yaml"], {
    directory,
  });
  return code === 0 ? undefined : stderr;
}

/** Runs `talosctl machineconfig patch`. */
export async function patchWithTalosctl(config: string, patches: readonly string[]) {
  const files = Object.fromEntries(patches.map((patch, index) => [`patch-${index}.yaml`, patch]));
  const directory = await temporaryFolder({ "config.yaml": config, ...files });
  const flags = Object.keys(files).flatMap((name) => ["--patch", `@${name}`]);
  return runProgram("talosctl", ["machineconfig", "patch", "config.yaml", ...flags], { directory });
}

/** Lets talosctl write its config reference, and returns the examples of each document and section. */
export async function readReferenceExamples(): Promise<readonly string[]> {
  await using folder = await mkdtempDisposable(join(tmpdir(), "talos-chatops-"));
  await outputOf("talosctl", ["docs", "--config", folder.path]);

  // The examples in tables don't start a line, and lack the path to their field.
  const example = /(?<=^\{\{< highlight yaml >\}\}\n).*?(?=\{\{<)/gms;
  return globSync(join(folder.path, "*/*.md"))
    .toSorted()
    .flatMap((page) => readFileSync(page, "utf8").match(example) ?? [])
    .map((text) => stringify(parse(text)));
}

/** Has talosctl write a config in its own spelling and order, so that two configs can be compared as texts. */
export async function formatWithTalosctl(config: string): Promise<string> {
  const { code, stdout, stderr } = await patchWithTalosctl(config, ["debug: null"]);
  if (code !== 0) throw new Error(`talosctl cannot read the config: ${stderr}`);
  return stdout;
}
