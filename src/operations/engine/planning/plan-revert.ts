/** Finds the work of a plan that takes back the change of a failed operation. `rules/revert-first.ts` lets it go first. */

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
import type { ExecutablePlan } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";

/** Returns what an unfinished operation has changed, unless all was well when it stopped, as at the end of a window. */
export function failedChangeOf(found: OperationRecord | undefined): OperationRecord["changedValues"] | undefined {
  if (found === undefined) return undefined;

  const hasHarm =
    found.nodes.some(hasUnverifiedChange) || found.carryover.evictedApps.length > 0 || found.nodesToRevert.length > 0;
  return hasHarm || stateOf(found) === "failed" || isWaiting(found) ? found.changedValues : undefined;
}

/** Returns the values that a plan may take back. A resumed operation has none, unless it was approved as a revert. */
export function findFailedValues({ previous }: OperationSpec, found: OperationRecord | undefined) {
  if (previous === undefined) return failedChangeOf(found)?.hashes;
  return previous.nodesToRevert.length > 0 ? previous.changedValues.hashes : undefined;
}

/** Names the nodes that get previous values back. Only a sync can split those from the other changes of a commit. */
export function findReverts(
  plan: ExecutablePlan,
  found: OperationRecord,
  failed: ChangedValues | undefined,
): readonly string[] {
  if (failed === undefined) return [];
  if (plan.rounds) return [...new Set(plan.rounds.flatMap(({ isRevert, nodes }) => (isRevert ? nodes : [])))];

  return listWork(plan).flatMap((planned) => (onlyReverts(planned, plan, found, failed) ? planned.node.name : []));
}

function onlyReverts(planned: NodeIntent, plan: ExecutablePlan, found: OperationRecord, failed: ChangedValues) {
  const changes = listNodeChanges(planned, plan);
  if (changes.length > 0) return changes.every((change) => isRevert(change, failed));

  const { name } = planned.node;
  const facts = factsIn(plan.prepared.observation, name);
  if (facts === undefined || !planned.disrupts || planned.staysAway || planned.leavesEtcd) return false;
  if (plan.intent.traits.choosesBootEntry) return talosChanges(facts).some((part) => hasFailedValue(part, failed));

  const entry = found.nodes.find((node) => node.name === name);
  return pendingReboot(unverifiedBaseline(entry), facts) !== undefined;
}

/** Later nodes add few values of their own, and each costs a comparison. */
const maxNodes = 200;

/** Describes the change of a new operation for its journal. It includes that of a failed one that it takes over. */
export function recordChange(plan: ExecutablePlan, startedAt: number) {
  const { hashes = [], since = startedAt } = plan.failedChange ?? {};
  const onNodes = listWork(plan).slice(0, maxNodes);
  const changes = [...listKubernetesChanges(plan), ...onNodes.flatMap((planned) => listNodeChanges(planned, plan))];
  return { hashes: withChanges(hashes, changes), since };
}

function listWork({ rollouts = [] }: ExecutablePlan): readonly NodeIntent[] {
  return rollouts.flatMap(({ tasks }) => tasks.flatMap(({ intent, unchanged }) => (unchanged ? [] : intent)));
}

function listNodeChanges({ node, target }: NodeIntent, { intent, prepared }: ExecutablePlan): readonly ValueChange[] {
  const facts = factsIn(prepared.observation, node.name);
  const { live, desired } = prepared.configs.find(({ name }) => name === node.name) ?? {};
  const config = intent.traits.appliesConfig ? desired?.config : undefined;

  const talos = facts && target?.image ? talosChanges(facts, target) : [];
  const fields = live && config ? configChanges(parseLiveConfig(node, live).config, config) : [];
  return [...talos, ...fields].filter(({ from, to }) => from !== to);
}

function listKubernetesChanges({ rounds = [], kubernetesVersion, prepared }: ExecutablePlan): readonly ValueChange[] {
  const { kubernetes } = prepared.observation;
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts).map(({ version }) => version) : [];
  const targets = rounds.flatMap((round) => (round.kind === "kubernetes" ? round.version : []));
  return (kubernetesVersion ? [kubernetesVersion] : targets).flatMap((to) => kubernetesChanges(running, to));
}
