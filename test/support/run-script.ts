import { execFile } from "node:child_process";

/** Runs a script as a workflow step does, without this machine's credentials or settings. */
export function runScript(script: string, cwd: string, variables: Readonly<Record<string, string>> = {}) {
  const env = { PATH: process.env["PATH"], HOME: cwd, ...variables };
  return new Promise<{ code: number | null; stdout: string; stderr: string }>((resolve) => {
    const shell = execFile("bash", ["--norc", "-eo", "pipefail", "-c", script], { cwd, env }, (_, stdout, stderr) =>
      resolve({ code: shell.exitCode, stdout, stderr }),
    );
  });
}
