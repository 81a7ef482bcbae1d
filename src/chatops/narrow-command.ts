/** Narrows the command of an unfinished operation, for hints that suggest running it again. */
import { acceptsList } from "../shared/consents.ts";
import type { Command } from "./command.ts";
import { formatCommand } from "./format-command.ts";
import { parseCommand } from "./parse-command.ts";

/** Returns the command that does the rest of an operation's work, without accepting its problems again. */
export function commandToFinish<Node extends { readonly name: string }>(
  line: string,
  nodes: readonly Node[],
  isFinished: (node: Node) => boolean,
): string {
  return withoutAcceptance(withoutFinishedNodes(line, nodes, isFinished));
}

/**
 * Leaves the finished nodes out of a `reboot` command. Any other command skips them anyway when it is repeated.
 *
 * @param nodes all nodes of the operation
 */
export function withoutFinishedNodes<Node extends { readonly name: string }>(
  line: string,
  nodes: readonly Node[],
  isFinished: (node: Node) => boolean,
): string {
  const remaining = nodes.filter((node) => !isFinished(node)).map(({ name }) => name);
  if (remaining.length === 0 || remaining.length === nodes.length) return line;
  return rewrite(line, (command) =>
    command.name === "reboot" ? { ...command, nodes: remaining, planId: undefined } : undefined,
  );
}

/** Removes the consents that would accept whatever is wrong by the time that the command runs. */
export function withoutAcceptance(line: string): string {
  return rewrite(line, (command) => {
    if (!("allow" in command) || !command.allow?.some(acceptsList)) return undefined;

    const allow = command.allow.filter((name) => !acceptsList(name));
    return { ...command, allow: allow.length === 0 ? undefined : allow, planId: undefined };
  });
}

/** Keeps the line if it can't be parsed, or if `change` returns undefined. */
function rewrite(line: string, change: (command: Command) => Command | undefined): string {
  const parsed = parseCommand(line);
  const changed = parsed.kind === "command" ? change(parsed.command) : undefined;
  return changed ? formatCommand(changed) : line;
}
