import type { CurrentRun } from "./repository.ts";

/** Returns a CLI command that runs the same version as this action, also on a machine where it isn't installed. */
export function terminalCommand({ action }: Pick<CurrentRun, "action">, line: string): string {
  return action ? `npx --allow-git=all github:${action.replace("@", "#")} ${line}` : `talos-chatops ${line}`;
}
