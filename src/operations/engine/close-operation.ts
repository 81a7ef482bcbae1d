import { UserError } from "../../shared/errors.ts";
import type { ExecutionResult } from "../execution/execution.ts";
import type { Journal } from "../execution/journal.ts";
import { isFinal, type Reason } from "../state/operation.ts";
import { noNextRunCode, timeLimitCode } from "../state/operation-record.ts";
import type { StatusEvent } from "../state/operation-status.ts";
import type { OperationContext } from "./open-operation.ts";

/**
 * Closes the journal and releases the lock, then starts the next run if one is needed.
 * Never rejects: a failure becomes the result's `reason` or `bug`.
 */
export async function closeOperation(
  result: ExecutionResult,
  journal: Journal,
  context: OperationContext,
): Promise<ExecutionResult> {
  const { ports, id } = context;
  try {
    await journal.close(endEventOf(result, journal, ports.clock.now()), await shouldKeepJournal(result, context));
    if (result.reason?.code === timeLimitCode) await ports.timeLimit?.startNextRun(id);
    if (result.state === "paused" && result.reason && ports.explainPause) {
      return { ...result, reason: ports.explainPause(result.reason, journal.current()) };
    }
    if (result.state === "handed-over") {
      if (ports.handOver === undefined) return { ...result, reason: continueElsewhere };
      await ports.handOver(id);
    }
    return result;
  } catch (error) {
    if (!(error instanceof UserError)) return { ...result, bug: result.bug ?? error };
    return { ...result, reason: reasonAfterFailedClose(result, error) };
  }
}

/**
 * Returns the journal's final event. A workflow run that was canceled without `abort` counts as interrupted, because
 * GitHub may have canceled the run.
 */
function endEventOf({ state, reason }: ExecutionResult, journal: Journal, at: number): StatusEvent {
  const isFromWorkflow = journal.current().approval !== undefined;
  if (state === "cancelled" && isFromWorkflow && reason?.by === undefined) return { kind: "interrupt" };
  return { kind: "end", state, reasonCode: reason?.code, at };
}

/**
 * Decides whether the journal stays in the Lease.
 *
 * After a failure that can't be resumed (see `isFinal`), the journal is only kept if a node may still be cordoned.
 */
async function shouldKeepJournal({ state, reason }: ExecutionResult, { ports, options }: OperationContext) {
  if (!isFinal(reason)) return state !== "succeeded";

  const kubernetes = await ports.access.kubernetes
    .observe({ signal: options.signal, podsOn: [] })
    .catch(() => undefined);
  return kubernetes?.kind !== "read" || kubernetes.facts.nodes.some((node) => node.cordon && node.unschedulable);
}

/** Returns the reason to report if releasing the lock or starting the next run has failed. `continue` still works. */
function reasonAfterFailedClose({ state, reason }: ExecutionResult, error: UserError): Reason {
  // This pause promises a next run, which won't start. Any other reason is still true.
  if (reason?.code === timeLimitCode) return noNextRun(reason, error);
  if (reason !== undefined) return reason;

  const what = state === "handed-over" ? "Cannot pass the operation to another runner" : "Cannot release the lock";
  const hint =
    state === "succeeded"
      ? "The lock expires automatically. If `status` then shows an unfinished operation, run `continue`."
      : "Run `continue`.";
  return { code: error.code, message: `${what}: ${error.message}`, hint };
}

function noNextRun(pause: Reason, { message, hint }: UserError): Reason {
  const resume = "Run `continue` to resume the operation.";
  return {
    code: noNextRunCode,
    message: `${pause.message}, and no workflow run will resume it. ${message}`,
    hint: hint === undefined ? resume : `${hint} ${resume}`,
  };
}

const continueElsewhere = {
  code: "handed-over",
  message: "Only the runner's own node is left",
  hint: "Run `continue` from another machine.",
};
