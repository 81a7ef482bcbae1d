/** Suggests a command for a mistyped word. Users copy suggestions without checking, so they must be safe. */

import { editDistance, nearestName } from "../shared/nearest-name.ts";
import type { CommandSpec } from "./command-spec.ts";

/** A command that can be suggested. A missing `risk` means that the command is read-only. */
export type KnownCommand = Partial<Pick<CommandSpec, "aliases" | "changesAllNodes" | "installsMachines" | "risk">> & {
  readonly name: string;
};

/** The largest edit distance for a typo. Three would be too many: `history` is three edits from `restore`. */
const maxEdits = 2;

/**
 * Returns the command name or alias that a word most likely means, preferring the commands with the least impact.
 *
 * Destructive commands are never suggested, so `unlokc` gives `unlock`, but `rset` gives undefined.
 */
export function guessCommand(word: string, commands: readonly KnownCommand[]): string | undefined {
  const typed = word.toLowerCase();
  const isPlausible = (name: string) =>
    name.startsWith(typed) || isTypoOf(typed, name) || spellsSubcommand(typed, name);
  const candidates = commands.flatMap((command) =>
    [command.name, ...(command.aliases ?? [])].filter(isPlausible).map((name) => ({ name, impact: impactOf(command) })),
  );

  const safe = candidates.filter(({ impact }) => impact < impacts.data);
  const leastImpact = Math.min(...safe.map(({ impact }) => impact));
  const names = safe.filter(({ impact }) => impact === leastImpact).map(({ name }) => name);
  return nearestName(typed, names) ?? names.find((name) => spellsSubcommand(typed, name));
}

/**
 * Checks whether a word is a typo of a command's name or of its first word.
 *
 * Callers pass only the first word of an unknown command, so `locd` may mean `etcd status` as well as `lock`.
 */
function isTypoOf(typed: string, name: string): boolean {
  const [firstWord = name] = name.split(" ");
  return [name, firstWord].some((meant) => editDistance(typed, meant, maxEdits + 1) <= maxEdits);
}

/** Checks whether the text starts with a subcommand. Both `defragment` and `etcd defragment` match `etcd defrag`. */
function spellsSubcommand(typed: string, name: string): boolean {
  const [, subcommand] = name.split(" ");
  return subcommand !== undefined && (typed.startsWith(name) || typed.startsWith(subcommand));
}

/** What a command can affect, from the least to the most dangerous. */
const impacts = { nothing: 0, nodes: 1, cluster: 2, data: 3 } as const;

function impactOf({ name, risk = "read", changesAllNodes, installsMachines }: KnownCommand): number {
  if (risk === "destroy" || installsMachines) return impacts.data;
  // `sync` takes nodes, so it lacks `changesAllNodes`, but its default is all nodes.
  if (changesAllNodes || name === "sync") return impacts.cluster;
  // A snapshot needs approval, because it holds secrets, but it changes no node.
  const changesNothing = risk === "read" || risk === "none" || name === "etcd snapshot";
  return changesNothing ? impacts.nothing : impacts.nodes;
}
