/** Reports the user's checks in a plan. A failing check never blocks the plan, and only produces a warning. */

import { guardsAll } from "../../../desired/cluster/cluster.ts";
import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { type CheckFailure, listEvidence } from "../../../health/gates/check-failure.ts";
import { skippedChecks } from "../../../health/gates/run-checks.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { splitAccepted } from "../../rules/accepted-failures.ts";
import { offerToAccept } from "../../rules/describe-checks.ts";
import { isWorse } from "../../rules/failing-checks.ts";
import { changingTasks, type ExecutablePlan, hasDisruptiveWork } from "../planning/executable-plan.ts";
import type { OperationSpec } from "../planning/operation-spec.ts";
import type { CheckResults } from "./find-failing-checks.ts";
import { listExempt } from "./list-exempt.ts";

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
