/** The commands that only the CLI has, and that `commandTable` therefore lacks. */

import type { Problem } from "../shared/errors.ts";

const names: readonly string[] = [
  ...["setup", "uninstall", "migrate", "init", "renew", "doctor", "shutdown-cluster"],
  ...["validate", "redact", "completion"],
];

/** Returns a problem that refers the user to the CLI, or undefined if the name isn't a CLI-only command. */
export function adviseOnTerminal(name: string): Problem | undefined {
  if (!names.includes(name)) return undefined;
  return { message: `${name} runs only in a terminal`, hint: `Run in a terminal: talos-chatops ${name}` };
}
