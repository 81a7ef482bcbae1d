/** Applies patches to a machine config, for comparisons with `talosctl machineconfig patch`. */

import { outputOption } from "../src/cli/command-table.ts";
import type { CommandCall, ExitCode } from "../src/cli/terminal/command.ts";
import { readInput, writeResult } from "../src/cli/terminal/files.ts";
import { showNotes } from "../src/cli/terminal/show-error.ts";
import { UserError } from "../src/shared/errors.ts";
import { readInstallImage } from "../src/talos/images/read-install-image.ts";
import { parseTalosVersion } from "../src/talos/images/talos-version.ts";
import { applyPatches } from "../src/talos/merge/apply-patches.ts";
import type { ConfigPatch } from "../src/talos/merge/config-patch.ts";
import { parsePatch } from "../src/talos/merge/parse-patch.ts";
import { newestTalos } from "../src/talos/releases.ts";
import { encodeMachineConfig, type MachineConfig, parseMachineConfig } from "../src/talos/tree/machine-config.ts";
import { runAsCommand } from "./run-as-command.ts";

await runAsCommand({
  summary: "Applies strategic merge patches and JSON patches in order, and prints the patched config.",
  args: [{ name: "<base>", description: "the machine config; - for stdin" }],
  options: [
    { flags: "-p, --patch <patch>", description: "a patch, or @file to read it from a file", repeatable: true },
    { flags: "--talos-version <version>", description: "use this version's rules (default: from the install image)" },
    outputOption,
  ],
  run,
});

/** Like talosctl, this doesn't redact the secrets of its input. */
async function run(call: CommandCall): Promise<ExitCode> {
  const { args, options, output, directory, signal } = call;
  const [path = "-"] = args;
  const base = parseMachineConfig(await readInput(path, directory, signal), { file: fileName(path) });
  const patches: ConfigPatch[] = [];
  for (const [index, patch] of options.list("patch").entries()) patches.push(await readPatch(patch, index, call));

  const { config, notes } = applyPatches(base, patches, { talosVersion: talosVersion(call, base) });
  showNotes(notes, output);

  const text = encodeMachineConfig(config, { secrets: "reveal" });
  await writeResult(call, { text, data: { config: text, notes }, secret: true });
  return 0;
}

async function readPatch(patch: string, index: number, { directory, signal }: CommandCall): Promise<ConfigPatch> {
  if (!patch.startsWith("@")) return parsePatch(patch, { file: `patch ${index + 1}` });
  const path = patch.slice(1);
  return parsePatch(await readInput(path, directory, signal), { file: fileName(path) });
}

/** Chooses the Talos version: `--talos-version`, else that of the base's install image, else the newest. */
function talosVersion({ options }: CommandCall, base: MachineConfig): string {
  const version = options.text("talosVersion") ?? installedVersion(base) ?? newestTalos;
  if (parseTalosVersion(version) !== undefined) return version;
  throw new UserError(`Cannot use ${JSON.stringify(version)} as a Talos version`, {
    code: "input_invalid",
    hint: "Use a version such as v1.13.8.",
  });
}

/** Reads the install image's version. The base can be a partial config without a valid image. */
function installedVersion(base: MachineConfig): string | undefined {
  try {
    const tag = readInstallImage(base)?.tag;
    return tag === undefined || parseTalosVersion(tag) === undefined ? undefined : tag;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

function fileName(path: string): string {
  return path === "-" ? "stdin" : path;
}
