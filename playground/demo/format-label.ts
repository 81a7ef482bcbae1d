import type { Command } from "../../src/chatops/command.ts";
import { formatCommand, labelName } from "../../src/chatops/format-command.ts";
import { parseLabel } from "../../src/chatops/parse-label.ts";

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
