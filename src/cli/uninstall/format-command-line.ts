import { shellLine } from "../../report/complete-hint.ts";
import type { CommandCall } from "../terminal/command.ts";

const clusterFlags = { root: "--root", talosconfig: "--talosconfig", context: "--context" };
const githubFlags = { repository: "--repository", tokenFile: "--token-file" };

/** Formats a command for a hint, repeating this run's options that select the repository and the cluster. */
export function formatCommandLine({ options }: CommandCall, ...words: readonly string[]): string {
  const flags = words[0] === "uninstall" ? { ...clusterFlags, ...githubFlags } : clusterFlags;
  const given = Object.entries(flags).flatMap(([name, flag]) => {
    const value = options.text(name);
    return value === undefined ? [] : [flag, value];
  });
  return shellLine([...words, ...given]);
}
