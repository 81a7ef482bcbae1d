/** Plans *repairs*: applying the repository's config to unhealthy nodes first, in case the config fixes them. */

import { sha256 } from "../../../diff/digest-plan.ts";
import type { NodeDiff } from "../../../diff/node-diff.ts";
import { isApiDown } from "../../../health/api-outage.ts";
import { type NodeIntent, type OperationIntent, rollsOutConfig } from "../../../health/intent.ts";
import { findUnhealthyNodes } from "../../../health/repair.ts";
import { atLeast } from "../../../talos/images/talos-version.ts";
import { hasBeenChanged, hasSentComponent } from "../../state/node-attempt.ts";
import { isSameHash, type NodeRecord, openChangeOf, unverifiedBaseline } from "../../state/operation-record.ts";
import { stateOf } from "../../state/operation-status.ts";
import type { ExecutablePlan, PlanInputs } from "./executable-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";
import type { AbsenceInputs } from "./plan-absent.ts";

interface RepairInputs extends Pick<PlanInputs, "traits" | "observation" | "bound"> {
  readonly unfinished: AbsenceInputs["unfinished"];
  readonly isUnattended: boolean | undefined;
}

/**
 * Lists the unhealthy nodes that the command may repair. A resumed operation only repairs the approved nodes.
 *
 * A repair ignores the maintenance window, and may reboot a node without a drain. That is acceptable for a user's
 * command, but not if Renovate happens to merge an update while a kubelet hangs for ten seconds. An automatic sync
 * therefore also requires evidence that an earlier change caused the problem.
 */
export function findRepairable({ previous }: OperationSpec, inputs: RepairInputs) {
  if (!inputs.traits.appliesConfig) return undefined;

  const unhealthy = [...new Set([...findUnhealthyNodes(inputs.observation), ...findFailedUpgrades(inputs)])];
  if (previous !== undefined) return unhealthy.filter((name) => `repair/${name}` in previous.digestParts);
  return inputs.isUnattended ? unhealthy.filter((name) => followsFailure(name, inputs)) : unhealthy;
}

/**
 * Lists the unverified nodes whose Kubernetes version the plan downgrades.
 *
 * A crash-looping component is ready between crashes, so the node may look healthy. But the node would fail
 * verification at every step of the downgrade until that component is downgraded.
 */
function findFailedUpgrades({ unfinished, bound }: RepairInputs): readonly string[] {
  if (unfinished === "unknown" || unfinished === undefined) return [];

  const isDowngrade = (diff: NodeDiff | undefined) =>
    diff?.kind === "changed" &&
    diff.kubernetes?.some(({ live, desired }) => live && desired && !atLeast(desired, live));
  const unverified = unfinished.nodes.filter((entry) => openChangeOf(entry)?.before !== undefined);
  return unverified.map(({ name }) => name).filter((name) => isDowngrade(bound.diffs.get(name)));
}

/**
 * Checks whether an automatic sync may be the fix for a change that broke the node. Any of these conditions is enough:
 * - The journal shows that the node's change wasn't verified, or that the operation that changed the node failed.
 * - The Kubernetes API is down for everyone, so the journal can't be read.
 * - The change needs no reboot, so treating it as a repair bypasses neither a maintenance window nor a drain.
 *
 * A plain version update counts only if the journal shows an update of that node. For example, a bad kubelet flag has
 * broken m02. The revert of that flag is a repair, but Renovate's next Talos release isn't.
 */
function followsFailure(name: string, { unfinished, observation, bound }: RepairInputs): boolean {
  const diff = bound.diffs.get(name);
  if (unfinished === "unknown") return isApiDown(observation) && !isPlainUpdate(diff);

  const entry = unfinished?.nodes.find((node) => node.name === name);
  const wasUpdate = entry?.attempt?.hasInstalled || hasSentComponent(entry);
  if (isPlainUpdate(diff) && !wasUpdate) return false;

  if (needsNoWindow(diff)) return true;
  if (unfinished === undefined || entry === undefined) return false;

  const isUnverified = openChangeOf(entry)?.before !== undefined;
  if (hasBeenChanged(entry)) return isUnverified || stateOf(unfinished) === "failed";
  return isUnverified && wasChangedBefore(entry, bound);
}

/**
 * Checks for an earlier operation's unverified change on a node that this operation hasn't changed.
 *
 * A baseline alone doesn't show that. It is recorded before the drain, which may then be blocked because the node has
 * a volume's last replica.
 */
function wasChangedBefore(entry: NodeRecord, { configs }: RepairInputs["bound"]): boolean {
  const { config, probeTargets, symptoms = [] } = unverifiedBaseline(entry) ?? {};
  if (probeTargets?.hasRebooted) return true;
  // `readBaseline` leaves out the config of a node that an unverified change has broken.
  if (config === undefined) return symptoms.length > 0;

  const live = configs.get(entry.name)?.live;
  return live !== undefined && !isSameHash(sha256(live.config), config);
}

/** Checks whether a diff only changes the config, without a reboot or an upgrade. */
function needsNoWindow(diff: NodeDiff | undefined): boolean {
  if (diff?.kind !== "changed") return false;
  return diff.reboot.kind === "none" && (diff.image?.upgrade ?? "none") === "none" && !diff.kubernetes?.length;
}

/** Checks that a diff changes nothing but images, and that Talos or Kubernetes gets newer and neither gets older. */
function isPlainUpdate(diff: NodeDiff | undefined): boolean {
  if (diff?.kind !== "changed" && diff?.kind !== "unchanged") return false;

  const { documents = [], kubernetes = [] } = diff.kind === "changed" ? diff : {};
  const talos = { live: diff.image?.liveVersion, desired: diff.image?.desiredVersion };
  const directions = [talos, ...kubernetes].flatMap(({ live, desired }) => {
    if (!live || !desired || live === desired) return [];
    return atLeast(desired, live) ? "upgrade" : "downgrade";
  });
  const hasOnlyImages = documents.every(({ changes }) => changes.every(({ path }) => path.at(-1) === "image"));
  return hasOnlyImages && directions.includes("upgrade") && !directions.includes("downgrade");
}

/** Sets `intent.repairs` to the repairable nodes that the plan changes. */
export function withRepairs(
  intent: OperationIntent,
  changing: readonly NodeIntent[],
  repairable: readonly string[] | undefined,
): OperationIntent {
  return { ...intent, repairs: repairable?.filter((name) => changing.some(({ node }) => node.name === name)) };
}

/** Lists the unhealthy nodes that the plan neither repairs nor waits for, because of `--allow unhealthy-nodes`. */
export function findAcceptedUnhealthyNodes({ intent, prepared }: ExecutablePlan): readonly string[] {
  if (!rollsOutConfig(intent) || !intent.consents.allow?.includes("unhealthy-nodes")) return [];
  return findUnhealthyNodes(prepared.observation).filter((name) => !intent.repairs?.includes(name));
}

/**
 * Checks whether the plan repairs a control plane node while the Kubernetes API is down for everyone.
 * Such a plan may start without the lock, because no other process can hold the lock.
 */
export function repairsApi({ intent, prepared: { observation } }: ExecutablePlan): boolean {
  const repairsServer = intent.nodes.some(
    ({ node }) => node.role === "controlplane" && intent.repairs?.includes(node.name),
  );
  return repairsServer && isApiDown(observation);
}
