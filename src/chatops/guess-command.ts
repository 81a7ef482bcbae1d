/** Guesses which command a mistyped word means. People copy a guess without thinking, so it must be harmless. */

import { editDistance, nearestName } from "../shared/nearest-name.ts";
import type { CommandSpec } from "./command-spec.ts";

/** What a guess needs to know of a command. One without a risk changes no cluster. */
export type KnownCommand = Partial<Pick<CommandSpec, "aliases" | "changesAllNodes" | "installsMachines" | "risk">> & {
  readonly name: string;
};

/** With more edits, it is another word: `history` is three edits from `restore`. */
const maxEdits = 2;

/**
 * Finds the command that a word most likely means, among those that reach least.
 *
 * So `unlokc` gives `unlock`, but `rset` gives nothing, because a guess is never destructive.
 * @returns the name or the alias
 */
export function guessCommand(word: string, commands: readonly KnownCommand[]): string | undefined {
  const typed = word.toLowerCase();
  const isPlausible = (name: string) =>
    name.startsWith(typed) || isTypoOf(typed, name) || spellsSubcommand(typed, name);
  const candidates = commands.flatMap((command) =>
    [command.name, ...(command.aliases ?? [])].filter(isPlausible).map((name) => ({ name, reach: reachOf(command) })),
  );

  const least = Math.min(reaches.cluster, ...candidates.map(({ reach }) => reach));
  const names = candidates.filter(({ reach }) => reach === least).map(({ name }) => name);
  return nearestName(typed, names) ?? names.find((name) => spellsSubcommand(typed, name));
}

/** Callers pass only the first word of an unknown command, so `locd` may be from `etcd status` as well as `lock`. */
function isTypoOf(typed: string, name: string): boolean {
  const [firstWord = name] = name.split(" ");
  return [name, firstWord].some((meant) => editDistance(typed, meant, maxEdits + 1) <= maxEdits);
}

/** `defrag`, `defragment` and `etcd defragment` all spell `etcd defrag`. */
function spellsSubcommand(typed: string, name: string): boolean {
  const [, subcommand] = name.split(" ");
  return subcommand !== undefined && (typed.startsWith(name) || typed.startsWith(subcommand));
}

const reaches = { nothing: 0, nodes: 1, cluster: 2, data: 3 } as const;

function reachOf({ name, risk = "read", changesAllNodes, installsMachines }: KnownCommand): number {
  if (risk === "destroy" || installsMachines) return reaches.data;
  if (changesAllNodes || name === "sync") return reaches.cluster;
  // A snapshot needs approval, because it holds secrets, but it changes no node.
  const changesNothing = risk === "read" || risk === "none" || name === "etcd snapshot";
  return changesNothing ? reaches.nothing : reaches.nodes;
}
