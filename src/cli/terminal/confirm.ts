/** The confirmation prompt before a change. */
import { createInterface } from "node:readline";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "./command.ts";

export interface Question {
  /** The name to type. Default: "yes" or "y". */
  readonly name?: string;
  /** The hint to show if there is no terminal. The default hint suggests `--yes`. */
  readonly hint?: string;
  /** Prints the file changes. If set, the prompt also accepts the answer "diff", and then asks again. */
  readonly showDiff?: () => void;
}

/**
 * Asks the user to type "yes", or the question's name.
 *
 * @throws UserError `confirmation_missing` for any other answer, or without a terminal
 */
export async function confirm(call: CommandCall, { name, hint, showDiff }: Question): Promise<void> {
  if (!canAsk(call)) {
    throw new UserError("Nothing was changed: confirmation requires an interactive terminal", {
      code: "confirmation_missing",
      hint: hint ?? (name === undefined ? "Add --yes." : `Add --yes --confirm ${name}.`),
    });
  }

  const question = `Type ${name ?? "yes"} to continue${showDiff ? ", or diff to see the files" : ""}: `;
  let answer = await ask(call, question);
  while (showDiff && answer.trim() === "diff") {
    showDiff();
    answer = await ask(call, question);
  }

  const isYes = name === undefined ? /^y(es)?$/i.test(answer.trim()) : answer.trim() === name;
  if (!isYes) throw notConfirmed();
}

/** Checks whether there is an interactive terminal for prompts. */
export function canAsk({ stdin, output }: CommandCall): boolean {
  return stdin.isTTY && output.isLive;
}

function notConfirmed(): UserError {
  return new UserError("Nothing was changed: the command was not confirmed", { code: "confirmation_missing" });
}

/**
 * Shows a question, and reads one line from stdin.
 *
 * @throws UserError `confirmation_missing` if the input ends without an answer
 */
export function ask(call: CommandCall, question: string): Promise<string> {
  return readLine(call, question, { isHidden: false });
}

/** Like `ask`, but the terminal doesn't show the answer. It skips comment lines, as at the top of an age key file. */
export async function askSecret(call: CommandCall, question: string): Promise<string> {
  return (await readLine(call, question, { isHidden: true }).finally(() => call.output.say(""))).trim();
}

function readLine(
  { stdin, signal, output }: CommandCall,
  question: string,
  { isHidden }: { isHidden: boolean },
): Promise<string> {
  return new Promise((resolve, reject) => {
    // With `terminal`, readline disables the echo, and Ctrl-C closes the interface.
    const lines = createInterface({ input: stdin, terminal: isHidden });
    const end = (settle: () => void) => {
      // Settle first: close() emits "close" synchronously.
      settle();
      signal.removeEventListener("abort", interrupted);
      lines.close();
      stdin.pause();
      output.release();
    };
    const interrupted = () => {
      end(() => reject(signal.reason));
      // Start a new line after the echoed ^C.
      output.say("");
    };

    signal.addEventListener("abort", interrupted, { once: true });
    lines.on("line", (line) => {
      if (!isHidden || !line.startsWith("# ")) end(() => resolve(line));
    });
    lines.once("close", () => reject(notConfirmed()));
    output.draw([question]);
  });
}
