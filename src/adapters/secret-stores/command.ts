import { delimiter, isAbsolute, resolve, sep } from "node:path";
import type { SecretLookup, SecretReference, SecretStore } from "../../config/secrets/secret-store.ts";
import { UserError } from "../../shared/errors.ts";
import { exchangeReferences } from "./exchange-references.ts";
import { missing } from "./find-values.ts";
import { type ProgramResult, runProgram } from "./run-program.ts";

export interface CommandStoreOptions {
  readonly scheme: string;
  /** The program and its arguments, from the settings on the default branch. */
  readonly command: readonly string[];
  /** The repository root. The program runs there, but must not be located there. */
  readonly root: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Extra environment variables to pass on. */
  readonly variables: readonly string[];
  readonly maxBytes?: number;
}

const defaultMaxBytes = 4 * 1024 * 1024;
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
];

/**
 * Resolves references with a program such as `op inject`, `vals eval` or `sops decrypt --output-type json FILE`.
 * Refuses a relative path or a program in the repository, because a pull request could change it.
 */
export function createCommandStore(options: CommandStoreOptions): SecretStore {
  const [program, ...programArguments] = options.command;
  if (program === undefined || !isTrusted(program, options.root)) throw untrusted(options.scheme, program);

  const run = (input: string, signal: AbortSignal) =>
    runProgram(program, programArguments, {
      input,
      signal,
      environment: environmentOf(options),
      directory: options.root,
      maxBytes: options.maxBytes ?? defaultMaxBytes,
    });

  return {
    scheme: options.scheme,
    read: (references, { signal }) =>
      readAll(options.scheme, program, references, (batch) => readOnce(run, batch, signal)),
  };
}

const defaultPath = "/usr/local/bin:/usr/bin:/bin";

/** If the first references all fail, the program itself is broken. */
const maxFailures = 5;

type Run = (input: string, signal: AbortSignal) => Promise<ProgramResult>;

function isTrusted(program: string, root: string): boolean {
  if (!program.includes("/") && !program.includes("\\")) return program !== "";
  return isAbsolute(program) && !isInside(root, program);
}

function isInside(root: string, path: string): boolean {
  const folder = resolve(root);
  const file = resolve(path);
  return file === folder || file.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

function untrusted(scheme: string, program: string | undefined): UserError {
  const reason = `${program || "an empty name"} isn't a program outside the repository`;
  const hint = "Use a program on the PATH, or an absolute path.";
  return new UserError(`Cannot use secrets.commands.${scheme}: ${reason}`, { code: "settings_invalid", hint });
}

/** Keeps the job's tokens from the program, and repository folders out of its PATH. */
function environmentOf({ scheme, root, environment, variables }: CommandStoreOptions): Record<string, string> {
  const storeName = scheme.replace(/^ref\+/, "").toUpperCase();
  const prefix = `${storeName.replace(/[^A-Z0-9]/g, "_")}_`;
  const allowed = new Set([...defaultVariables, ...variables]);
  const passed = Object.entries(environment).filter(([name]) => allowed.has(name) || name.startsWith(prefix));

  const folders = (environment["PATH"] ?? "")
    .split(delimiter)
    .filter((folder) => isAbsolute(folder) && !isInside(root, folder));

  return {
    // A workflow passes a secret that isn't set as an empty variable. A program could take that for a credential.
    ...Object.fromEntries(passed.flatMap(([name, value]) => (value ? [[name, value]] : []))),
    // An empty PATH would mean the current folder, which is the repository.
    PATH: folders.length === 0 ? defaultPath : folders.join(delimiter),
  };
}

async function readAll(
  scheme: string,
  program: string,
  references: readonly SecretReference[],
  read: (batch: readonly SecretReference[]) => Promise<Reading>,
): Promise<readonly SecretLookup[]> {
  const all = await read(references);
  if (all.kind === "done") return all.lookups;
  if (references.length === 1) throw programFailed(scheme, program, all.reason);

  // One unknown reference fails the whole call. Read them one by one to find it.
  const lookups: SecretLookup[] = [];
  for (const reference of references) {
    const reading = await read([reference]);
    if (reading.kind === "done") lookups.push(reading.lookups[0] ?? missing("the program returned no value"));
    else lookups.push(missing(`${program} failed: ${reading.reason}`));

    const isProgramBroken = lookups.length === maxFailures && lookups.every(({ kind }) => kind === "missing");
    if (isProgramBroken) break;
  }

  if (lookups.some(({ kind }) => kind === "found")) return lookups;
  throw programFailed(scheme, program, all.reason);
}

function programFailed(scheme: string, program: string, reason: string): UserError {
  return new UserError(`Cannot read ${scheme}:// secrets with ${program}: ${reason}`, {
    code: "secret_store_failed",
    hint: "Run the program yourself. If it needs more environment variables, list them in secrets.commandEnvironment.",
  });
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
