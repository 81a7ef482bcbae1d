/** Runs the user's checks during planning. A failing check never blocks the plan, and only produces a warning. */

import { type Cluster, guardsAll } from "../../../desired/cluster/cluster.ts";
import { unlessEtcdIsDown } from "../../../health/etcd-outage.ts";
import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { type CheckFailure, findFailures, skippedChecks } from "../../../health/gates/run-checks.ts";
import type { NodeIntent } from "../../../health/intent.ts";
import type { Abortable } from "../../../health/probes.ts";
import { isRepair } from "../../../health/repair.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { isWorse } from "../../rules/failing-checks.ts";
import { meaningOf } from "../../rules/obstacles.ts";
import { guardsRevert, isRemedy } from "../../rules/revert-first.ts";
import { isRevertOf } from "../../rules/rollout-scope.ts";
import { type ExecutablePlan, hasDisruptiveWork } from "../planning/executable-plan.ts";
import type { PreparePorts } from "../planning/operation-spec.ts";

/** A failed check, or only a finding if the checks couldn't run. */
type FailingCheck = CheckFailure | { readonly finding: GateFinding; readonly check?: undefined };

/** Runs the checks that apply to the plan once, and returns the failures. Empty unless a rollout changes a node. */
export async function findFailingChecks(
  plan: ExecutablePlan,
  cluster: Cluster,
  { access, clock }: PreparePorts,
  abortable: Abortable,
): Promise<readonly FailingCheck[]> {
  const { prepared, rollouts = [] } = plan;
  if (rollouts.length === 0 || prepared.nodes.every(({ unchanged }) => unchanged)) return [];

  const checks = hasDisruptiveWork(plan) ? cluster.checks : cluster.checks.filter(guardsAll);
  const run = (limited: Abortable) => findFailures(checks, access.kubernetes, { ...limited, now: clock?.now() });
  const failures = await unlessEtcdIsDown(Promise.resolve(prepared.observation), run, abortable);
  return failures ?? skippedChecks(checks).map((finding) => ({ finding }));
}

/** Turns a failing check into a warning that says what the operation does about it. */
export function gateCheck(failing: FailingCheck, plan: ExecutablePlan): GateFinding {
  const { finding } = failing;
  const { consents } = plan.intent;
  if (meaningOf("check_false", consents) === "accepted") return requireConsent("failing-checks", finding, consents);

  const exempt = listExempt(failing, plan);
  const couldNotRun = failing.check === undefined;
  const isAwaited = couldNotRun || isWorse(failing, plan.carryover?.checkBaseline) || hasDisruptiveWork(plan, exempt);
  const effect = `${describeEffect(failing, exempt, isAwaited)} To proceed without the checks, run \`<command> --allow failing-checks\`.`;
  return { ...asWarning(finding), isAwaited, hint: finding.hint ? `${finding.hint} ${effect}` : effect };
}

/**
 * Lists the nodes whose change may be the fix, and so starts although the check fails: a repair, a replacement for an
 * unverified change, or a revert. A revert that reboots is only exempt from checks with `onFailure: revert`.
 */
function listExempt({ check }: FailingCheck, plan: ExecutablePlan): readonly string[] {
  const { intent, prepared, rounds, nodesToRevert = [], replacedNodes = [] } = plan;
  const journal = { rounds, nodesToRevert, replacedNodes };
  const isExempt = (work: NodeIntent) =>
    isRepair(prepared.observation, work.node.name, intent) ||
    isRemedy(work, journal) ||
    (isRevertOf(work.node.name, journal) && !guardsRevert(check));
  return intent.nodes.filter(isExempt).map(({ node }) => node.name);
}

function describeEffect({ check }: FailingCheck, exempt: readonly string[], isAwaited: boolean): string {
  if (check !== undefined && !guardsAll(check)) {
    const exception = exempt.length === 0 ? "" : ` The change to ${exempt.join(", ")} starts anyway.`;
    return `The operation waits for the check only before it takes a node down or upgrades Kubernetes, and pauses if the wait times out.${exception}`;
  }
  if (exempt.length > 0)
    return `Changing ${exempt.join(", ")} may fix the check, so that change starts anyway. The other nodes wait until the check passes.`;

  if (isAwaited) return "The operation waits for the check before each node, and pauses if the wait times out.";
  return "These changes don't require a reboot, so the operation waits for the check only if it gets worse.";
}
