/**
 * Simulates ("follows") the programs that a repository's recipes commonly call, without running them.
 *
 * Instead of real content, programs pass marks: tokens in a string, which trace.ts stores. `cat a.yaml` prints a
 * `config` mark with the layer a.yaml. Piping that through `sed` keeps the layer, and appends an `unknown` mark.
 */
import { posix } from "node:path";
import { parseArgs, parseEnv } from "node:util";
import { matchGlob } from "../../chatops/select-nodes.ts";
import {
  exportedVariables,
  exportVariable,
  followShell,
  type Shell,
  type ShellResult,
  subshell,
  success,
  write,
} from "./follow-shell.ts";
import { followYq } from "./follow-yq.ts";
import { type Layer, root, type Trace } from "./trace.ts";

/** Simulates one program, with `input` as stdin. Returns undefined if the result can't be predicted. */
type Program = (args: readonly string[], input: string, shell: Shell) => ShellResult | undefined;

/** Predicts a program's result from `programs`, or by simulating a repository script. Otherwise, it is unknown. */
export function followProgram(words: readonly string[], input: string, shell: Shell): ShellResult {
  const [path = "", ...args] = words;
  const name = posix.basename(path).replace(/\.exe$/, "");
  const commandLine = [name, ...args, ""].join(" ");
  const program = programs.find(([pattern]) => pattern.test(commandLine))?.[1];
  return (
    program?.(args, input, shell) ?? followRepositoryScript(words, input, shell) ?? taintOutputs(words, input, shell)
  );
}

/** The known programs. Patterns match the command line with a trailing space, and the first match is used. */
const programs: readonly (readonly [RegExp, Program])[] = [
  [/^minijinja-cli /, minijinja],
  [/^talosctl .*\b(apply-config|apply|(machineconfig|mc) patch) /, patchConfig],
  [/^talosctl .*get machinetypes? /, (_, __, { trace }) => trace.node.role && success(trace.node.role)],
  [/^(talosctl validate|gum (log|confirm)|rm|mkdir|chmod|sleep|which|command -v) /, () => success()],
  [/^(op inject|vals eval|akeyless-inject\S*) /, injectSecrets],
  [
    /^(op run|infisical run|doppler run|bws run|fnox exec|mise (exec|x)|gum spin|envconsul|exec|env) /,
    followWrappedCommand,
  ],
  [/^sops exec-(env|file) /, (args, input, shell) => followShell(args.at(-1) ?? "", subshell(shell), input)],
  [/^(ba)?sh (\S+ )*-c /, followInlineScript],
  [/^(ba)?sh /, followProgram],
  [/^(source|\.) /, source],
  [/^curl .*\/schematics /, postSchematic],
  [/^[jy]q .*\.id (\| (strings|select\(.*\)) |\/\/ empty )*$/, readSchematicId],
  [/^yq /, followYq],
  [/^(helmfile|kubectl apply) /, recordEnvironment],
  [/^grep -\w*q/, grep],
  [/^find \S+ (-type f )?-name \S+ (-type f )?(-print |-quit |-printf %h |-exec dirname \{\} ; )*$/, find],
  [/^(head -(n ?)?1|sort) $/, passSingleLine],
  [/^cat /, (args, input, shell) => success(args.map((file) => read(file, input, shell)).join("") || input)],
  [/^echo /, (args) => success(`${args.filter((arg) => !/^-[ne]$/.test(arg)).join(" ")}\n`)],
  [/^printf %s(\\n)? /, (args) => success(args.slice(1).join("\n"))],
  // A path with a mark, which starts with U+E000, is unknown.
  [/^basename [^\uE000]*$/, ([path = "", ending]) => success(posix.basename(path, ending))],
  [/^dirname [^\uE000]*$/, (args) => success(posix.dirname(args.at(-1) ?? ""))],
  [/^pwd /, (_, __, { folder }) => success(posix.join(root, folder))],
  [/^git rev-parse --show-toplevel /, () => success(root)],
  [/^mktemp /, (_, __, { trace }) => success(trace.temporary(""))],
];

function followInlineScript(args: readonly string[], input: string, shell: Shell): ShellResult {
  return followShell(args[args.indexOf("-c") + 1] ?? "", subshell(shell), input);
}

/** Simulates `jq -r .id` on the Image Factory's reply. The schematic mark already stands for the ID. */
function readSchematicId(_: readonly string[], input: string, { trace }: Shell): ShellResult | undefined {
  return trace.marks(input)[0]?.kind === "schematic" ? success(input) : undefined;
}

/** Simulates a program that leaves a single line unchanged. */
function passSingleLine(_: readonly string[], input: string, { trace }: Shell): ShellResult | undefined {
  const text = trace.toPlainText(input);
  return text === undefined || text.trim().includes("\n") ? undefined : success(input);
}

function followRepositoryScript(words: readonly string[], input: string, shell: Shell): ShellResult | undefined {
  const text = shell.trace.texts.get(shell.trace.path(shell.folder, words[0] ?? ""));
  if (text === undefined) return undefined;
  const isShellScript = /^#!.*\b(ba)?sh\b/.test(text) || words[0]?.endsWith(".sh");
  if (!isShellScript) return undefined;

  return followShell(text, subshell(shell, { args: words, variables: exportedVariables(shell) }), input);
}

/** Simulates an unknown program. Its output, and every config file that it might edit, gets an `unknown` mark. */
function taintOutputs(words: readonly string[], input: string, { trace, folder }: Shell): ShellResult {
  const command = words.join(" ");
  const unknown = trace.unknown(trace.hasUnknown(input) ? `${input} | ${command}` : command);

  const hasNonConfigInput = input !== "" && trace.layers(input).length === 0;
  const editsInPlace = /^(g?sed|yq|perl) (.* )?(-[a-zA-Z]?i|--in-?place)/.test(command);
  const isConfig = (path: string) => trace.layers(trace.writtenFiles.get(path) ?? "").length > 0;
  // Paths are relative to `root`, so the files from `trace.temporary` are in `../tmp/`.
  const editablePaths = words
    .map((word) => trace.path(folder, word))
    .filter((path) => isConfig(path) || path.startsWith("../tmp/") || (editsInPlace && trace.texts.has(path)));
  const contentOf = (path: string) =>
    trace.writtenFiles.get(path) ?? (trace.texts.has(path) ? trace.read("", path) : "");
  const layers = hasNonConfigInput ? [] : trace.layers(input + editablePaths.map(contentOf).join(""));

  for (const path of editablePaths) trace.writtenFiles.set(path, contentOf(path) + unknown);
  // Patching a live node also changes the configs that the recipe has already applied.
  if (/^talosctl .*patch (mc|machineconfig)/.test(command)) {
    for (const applied of trace.applied) applied.config += unknown;
  }
  return { output: trace.mark({ kind: "config", layers }) + unknown, ok: undefined };
}

/** Parses a program's arguments. In `optionsWithValue`, `"output:o timeout"` means --output (or -o) and --timeout. */
function readOptions(args: readonly string[], optionsWithValue: string) {
  const entries = optionsWithValue.split(" ").map((option) => {
    const [name = "", short] = option.split(":");
    if (short) return [name, { type: "string", short }] as const;
    return [name, { type: "string" }] as const;
  });
  const { tokens, positionals } = parseArgs({
    args: [...args],
    options: Object.fromEntries(entries),
    strict: false,
    tokens: true,
  });
  const options = tokens.filter((token) => token.kind === "option");
  const values = (...names: string[]) =>
    options.flatMap(({ name, value = "" }) => (names.includes(name) ? [value] : []));
  return { positionals, options, values };
}

function read(file: string | undefined, input: string, { trace, folder }: Shell): string {
  return file === undefined || file === "-" || file === "/dev/stdin" ? input : trace.read(folder, file);
}

/** Returns a `config` mark, followed by an `unknown` mark if `inputs` have anything that isn't simulated. */
function markConfig(layers: readonly Layer[], inputs: readonly string[], trace: Trace): string {
  const config = trace.mark({ kind: "config", layers });
  const joined = inputs.join(" ");
  return trace.isFullySimulated(joined) ? config : config + trace.unknown(joined);
}

/** Records how minijinja-cli would render one file. */
function minijinja(args: readonly string[], input: string, shell: Shell): ShellResult | undefined {
  const { trace, folder } = shell;
  const { positionals, options, values } = readOptions(
    args,
    "define:D output:o format:f autoescape:a config-file select syntax:s",
  );
  const [text = input, ...data] = positionals.map((file) => read(file, input, shell));
  const [layer, ...otherLayers] = trace.layers(text);
  const isOneUnrenderedFile = layer !== undefined && !layer.template && otherLayers.length === 0;
  if (!isOneUnrenderedFile) return undefined;

  const variables = exportedVariables(shell);
  const configFile = values("config-file")[0] ?? variables.get("MINIJINJA_CONFIG_FILE");
  const definitions = values("define").map((definition) => {
    // `-D flag` means `-D flag:=true`. The name of such a typed definition keeps its `:`.
    const [name = "", ...value] = (definition.includes("=") ? definition : `${definition}:=true`).split("=");
    return [name, value.join("=")] as const;
  });
  const template = {
    variables,
    definitions: new Map(definitions),
    dataFiles: data
      .flatMap((content) => (trace.isFullySimulated(content) ? trace.layers(content) : []))
      .flatMap((dataLayer) => (dataLayer.template ? [] : dataLayer.file)),
    options: options
      .filter(({ name }) => !/^(define|output|format|env|strict|config-file)$/.test(name))
      .map(({ name, value }) => (value === undefined ? name : `${name}=${value}`))
      .concat(configFile ? `config-file=${trace.path(configFile.includes("/") ? folder : "", configFile)}` : []),
  };

  return write(values("output")[0], markConfig([{ file: layer.file, template }], [text, ...data], trace), shell);
}

/** Matches an argument that doesn't change the config, such as `$INSECURE` or `$MODE`, unless it may be a patch. */
const harmlessArgument = /^(?!.*(patch|@)).*(insecure|dry.run|mode)/i;
const hostOrIpv4 = /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i;

/** Simulates `talosctl machineconfig patch` and `apply-config` by joining layers. An apply goes to `trace.applied`. */
function patchConfig(args: readonly string[], input: string, shell: Shell): ShellResult {
  const { trace } = shell;
  const { positionals, values } = readOptions(
    args,
    "patch:p config-patch file:f output:o nodes:n endpoints:e mode:m talosconfig context timeout",
  );

  // The positionals are either `apply-config` or `machineconfig patch FILE`.
  const applies = positionals[1] !== "patch";
  const patches = values("patch", "config-patch").map((patch) => readPatch(patch, input, shell));
  const otherArguments = positionals.slice(applies ? 1 : 3);
  const base = read(applies ? values("file")[0] : positionals[2], input, shell);
  const parts = [base, ...patches];
  const unexpectedArguments = otherArguments.filter((arg) => !harmlessArgument.test(trace.describe(arg)));

  // If the base is unknown, the first patch must not take its place.
  const layers = trace.layers(base).length === 0 ? [] : trace.layers(parts.join(""));
  const isJoined = (part: string) =>
    trace.marks(part).filter((mark) => mark.kind === "config" && mark.layers.length > 0).length > 1;
  const joinedNote = parts.some(isJoined) ? "(files joined as text)" : "";
  const config = markConfig(layers, [...parts, ...unexpectedArguments, joinedNote], trace);
  if (!applies) return write(values("output")[0], config, shell);

  const [target = ""] = values("nodes");
  trace.applied.push({ config, address: trace.toPlainText(target)?.match(hostOrIpv4)?.[0] });
  return success();
}

/** Reads the value of `--patch`, which is a file's name, or a file's text as in `--patch "$(cat a.yaml)"`. */
function readPatch(patch: string, input: string, shell: Shell): string {
  if (/^@|\.ya?ml$/.test(patch)) return read(patch.replace(/^@/, ""), input, shell);
  return shell.trace.layers(patch).length > 0 ? patch : shell.trace.unknown(`--patch ${patch}`);
}

/** Simulates `op inject` and similar tools as a no-op, because talos-chatops resolves references after merging. */
function injectSecrets(args: readonly string[], input: string, shell: Shell): ShellResult {
  const isVals = args[0] === "eval";
  const { values } = readOptions(args, isVals ? "in-file:f" : "in-file:i out-file:o");
  return write(values("out-file")[0], read(values("in-file")[0], input, shell), shell);
}

/** Records the variables that a program would get. Its output is unknown. */
function recordEnvironment(_: readonly string[], __: string, shell: Shell): undefined {
  shell.trace.environments.push(exportedVariables(shell));
}

/** Follows the command inside a wrapper such as `env A=b …` or `op run -- …`. */
function followWrappedCommand(args: readonly string[], input: string, shell: Shell): ShellResult | undefined {
  const start = args.includes("--") ? args.indexOf("--") + 1 : args.findIndex((arg) => !/^-|=/.test(arg));
  if (start < 0) return undefined;

  const child = subshell(shell);
  for (const [name = "", ...value] of args.slice(0, start).map((arg) => arg.split("=")))
    exportVariable(child, name, value.join("="));
  return shell.program(args.slice(start), input, child);
}

function source([name = ""]: readonly string[], _: string, shell: Shell): ShellResult | undefined {
  const text = shell.trace.texts.get(shell.trace.path(shell.folder, name));
  if (!name.endsWith(".env")) return text === undefined ? undefined : followShell(text, shell);
  loadDotenv(name, shell);
  return success();
}

/** Exports a dotenv file's variables. Likely secrets, encrypted values and values with `$` become unknown. */
export function loadDotenv(name: string, shell: Shell): void {
  const { trace } = shell;
  const file = trace.path(shell.folder, name);
  for (const [key, value = ""] of Object.entries(parseEnv(trace.texts.get(file) ?? ""))) {
    const isSecret = /secret|token|password|key$/i.test(`${file} ${key}`) && !value.includes("://");
    const isUnknown = isSecret || /\$|^ENC\[/.test(value);
    const marked = isUnknown ? trace.unknown(file) : trace.lookup(file, [key], value);
    exportVariable(shell, key, marked);
  }
}

function postSchematic(args: readonly string[], input: string, shell: Shell): ShellResult | undefined {
  const body = read(args.find((arg) => arg.startsWith("@"))?.slice(1), input, shell);
  const [layer, ...otherLayers] = shell.trace.layers(body);
  if (!layer || otherLayers.length > 0 || !shell.trace.isFullySimulated(body)) return undefined;
  return success(shell.trace.mark({ kind: "schematic", layer }));
}

/** Captures the text that every match of a pattern starts with: `type: ` for `^type: .*`. There is none with a `|`. */
const literalPrefix = /^(?!.*\|)\^?([\w :/-]+)(?![*?{\\])/;

/** Simulates `grep -q` without running the pattern. Only decides plain text, or a pattern whose prefix is missing. */
function grep(
  [flags = "", pattern = "", file = ""]: readonly string[],
  _: string,
  { trace, folder }: Shell,
): ShellResult {
  const text = /^-[qEFs]+$/.test(flags) ? trace.texts.get(trace.path(folder, file)) : undefined;
  if (text === undefined) return { output: "", ok: undefined };

  const prefix = literalPrefix.exec(pattern)?.[1] ?? "";
  if (!text.includes(prefix)) return { output: "", ok: false };
  return { output: "", ok: prefix === pattern ? true : undefined };
}

function find(args: readonly string[], _: string, { trace, folder }: Shell): ShellResult | undefined {
  if (trace.toPlainText(args.join()) === undefined) return undefined;

  const start = posix.join(root, trace.path(folder, args[0] ?? ""), "/");
  const name = args[args.indexOf("-name") + 1] ?? "";
  const found = [...trace.texts.keys()]
    .map((path) => `${root}/${path}`)
    .filter((path) => path.startsWith(start) && matchGlob(name, posix.basename(path)));

  const printsFolders = args.includes("%h") || args.includes("dirname");
  const lines = printsFolders ? found.map((path) => posix.dirname(path)) : found;
  return success(lines.join("\n"));
}
