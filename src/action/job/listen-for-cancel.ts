import { UnhandledError } from "../../shared/errors.ts";
import type { RunLog } from "./run-log.ts";

export interface Cancel {
  /** Aborts on the first signal. After that, no work may start on another node. */
  readonly stop: AbortSignal;
  /** Aborts work in progress: at once, or after the grace period if that is enabled. */
  readonly signal: AbortSignal;
  /** Gives work in progress a few seconds to finish after a cancellation. Call this before changing the cluster. */
  enableGracePeriod(): void;
  end(): void;
}

const signals = ["SIGINT", "SIGTERM"] as const;

/** The grace period. It ends before the runner's second signal, which leaves time to save the progress. */
const graceMs = 6_500;

/**
 * Turns the runner's cancellation into abort signals, until you call `end`.
 * An unhandled exception or rejection also stops the job. After `enableGracePeriod`, it lets the current nodes finish.
 *
 * The runner cancels a job with SIGINT, sends SIGTERM 7.5 s later, and kills it after another 2.5 s.
 * https://docs.github.com/actions/reference/workflows-and-actions/workflow-cancellation
 */
export function listenForCancel(log: RunLog): Cancel {
  const newWork = new AbortController();
  const runningWork = new AbortController();
  let hasGracePeriod = false;
  let isCancelled = false;
  let timer: NodeJS.Timeout | undefined;

  const cancel = () => {
    // A second signal ends the grace period.
    if (isCancelled) return runningWork.abort();
    isCancelled = true;

    if (hasGracePeriod) {
      log.info("Cancelled: stopping after the current nodes");
      newWork.abort();
      timer = setTimeout(() => runningWork.abort(), graceMs).unref();
    } else {
      runningWork.abort();
      log.info("Cancelled: nothing on the cluster was changed");
      newWork.abort();
    }
  };

  const crash = (cause: unknown) => {
    log.failure(cause);
    newWork.abort(new UnhandledError("Internal error", { cause }));
    if (!hasGracePeriod) runningWork.abort(newWork.signal.reason);
  };

  process.on("uncaughtException", crash);
  for (const signal of signals) process.on(signal, cancel);
  return {
    stop: newWork.signal,
    signal: runningWork.signal,
    enableGracePeriod() {
      hasGracePeriod = true;
    },
    end() {
      clearTimeout(timer);
      process.off("uncaughtException", crash);
      for (const signal of signals) process.off(signal, cancel);
    },
  };
}
