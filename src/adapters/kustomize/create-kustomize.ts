/** Calls kustomize, or else kubectl, in a private copy of its input files and without the job's tokens. */
import { execFile } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { promisify } from "node:util";
import type { Kustomize } from "../../operations/ports/kustomize.ts";
import { systemErrorCode, UserError } from "../../shared/errors.ts";

const programs = [
  ["kustomize", "build"],
  ["kubectl", "kustomize"],
] as const;

const limits = { timeout: 120_000, maxBuffer: 32 * 1024 * 1024 };

/**
 * Creates the function that builds a kustomization.
 * That function returns undefined if neither program is installed.
 */
export function createKustomize(environment: Readonly<Record<string, string | undefined>>): Kustomize {
  const { PATH, HOME, SYSTEMROOT, RUNNER_TEMP } = environment;
  return async (folder, inputs, { signal }) => {
    const cwd = await mkdtemp(join(RUNNER_TEMP || tmpdir(), "talos-chatops-kustomize-"));
    try {
      // Use a subfolder, so that a version manager's shim doesn't read the repository's settings.
      await writeInputs(join(cwd, "repository"), inputs);
      return await build(folder, { cwd, env: { PATH, HOME, SYSTEMROOT }, signal });
    } finally {
      await rm(cwd, { recursive: true, force: true, maxRetries: 3 });
    }
  };
}

async function writeInputs(root: string, inputs: ReadonlyMap<string, string>): Promise<void> {
  for (const [path, text] of inputs) {
    const file = join(root, path);
    if (!file.startsWith(root + sep)) throw new Error("an input is outside the repository");
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text, { mode: 0o600 });
  }
}

async function build(folder: string, options: { cwd: string; env: NodeJS.ProcessEnv; signal: AbortSignal }) {
  for (const [program, command] of programs) {
    try {
      const args = [command, `./repository/${folder}`];
      return (await promisify(execFile)(program, args, { ...options, ...limits })).stdout;
    } catch (error) {
      options.signal.throwIfAborted();
      if (systemErrorCode(error) === "ENOENT") continue;

      // Omit the program's error, which can quote whole objects, including Secrets.
      throw new UserError(`Cannot build the kustomization ${folder}: ${program} failed`, {
        code: "config_invalid",
        hint: `Run \`${program} ${command} ${folder}\` to see why. If that works, add the files that it reads to bootstrap.include.`,
      });
    }
  }
  return undefined;
}
