/** Turns CLI arguments into a command, using the parser for pull request comments. */
import type { Command } from "../../chatops/command.ts";
import type { FlagSpec } from "../../chatops/command-spec.ts";
import { clusterFlag, findCommand } from "../../chatops/command-table.ts";
import { parseCommand } from "../../chatops/parse-command.ts";
import type { CommandProblem, ParsedCommand } from "../../chatops/parsed-command.ts";
import { UserError } from "../../shared/errors.ts";
import { underlineWord } from "../../shared/plain-text.ts";
import { type CommandCall, type CommandOptions, camelCase } from "./command.ts";

export type ParsedCliCommand = Exclude<ParsedCommand, { readonly kind: "problem" }> & { readonly line: string };

/**
 * Writes the call as a command line, and parses that like a comment.
 *
 * @throws UserError `command_invalid`
 */
export function readCommand(call: CommandCall, name: Command["name"]): ParsedCliCommand {
  const line = commandLine(name, call);
  const parsed = parseCommand(line);
  if (parsed.kind === "problem") throw commandError(call, line, parsed.problem);
  return { ...parsed, line };
}

/** Formats the call in the syntax of a pull request comment, without the CLI-only options. */
export function commandLine(name: string, { args, options }: Pick<CommandCall, "args" | "options">): string {
  const flags = [...(findCommand(name)?.flags ?? []), clusterFlag].flatMap((flag) => flagWords(flag, options));
  // A plan ID (`@plan-…`) must stay unquoted for the parser to recognize it.
  const words = args.map((word) => (word.startsWith("@plan-") ? word : quoteWord(word)));
  return [name, ...words, ...flags].join(" ");
}

/** Underlines the wrong word on stderr and returns the error to throw. */
export function commandError({ output }: CommandCall, line: string, problem: CommandProblem): UserError {
  const { message, nearest, hint, offset, length } = problem;
  if (!output.json) {
    for (const row of underlineWord(line, { offset, length }).split("\n")) output.say(`  ${row}`);
  }

  const next = nearest === undefined ? hint : `Did you mean ${nearest}?`;
  const word = line.slice(offset, offset + length);
  return new UserError(`${message}: ${word}`, {
    code: problem.code === "node_unknown" ? "node_unknown" : "command_invalid",
    hint: next,
  });
}

function flagWords({ name, value }: FlagSpec, options: CommandOptions): readonly string[] {
  if (value.kind === "switch") return isGiven(name, options) ? [`--${name}`] : [];

  const text = options.text(camelCase(name));
  const texts = text === undefined ? options.list(camelCase(name)) : [text];
  return texts.flatMap((item) => [`--${name}`, quoteWord(item)]);
}

/** Checks whether a switch was given. commander stores `--no-reboot` as `reboot: false`. */
function isGiven(name: string, options: CommandOptions): boolean {
  return name.startsWith("no-") ? options.isOff(camelCase(name.slice(3))) : options.flag(camelCase(name));
}

/** Quotes text that the parser would split, or read as a flag or a commit. */
function quoteWord(text: string): string {
  if (/^[^\s"'“‘=@-][^\s"]*$/.test(text)) return text;
  return `"${text.replace(/["\\]/g, (character) => `\\${character}`)}"`;
}
