import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { cliBundle } from "./bundles.ts";

export interface CliRun {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface CliOptions {
  /** A file in scripts/ to run instead of the CLI. */
  readonly script?: string;
  readonly directory?: string;
  readonly stdin?: string;
  readonly environment?: Readonly<Record<string, string>>;
}

/** Starts the CLI in a separate process, without this machine's credentials, settings or temporary files. */
export function startCli(args: readonly string[], options: CliOptions = {}): ChildProcessWithoutNullStreams {
  const program = options.script === undefined ? cliBundle : resolve("scripts", options.script);
  // Most test clusters have the same name, so two snapshots in the same second would have the same path.
  const temporary = mkdtempSync(join(tmpdir(), "talos-chatops-cli-"));
  const child = spawnNode([program, ...args], {
    directory: options.directory,
    environment: { HOME: "/nonexistent", TMPDIR: temporary, XDG_DATA_HOME: temporary, ...options.environment },
  });
  child.on("close", () => rmSync(temporary, { recursive: true, force: true }));
  // it may exit before reading all input
  child.stdin.on("error", () => undefined);
  return child;
}

/** Runs the CLI and waits for it to exit. */
export function runCli(args: readonly string[], options: CliOptions = {}): Promise<CliRun> {
  const child = startCli(args, options);
  child.stdin.end(options.stdin ?? "");
  return new Promise((done, fail) => {
    const text = { stdout: "", stderr: "" };
    child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
      text.stdout += chunk;
    });
    child.stderr.setEncoding("utf8").on("data", (chunk: string) => {
      text.stderr += chunk;
    });
    child.on("error", fail);
    child.on("close", (code) => done({ code, ...text }));
  });
}
