import { isAbsolute } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { SecretLookup, SecretStore } from "../../desired/secrets/secret-store.ts";
import { UserError } from "../../shared/errors.ts";
import { installStep, renderingJobs } from "../../shared/install-step.ts";
import { opInject } from "../../shared/op-inject.ts";
import { isInside, pathOutside } from "../../shared/search-path.ts";
import type { SecretReference } from "../../talos/references/find-references.ts";
import { exchangeReferences } from "./exchange-references.ts";
import { missing } from "./find-values.ts";
import { replaceCredentialHint } from "./replace-credential-hint.ts";
import { type ProgramResult, runProgram } from "./run-program.ts";
import { withOnlyFiles } from "./with-only-files.ts";

export interface CommandStoreOptions {
  readonly scheme: string;
  /** The program and its arguments, from the settings on the default branch. */
  readonly command: readonly string[];
  /** The repository root. The program runs there, but must not be located there. */
  readonly root: string;
  /** If set, the program runs outside the repository, and only gets copies of the trusted files in its arguments. */
  readonly trustedFiles?: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Extra environment variables to pass on. */
  readonly variables: readonly string[];
  readonly maxBytes?: number;
}

const defaultMaxBytes = 4 * 1024 * 1024;
/** After a rate limit, reads fail for this long without running the program. Callers retry every few seconds. */
const rateLimitPauseMs = 45_000;
const defaultVariables = [
  "HOME",
  "USER",
  "LANG",
  "LC_ALL",
  "TMPDIR",
  "XDG_CONFIG_HOME",
  "XDG_RUNTIME_DIR",
  "SystemRoot",
  "USERPROFILE",
  ...["HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "https_proxy", "http_proxy", "no_proxy"],
];

/**
 * Resolves references with a program such as `op inject`, `vals eval` or `sops decrypt --output-type json FILE`.
 * Refuses a relative path or a program in the repository, because a pull request could change it.
 */
export function createCommandStore(options: CommandStoreOptions): SecretStore {
  const [program, ...programArguments] = options.command;
  if (program === undefined || !isOutsideRepository(program, options.root))
    throw untrustedProgramError(options.scheme, program);

  const { root, trustedFiles, maxBytes = defaultMaxBytes } = options;
  const filesToCopy = trustedFiles?.filter((file) => programArguments.some((argument) => argument.includes(file)));

  let pausedUntil = 0;

  const run: Run = async (input, signal) => {
    if (Date.now() < pausedUntil) throw rateLimited(options.scheme, program);

    const runIn = (directory: string) =>
      runProgram(program, programArguments, {
        input,
        signal,
        environment: environmentOf(options),
        directory,
        maxBytes,
      });
    const result = await (filesToCopy === undefined ? runIn(root) : withOnlyFiles(root, filesToCopy, runIn));
    if (result.kind === "missing") throw programMissing(options.scheme, program);
    if (result.kind === "outage" && result.isRateLimit) {
      pausedUntil = Date.now() + rateLimitPauseMs;
      throw rateLimited(options.scheme, program);
    }
    if (result.kind === "outage") throw serviceUnavailable(options.scheme, program);
    return result;
  };

  return {
    scheme: options.scheme,
    read: (references, { signal }) => readAll(options, references, (batch) => readOnce(run, batch, signal)),
  };
}

/** If this many references fail before any succeeds, the program itself is considered broken. */
const maxFailures = 5;

type Run = (input: string, signal: AbortSignal) => Promise<Exclude<ProgramResult, { kind: "missing" | "outage" }>>;

function isOutsideRepository(program: string, root: string): boolean {
  // A bare name is looked up in PATH, from which `environmentOf` removes the repository's folders.
  const isBareName = !program.includes("/") && !program.includes("\\");
  if (isBareName) return program !== "";
  return isAbsolute(program) && !isInside(root, program);
}

function untrustedProgramError(scheme: string, program: string | undefined): UserError {
  const reason = `${program || "an empty name"} isn't a program outside the repository`;
  const hint = "Use a program on the PATH, or an absolute path.";
  return new UserError(`Cannot use secrets.commands.${scheme}: ${reason}`, { code: "settings_invalid", hint });
}

function serviceUnavailable(scheme: string, program: string): UserError {
  return new UserError(`Cannot read ${scheme}:// secrets with ${program}: it reported a network or server error`, {
    code: "secret_store_unreachable",
    hint: "Check that the secret store is available. To see the error, run the program yourself.",
    isOutage: true,
  });
}

function rateLimited(scheme: string, program: string): UserError {
  const howToCheck = program === "op" ? " To see when that is, run: op service-account ratelimit" : "";
  return new UserError(`Cannot read ${scheme}:// secrets with ${program}: it reported that a rate limit is exceeded`, {
    code: "secret_store_unreachable",
    hint: `Try again after the secret store has reset the limit.${howToCheck}`,
    isOutage: true,
  });
}

function programMissing(scheme: string, program: string): UserError {
  const inWorkflow =
    program === "op"
      ? "`talos-chatops setup` adds the step that installs it. If that step failed, check that the runner has unzip and gpg."
      : `put this step first in the jobs ${renderingJobs}: \`${installStep(program)}\``;
  return new UserError(`Cannot read ${scheme}:// secrets with ${program}: there is no such program on the PATH`, {
    code: "secret_store_unreachable",
    hint: `Install ${program}. For the workflows, ${inWorkflow}`,
  });
}

/** Builds the program's environment, without the job's tokens and without repository folders in PATH. */
function environmentOf({ scheme, root, environment, variables }: CommandStoreOptions): Record<string, string> {
  // Also pass the store's own variables: `OP_*` for the scheme `op`, and `VAULT_*` for `ref+vault`.
  const storeName = scheme.replace(/^ref\+/, "").toUpperCase();
  const prefix = `${storeName.replace(/[^A-Z0-9]/g, "_")}_`;
  const allowed = new Set([...defaultVariables, ...variables]);
  const passed = Object.entries(environment).filter(([name]) => allowed.has(name) || name.startsWith(prefix));

  return {
    // Drop empty variables, which a workflow passes for unset secrets. A program could mistake them for credentials.
    ...Object.fromEntries(passed.flatMap(([name, value]) => (value ? [[name, value]] : []))),
    PATH: pathOutside(root, environment["PATH"]),
  };
}

async function readAll(
  options: CommandStoreOptions,
  references: readonly SecretReference[],
  read: (batch: readonly SecretReference[]) => Promise<Reading>,
): Promise<readonly SecretLookup[]> {
  const batchReading = await read(references);
  if (batchReading.kind === "done") return batchReading.lookups;
  if (references.length === 1) throw programFailed(options, batchReading.reason);

  // One unknown reference fails the whole call. Read them one by one to find it.
  const lookups: SecretLookup[] = [];
  for (const reference of references) {
    const reading = await read([reference]);
    if (reading.kind === "done") lookups.push(reading.lookups[0] ?? missing("the program returned no value"));
    else lookups.push(missing(`${options.command[0]} failed: ${reading.reason}${whereItRan(options)}`));

    const isProgramBroken = lookups.length === maxFailures && lookups.every(({ kind }) => kind === "missing");
    if (isProgramBroken) break;
  }

  if (lookups.some(({ kind }) => kind === "found")) return lookups;
  throw programFailed(options, batchReading.reason);
}

function whereItRan({ trustedFiles, command }: CommandStoreOptions): string {
  if (trustedFiles === undefined || isOpInject(command)) return "";
  return ". It ran outside the checkout. If it needs this branch's files and you trust them, use --trust-branch";
}

function programFailed(options: CommandStoreOptions, reason: string): UserError {
  const { scheme, command } = options;
  return new UserError(`Cannot read ${scheme}:// secrets with ${command[0]}: ${reason}${whereItRan(options)}`, {
    code: "secret_store_failed",
    hint: isOpInject(command)
      ? `Check that 1Password is reachable, and that your login or $OP_SERVICE_ACCOUNT_TOKEN can read the vault. ${replaceCredentialHint}`
      : "Run the program yourself. If it needs more environment variables, list them in secrets.commandEnvironment.",
  });
}

/** Recognizes `op inject`, which reads no files and only needs its own environment variables. */
function isOpInject(command: readonly string[]): boolean {
  return isDeepStrictEqual(command, opInject);
}

type Reading =
  | { readonly kind: "done"; readonly lookups: readonly SecretLookup[] }
  | { readonly kind: "failed"; readonly reason: string };

async function readOnce(run: Run, references: readonly SecretReference[], signal: AbortSignal): Promise<Reading> {
  const { request, read } = exchangeReferences(references);
  const result = await run(request, signal);
  if (result.kind === "failed") return result;

  const lookups = read(result.output);
  if (lookups !== undefined) return { kind: "done", lookups };
  return { kind: "failed", reason: "its output is neither the resolved input nor a JSON object" };
}
