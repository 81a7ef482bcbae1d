/** What talosctl would build in a recipe that starts from `talosctl gen config`. */

import { posix } from "node:path";
import type { Role } from "../../../talos/role.ts";
import { placeholder } from "../../../talos/tree/placeholder.ts";
import { followProgram, readOptions } from "../../recipes/follow-program.ts";
import { type Shell, type ShellResult, success, write } from "../../recipes/follow-shell.ts";
import { readData } from "../../recipes/read-data.ts";
import { followRecipe } from "../../recipes/read-recipes.ts";
import type { Recipe } from "../../recipes/recipe.ts";
import type { Layer, Trace } from "../../recipes/trace.ts";
import { conditional } from "../../recipes/trace.ts";

/** One config that a recipe writes, prints or applies. */
export interface Build {
  readonly recipe: Recipe;
  /** The base, then the patches. A base that isn't generated here is a file, which may not be in Git. */
  readonly layers: readonly Layer[];
  /** The parts of the recipe that are missing from the layers. */
  readonly unclear: readonly string[];
  readonly output?: string;
  /** A later step patches it further, and it isn't applied as it is. */
  readonly isIntermediate: boolean;
}

interface Call {
  readonly input: string;
  readonly shell: Shell;
  readonly steps: Step[];
}

interface Step {
  readonly config: string;
  readonly output?: string;
  /** The config that it patches. */
  readonly from?: string;
}

const settingsByFlag = {
  "with-secrets": "secretsBundle",
  "talos-version": "talosVersion",
  "kubernetes-version": "kubernetesVersion",
  "install-image": "installImage",
  "install-disk": "installDisk",
  "additional-sans": "additionalSans",
};

const valuedFlags = [
  ...Object.keys(settingsByFlag),
  "config-patch config-patch-control-plane config-patch-worker output:o output-dir output-types:t",
  "dns-domain registry-mirror version talosconfig",
].join(" ");

/** The flags that change the config, and that `config.generate` lacks. */
const unsupportedFlag =
  /^(dns-domain=(?!cluster\.local$)|registry-mirror|with-kubespan=(true)?$|(with-cluster-discovery|persist)=false)/;

/** Follows a recipe for the trace's node, and lists the configs that talosctl builds on the way. */
export function followBuilds(
  recipe: Recipe,
  recipes: readonly Recipe[],
  trace: Trace,
  args?: readonly string[],
): readonly Build[] {
  // Scripts stop without their keys and generated files. Only a patch is missing because it isn't needed.
  trace.mayBeUntracked = (path) => !/patch|\b(nodes|hosts)\//.test(path);
  // A script doesn't say where you start it: in its own folder, or in any folder above it.
  const parts = recipe.file.split("/");
  trace.startFolders = parts.map((_, index) => parts.slice(0, -index - 1).join("/"));

  const steps: Step[] = [];
  const follow: Shell["program"] = (words, input, shell) =>
    talosctl(words, { input, shell, steps }) ??
    copy(words, { input, shell, steps }) ??
    followProgram(words, input, shell);
  followRecipe(recipe, recipes, trace, { args, follow });

  return steps.map(({ config, output }) => {
    const written = trace.written.get(output ?? "") ?? "";
    const edits = written.startsWith(config) ? sourcesIn(written.slice(config.length), trace) : [];
    const unclear = [...sourcesIn(config, trace), ...edits.filter((edit) => /^(g?sed|yq|perl) .*-i/.test(edit))];
    const isIntermediate = steps.some(({ from }) => from?.startsWith(config));
    return { recipe, layers: trace.layers(config), unclear, output, isIntermediate };
  });
}

function sourcesIn(value: string, trace: Trace): readonly string[] {
  const sources = trace.marks(value).flatMap((mark) => (mark.kind === "unknown" ? mark.source : []));
  return sources.filter((source) => source !== conditional);
}

/** Follows `cp` and `mv`, with which a recipe renames a config between two steps. */
function copy([program, ...args]: readonly string[], call: Call): ShellResult | undefined {
  const { trace, folder } = call.shell;
  const [source = "", output = "", more] = args.filter((arg) => !arg.startsWith("-"));
  const config = trace.written.get(trace.path(folder, fillIn(source, trace)));
  const isRenamed = (program === "cp" || program === "mv") && more === undefined && config !== undefined;
  if (!isRenamed) return undefined;

  return trace.layers(config)[0]?.generation ? record({ config, output }, call) : write(output, config, call.shell);
}

function talosctl([program = "", ...args]: readonly string[], call: Call): ShellResult | undefined {
  if (!/talosctl(\.exe|\W*)$/i.test(call.shell.trace.describe(program))) return undefined;

  const command = ` ${args.join(" ")} `;
  if (command.includes(" gen config ")) return generate(args, call);
  return / (apply-config|apply|(machineconfig|mc) patch) /.test(command) ? patch(args, call) : undefined;
}

/** Builds a config for each role. talosctl applies all shared patches first, whatever the order of the flags. */
function generate(args: readonly string[], call: Call): ShellResult {
  const { trace } = call.shell;
  const { positionals, options: flags, values } = readOptions(args, valuedFlags);
  const [, , clusterName = "", endpoint = "", ...extra] = positionals;

  const given = Object.entries(settingsByFlag).map(([flag, name]) => {
    const value = name === "additionalSans" ? values(flag).join() : values(flag).at(-1);
    return [name, value ?? ""];
  });
  const options = Object.fromEntries(
    [["clusterName", clusterName], ["endpoint", endpoint], ...given].flatMap(([name = "", value = ""]) => {
      const text = readOption(name, value, call);
      return text ? [[name, text]] : [];
    }),
  );

  const unsupported = flags
    .map(({ name, value = "" }) => `${name}=${value}`)
    .filter((flag) => unsupportedFlag.test(flag));
  const unclear = [...unsupported.map((flag) => `--${flag.replace(/=.*/, "")}`), ...extra].map((arg) =>
    trace.unknown(arg),
  );

  const types =
    trace
      .known(fillIn(values("output-types").join(), trace))
      ?.split(",")
      .filter(Boolean) ?? [];
  const roles = (["controlplane", "worker"] as const).filter((role) => types.length === 0 || types.includes(role));
  const target = values("output", "output-dir").at(-1);
  const isOneFile = target !== undefined && (types.length === 1 || /\.ya?ml$|^-$/.test(target));

  const results = roles.map((role: Role) => {
    const roleFlag = role === "worker" ? "config-patch-worker" : "config-patch-control-plane";
    const patches = [...values("config-patch"), ...values(roleFlag)].map((value) => readPatch(value, call));
    const base = trace.mark({ kind: "config", layers: [{ file: "", generation: { role, options } }] });
    const output = isOneFile ? target : posix.join(target ?? ".", `${role}.yaml`);
    return record({ config: [base, ...patches, ...unclear].join(""), output }, call);
  });
  return results[0] ?? success();
}

/** Turns a value into a template that reads what the recipe reads from data files. Undefined if it is unknown. */
function readOption(name: string, value: string, call: Call): string | undefined {
  const { trace } = call.shell;
  if (name === "secretsBundle") return findFile(value, call);
  if (name === "additionalSans") return trace.known(value);

  // An image's version is worth showing, even if its schematic is unknown.
  const unknown = name === "installImage" ? placeholder(name) : undefined;
  return trace.replace(value, (mark) => (mark.kind === "lookup" ? `{{ ${mark.expression} }}` : unknown));
}

function patch(args: readonly string[], call: Call): ShellResult {
  const { trace, folder } = call.shell;
  const { positionals, values } = readOptions(
    args,
    "patch:p config-patch file:f output:o nodes:n endpoints:e mode:m talosconfig context timeout",
  );

  const applies = positionals[1] !== "patch";
  const file = fillIn((applies ? values("file")[0] : positionals[2]) ?? "", trace);
  const unwritten = trace.mark({ kind: "config", layers: [{ file: trace.describe(trace.path(folder, file)) }] });
  const read = /^(-|\/dev\/stdin)$/.test(file) ? call.input : trace.written.get(trace.path(folder, file));
  const from = read !== undefined && trace.layers(read).length > 0 ? read : unwritten;

  const [output] = values("output");
  const isOptional = call.shell.uncertain && output !== undefined && fillIn(output, trace) === file;
  const patches = values("patch", "config-patch").map((value) =>
    isOptional ? trace.unknown(nameOptionalPatch(value)) : readPatch(value, call),
  );

  const config = [from, ...patches].join("");
  if (!applies) return record({ config, from, output }, call);

  // The empty mark tells this step from the one that wrote the same config.
  call.steps.push({ config: trace.mark({ kind: "config", layers: [] }) + config, from });
  return success();
}

/** An inline patch isn't quoted, because it may hold a secret. */
function nameOptionalPatch(value: string): string {
  return namesFile(value) ? `the optional patch ${value}` : "an optional inline patch";
}

function namesFile(patch: string): boolean {
  return /^@|^\S+\.(ya?ml|json)$/.test(patch) || patch.startsWith("/tmp/");
}

function record({ config, from, output }: Step, { shell, steps }: Call): ShellResult {
  const file = output && fillIn(output, shell.trace);
  steps.push({ config, from, output: file && shell.trace.path(shell.folder, file) });
  return write(file, config, shell);
}

/** Returns the mark for a patch: a file of the repository, the patch's text, or unknown. */
function readPatch(value: string, call: Call): string {
  const { trace, folder } = call.shell;
  if (!namesFile(value)) {
    const inline = trace.known(value);
    const isPatch =
      inline !== undefined && typeof readData(new Map([["patch.yaml", inline]]), "patch.yaml") === "object";
    return isPatch ? trace.mark({ kind: "config", layers: [{ file: "", inline }] }) : trace.unknown("an inline patch");
  }

  const name = fillIn(value.replace(/^@/, ""), trace);
  const written = trace.written.get(trace.path(folder, name));
  const [source, second] = trace.layers(written ?? "");
  const file = written === undefined ? findFile(name, call) : source?.file;
  const isRead = file !== undefined && isReadable(trace.texts.get(file)) && !second && !source?.template;
  if (isRead) return written ?? trace.mark({ kind: "config", layers: [{ file }] });
  return trace.unknown(name.startsWith("/tmp/") ? "a temporary patch" : `the patch ${name}`);
}

/** Checks whether a patch has text that is of use without a key: SOPS and git-crypt leave none. */
export function isReadable(text = ""): boolean {
  return text !== "" && !/^sops:|^\0GITCRYPT/m.test(text);
}

/** Fills in the unknown values that are named like a node or a role, such as `$NODE_NAME`. */
function fillIn(value: string, trace: Trace): string {
  return value.replace(/\uE000\d+\uE001/g, (unknown) => {
    const [mark] = trace.marks(unknown);
    if (mark?.kind !== "unknown") return unknown;

    const name = mark.source.replace(/=.*/, "");
    if (/cluster|dir|path|file|patch|\//i.test(name)) return unknown;
    if (/role|type/i.test(name)) return trace.node.role ?? unknown;
    return /(node|host|name)\W*$/i.test(name) ? trace.node.name : unknown;
  });
}

/** Finds the file of the repository that a recipe means, wherever you start the recipe. */
function findFile(name: string, { shell: { trace, folder } }: Call): string | undefined {
  const path = trace.known(name.replace(/^\uE000\d+\uE001\//, (start) => trace.known(start) ?? ""));
  if (!path) return undefined;

  const folders = [folder, ...trace.startFolders];
  const near = folders.map((start) => trace.path(start, path)).find((file) => trace.texts.has(file));
  if (near !== undefined) return near;

  const ending = `/${posix.normalize(path)}`;
  const [only, second] = [...trace.texts.keys()].filter((file) => file.endsWith(ending) && /talos/i.test(file));
  return second === undefined ? only : undefined;
}
