/** Finds the parts of a plan that revert a failed operation's change. `rules/revert-first.ts` runs them first. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import {
  type ChangedValues,
  configChanges,
  hasFailedValue,
  isRevert,
  kubernetesChanges,
  talosChanges,
  type ValueChange,
  withChanges,
} from "../../../diff/changed-values.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import { runningComponents } from "../../../health/kubernetes-objects.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import {
  hasUnverifiedChange,
  isWaiting,
  type OperationRecord,
  unverifiedBaseline,
} from "../../state/operation-record.ts";
import { stateOf } from "../../state/operation-status.ts";
import { pendingReboot } from "../../state/pending-reboot.ts";
import { changingTasks, type ExecutablePlan, kubernetesVersionsOf } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";

/**
 * Returns the values that an unfinished operation changed.
 * Returns undefined if the operation stopped without a problem, such as at the end of a maintenance window.
 */
export function failedChangeOf(found: OperationRecord | undefined): OperationRecord["changedValues"] | undefined {
  if (found === undefined) return undefined;

  const mayHaveDegradedCluster =
    found.nodes.some(hasUnverifiedChange) || found.carryover.evictedApps.length > 0 || found.nodesToRevert.length > 0;
  return mayHaveDegradedCluster || stateOf(found) === "failed" || isWaiting(found) ? found.changedValues : undefined;
}

/** Returns the values that a plan may revert. A resumed operation has none, unless it was approved as a revert. */
export function findFailedValues({ previous }: OperationSpec, found: OperationRecord | undefined) {
  if (previous === undefined) return failedChangeOf(found)?.hashes;
  return previous.nodesToRevert.length > 0 ? previous.changedValues.hashes : undefined;
}

/** Lists the nodes whose previous values are restored. Only a sync can separate a revert from other changes. */
export function findReverts(
  plan: ExecutablePlan,
  found: OperationRecord,
  failed: ChangedValues | undefined,
): readonly string[] {
  if (failed === undefined) return [];
  if (plan.rounds) return [...new Set(plan.rounds.flatMap(({ isRevert, nodes }) => (isRevert ? nodes : [])))];

  return listWork(plan).flatMap((planned) => (onlyReverts(planned, plan, found, failed) ? planned.node.name : []));
}

/** Checks whether a node's work does nothing but undo the failed change, with a config, a rollback or a reboot. */
function onlyReverts(planned: NodeIntent, plan: ExecutablePlan, found: OperationRecord, failed: ChangedValues) {
  const changes = listNodeChanges(planned.node, [planned], plan);
  if (changes.length > 0) return changes.every((change) => isRevert(change, failed));

  // No planned value changes, so only a rollback, or the reboot that completes an earlier revert, can qualify.
  const { name } = planned.node;
  const facts = factsIn(plan.prepared.observation, name);
  if (facts === undefined || !planned.disrupts || planned.staysAway || planned.leavesEtcd) return false;
  if (plan.intent.traits.choosesBootEntry) return talosChanges(facts).some((part) => hasFailedValue(part, failed));

  const entry = found.nodes.find((node) => node.name === name);
  return pendingReboot(unverifiedBaseline(entry), facts) !== undefined;
}

/** The most nodes whose changes are recorded. Further nodes rarely add new values, and each costs a comparison. */
const maxNodes = 200;

/** Returns `changedValues` for a new journal, including the values of a failed operation that is taken over. */
export function recordChange(plan: ExecutablePlan, startedAt: number) {
  const { hashes = [], since = startedAt } = plan.failedChange ?? {};
  const workByNode = [...Map.groupBy(listWork(plan), ({ node }) => node)].slice(0, maxNodes);
  const changes = [
    ...listKubernetesChanges(plan),
    ...workByNode.flatMap(([node, work]) => listNodeChanges(node, work, plan)),
  ];
  return { hashes: withChanges(hashes, changes), since };
}

const listWork = (plan: ExecutablePlan) => changingTasks(plan).map(({ intent }) => intent);

/** Lists the values that change on a node. `work` has one entry for each round that includes the node. */
function listNodeChanges(
  node: Node,
  work: readonly NodeIntent[],
  { intent, prepared }: ExecutablePlan,
): readonly ValueChange[] {
  const facts = factsIn(prepared.observation, node.name);
  const { live, desired } = prepared.configs.find(({ name }) => name === node.name) ?? {};
  const config = intent.traits.appliesConfig ? desired?.config : undefined;

  const talos = work.flatMap(({ target }) => (facts && target?.image ? talosChanges(facts, target) : []));
  const fields = live && config ? configChanges(parseLiveConfig(node, live).config, config) : [];
  return [...talos, ...fields].filter(({ from, to }) => from !== to);
}

function listKubernetesChanges({ rounds, intent, prepared }: ExecutablePlan): readonly ValueChange[] {
  const { kubernetes } = prepared.observation;
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts).map(({ version }) => version) : [];
  const targets = intent.kubernetesVersion ? [intent.kubernetesVersion] : kubernetesVersionsOf(rounds);
  return targets.flatMap((to) => kubernetesChanges(running, to));
}
