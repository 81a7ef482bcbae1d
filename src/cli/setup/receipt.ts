/**
 * The receipt lists the resources that `setup` has created, so that `uninstall` can distinguish them from the user's
 * own resources with the same names.
 *
 * GitHub can't label a secret or an environment, so the receipt is a repository variable with one line per resource.
 */
import type { Lookup } from "../../adapters/github/github-error.ts";
import { readVariable, writeVariable } from "../../adapters/github/variables.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { RemoteState, SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

export const receiptVariable = "TALOS_CHATOPS_CREATED";

/** Reads the lines of the receipt. Returns undefined if the token may not read variables. */
export async function readReceipt(call: CommandCall, { github }: RemoteState): Promise<readonly string[] | undefined> {
  const found = await readVariable(github, receiptVariable, call);
  if (found.kind === "forbidden") return undefined;
  return receiptLines(found);
}

/** Splits the variable into the lines of the receipt. A missing variable has no lines. */
export function receiptLines(found: Lookup<string> | undefined): readonly string[] {
  return found?.kind === "found" ? found.value.split(/\r?\n/).filter(Boolean) : [];
}

/** Replaces the receipt. An empty list deletes the variable. */
export function writeReceipt(call: CommandCall, { github }: RemoteState, lines: readonly string[]): Promise<void> {
  return writeVariable(github, { name: receiptVariable, value: lines.join("\n") }, call);
}

/** Lists the receipt lines for the resources that the automatic steps create. */
export function listCreated(steps: readonly SetupStep[]): readonly string[] {
  return steps.flatMap(({ creates = [], apply }) => (apply ? creates : []));
}

/**
 * Adds the steps that update the receipt.
 *
 * New lines are written before all other steps, and lines in `removed` are deleted last, so that an interruption never
 * leaves a resource unlisted.
 * @param receipt the current lines, or undefined if the token can't read them
 */
export function withReceipt(
  call: CommandCall,
  { remote }: SetupState,
  steps: readonly SetupStep[],
  { receipt, removed }: { readonly receipt: readonly string[] | undefined; readonly removed: readonly string[] },
): readonly SetupStep[] {
  const created = listCreated(steps);
  if (remote === undefined) return steps;
  if (receipt === undefined) {
    const note = "note: The token can't read variables, so uninstall won't know what setup creates now.";
    if (created.length > 0) call.output.say(note);
    return steps;
  }

  const write = (title: string, lines: readonly string[]): SetupStep => ({
    title,
    manual: "This step is optional.",
    apply: () => writeReceipt(call, remote, lines),
  });
  const all = [...receipt, ...created.filter((line) => !receipt.includes(line))];
  const addLines = write(`Set the variable ${receiptVariable}, which tells uninstall what setup created`, all);
  const removeLines = write(
    `Update the variable ${receiptVariable}`,
    all.filter((line) => !removed.includes(line)),
  );
  return [...(all.length > receipt.length ? [addLines] : []), ...steps, ...(removed.length > 0 ? [removeLines] : [])];
}
