/** The commands that only the CLI has, and that `commandTable` therefore lacks. */

import type { Problem } from "../shared/errors.ts";

const names: readonly string[] = [
  ...["setup", "uninstall", "migrate", "init", "renew", "doctor"],
  ...["validate", "redact", "completion"],
];

/** Says where such a command runs. Undefined for any other word. */
export function adviseOnTerminal(name: string): Problem | undefined {
  if (!names.includes(name)) return undefined;
  return { message: `${name} runs only in a terminal`, hint: `Run in a terminal: talos-chatops ${name}` };
}
