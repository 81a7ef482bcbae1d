import { UserError } from "../../shared/errors.ts";
import { readInstallImage } from "../../talos/images/image-reference.ts";
import { parseTalosVersion } from "../../talos/images/talos-version.ts";
import { applyPatches } from "../../talos/merge/apply-patches.ts";
import type { ConfigPatch } from "../../talos/merge/config-patch.ts";
import { parsePatch } from "../../talos/merge/parse-patch.ts";
import { encodeMachineConfig, type MachineConfig, parseMachineConfig } from "../../talos/tree/machine-config.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { readInput, writeResult } from "../terminal/files.ts";
import { showNotes } from "../terminal/show-error.ts";

/**
 * Applies patches to a machine config, and writes the result.
 *
 * Like talosctl, this doesn't redact the secrets of its input.
 */
export async function run(call: CommandCall): Promise<ExitCode> {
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

const newestTalos = "v1.14.0";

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
