import type { Command } from "./command.ts";

/**
 * Returns the command that finishes the remaining nodes of an operation.
 *
 * Only `reboot` has to name them. When any other command is repeated, it skips the nodes that it has finished.
 */
export function narrowCommand(command: Command, remainingNodes: readonly string[]): Command {
  if (command.name !== "reboot" || remainingNodes.length === 0) return command;
  return { ...command, nodes: remainingNodes, planId: undefined };
}
