/** Runs a script as if it were a command of the CLI: with the same global options, errors and exit codes. */
import { basename } from "node:path";
import { Command, CommanderError } from "commander";
import { globalOptions } from "../src/cli/command-table.ts";
import { main } from "../src/cli/main.ts";
import { type Invocation, toOption } from "../src/cli/program.ts";
import { type CliCommandSpec, type CommandModule, commandOptions } from "../src/cli/terminal/command.ts";
import { UserError } from "../src/shared/errors.ts";

type Script = Pick<CliCommandSpec, "summary" | "args" | "options"> & CommandModule;

/** Runs the script with the arguments of this process, then exits. */
export function runAsCommand(script: Script): Promise<void> {
  return main((argv) => readArguments(argv, script));
}

function readArguments(argv: readonly string[], script: Script): Invocation {
  const name = basename(process.argv[1] ?? "");
  const parser = new Command(name).description(script.summary).exitOverride();
  parser.configureOutput({ writeOut: () => undefined, outputError: () => undefined });
  for (const argument of script.args ?? []) parser.argument(argument.name, argument.description);
  for (const option of [...(script.options ?? []), ...globalOptions]) parser.addOption(toOption(option));

  try {
    parser.parse([...argv], { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return { kind: "help", text: parser.helpInformation() };
    const hint = "Run the script with --help for usage.";
    throw new UserError(error.message.replace(/^error: /, ""), { code: "input_invalid", hint });
  }

  const command = { ...script, name, description: "", examples: [], load: async () => script };
  return { kind: "run", command, args: parser.args, options: commandOptions(parser.opts()) };
}
