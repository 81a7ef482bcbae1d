/** Parses pull request labels as commands. */

import type { CommandSpec } from "./command-spec.ts";
import { commandTable, namesOf } from "./command-table.ts";
import { labelForm, labelName, usageOf } from "./format-command.ts";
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
  if (spec === undefined) return reportUnknownCommand(typed, name, rest);

  const parsed = parseWords(toCommentWords(spec, name, rest));
  if (!spec.sources.includes("label")) return suggestComment(spec, parsed, name);
  if (parsed.kind !== "problem" || parsed.problem.code !== "argument_missing") return parsed;
  return { kind: "problem", problem: { ...parsed.problem, hint: `Write it as ${labelForm(spec)}.` } };
}

function labelNames(specs: readonly CommandSpec[]): readonly string[] {
  return specs.flatMap(namesOf).map(labelName);
}

function reportUnknownCommand(typed: string, name: Word, rest: readonly Word[]): ParsedCommand | undefined {
  const advice = adviseOnRecipeLabel(typed, rest) ?? adviseOnTerminal(typed) ?? adviseOnTypo(typed);
  if (advice === undefined) return undefined;
  return {
    kind: "problem",
    problem: { code: "command_unknown", message: "Unknown command", ...spanOf(name), ...advice },
  };
}

function adviseOnRecipeLabel(typed: string, rest: readonly Word[]) {
  const hint = adviseOnRecipe([typed, joinSegments(rest)].filter(Boolean));
  return hint === undefined ? undefined : { hint };
}

function adviseOnTypo(typed: string) {
  const guess = guessCommand(typed.replace(/^etcd-/, "etcd "), commandTable);
  return guess === undefined ? undefined : { nearest: labelName(guess) };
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

const joinSegments = (segments: readonly Word[]): string => segments.map(({ text }) => text).join("/");

/**
 * Translates a label into the words of the equivalent comment, so that both share one parser. `talos/reboot/m01` gives
 * `reboot m01`. If the command takes no nodes, a final `/prod` gives `--cluster prod`.
 *
 * Each word keeps the position of the segment that it stands for, so that a problem points into the label.
 */
function toCommentWords(spec: CommandSpec, name: Word, rest: readonly Word[]): readonly Word[] {
  const command = spec.name.split(" ").map((text) => ({ ...name, text }));
  if (rest[0] === undefined) return command;

  const target = { text: joinSegments(rest), ...spanOf(rest[0], rest.at(-1)), quoted: true };
  const clusterFlag = { ...target, text: "--cluster", quoted: false };
  const takesNodes = spec.args.some(({ kind }) => kind === "node" || kind === "nodes");
  return takesNodes ? [...command, target] : [...command, clusterFlag, target];
}
