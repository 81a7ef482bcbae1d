/** Runs the user's checks for a plan. One that fails never refuses it: the plan says what the operation will do about it. */
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import { unlessEtcdIsDown } from "../../../health/etcd-outage.ts";
import { asWarning, type GateFinding } from "../../../health/gate.ts";
import { runChecks, skippedChecks } from "../../../health/gates/run-checks.ts";
import type { Abortable, KubernetesProbe } from "../../../health/probes.ts";
import { requireConsent } from "../../../health/require-consent.ts";
import { meaningOf, obstacleOf } from "../../rules/obstacles.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";

/** Runs the checks once, if the operation changes a node in a rollout. */
export async function findFailingChecks(
  { prepared, passes = [] }: ExecutablePlan,
  { checks }: Cluster,
  probe: KubernetesProbe,
  abortable: Abortable,
): Promise<readonly GateFinding[]> {
  if (passes.length === 0 || prepared.nodes.every(({ unchanged }) => unchanged)) return [];

  const run = (limited: Abortable) => runChecks(checks, probe, limited);
  return (await unlessEtcdIsDown(Promise.resolve(prepared.observation), run, abortable)) ?? skippedChecks(checks);
}

/** Turns a failing check into a warning that says what the operation does about it. */
export function gateCheck(finding: GateFinding, plan: ExecutablePlan): GateFinding {
  const { consents } = plan.intent;
  if (meaningOf("check_false", consents) === "accepted") return requireConsent("failing-checks", finding, consents);

  const effect = `${describeEffect(finding, plan)} To go on without the checks, run \`<command> --allow failing-checks\`.`;
  return { ...asWarning(finding), hint: finding.hint ? `${finding.hint} ${effect}` : effect };
}

function describeEffect(
  finding: GateFinding,
  { intent, undone = [], passes = [], knownFailures }: ExecutablePlan,
): string {
  const exempt = [...(intent.repairs ?? []), ...undone];
  if (exempt.length > 0)
    return `Changing ${exempt.join(", ")} may fix the check, so that change starts anyway. The other nodes wait until the check passes.`;

  const disrupts = passes.some(
    ({ tasks, isKubernetes }) => isKubernetes || tasks.some(({ intent }) => intent.disrupts),
  );
  if (disrupts || obstacleOf(finding) === "check_unreadable") {
    return "The operation waits for the check before each node, and pauses if that takes too long.";
  }
  if (knownFailures !== undefined)
    return "The operation waits for the check if the unfinished operation has broken it.";
  return "These changes need no reboot, so the operation waits for the check only if it gets worse.";
}
