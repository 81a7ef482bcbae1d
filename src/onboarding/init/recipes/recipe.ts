import type { Result, Shell } from "./follow-shell.ts";
import type { Trace } from "./trace.ts";

/** A recipe of just, a task of Task or mise, a Make target or a script. */
export interface Recipe {
  readonly tool: "just" | "task" | "make" | "mise" | "script";
  readonly file: string;
  readonly name: string;
  readonly text: string;
  /** Without `args`, the recipe is called for the trace's node. */
  follow(shell: Shell, input: string, args?: readonly string[]): Result;
}

const nodeParameters = [/^(node|host|machine)_?(name)?$/i, /^(node_?)?(ip|name|address|target|n)$/i];

/** What you would type for a recipe's parameters. Only one of them names the node. */
export function typedArguments(names: readonly string[], trace: Trace): Map<string, string> {
  const { node } = trace;
  const name = nodeParameters.flatMap((pattern) => names.filter((one) => pattern.test(one)))[0];
  const cluster = names.find((one) => /^cluster$/i.test(one));
  const folder = clusterFolder(node.file);
  const typed = new Map<string, string>();
  if (name !== undefined) typed.set(name, node.name);
  if (cluster !== undefined && folder !== undefined) typed.set(cluster, folder);
  if (cluster !== undefined) trace.cluster = folder;
  for (const role of names.filter((one) => /^((machine|node)_?)?(role|type)$/i.test(one)))
    typed.set(role, node.role ?? trace.unknown(`the argument ${role}`));
  return typed;
}

export function clusterFolder(file: string): string | undefined {
  return file
    .split("/")
    .slice(0, -1)
    .findLast((name) => !/^(talos|bootstrap|kubernetes|nodes|patches|control.*|workers?)$/.test(name));
}
