/** Separates a command's flags from its other words, and reads their values. */

import { nearestName } from "../shared/nearest-name.ts";
import type { WriteFlags } from "./command.ts";
import type { CommandSpec, FlagSpec } from "./command-spec.ts";
import { flagsOf, isRepeatable } from "./command-table.ts";
import { flagForm } from "./format-command.ts";
import { ParseError, type Span } from "./parsed-command.ts";
import { readFlagValue } from "./read-value.ts";
import type { Word } from "./split-words.ts";

export type CommandFields = Readonly<Record<string, unknown>>;

interface ParsedFlag {
  readonly spec: FlagSpec;
  readonly name: Span;
  /** The flag's value, or the flag itself for a switch. */
  readonly value: Word;
}

/**
 * Divides a command's words into flags, arguments and `@<commit>` words.
 *
 * @throws ParseError if a flag is unknown, repeated or malformed
 */
export function partitionWords(command: CommandSpec, words: readonly Word[]) {
  const flags: ParsedFlag[] = [];
  const args: Word[] = [];
  const commits: Word[] = [];
  const rest = [...words];

  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!isFlag(word)) {
      const isCommit = !word.quoted && word.text.startsWith("@");
      if (isCommit) commits.push(word);
      else args.push(word);
      continue;
    }

    const flag = takeFlag(word, rest, flagsOf(command));
    const isRepeated = flags.some(({ spec }) => spec === flag.spec);
    if (isRepeated && !isRepeatable(flag.spec)) throw new ParseError("flag_repeated", "Duplicate flag", flag.name);
    flags.push(flag);
  }
  return { flags, args, commits };
}

function isFlag({ text, quoted }: Word): boolean {
  return !quoted && text.startsWith("-");
}

/** Reads one flag. Removes the flag's value from `rest` if it is a separate word. */
function takeFlag(word: Word, rest: Word[], specs: readonly FlagSpec[]): ParsedFlag {
  const { text, offset, length } = word;
  const equalsIndex = text.indexOf("=");
  const typed = (equalsIndex === -1 ? text : text.slice(0, equalsIndex)).replace(/^-+/, "");
  const name = { offset, length: equalsIndex === -1 ? length : equalsIndex };
  const spec = specs.find((flag) => flag.name === typed);
  if (spec === undefined || !text.startsWith("--")) throw unknownFlag(typed, name, specs);
  if (spec.value.kind === "switch") {
    if (equalsIndex !== -1) throw new ParseError("value_invalid", `--${spec.name} takes no value`, word);
    return { spec, name, value: word };
  }

  const valueStart = equalsIndex + 1;
  // `quoted` lets the value in `--reason=-x` start with a dash.
  const inline = { text: text.slice(valueStart), offset: offset + valueStart, length: length - valueStart };
  const value = equalsIndex === -1 ? rest.shift() : { ...inline, quoted: true };
  if (value !== undefined && !isFlag(value)) return { spec, name, value };

  throw new ParseError("value_missing", `--${spec.name} needs a value`, name, {
    hint: `Write it as ${flagForm(spec)}.`,
  });
}

function unknownFlag(typed: string, span: Span, specs: readonly FlagSpec[]): ParseError {
  const names = specs.map(({ name }) => name);
  const nearest = nearestName(typed, names);
  const advice = nearest ? { nearest: `--${nearest}` } : { hint: `Use one of --${names.join(", --")}.` };
  return new ParseError("flag_unknown", "Unknown flag for this command", span, advice);
}

/** The default fields of every operation, even one that doesn't offer all of these flags. */
const writeFlags: WriteFlags = {
  dryRun: false,
  acceptDowntime: false,
  withoutLock: false,
};

/**
 * Turns flags into a command's fields, with defaults for the missing ones. Repeated flags add up.
 *
 * @throws ParseError `value_invalid`
 */
export function readFlags({ flags }: CommandSpec, parsedFlags: readonly ParsedFlag[]): CommandFields {
  // Every operation has `--dry-run`, and no other command does.
  const isOperation = flags.some(({ field }) => field === "dryRun");
  const fields: Record<string, unknown> = isOperation ? { ...writeFlags } : {};
  for (const { field, value } of flags) {
    if (value.kind === "switch" && !value.optional) fields[field] = !value.sets;
    else if ("fallback" in value) fields[field] = value.fallback;
  }

  for (const flag of parsedFlags) fields[flag.spec.field] = addValue(flag, fields[flag.spec.field]);
  return fields;
}

/** Reads a flag's value. `--allow` and the drain selectors extend the earlier value, and other flags replace it. */
function addValue({ spec, value }: ParsedFlag, earlier: unknown): unknown {
  if (!Array.isArray(earlier)) return readFlagValue(value, spec.value);
  // Risks are parsed again as one list, which sorts them and removes duplicates.
  if (spec.value.kind === "risks")
    return readFlagValue({ ...value, text: [...earlier, value.text].join() }, spec.value);

  // A comma within a selector means "and", so several selectors can't be joined.
  const newValue = readFlagValue(value, spec.value);
  return spec.value.kind === "selector" ? [earlier, newValue].flat() : newValue;
}

/**
 * Checks that no flag excludes another one, or lacks one that it needs.
 *
 * @throws ParseError `flag_conflict`
 */
export function requireCompatibleFlags(
  command: CommandSpec,
  parsedFlags: readonly ParsedFlag[],
  fields: CommandFields,
): void {
  for (const { spec, name } of parsedFlags) {
    if (parsedFlags.some((other) => other.spec.name === spec.excludes)) {
      throw new ParseError("flag_conflict", `--${spec.name} and --${spec.excludes} can't be used together`, name);
    }

    const condition = command.flags.find((flag) => flag.name === spec.onlyWith?.flag);
    if (condition && fields[condition.field] !== spec.onlyWith?.value) {
      const needed = `--${condition.name} ${spec.onlyWith?.value}`;
      throw new ParseError("flag_conflict", `--${spec.name} is only for ${needed}`, name, { hint: `Add ${needed}.` });
    }
  }
}
