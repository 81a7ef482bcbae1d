/** Converts between pull request labels and commands. */

import type { Command } from "./command.ts";
import type { CommandSpec } from "./command-spec.ts";
import { commandTable, namesOf } from "./command-table.ts";
import { formatCommand, labelForm, labelName, usageOf } from "./format-command.ts";
import { guessCommand } from "./guess-command.ts";
import { adviseOnRecipe, confirmedLine, parseWords } from "./parse-command.ts";
import { type ParsedCommand, spanOf } from "./parsed-command.ts";
import type { Word } from "./split-words.ts";
import { adviseOnTerminal } from "./terminal-commands.ts";

/**
 * Parses `talos/<command>[/<node>]`, or `talos/<command>/<cluster>` if the command takes no nodes.
 *
 * @returns undefined if the label doesn't resemble a command
 */
export function parseLabel(label: string): ParsedCommand | undefined {
  const [prefix, name, ...rest] = splitSegments(label);
  if (prefix?.text.toLowerCase() !== "talos" || name === undefined) return undefined;

  const typed = labelName(name.text.toLowerCase());
  const spec = commandTable.find((candidate) => labelNames([candidate]).includes(typed));
  if (spec === undefined) return suggestCommand(typed, name, rest);

  const nameWords = spec.name.split(" ").map((text) => ({ ...name, text }));
  const parsed = parseWords([...nameWords, ...restWords(spec, rest)]);
  if (!spec.sources.includes("label")) return suggestComment(spec, parsed, name);
  if (parsed.kind !== "problem" || parsed.problem.code !== "argument_missing") return parsed;
  return { kind: "problem", problem: { ...parsed.problem, hint: `Write it as ${labelForm(spec)}.` } };
}

function labelNames(specs: readonly CommandSpec[]): readonly string[] {
  return specs.flatMap(namesOf).map(labelName);
}

function suggestCommand(typed: string, name: Word, rest: readonly Word[]): ParsedCommand | undefined {
  const problem = { code: "command_unknown", message: "Unknown command", ...spanOf(name) } as const;
  const hint = adviseOnRecipe([typed, rest.map(({ text }) => text).join("/")].filter(Boolean));
  if (hint !== undefined) return { kind: "problem", problem: { ...problem, hint } };

  const terminal = adviseOnTerminal(typed);
  if (terminal !== undefined) return { kind: "problem", problem: { ...problem, ...terminal } };

  const guess = guessCommand(typed.replace(/^etcd-/, "etcd "), commandTable);
  return guess === undefined ? undefined : { kind: "problem", problem: { ...problem, nearest: labelName(guess) } };
}

function suggestComment(spec: CommandSpec, parsed: ParsedCommand, name: Word): ParsedCommand {
  const confirmed = parsed.kind === "unconfirmed" ? confirmedLine(parsed.command) : undefined;
  const hint = spec.sources.includes("comment")
    ? `Comment instead: ${confirmed ?? `/talos ${usageOf(spec)}`}`
    : `Run in a terminal: talos-chatops ${usageOf(spec)}`;
  const message = `${spec.name} isn't available as a label`;
  return { kind: "problem", problem: { code: "label_refused", message, ...spanOf(name), hint } };
}

/** Splits a label at its slashes. Ignores a trailing slash. */
function splitSegments(label: string): readonly Word[] {
  let position = 0;
  const words = label.split("/").map((text) => {
    const offset = position;
    position += text.length + 1;
    // `quoted` keeps a segment from being read as a flag or a commit.
    return { text, offset, length: text.length, quoted: true };
  });
  return words.at(-1)?.text === "" ? words.slice(0, -1) : words;
}

/** Turns the segments after the command's name into its node argument, or else into `--cluster`. */
function restWords({ args }: CommandSpec, rest: readonly Word[]): readonly Word[] {
  if (rest[0] === undefined) return [];
  const word = { text: rest.map(({ text }) => text).join("/"), ...spanOf(rest[0], rest.at(-1)), quoted: true };
  if (args.some(({ kind }) => kind === "node" || kind === "nodes")) return [word];
  return [{ ...word, text: "--cluster", quoted: false }, word];
}

/** GitHub's limit for the name of a label. */
const maxLabelLength = 50;

/**
 * Writes the label that runs a command.
 *
 * @returns undefined if the command is destructive, has flags, or is too long for a label
 */
export function formatLabel(command: Command): string | undefined {
  const segments = ["talos", labelName(command.name)];
  const target = targetOf(command);
  if (target) segments.push(target);

  const label = segments.join("/");
  if (label.length > maxLabelLength) return undefined;

  // A label can't express everything, so use it only if it parses back to the same command.
  const parsed = parseLabel(label);
  const isSame = parsed?.kind === "command" && formatCommand(parsed.command) === formatCommand(command);
  return isSame ? label : undefined;
}

function targetOf(command: Command): string | undefined {
  if ("nodes" in command) return command.nodes.join(",");
  if ("node" in command) return command.node;
  return command.cluster;
}
