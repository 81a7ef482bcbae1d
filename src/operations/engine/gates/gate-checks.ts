/** Runs the user's checks during planning. A failing check never blocks the plan, and only produces a warning. */

import { guardsAll, type HealthCheck } from "../../../desired/cluster/cluster.ts";
import { unlessEtcdIsDown } from "../../../health/etcd-outage.ts";
import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { type CheckFailure, listEvidence } from "../../../health/gates/check-failure.ts";
import { findFailures, skippedChecks } from "../../../health/gates/run-checks.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import type { Abortable } from "../../../health/probes.ts";
import { isRepair } from "../../../health/repair.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { withoutOverruled } from "../../../health/storage/accepted-holds.ts";
import { listStorageFailures } from "../../../health/storage/storage-health.ts";
import { hashAccepted, splitAccepted } from "../../rules/accepted-failures.ts";
import { offerToAccept } from "../../rules/describe-checks.ts";
import { acceptsFailures, findWorseStorage, isWorse } from "../../rules/failing-checks.ts";
import { guardsRevert, isRemedy } from "../../rules/revert-first.ts";
import { isCordonedSinceReboot, isRevertOf } from "../../rules/rollout-scope.ts";
import { unverifiedBaseline } from "../../state/operation-record.ts";
import { takesNodeDown } from "../../state/planned-task.ts";
import { bindAccepted } from "../planning/bind-plan.ts";
import { acceptedPrefix } from "../planning/compare-digests.ts";
import { changingTasks, type ExecutablePlan, hasDisruptiveWork } from "../planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../planning/operation-spec.ts";

interface CheckResults {
  readonly failures: readonly CheckFailure[];
  /** The checks that couldn't run, because etcd is down. */
  readonly skipped?: readonly HealthCheck[];
}

/** Runs the checks that apply to the plan once. There are none unless a rollout changes or verifies a node. */
export async function findFailingChecks(
  plan: ExecutablePlan,
  { cluster }: OperationSpec,
  { access }: PreparePorts,
  abortable: Abortable,
): Promise<CheckResults> {
  const { prepared, rollouts = [], unverifiedNodes = [] } = plan;
  const hasWork = prepared.nodes.some(({ unchanged }) => !unchanged) || unverifiedNodes.length > 0;
  if (rollouts.length === 0 || !hasWork) return { failures: [] };

  const applying = hasDisruptiveWork(plan) ? cluster.checks : cluster.checks.filter(guardsAll);
  const checks = withoutOverruled(applying, plan.acceptedHolds);
  const run = (limited: Abortable) => findFailures(checks, access.kubernetes, limited);
  const failures = await unlessEtcdIsDown(Promise.resolve(prepared.observation), run, abortable);
  return failures === undefined ? { failures: [], skipped: checks } : { failures: [...failures, ...listWorse(plan)] };
}

/** Lists the storage that an unfinished operation has left worse than it was, if that holds up any of the plan's work. */
function listWorse(plan: ExecutablePlan): readonly CheckFailure[] {
  const { storage = [], observation } = plan.prepared;
  const baseline = plan.carryover?.checkBaseline;
  if (baseline?.kind !== "recorded" || observation.kubernetes.kind !== "read") return [];

  const tasks = changingTasks(plan);
  const stayedUp = plan.unverifiedNodes?.some((entry) => !unverifiedBaseline(entry)?.probeTargets?.hasRebooted);
  const outagesOnly = tasks.length > 0 && tasks.every(takesNodeDown) && !stayedUp;
  return findWorseStorage(listStorageFailures(storage, plan.acceptedHolds), baseline, { outagesOnly });
}

/** Sets the failures that `--allow failing-checks` accepts, and binds the approval to them. */
export function withAcceptedFailures(
  plan: ExecutablePlan,
  { failures }: CheckResults,
  spec: OperationSpec,
): ExecutablePlan {
  if (!acceptsFailures(plan.intent.consents)) return plan;
  if (spec.previous !== undefined) return { ...plan, acceptedFailures: spec.previous.acceptedFailures };

  const { ids, bound } = bindAccepted(plan.prepared, acceptedPrefix, hashAccepted(failures), spec);
  return { ...plan, acceptedFailures: ids, prepared: bound };
}

/** Turns the failing checks into warnings that say what the operation does about them. */
export function gateChecks(
  { failures, skipped = [] }: CheckResults,
  plan: ExecutablePlan,
  spec: OperationSpec,
): readonly GateFinding[] {
  const { accepted, blocking } = splitAccepted(failures, plan.acceptedFailures ?? []);
  const ofAccepted = accepted.map((failure) => describeAccepted(failure, plan));
  if (plan.intent.consents.withoutLock && plan.prepared.observation.kubernetes.kind !== "read") {
    const ignored = [...blocking.map(({ finding }) => finding), ...skippedChecks(skipped)];
    return [...ofAccepted, ...ignored.map((finding) => ({ ...asWarning(finding), hint: withoutLockHint }))];
  }

  return [
    ...ofAccepted,
    ...blocking.map((failure) => describeBlocking(failure, listExempt(failure.check, plan, spec), plan)),
    ...skippedChecks(skipped).map((finding) => describeSkipped(finding, listExempt(undefined, plan, spec), plan)),
  ];
}

const withoutLockHint = "With `--without-lock`, no node waits for the checks while the Kubernetes API is down.";

/** Lists all causes instead of only the first few, because the approver accepts each of them. */
function describeAccepted({ check, finding, causes = [] }: CheckFailure, { intent }: ExecutablePlan): GateFinding {
  return requireConsent("failing-checks", { ...finding, evidence: listEvidence(check, causes) }, intent.consents);
}

function describeBlocking(failure: CheckFailure, exempt: readonly string[], plan: ExecutablePlan): GateFinding {
  const { finding } = failure;
  const blocksAnyChange = isWorse(failure, plan.carryover?.checkBaseline) && !isAllExempt(plan, exempt);
  const isAwaited = blocksAnyChange || hasDisruptiveWork(plan, exempt);
  // Only the advice is redacted as live text, because it can quote names from the cluster. The rest has node names,
  // which a pull request can choose, so redacting them would confirm a guess at a secret.
  const advice = finding.hint && plan.prepared.redactor.liveText(finding.hint);
  const hint = [advice, describeEffect(failure, exempt, isAwaited), isAwaited && offerToAccept];
  const holds = { nodes: listOthers(plan, exempt), work: blocksAnyChange ? "any" : "disruptive" } as const;
  return { ...asWarning(finding), isAwaited, holds, hint: hint.filter(Boolean).join(" ") };
}

function describeSkipped(finding: GateFinding, exempt: readonly string[], plan: ExecutablePlan): GateFinding {
  const hint = describeEffect({}, exempt, !isAllExempt(plan, exempt));
  return { ...asWarning(finding), isAwaited: true, holds: { nodes: listOthers(plan, exempt), work: "any" }, hint };
}

function listOthers({ intent }: ExecutablePlan, exempt: readonly string[]): readonly string[] {
  return intent.nodes.map(({ node }) => node.name).filter((name) => !exempt.includes(name));
}

/** Checks whether all of the plan's changes are on exempt nodes. False for a plan that only verifies nodes. */
function isAllExempt(plan: ExecutablePlan, exempt: readonly string[]): boolean {
  const tasks = changingTasks(plan);
  return tasks.length > 0 && tasks.every(({ intent }) => exempt.includes(intent.node.name));
}

/**
 * Lists the nodes whose change may be the fix, and so starts although the check fails: a repair, a replacement for an
 * unverified change, a revert, or the change of a node that is still cordoned after a reboot. A revert that reboots is
 * only exempt from checks with `onFailure: revert`.
 */
function listExempt(check: HealthCheck | undefined, plan: ExecutablePlan, spec: OperationSpec): readonly string[] {
  const { intent, prepared, rounds, nodesToRevert = [], replacedNodes = [] } = plan;
  const journal = { rounds, nodesToRevert, replacedNodes };
  const cordoned = listCordonedSinceReboot(plan, spec);
  const mayRemediate = (work: NodeIntent) =>
    isRepair(prepared.observation, work.node.name, intent) || isRemedy(work, journal);
  const isExempt = (work: NodeIntent) =>
    mayRemediate(work) ||
    cordoned.includes(work.node.name) ||
    (isRevertOf(work.node.name, journal) && !guardsRevert(check));
  return intent.nodes.filter(isExempt).map(({ node }) => node.name);
}

/** Lists the nodes that don't wait for checks that can't run. With `--allow failing-checks`, the checks do run. */
function listCordonedSinceReboot(plan: ExecutablePlan, { previous }: OperationSpec): readonly string[] {
  if (acceptsFailures(plan.intent.consents)) return [];

  const { observation } = plan.prepared;
  const entries = new Map((previous?.nodes ?? plan.unverifiedNodes)?.map((entry) => [entry.name, entry]));
  return observation.nodes
    .filter((observed) => isCordonedSinceReboot(entries.get(observed.node.name), observed, observation))
    .map(({ node }) => node.name);
}

function describeEffect({ check }: Partial<CheckFailure>, exempt: readonly string[], isAwaited: boolean): string {
  if (check !== undefined && !guardsAll(check)) {
    const exception = exempt.length === 0 ? "" : ` The change to ${exempt.join(", ")} doesn't wait for it.`;
    return `The operation waits for the check only before it takes a node down or upgrades Kubernetes, and pauses if the wait times out.${exception}`;
  }
  if (exempt.length > 0) {
    const others = isAwaited ? " The other nodes wait until the check passes." : "";
    return `Changing ${exempt.join(", ")} may fix the check, so that change doesn't wait for it.${others}`;
  }

  if (isAwaited) return "The operation waits for the check before each node, and pauses if the wait times out.";
  return "These changes don't require a reboot, so the operation waits for the check only if it gets worse.";
}
