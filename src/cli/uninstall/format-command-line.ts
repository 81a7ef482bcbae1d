import { shellLine } from "../../report/complete-hint.ts";
import { type CommandCall, wordsOf } from "../terminal/command.ts";

const clusterFlags = ["root", "talosconfig", "context"];
const githubFlags = ["repository", "token-file"];

/** Formats a command for a hint, repeating this run's options that select the repository and the cluster. */
export function formatCommandLine({ options }: CommandCall, ...words: readonly string[]): string {
  const flags = words[0] === "uninstall" ? [...clusterFlags, ...githubFlags] : clusterFlags;
  return shellLine([...words, ...wordsOf(flags, options)]);
}
