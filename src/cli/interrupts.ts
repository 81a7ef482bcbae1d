/** Handles Ctrl-C, which stops immediately. During an operation, the first Ctrl-C waits for the current nodes. */
import { UnhandledError } from "../shared/errors.ts";
import type { CommandCall } from "./terminal/command.ts";

/** The exit code for each signal: 128 plus the signal's number, as in shells. */
const signalCodes = { SIGINT: 130, SIGTERM: 143 } as const;

type SignalName = keyof typeof signalCodes;

export interface Interrupts extends Pick<CommandCall, "signal" | "deferInterrupt"> {
  /** The exit code after an interrupt. */
  readonly code: number | undefined;
  /** Whether an operation has started, which must not be cut short. */
  readonly isDeferred: boolean;
  /** Stops the command after an unhandled exception, as the first Ctrl-C does. */
  crash(error: unknown): void;
}

/**
 * Turns SIGINT and SIGTERM into abort signals.
 *
 * @param exit called if another Ctrl-C arrives after everything was aborted
 */
export function listenForInterrupts(
  process: { on(signal: SignalName, listener: () => void): unknown },
  exit: (code: number) => void,
): Interrupts {
  const immediateStop = new AbortController();
  // Exists only after an operation has called `deferInterrupt`.
  let gracefulStop: AbortController | undefined;
  let wasInterrupted = false;
  let code: number | undefined;

  const interrupt = (name: SignalName) => {
    code = signalCodes[name];
    if (gracefulStop !== undefined && !wasInterrupted) gracefulStop.abort();
    else if (immediateStop.signal.aborted) exit(code);
    else immediateStop.abort();
    wasInterrupted = true;
  };
  for (const name of ["SIGINT", "SIGTERM"] as const) process.on(name, () => interrupt(name));

  return {
    signal: immediateStop.signal,
    deferInterrupt() {
      gracefulStop ??= new AbortController();
      return gracefulStop.signal;
    },
    crash(cause) {
      code = 1;
      (gracefulStop ?? immediateStop).abort(new UnhandledError("Internal error", { cause }));
    },
    get isDeferred() {
      return gracefulStop !== undefined;
    },
    get code() {
      return code;
    },
  };
}
