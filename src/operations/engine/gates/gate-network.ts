import { takesConsents } from "../../../chatops/command-table.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { shortList } from "../../../shared/plain-text.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import { awaitsPreviousNetwork, type OperationRecord } from "../../state/operation-record.ts";
import type { PlannedTask } from "../../state/planned-task.ts";
import { changingTasks, type ExecutablePlan } from "../planning/executable-plan.ts";

/** Requires consent for a network change that can't be applied in try mode. */
export function gateUntriedNetwork(plan: ExecutablePlan): readonly GateFinding[] {
  const names = listUntried(plan);
  if (names.length === 0) return [];

  const message = `The network change can't be tried on ${shortList(names, 8)}, so it can't be rolled back if it cuts a node off`;
  const evidence = ["a node that is cut off stays offline until its config is replaced at its console"];
  const hint =
    plan.prepared.command.name === "apply"
      ? "`sync` tries a network change on the running node first."
      : "Repair an unhealthy node in a separate commit, and activate a staged config first. Talos can't try a change that itself needs a reboot.";
  return [requireConsent("network", { code: "dangerous_change", message, evidence, hint }, plan.intent.consents)];
}

/** Requires consent to apply a network change while a node is offline after the same kind of change. */
export function gateRepeatedNetwork(
  plan: ExecutablePlan,
  unfinished: OperationRecord | undefined,
): readonly GateFinding[] {
  const offline = unfinished?.networkChangedNodes?.filter((name) => !factsIn(plan.prepared.observation, name)) ?? [];
  if (offline.length === 0 || listNetworkTasks(plan).length === 0) return [];

  const message = `The unfinished operation changed the network of ${shortList(offline, 8)}, which is now unreachable`;
  const hint =
    "Check at its console whether the change has cut it off. If so, this change can do the same to more nodes.";
  return [requireConsent("network", { code: "dangerous_change", message, evidence: [], hint }, plan.intent.consents)];
}

export const finishUndoHint = "Run `continue` to finish the rollback.";

/** Requires consent to replace the journal of an interrupted undo, which has the only copy of the previous settings. */
export function gateInterruptedUndo(
  plan: ExecutablePlan,
  unfinished: OperationRecord | undefined,
): readonly GateFinding[] {
  const tasks = changingTasks(plan);
  if (unfinished === undefined || unfinished.status.kind === "discarded" || tasks.length === 0) return [];

  // A revert in Git replaces the settings itself.
  const replaced = new Set(tasks.flatMap(({ networkChange, intent }) => (networkChange ? intent.node.name : [])));
  const names = unfinished.nodes.filter(awaitsPreviousNetwork).flatMap(({ name }) => (replaced.has(name) ? [] : name));
  if (names.length === 0) return [];

  const message = `The unfinished operation hasn't rolled back its network change on ${shortList(names, 8)}`;
  const evidence = ["a node went offline after that change, and these nodes can follow"];
  const finding = { code: "dangerous_change", message, evidence, hint: finishUndoHint } as const;
  if (!takesConsents(plan.prepared.command)) return [{ ...finding, severity: "error" }];
  return [requireConsent("network", finding, plan.intent.consents)];
}

/** Names the nodes with a network change that isn't tried. */
export function listUntried(plan: ExecutablePlan): readonly string[] {
  const untried = listNetworkTasks(plan).filter(({ networkChange }) => networkChange === "untried");
  return [...new Set(untried.map(({ intent }) => intent.node.name))];
}

/** Lists the tasks with a network change. A revert doesn't count, because it restores settings that worked. */
export function listNetworkTasks({
  rollouts = [],
  rounds,
  nodesToRevert = [],
}: Pick<ExecutablePlan, "rollouts" | "rounds" | "nodesToRevert">): readonly PlannedTask[] {
  return rollouts.flatMap(({ tasks }, index) => {
    const place = { nodesToRevert, rounds: rounds?.slice(index) };
    return tasks.filter(({ networkChange, intent }) => networkChange && !isRevertOf(intent.node.name, place));
  });
}
