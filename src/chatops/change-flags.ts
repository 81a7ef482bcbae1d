/** Adds or removes a command's flags, for hints that suggest a variation of the user's command. */

import type { Command } from "./command.ts";
import type { FlagSpec } from "./command-spec.ts";
import { findCommandOfLine, flagsOf, isRepeatable } from "./command-table.ts";
import { formatCommand } from "./format-command.ts";
import { parseWords } from "./parse-command.ts";
import { splitWords, type Word } from "./split-words.ts";

export interface FlagChange {
  /** The flags to add, with their values, such as `--allow hardware --now`. */
  readonly add?: string;
  /** The flags to remove. If a value is given, the flag is removed only if it has that value. */
  readonly remove?: string;
}

/** A flag and its value. */
type Flag = readonly [Word, ...Word[]];

/**
 * Returns the command with changed flags. List flags are extended, and other flags are overwritten.
 * It formats the command, edits the words and parses them again, so that the parser validates the result.
 *
 * @returns undefined if the result isn't a valid command, such as `upgrade-k8s` with `--now`
 */
export function changeFlags(command: Command, { add = "", remove = "" }: FlagChange): Command | undefined {
  // `@<commit>` is added back at the end, because `splitFlags` would take it for a value of the last flag.
  const line = formatCommand({ ...command, commit: undefined, planId: undefined });
  const spec = findCommandOfLine(line);
  const specOf = ([name]: Flag) => (spec ? flagsOf(spec) : []).find((flag) => `--${flag.name}` === name.text);

  const { start, flags: existing } = splitFlags(line);
  const added = splitFlags(add).flags;
  const removed = splitFlags(remove).flags;

  const isRemoved = (flag: Flag) => removed.some((prefix) => startsWithWords(flag, prefix));
  const isReplaced = (flag: Flag) => !isRepeatable(specOf(flag)) && added.some((other) => isSameName(flag, other));
  const kept = existing.filter((flag) => !isRemoved(flag) && !isReplaced(flag));
  const flags = [...kept, ...added.map((flag) => mergeExcludedWorkers(flag, specOf(flag), existing))];

  // Drop the flags that depend on a flag that is gone, such as `--for` without `--mode try`.
  const texts = flags.map(textOf);
  const hasPrerequisite = (flag: Flag) => {
    const condition = specOf(flag)?.onlyWith;
    return condition === undefined || texts.includes(`--${condition.flag} ${condition.value}`);
  };
  const unique = flags.filter((flag, index) => texts.indexOf(textOf(flag)) === index);

  const parsed = parseWords([...start, ...unique.filter(hasPrerequisite).flat()]);
  return parsed.kind === "problem" ? undefined : { ...parsed.command, commit: command.commit, planId: command.planId };
}

/** Splits a line into its leading words and its flags. All arguments must precede the flags, as in `formatCommand`. */
function splitFlags(line: string) {
  const start: Word[] = [];
  const flags: [Word, ...Word[]][] = [];
  for (const word of splitWords(line)) {
    if (!word.quoted && word.text.startsWith("--")) flags.push([word]);
    else (flags.at(-1) ?? start).push(word);
  }
  return { start, flags };
}

/** For example, `--mode try` starts with `--mode` and with `--mode try`, but not with `--mode auto`. */
function startsWithWords(flag: Flag, prefix: Flag): boolean {
  return prefix.every(({ text }, index) => text === flag[index]?.text);
}

/** Merges the existing `--exclude` list into a new `--exclude`, which can't be repeated. Other flags are unchanged. */
function mergeExcludedWorkers(flag: Flag, spec: FlagSpec | undefined, existing: readonly Flag[]): Flag {
  const [name, value] = flag;
  const [, earlier] = existing.find((other) => isSameName(flag, other)) ?? [];
  const isExclude = spec?.value.kind === "workers";
  if (!isExclude || earlier === undefined || value === undefined) return flag;
  return [name, { ...value, text: `${earlier.text},${value.text}` }];
}

function isSameName([name]: Flag, [other]: Flag): boolean {
  return name.text === other.text;
}

function textOf(flag: Flag): string {
  return flag.map(({ text }) => text).join(" ");
}
