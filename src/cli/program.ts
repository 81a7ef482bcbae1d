import { Command, CommanderError, Help, Option } from "commander";
import packageJson from "../../package.json" with { type: "json" };
import type { CommandSpec as ChatCommandSpec } from "../chatops/command-spec.ts";
import { findCommand as findChatCommand } from "../chatops/command-table.ts";
import { guessCommand } from "../chatops/guess-command.ts";
import { translateRecipe } from "../chatops/translate-recipe.ts";
import { shellLine } from "../report/complete-hint.ts";
import { UserError } from "../shared/errors.ts";
import { commandGroups, commonCommands } from "./command-groups.ts";
import { cliCommandTable, globalOptions } from "./command-table.ts";
import { explainCommand, explainOption, leadingOptions } from "./explain-habit.ts";
import { type CliCommandSpec, type CommandCall, commandOptions, type OptionSpec } from "./terminal/command.ts";

export type Invocation =
  | ({ readonly kind: "run"; readonly command: CliCommandSpec } & Pick<CommandCall, "args" | "options">)
  | { readonly kind: "help"; readonly text: string }
  /** No command was given. */
  | { readonly kind: "usage"; readonly text: string };

/**
 * Parses the arguments into a command to run, or a help text that is wrapped at `columns`.
 *
 * @throws UserError `input_invalid`, with the nearest known command or option
 */
export function readCommandLine(rawArgs: readonly string[], columns: number): Invocation {
  const nameIndex = findCommandIndex(rawArgs);
  if (rawArgs.slice(0, nameIndex).some(isVersionFlag)) return { kind: "help", text: `${packageJson.version}\n` };
  refuseRecipe(rawArgs, nameIndex);
  const argv = joinName(rawArgs, nameIndex);
  refuseUnknownName(argv[nameIndex]);
  return parseWithCommander(argv, findSpec(argv[nameIndex]), columns);
}

/** Runs commander, which reports a command through a callback, and help through its output and an exception. */
function parseWithCommander(argv: readonly string[], spec: CliCommandSpec | undefined, columns: number): Invocation {
  let invocation: Invocation | undefined;
  const help: string[] = [];
  const program = buildProgram((found) => {
    invocation = found;
  });
  for (const command of [program, ...program.commands]) {
    command.exitOverride();
    command.configureOutput({
      writeOut: (text) => help.push(text),
      writeErr: (text) => help.push(text),
      getOutHelpWidth: () => columns,
      getErrHelpWidth: () => columns,
      // commander also throws the error, and main() prints it.
      outputError: () => undefined,
    });
  }

  try {
    program.parse([...argv], { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return { kind: "help", text: help.join("") };
    if (error.code === "commander.help") return { kind: "usage", text: help.join("") };
    throw translateError(error, spec);
  }
  return invocation ?? { kind: "usage", text: program.helpInformation() };
}

const optionsWithValue = new Set([
  ...globalOptions.filter(({ flags }) => flags.includes("<")).map(({ flags }) => flags.split(" ")[0]),
  ...leadingOptions,
]);

const versionOption = new Option("-V, --version", "print the version");

const isVersionFlag = (word: string) => word === "-V" || word === "--version";

/** Finds the index of the command's name, after global options and `help`. */
function findCommandIndex(argv: readonly string[]): number {
  for (let index = 0; index < argv.length; index++) {
    const word = argv[index] ?? "";
    if (optionsWithValue.has(word)) index++;
    else if (!word.startsWith("-") && word !== "help") return index;
  }
  return argv.length;
}

/** Joins a two-word name such as `etcd snapshot`, because commander needs it as one argument. */
function joinName(argv: readonly string[], nameIndex: number): readonly string[] {
  const group = cliCommandTable.map(({ name }) => name).filter((name) => name.startsWith(`${argv[nameIndex]} `));
  if (group.length === 0) return argv;

  const second = argv[nameIndex + 1] ?? "";
  const subcommand = second.startsWith("-") ? "" : second;
  const name = `${argv[nameIndex]} ${subcommand}`;
  const lacksSubcommand = name.endsWith(" ");
  if (!group.includes(name)) throw unknownCommand(name.trim(), lacksSubcommand ? group[0] : nearestCommand(name));
  return [...argv.slice(0, nameIndex), name, ...argv.slice(nameIndex + 2)];
}

/** Throws if the command is a known `just` recipe. The hint shows the equivalent talos-chatops command. */
function refuseRecipe(argv: readonly string[], nameIndex: number): void {
  const translation = translateRecipe(argv.slice(nameIndex));
  if (translation === undefined) return;

  const options = argv.slice(0, nameIndex);
  const hint =
    translation.kind === "none" ? translation.hint : `Run \`${shellLine([...options, ...translation.words])}\`.`;
  throw new UserError("This is a just recipe, not a command", { code: "input_invalid", hint });
}

/** Throws for an unknown command. commander's own error would suggest any similar command, even a destructive one. */
function refuseUnknownName(name: string | undefined): void {
  if (name === undefined || findSpec(name)) return;

  const chatCommand = findChatCommand(name);
  if (chatCommand === undefined) throw unknownCommand(name, nearestCommand(name));
  // The name is an alias that only comments accept, so suggest the command's own name.
  if (chatCommand.sources.includes("cli")) throw unknownCommand(name, chatCommand.name);
  throw usageError(`Unknown command '${name}'`, onlyInComments(chatCommand));
}

function findSpec(name = ""): CliCommandSpec | undefined {
  return cliCommandTable.find((spec) => spec.name === name || spec.aliases?.includes(name));
}

function unknownCommand(name: string, nearest: string | undefined): UserError {
  return usageError(`Unknown command '${name}'`, explainCommand(name) ?? suggest(nearest));
}

function nearestCommand(name: string): string | undefined {
  return guessCommand(
    name,
    cliCommandTable.map((spec) => ({ ...findChatCommand(spec.name), ...spec })),
  );
}

function buildProgram(onCall: (invocation: Invocation) => void): Command {
  const program = new Command("talos-chatops")
    .description("Manage Talos Linux clusters from a Git repository.")
    .usage("<command> [options]")
    .configureHelp({
      showGlobalOptions: true,
      // Not a real option: commander would also consume it in `upgrade all --version v1.13.9`.
      visibleOptions: (command) => [versionOption, ...new Help().visibleOptions(command)],
      formatHelp: formatOverview,
    })
    .addHelpText(
      "after",
      "\nRun `talos-chatops <command> --help` for details and examples.\nReference: docs/reference/cli.md and docs/reference/settings.md",
    );
  for (const option of globalOptions) program.addOption(toOption(option));

  for (const spec of cliCommandTable) program.addCommand(buildCommand(spec, onCall));
  return program.helpCommand("help [command]", "show help for a command");
}

/** Formats the top-level help: the common commands, the names of all other commands, and the global options. */
function formatOverview(program: Command, help: Help): string {
  const table = (heading: string, rows: readonly (readonly [term: string, text: string])[]) => {
    const width = Math.max(...rows.map(([term]) => term.length));
    return [heading, ...rows.map(([term, text]) => help.formatItem(term, width, text, help))].join("\n");
  };
  const common = commonCommands.map((name) => [name, findSpec(name)?.summary ?? ""] as const);
  const others = Object.entries(commandGroups).map(([group, names]) => [`${group}:`, names.join(", ")] as const);
  const options = help.visibleOptions(program).map(({ flags, description }) => [flags, description] as const);

  const sections = [table("Common commands:", common), table("More commands:", others), table("Options:", options)];
  return `Usage: ${help.commandUsage(program)}\n\n${program.description()}\n\n${sections.join("\n\n")}\n`;
}

function buildCommand(spec: CliCommandSpec, onCall: (invocation: Invocation) => void): Command {
  const command = new Command(spec.name)
    .aliases(spec.aliases ?? [])
    .description(spec.description)
    .configureHelp({ showGlobalOptions: true });

  for (const { name, description } of spec.args ?? []) command.argument(name, description);
  for (const option of spec.options ?? []) command.addOption(toOption(option));
  if (spec.examples.length > 0) command.addHelpText("after", formatExamples(spec));

  command.action(() => {
    const options = commandOptions(command.optsWithGlobals());
    refuseFormatAsFile(options.text("output"));
    onCall({ kind: "run", command: spec, args: command.args, options });
  });
  return command;
}

/** Rejects `-o json` and `-o yaml`, which would write a file with that name and print nothing. */
function refuseFormatAsFile(output: string | undefined): void {
  if (output !== "json" && output !== "yaml") return;
  throw usageError(
    `--output takes a path, not the format ${output}`,
    `Remove the option, or use ./${output} if you mean a file.`,
  );
}

/** Converts an option for commander. */
export function toOption({ flags, description, repeatable = false }: OptionSpec): Option {
  const option = new Option(flags, description);
  if (repeatable) option.argParser((value: string, previous: readonly string[] = []) => [...previous, value]);
  return option;
}

function formatExamples({ examples }: CliCommandSpec): string {
  const lines = examples.map(({ line, does }) => `  $ talos-chatops ${line}\n      ${does}`);
  return `\nExamples:\n${lines.join("\n")}`;
}

function translateError(error: CommanderError, command: CliCommandSpec | undefined): UserError {
  const [message = "", ...rest] = error.message.replace(/^error: /, "").split("\n");
  const nearest = /\(Did you mean (.*)\?\)/.exec(rest.join(" "))?.[1];
  const unknown = /^unknown option '(.*)'$/.exec(message)?.[1];
  const hint = (unknown && explainOption(unknown, command)) ?? suggest(nearest, command);
  return usageError(message.charAt(0).toUpperCase() + message.slice(1), hint);
}

function suggest(nearest: string | undefined, command?: CliCommandSpec): string {
  if (nearest !== undefined) return `Did you mean ${nearest}?`;
  return `Run talos-chatops ${command ? `${command.name} ` : ""}--help for usage.`;
}

function usageError(message: string, hint: string): UserError {
  return new UserError(message, { code: "input_invalid", hint });
}

function onlyInComments({ name, risk }: ChatCommandSpec): string {
  const why =
    risk === "approval"
      ? "It applies to a plan that was posted there"
      : "In the CLI, the talosconfig's role decides what you can do";
  return `Use ${name} in a pull request comment. ${why}.`;
}
