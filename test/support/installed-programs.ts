import { execFile } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Every program of this name on the PATH. */
export function findPrograms(name: string): readonly string[] {
  const paths = (process.env["PATH"] ?? "").split(delimiter).map((folder) => join(folder, name));
  return [...new Set(paths.filter((path) => existsSync(path)).map((path) => realpathSync(path)))];
}

/** Runs a script as a workflow step does, without this machine's credentials or settings. */
export function runScript(script: string, cwd: string, variables: Readonly<Record<string, string>> = {}) {
  const env = { PATH: process.env["PATH"], HOME: cwd, ...variables };
  return new Promise<{ code: number | null; stdout: string; stderr: string }>((resolve) => {
    const shell = execFile("bash", ["--norc", "-eo", "pipefail", "-c", script], { cwd, env }, (_, stdout, stderr) =>
      resolve({ code: shell.exitCode, stdout, stderr }),
    );
  });
}
