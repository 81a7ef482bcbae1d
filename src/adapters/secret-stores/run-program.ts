import { spawn } from "node:child_process";
import { systemErrorCode } from "../../shared/errors.ts";
import { reportsOutage, reportsRateLimit } from "../../shared/reports-outage.ts";

export interface ProgramOptions {
  readonly input: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly directory: string;
  readonly signal: AbortSignal;
  /** The size limit for stdout. The program is killed if it writes more. */
  readonly maxBytes: number;
}

export type ProgramResult =
  | { readonly kind: "done"; readonly output: string }
  | { readonly kind: "missing" }
  | { readonly kind: "outage"; readonly isRateLimit: boolean }
  /** `reason` never quotes the program's output, which may contain secrets. */
  | { readonly kind: "failed"; readonly reason: string };

const maxErrorLength = 8192;

/** Runs a program without a shell. Its stderr may contain secrets, and is only used to recognize an outage. */
export async function runProgram(
  program: string,
  programArguments: readonly string[],
  options: ProgramOptions,
): Promise<ProgramResult> {
  const { signal, maxBytes } = options;
  signal.throwIfAborted();

  const { promise, resolve, reject } = Promise.withResolvers<ProgramResult>();
  const child = spawn(program, programArguments, {
    cwd: options.directory,
    env: options.environment,
    stdio: ["pipe", "pipe", "pipe"],
    windowsHide: true,
  });

  const chunks: Buffer[] = [];
  let length = 0;
  let errorText = "";
  const stop = () => {
    child.kill("SIGKILL");
    child.stdout.destroy();
    child.stderr.destroy();
  };
  const cancel = () => {
    stop();
    reject(signal.reason);
  };
  signal.addEventListener("abort", cancel, { once: true });

  child.on("error", (error) => resolve(failedStart(error)));
  child.stdout.on("data", (chunk: Buffer) => {
    length += chunk.length;
    chunks.push(chunk);
    if (length <= maxBytes) return;
    stop();
    resolve({ kind: "failed", reason: `it wrote more than ${maxBytes} bytes` });
  });
  child.stderr.on("data", (chunk: Buffer) => {
    errorText = (errorText + chunk).slice(-maxErrorLength);
  });
  // A daemon that the program has started may keep stderr open, which would delay `close` forever.
  child.on("exit", () => setTimeout(() => child.stderr.destroy(), 500).unref());
  child.on("close", (code, killedBy) => {
    const isOutage = code !== 0 && reportsOutage(errorText);
    if (isOutage) resolve({ kind: "outage", isRateLimit: reportsRateLimit(errorText) });
    else resolve(finish(code, killedBy, Buffer.concat(chunks)));
  });

  // A program that ignores its input closes stdin early.
  child.stdin.on("error", () => undefined);
  child.stdin.end(options.input);

  try {
    return await promise;
  } finally {
    signal.removeEventListener("abort", cancel);
  }
}

function finish(code: number | null, killedBy: string | null, output: Buffer): ProgramResult {
  if (killedBy !== null) return { kind: "failed", reason: `it was killed by ${killedBy}` };
  if (code !== 0) return { kind: "failed", reason: `it failed with exit code ${code}` };
  try {
    return { kind: "done", output: new TextDecoder("utf-8", { fatal: true }).decode(output) };
  } catch {
    return { kind: "failed", reason: "its output isn't UTF-8 text" };
  }
}

function failedStart(error: Error): ProgramResult {
  const code = systemErrorCode(error);
  if (code === "ENOENT") return { kind: "missing" };
  return { kind: "failed", reason: code === "EACCES" ? "it isn't executable" : "it cannot be started" };
}
