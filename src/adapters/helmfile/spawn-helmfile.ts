import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { stripVTControlCharacters } from "node:util";
import { systemErrorCode, UserError } from "../../shared/errors.ts";
import { reportsOutage } from "../../shared/reports-outage.ts";

interface SpawnOptions {
  /** Completes "Cannot …" in error messages. */
  readonly action: string;
  /** The temporary folder with the kubeconfig. The folder is removed even if this process is killed. */
  readonly folder: string;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly signal: AbortSignal;
  readonly onLine: (line: string) => void;
}

/**
 * A separate process that kills helmfile and deletes the folder once its stdin closes, even after `kill -9`.
 * Without this watchdog, helm and hooks would keep changing the cluster after the lock has expired.
 */
const watchdogScript = `
const [, pid, folder] = process.argv;
process.stdin.resume().on("close", () => {
  try { process.kill(process.platform === "win32" ? +pid : -pid, "SIGKILL"); } catch {}
  require("node:fs").rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});`;

/**
 * Runs helmfile and returns its stdout. Its stderr, which includes the output of helm and hooks, goes to `onLine`.
 *
 * @throws UserError `helmfile_failed`, or the signal's reason
 */
export async function spawnHelmfile(args: readonly string[], options: SpawnOptions): Promise<string> {
  const { cwd, env, folder, signal } = options;
  // Use a separate process group, so that the first Ctrl-C doesn't reach helm.
  const group = { detached: true, windowsHide: true };

  signal.throwIfAborted();
  const child = spawn("helmfile", args, { ...group, cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  await once(child, "spawn").catch((error: unknown) => {
    throw failure(options, `helmfile failed to start (${systemErrorCode(error)})`);
  });

  const watchdog = spawn(process.execPath, ["-e", watchdogScript, String(child.pid), folder], {
    ...group,
    env: {},
    stdio: ["pipe", "ignore", "ignore"],
  });
  const cleanedUp = once(watchdog, "exit");

  try {
    const closed = once(child, "close", { signal });
    const [[code, killedBy], output, cause] = await Promise.all([
      closed,
      text(child.stdout),
      followLog(child.stderr, options),
    ]);
    if (code === 0) return output;
    if (killedBy) throw failure(options, `helmfile was killed by ${killedBy}`);
    throw failure(options, cause || `helmfile exited with code ${code}`);
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    // This triggers the watchdog, also after a success. After an abort, it is what stops helmfile.
    watchdog.stdin.destroy();
    await cleanedUp;
  }
}

const maxLineLength = 4000;

/** Forwards each log line to `onLine`, and returns the line that best explains a failure. */
async function followLog(input: Readable, { cwd, onLine }: SpawnOptions): Promise<string> {
  const causes = { helm: "", helmfile: "", last: "" };
  let isInKey = false;
  let release: string | undefined;

  for await (const raw of createInterface({ input })) {
    // Hide keys and long lines entirely. The redactor recognizes neither one line of a key nor a truncated secret.
    if (/BEGIN [A-Z0-9 ]*PRIVATE KEY/.test(raw)) isInKey = true;
    const safeLine = hideUnsafeLine(raw, isInKey);
    if (/END [A-Z0-9 ]*PRIVATE KEY/.test(raw)) isInKey = false;

    const line = stripVTControlCharacters(safeLine).replaceAll(`${cwd}/`, "").trim();
    if (line === "") continue;
    onLine(line);

    // Helm reports `Error: …`, and helmfile reports `in ./helmfile.yaml: …`.
    if (/^error\b.*: /i.test(line)) causes.helm = line.replace(/^error: /i, "");
    if (/^in \S+: /.test(line)) causes.helmfile = line;
    release ??= failedRelease(line, causes.last);
    causes.last = line;
  }

  // If helmfile's line ends with a colon, complete it with the log's last line.
  const cause = causes.helm || causes.helmfile.replace(/:$/, () => `: ${causes.last}`) || causes.last;
  return release === undefined ? cause : `release ${release}: ${cause}`;
}

/**
 * Extracts the failed release's name from a log line, because Helm's own error doesn't always include the name.
 *
 * helmfile prints the name if a download fails. If rendering fails, it only lists the arguments of `helm template`.
 */
function failedRelease(line: string, previous: string): string | undefined {
  if (previous.startsWith("1: template (")) return /^2: (\S+) \(/.exec(line)?.[1];
  return /^in \S+: \[release "([^"]+)"/.exec(line)?.[1];
}

function hideUnsafeLine(line: string, isInKey: boolean): string {
  if (isInKey) return "(private key not shown)";
  if (line.length > maxLineLength) return "(long line not shown)";
  return line;
}

/**
 * How Helm 3 and 4 report a failed download from an OCI registry or a chart repository.
 * Other errors can look like an outage too, such as the timeout of `--wait`.
 */
const downloadPatterns = [
  /failed to (perform "\w+" on source|do request|authorize)/,
  /not a valid chart repository|failed to fetch https?:|Get "[^"]+\.tgz/,
];

function failure({ action }: SpawnOptions, cause: string): UserError {
  const isOutage = downloadPatterns.some((pattern) => pattern.test(cause)) && reportsOutage(cause);
  return new UserError(`Cannot ${action}: ${cause}`, { code: "helmfile_failed", hint: hintFor(cause), isOutage });
}

function hintFor(cause: string): string {
  if (/no such file|does not exist|path .* not found/.test(cause)) {
    return "If the file is in the repository, add it to bootstrap.include in the settings.";
  }
  if (/required env var/.test(cause)) return "Add the variable to bootstrap.variables in the settings.";
  return "Fix the cause, then run `bootstrap` again. See the log for helmfile's output.";
}
