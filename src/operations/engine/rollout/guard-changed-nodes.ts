/**
 * Keeps a change that fails late from costing a second node, for as long as the operation changes nodes.
 *
 * This can't wait for `decide`. An offline node delays every observation by half a minute, which is about all the time
 * that the next worker has left. So the guard only sends the previous configs, and a rollout does the rest: it verifies
 * those nodes, examines the node that has failed, and ends the operation.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { bugOf, type Execution, type ExecutionResult } from "../../execution/execution.ts";
import { describeLateFailure } from "../../rules/changed-nodes.ts";
import { hasUnconfirmedChange } from "../../rules/unconfirmed-change.ts";
import { hasActivated } from "../../state/node-attempt.ts";
import {
  type Baseline,
  baselineOf,
  isUndoing,
  type OperationRecord,
  undoesNetwork,
} from "../../state/operation-record.ts";
import { isLatestNetworkChange, loadPreviousNetworks } from "./previous-networks.ts";
import { restorePreviousState } from "./restore-node.ts";
import { lastTaskOf, storedFailure } from "./revert-node.ts";
import { rollOut } from "./roll-out.ts";
import { type Alarm, watchChangedNodes } from "./watch-changed-nodes.ts";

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
  const keepBug = (error: unknown) => {
    bug ??= bugOf(error, signal);
  };
  watchChangedNodes((alarm) => intervene(alarm, keepBug, execution), { ...execution, signal }).catch(keepBug);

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

/** Changes the journal in one turn of the event loop, so that no task or decision sees half of it. */
function intervene(alarm: Alarm, keepBug: (error: unknown) => void, execution: Execution): void {
  const { failed, symptom, atRisk, withNetwork } = alarm;
  const { journal, interrupters, clock, lateFailure: earlier } = execution;
  const names = new Set(atRisk.map(({ name }) => name));
  // Any other node that has rebooted or has a new config still needs its verification.
  for (const [name, interrupter] of interrupters) {
    const entry = journal.entry(name);
    if (names.has(name) || !(hasActivated(entry) || entry?.phase.kind === "reverting")) interrupter.abort();
  }

  const { networkChangedNodes, carryover } = journal.current();
  const isRepeat = earlier?.isRepeat ?? carryover.inconclusiveAttempts.some(({ node }) => node === failed.name);
  journal.update({
    networkChangedNodes: networkChangedNodes?.filter((name) => !(withNetwork && names.has(name))),
    carryover: { inconclusiveAttempts: [...carryover.inconclusiveAttempts, { node: failed.name, at: clock.now() }] },
  });
  // The failed node may have taken the Kubernetes API down, so the writes must not depend on the lock.
  journal.beginRepair();

  const message = describeLateFailure(failed.name, symptom.text);
  const undo = async (node: Node) => {
    const revert = { cause: "other-node", failure: message } as const;
    journal.note(node.name, { kind: "revert", ...revert, withNetwork, before: chooseBaseline(node, execution) });
    await earlier?.undoing;
    // The action `undo` repeats a write that fails here, and reports the error.
    await restorePreviousState({ ...revert, task: lastTaskOf(node, execution) }, execution).catch(ignoreUserError);
  };
  execution.lateFailure = {
    name: failed.name,
    message,
    isRepeat,
    withNetwork: withNetwork || earlier?.withNetwork === true,
    undoing: Promise.all([earlier?.undoing, ...atRisk.map((node) => undo(node).catch(keepBug))]),
  };
}

/**
 * Returns the state that a node returns to. Without `config`, the node keeps its config apart from the network settings,
 * because it has rebooted with that config, or has been verified with later changes.
 */
function chooseBaseline({ name }: Node, execution: Execution): Baseline {
  const { journal, previousStates, cluster } = execution;
  const entry = journal.entry(name);
  const before = baselineOf(entry) ?? previousStates.get(name)?.before ?? entry?.revertible?.before ?? healthy;
  const restoresConfig =
    isUndoing(entry) ||
    hasUnconfirmedChange(entry, journal.current(), cluster.operations) ||
    isLatestNetworkChange(name, execution);
  return restoresConfig ? before : { ...before, config: undefined, image: undefined, keptUntilReboot: undefined };
}

const healthy: Baseline = { system: "", symptoms: [], passedChecks: true };
