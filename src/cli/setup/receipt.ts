/**
 * The receipt lists what `setup` has created, so that `uninstall` can tell it from the owner's things of the same name.
 *
 * GitHub has no place for a mark on a secret or an environment. So the receipt is a repository variable, with one line for each.
 */
import { readVariable, writeVariable } from "../../adapters/github/variables.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { RemoteState, SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

export const receiptVariable = "TALOS_CHATOPS_CREATED";

/** Reads the lines of the receipt. Returns undefined if the token may not read variables. */
export async function readReceipt(call: CommandCall, { github }: RemoteState): Promise<readonly string[] | undefined> {
  const found = await readVariable(github, receiptVariable, call);
  if (found.kind === "forbidden") return undefined;
  return found.kind === "found" ? found.value.split(/\r?\n/).filter(Boolean) : [];
}

/** Replaces the receipt. Without lines, it deletes the variable. */
export function writeReceipt(call: CommandCall, { github }: RemoteState, lines: readonly string[]): Promise<void> {
  return writeVariable(github, { name: receiptVariable, value: lines.join("\n") }, call);
}

/** Plans to note what the steps create. This step must run before them, so that an interruption loses no line. */
export async function planReceipt(
  call: CommandCall,
  { remote }: SetupState,
  steps: readonly SetupStep[],
): Promise<readonly SetupStep[]> {
  const created = steps.flatMap(({ creates = [], apply }) => (apply ? creates : []));
  if (remote === undefined || created.length === 0) return [];

  const known = await readReceipt(call, remote);
  if (known === undefined) {
    call.output.say("note: The token can't read variables, so uninstall won't know what setup creates now.");
    return [];
  }

  const added = created.filter((line) => !known.includes(line));
  if (added.length === 0) return [];

  const title = `List what setup creates in the variable ${receiptVariable}, for uninstall`;
  return [{ title, manual: "You can leave this out.", apply: () => writeReceipt(call, remote, [...known, ...added]) }];
}
