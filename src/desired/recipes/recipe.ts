import type { Shell, ShellResult } from "./follow-shell.ts";
import type { Trace } from "./trace.ts";

/** A recipe of just, a task of Task or mise, a Make target, or a script. */
export interface Recipe {
  readonly tool: "just" | "task" | "make" | "mise" | "script";
  readonly file: string;
  readonly name: string;
  readonly text: string;
  /** Simulates the recipe, with `input` as stdin. Without `args`, arguments are guessed for the trace's node. */
  follow(shell: Shell, input: string, args?: readonly string[]): ShellResult;
}

/** Names a recipe for a message, such as `apply in justfile`. */
export const titleOf = ({ name, file }: Recipe): string => `${name} in ${file}`;

/** The names of a parameter that takes the node, the most likely first: `NODE_NAME` wins over `ip`. */
const nodeParameterPatterns = [/^(node|host|machine)_?(name)?$/i, /^(node_?)?(ip|name|address|target|n)$/i];

/**
 * Guesses the arguments that a user would type for the trace's node, by parameter name.
 *
 * At most one parameter gets the node's name. If there is a `cluster` parameter, also sets `trace.cluster`.
 */
export function guessArguments(names: readonly string[], trace: Trace): Map<string, string> {
  const { node } = trace;
  const nodeParameter = nodeParameterPatterns.flatMap((pattern) =>
    names.filter((parameter) => pattern.test(parameter)),
  )[0];
  const clusterParameter = names.find((parameter) => /^cluster$/i.test(parameter));
  const folder = clusterFolder(node.file);

  const guessed = new Map<string, string>();
  if (nodeParameter !== undefined) guessed.set(nodeParameter, node.name);
  if (clusterParameter !== undefined && folder !== undefined) guessed.set(clusterParameter, folder);
  if (clusterParameter !== undefined) trace.cluster = folder;
  for (const role of names.filter((parameter) => /^((machine|node)_?)?(role|type)$/i.test(parameter)))
    guessed.set(role, node.role ?? trace.unknown(`the argument ${role}`));
  return guessed;
}

/** Guesses a cluster's name from a path: the innermost folder without a generic name such as `talos`. */
export function clusterFolder(file: string): string | undefined {
  return file
    .split("/")
    .slice(0, -1)
    .findLast((name) => !/^(talos|bootstrap|kubernetes|nodes|patches|control.*|workers?)$/.test(name));
}
