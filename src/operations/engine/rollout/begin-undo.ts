import type { Node } from "../../../desired/cluster/cluster.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { describeLateFailure } from "../../rules/changed-nodes.ts";
import { hasUnconfirmedChange } from "../../rules/unconfirmed-change.ts";
import { hasActivated } from "../../state/node-attempt.ts";
import { type Baseline, baselineOf, isUndoing, waitingCode } from "../../state/operation-record.ts";
import { beginLateRevert } from "./late-revert.ts";
import { isLatestNetworkChange } from "./previous-networks.ts";
import { restorePreviousState } from "./restore-node.ts";
import { lastTaskOf } from "./revert-node.ts";
import type { Alarm } from "./watch-changed-nodes.ts";

/**
 * Interrupts the work on the nodes at risk, and starts to send their previous configs.
 * Changes the journal in one turn of the event loop, so that no task or decision sees half of it.
 */
export function beginUndo(alarm: Alarm, execution: Execution): void {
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
    try {
      await restorePreviousState({ ...revert, task: lastTaskOf(node, execution), cannotWait: true }, execution);
    } catch (error) {
      if (error instanceof UserError && error.code === waitingCode)
        await beginRevertOfMember(alarm, message, execution);
      throw error;
    }
  };
  execution.lateFailure = {
    name: failed.name,
    message,
    isRepeat,
    withNetwork: withNetwork || earlier?.withNetwork === true,
    // The action `undo` repeats a write that fails here, and reports the error.
    undoing: Promise.allSettled([earlier?.undoing, ...atRisk.map(undo)]),
  };
}

/** Has the rollout revert the failed node at once, if an undo waits for its etcd member and that takes no reboot. */
async function beginRevertOfMember({ failed, symptom }: Alarm, failure: string, execution: Execution): Promise<void> {
  const { revertible } = execution.journal.entry(failed.name) ?? {};
  const mayRevert = execution.cluster.operations.autoRevert && revertible !== undefined && !revertible.hasRebooted;
  if (mayRevert && symptom.name === "etcd") await beginLateRevert(failed, { cause: "harm", failure }, execution);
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
