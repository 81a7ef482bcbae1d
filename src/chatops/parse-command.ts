/** Parses one line from a comment, a label or a terminal into a command, or says which word is wrong. */

import { type Command, type CommandName, type DestroyCommand, type StageName, stageNames } from "./command.ts";
import type { ArgumentSpec, CommandSpec } from "./command-spec.ts";
import { commandTable, findCommand, nameToConfirm } from "./command-table.ts";
import { formatCommand } from "./format-command.ts";
import { guessCommand } from "./guess-command.ts";
import {
  catchProblem,
  type ParsedCommand,
  ParseError,
  type PlacedSelector,
  type Span,
  spanOf,
} from "./parsed-command.ts";
import { type CommandFields, partitionWords, readFlags, requireCompatibleFlags } from "./read-flags.ts";
import { readFlagValue, valueReaders } from "./read-value.ts";
import { splitWords, type Word } from "./split-words.ts";
import { adviseOnTerminal } from "./terminal-commands.ts";
import { translateRecipe } from "./translate-recipe.ts";

const maxLineLength = 4_000;

/**
 * Parses one line into a command.
 *
 * `/talos` is optional, and alone it means `help`. Bad input is returned as a problem, never thrown.
 */
export function parseCommand(line: string): ParsedCommand {
  return catchProblem(() => {
    if (line.includes("\n")) throw splitCommandError(line);
    if (line.length <= maxLineLength) return readCommand(splitWords(line));
    const message = `The line is longer than ${maxLineLength} characters`;
    throw new ParseError("line_too_long", message, { offset: 0, length: line.length });
  });
}

function splitCommandError(line: string): ParseError {
  const offset = line.indexOf("\n") + 1;
  const hint = "Post the whole command on one line. Other text goes below a blank line, and can't start with a flag.";
  const message = "Command not run: the text below the command may be meant as a part of it";
  return new ParseError("text_misplaced", message, { offset, length: line.length - offset }, { hint });
}

/** Parses words that are already split. Bad input is returned as a problem. */
export function parseWords(words: readonly Word[]): ParsedCommand {
  return catchProblem(() => readCommand(words));
}

type ValidCommand = Exclude<ParsedCommand, { kind: "problem" }>;

function readCommand(all: readonly Word[]): ValidCommand {
  const words = all[0]?.text === "/talos" ? all.slice(1) : all;
  const [first, second] = words;
  if (first === undefined) return { kind: "command", command: { name: "help" }, selectors: [] };

  // Recipes are checked first, because some start with one of our commands, such as `bootstrap k8s`.
  const recipeHint = adviseOnRecipe(words.map(({ text }) => text));
  if (recipeHint !== undefined) throw justRecipeError(first, second, recipeHint);

  const subcommand = second && findCommand(`${first.text} ${second.text}`);
  const spec = subcommand ?? findCommand(first.text);
  if (spec === undefined) throw unknownCommandError(first, second);

  const rest = words.slice(subcommand ? 2 : 1);
  const nameSpan = spanOf(first, subcommand && second);
  return readFields(spec, rest, nameSpan);
}

/** Returns a hint with our equivalent of a recipe for the `just` task runner. Undefined for any other line. */
export function adviseOnRecipe(words: readonly string[]): string | undefined {
  const translation = translateRecipe(words);
  if (translation?.kind !== "command") return translation?.hint;

  const line = translation.words.map((word) => (/\s/.test(word) ? JSON.stringify(word) : word)).join(" ");
  return `Run \`${line}\`.`;
}

function justRecipeError(first: Word, second: Word | undefined, hint: string): ParseError {
  const span = spanOf(first, findCommand(first.text) && second);
  return new ParseError("command_unknown", "This is a just recipe, not a command", span, { hint });
}

function unknownCommandError(first: Word, second: Word | undefined): ParseError {
  const group = commandTable.filter(({ name }) => name.startsWith(`${first.text} `));
  if (group.length > 0) {
    const names = group.map(({ name }) => name);
    const nearest = second ? guessCommand(`${first.text} ${second.text}`, group) : names[0];
    return new ParseError("command_unknown", `Use ${names.join(" or ")}`, spanOf(first, second), { nearest });
  }

  const terminal = adviseOnTerminal(first.text);
  if (terminal !== undefined) return new ParseError("command_unknown", terminal.message, first, terminal);

  const nearest = guessCommand(first.text, commandTable);
  const advice = nearest ? { nearest } : { hint: "Run `help` to list the commands." };
  return new ParseError("command_unknown", "Unknown command", first, advice);
}

function readFields(spec: CommandSpec, words: readonly Word[], nameSpan: Span): ValidCommand {
  const { flags, args, commits } = partitionWords(spec, words);
  const flagFields = readFlags(spec, flags);
  const commit = readCommit(spec, commits);
  const { fields, selectors } = readArguments(spec, args, nameSpan);

  requireCompatibleFlags(spec, flags, flagFields);
  // `CommandTable` ties each spec to its command's fields, and all required ones are filled now.
  const command = { name: spec.name, ...flagFields, ...fields, ...commit } as Command;
  requireOneCluster(spec, command, selectors);

  // `join` is destructive only with `--confirm`.
  const isDestructive = spec.risk === "destroy" || "confirm" in command;
  if (!isDestructive) return { kind: "command", command, selectors };

  const span = flags.find((flag) => flag.spec.field === "confirm")?.value ?? selectors[0] ?? nameSpan;
  // Every destructive command has `confirm`.
  return checkConfirmation(command as DestroyCommand, selectors, span);
}

/** Reads `@3f9a1c2` as a commit, or `@plan-5e1d07c3a9b4` as a plan ID. */
function readCommit(
  { name, usesCommit }: CommandSpec,
  [word, second]: readonly Word[],
): Pick<Command, "commit" | "planId"> {
  if (word === undefined) return {};
  const isPlanId = /^@plan-[0-9a-f]{12}$/.test(word.text);
  // `continue` keeps the commit of its operation, but has a plan of its own.
  if (!usesCommit && !(isPlanId && name === "continue"))
    throw new ParseError("argument_surplus", `${name} doesn't accept a commit`, word, { hint: "Remove it." });
  if (second !== undefined) throw new ParseError("argument_surplus", "A command takes only one commit", second);
  if (/^@[0-9a-f]{7,64}$/i.test(word.text)) return { commit: word.text.slice(1).toLowerCase() };
  if (isPlanId) return { planId: word.text.slice("@plan-".length) };

  const hint = "Write @ and at least 7 characters of the SHA, such as @3f9a1c2.";
  throw new ParseError("value_invalid", "This isn't a commit SHA", word, { hint });
}

/**
 * Checks that all `<cluster>/<node>` selectors name the command's cluster.
 *
 * Only a read-only command without `--cluster` may name several clusters.
 */
function requireOneCluster({ risk }: CommandSpec, { cluster }: Command, selectors: readonly PlacedSelector[]): void {
  if (risk === "read" && cluster === undefined) return;

  const qualified = selectors.filter(({ selector }) => selector.includes("/"));
  const expectedCluster = cluster ?? qualified[0]?.selector.split("/")[0];
  const conflicting = qualified.find(({ selector }) => !selector.startsWith(`${expectedCluster}/`));
  if (!conflicting) return;
  throw new ParseError("flag_conflict", "This is a different cluster", conflicting, {
    hint: "Use one command per cluster.",
  });
}

/** Checks that `--confirm` repeats the name of the node or cluster. A dry run may omit it. */
function checkConfirmation(command: DestroyCommand, selectors: readonly PlacedSelector[], span: Span): ValidCommand {
  const { name, confirm, dryRun } = command;
  if (confirm === undefined && !dryRun) {
    const message = `${name} must be confirmed with the ${"node" in command ? "node" : "cluster"}'s name`;
    const hint = `Type: ${confirmedLine(command)}`;
    const problem = { code: "confirmation_missing", message, ...spanOf(span), hint } as const;
    return { kind: "unconfirmed", command, selectors, problem };
  }

  // Only a node's name is compared here. The parser doesn't know the cluster's name, which is checked during planning.
  if (confirm !== undefined && "node" in command) {
    const bareName = command.node.slice(command.node.indexOf("/") + 1);
    if (confirm !== command.node && confirm !== bareName) {
      throw new ParseError("confirmation_wrong", "--confirm doesn't match the node's name", span, {
        nearest: bareName,
      });
    }
  }
  return { kind: "command", command, selectors };
}

/** Returns the comment that a user must post to run a destructive command, including `--confirm`. */
export function confirmedLine(command: DestroyCommand): string {
  const confirm = nameToConfirm(command, command.cluster ?? "<cluster>");
  return `/talos ${formatCommand({ ...command, confirm })}`;
}

interface Arguments {
  readonly fields: CommandFields;
  readonly selectors: readonly PlacedSelector[];
}

/** Reads the words that aren't flags. A command has at most one `ArgumentSpec`, which may take several words. */
function readArguments({ args: [spec], name }: CommandSpec, all: readonly Word[], nameSpan: Span): Arguments {
  const words = spec?.kind === "nodes" ? all.flatMap(splitAtCommas) : all;
  const [first, second] = words;
  if (first === undefined && spec?.required) throw missingArgumentError(name, spec, nameSpan);
  if (spec?.kind === "nodes") return readSelectors(spec, words);
  if (spec?.kind === "stages") return { fields: { [spec.field]: readStages(words) }, selectors: [] };
  if (first === undefined) return { fields: {}, selectors: [] };
  if (spec === undefined) throw surplusArgumentError(`${name} takes no arguments`, first);
  if (spec.kind === "command") {
    return { fields: { [spec.field]: readTopic(words, spanOf(first, words.at(-1))) }, selectors: [] };
  }

  const value = valueReaders[spec.kind](first);
  if (second !== undefined) throw surplusArgumentError(`${name} takes one ${spec.kind}`, second);

  const selectors = spec.kind === "node" ? [{ selector: value, ...spanOf(first) }] : [];
  return { fields: { [spec.field]: value }, selectors };
}

function splitAtCommas(word: Word): readonly Word[] {
  return [...word.text.matchAll(/[^,]+/g)].map(({ 0: text, index }) =>
    word.quoted ? { ...word, text } : { ...word, text, offset: word.offset + index, length: text.length },
  );
}

function readSelectors({ field }: ArgumentSpec, words: readonly Word[]): Arguments {
  const unique = new Map(words.map((word) => [word.text, { selector: valueReaders.nodes(word), ...spanOf(word) }]));
  return { fields: { [field]: [...unique.keys()] }, selectors: [...unique.values()] };
}

/** Reads the names of bootstrap stages, and returns them in execution order. */
function readStages(words: readonly Word[]): readonly StageName[] {
  const named = words
    .flatMap(splitAtCommas)
    .map((word) => readFlagValue(word, { kind: "choice", choices: stageNames }));
  return stageNames.filter((stage) => named.includes(stage));
}

function readTopic(words: readonly Word[], span: Span): CommandName {
  const typed = words.map(({ text }) => text).join(" ");
  const found = findCommand(typed.replace(/^\/talos /, ""));
  if (found !== undefined) return found.name;

  const nearest = guessCommand(typed, commandTable);
  throw new ParseError("command_unknown", "Unknown command", span, { nearest });
}

function missingArgumentError(name: string, { kind, description }: ArgumentSpec, span: Span): ParseError {
  const what = kind === "nodes" ? "nodes" : `a ${kind}`;
  return new ParseError("argument_missing", `${name} needs ${what}`, span, {
    hint: `Specify ${what}: ${description}.`,
  });
}

function surplusArgumentError(message: string, word: Word): ParseError {
  return new ParseError("argument_surplus", message, word, { hint: "Put text with spaces in quotes." });
}
