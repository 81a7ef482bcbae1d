/**
 * Keeps a change that fails late from costing a second node, for as long as the operation changes nodes.
 *
 * This can't wait for `decide`. An offline node delays every observation by half a minute, which is about all the time
 * that the next worker has left. So the guard only sends the previous configs, and a rollout does the rest: it verifies
 * those nodes, examines the node that has failed, and ends the operation.
 */

import { bugOf, type Execution, type ExecutionResult } from "../../execution/execution.ts";
import { type OperationRecord, undoesNetwork } from "../../state/operation-record.ts";
import { beginUndo } from "./begin-undo.ts";
import { loadPreviousNetworks } from "./previous-networks.ts";
import { storedFailure } from "./revert-node.ts";
import { rollOut } from "./roll-out.ts";
import { watchChangedNodes } from "./watch-changed-nodes.ts";

/** Runs the operation's work. If a verified node fails meanwhile, undoes the change on the nodes that are at risk. */
export async function guardChangedNodes(
  work: (execution: Execution) => Promise<ExecutionResult>,
  execution: Execution,
): Promise<ExecutionResult> {
  await loadPreviousNetworks(execution);
  execution.lateFailure = findInterruptedUndo(execution.journal.current());
  const over = new AbortController();
  const signal = AbortSignal.any([execution.signal, over.signal]);
  let bug: unknown;
  watchChangedNodes((alarm) => beginUndo(alarm, execution), { ...execution, signal }).catch((error: unknown) => {
    bug ??= bugOf(error, signal);
  });

  try {
    let result = await (execution.lateFailure ? rollOut([], execution) : work(execution));
    // The failure came while no rollout was running, such as during the pulls between two rounds.
    while (execution.lateFailure && !execution.lateFailure.isKnownToRollout && !signal.aborted) {
      bug ??= result.bug;
      result = await rollOut([], execution);
    }
    return { ...result, bug: result.bug ?? bug };
  } finally {
    over.abort();
    await execution.lateFailure?.undoing;
  }
}

/** A run that resumes the undo of a network change ends as the earlier run would have, without any other work. */
function findInterruptedUndo({ nodes, carryover }: OperationRecord): Execution["lateFailure"] {
  const undoing = nodes.find(undoesNetwork);
  if (undoing === undefined) return undefined;

  const name = carryover.inconclusiveAttempts.at(-1)?.node ?? "";
  return { name, message: storedFailure(undoing), withNetwork: true, isRepeat: false, undoing: Promise.resolve() };
}
