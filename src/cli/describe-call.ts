import type { HintSubject, Reader } from "../report/complete-hint.ts";
import type { Invocation } from "./program.ts";
import { wordsOf } from "./terminal/command.ts";
import { commandLine } from "./terminal/read-command.ts";

/** The options that select the cluster. Hints never repeat `--yes` or `--trust-branch`, which give consent. */
const clusterOptions = ["root", "config", "talosconfig", "context"];

/** The options for the files that a command writes. */
const fileOptions = ["output", "kubeconfig", "sha256"];

/** Collects the current command and its options, so that hints can suggest complete commands. */
export function describeCall(call: Extract<Invocation, { kind: "run" }>): { reader: Reader; subject: HintSubject } {
  const { command, options } = call;
  // The settings aren't read yet, so assume that there are other clusters (`hasNeighbors`): hints repeat `--cluster`.
  return {
    reader: { kind: "terminal", options: wordsOf(clusterOptions, options), ownOptions: wordsOf(fileOptions, options) },
    subject: { command: commandLine(command.name, call), cluster: options.text("cluster"), hasNeighbors: true },
  };
}
