import { compareKubernetes } from "../../diff/compare-kubernetes.ts";
import { desiredKubernetesVersion } from "../../diff/desired-kubernetes-version.ts";
import { withoutAbsent } from "../../health/absent-workers.ts";
import type { GateFinding } from "../../health/gate.ts";
import { runningComponents } from "../../health/kubernetes-objects.ts";
import { UserError } from "../../shared/errors.ts";
import { atLeast } from "../../talos/images/talos-version.ts";
import { describeOption } from "../../talos/kubernetes/read-options.ts";
import type { PlanInputs } from "../engine/planning/executable-plan.ts";
import { lowestVersion } from "../upgrade-kubernetes/plan-kubernetes.ts";
import type { NodeDrift } from "./node-goal.ts";

/**
 * Finds the running Kubernetes versions, and the target if there is an upgrade.
 *
 * Kubernetes is upgraded for the whole cluster or not at all.
 */
export function findKubernetesDrift(
  drifts: readonly NodeDrift[],
  { bound, observation, absences, ordered }: PlanInputs,
) {
  const absent = absences.map(({ name }) => name);
  const { nodes, kubernetes } = withoutAbsent(observation, absent);

  const isRepairedByConfig = ({ needsRepair, documents }: NodeDrift) => needsRepair && documents.length > 0;
  // Ignore unhealthy nodes whose config change already restores their Kubernetes images.
  const isRestored = (drift: NodeDrift) =>
    isRepairedByConfig(drift) && compareKubernetes(drift.desired, drift.config).length === 0;
  const others = drifts.filter((drift) => !isRestored(drift));

  const running = listRunningVersions(others, kubernetes);
  const controlPlaneVersion = kubernetes.kind === "read" ? lowestVersion(kubernetes.facts) : undefined;

  const diffs = others.flatMap(({ desired }) => bound.diffs.get(desired.node.name) ?? []);
  const changes = diffs.flatMap((diff) => (diff.kind === "changed" ? (diff.kubernetes ?? []) : []));
  // Without `live`, the config sets an image for the first time. Pinning a version that already runs changes nothing.
  const configChangesVersion = changes.some(
    ({ live, desired = "" }) => live !== undefined || !running.includes(desired),
  );

  const noUpgrade = (...findings: readonly GateFinding[]) => ({ running, target: undefined, findings });
  // An upgrade needs the Kubernetes API, and must not block the repair that may bring the API back.
  const repairsApi = kubernetes.kind !== "read" && drifts.some(isRepairedByConfig);
  const isPartialSync = ordered.length < nodes.length;
  if ((isPartialSync || repairsApi) && configChangesVersion) return noUpgrade(warnOfKeptKubernetes(drifts));
  // Some nodes aren't selected or couldn't be planned, so the whole cluster can't be upgraded.
  if (drifts.length < nodes.length) return noUpgrade();

  try {
    const target = desiredKubernetesVersion(drifts.map(({ desired }) => desired));
    const needsUpgrade = configChangesVersion || running.some((version) => version !== target);
    return needsUpgrade ? { running, target, controlPlaneVersion, findings: [] } : noUpgrade();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    // Git has no single Kubernetes version. That is only an error if the configs would change a version.
    if (!configChangesVersion) return noUpgrade();

    const { message, hint = "" } = error;
    return noUpgrade({ code: "kubernetes_version", severity: "error", message, hint, evidence: [] });
  }
}

/** Lists the distinct versions of the Kubernetes components on these nodes, lowest first. */
function listRunningVersions(drifts: readonly NodeDrift[], kubernetes: PlanInputs["observation"]["kubernetes"]) {
  const names = new Set(drifts.map(({ facts, desired }) => facts.kubernetesName ?? desired.node.name));
  const running = kubernetes.kind === "read" ? runningComponents(kubernetes.facts) : [];
  const versions = new Set(running.filter(({ node }) => names.has(node)).map(({ version }) => version));
  return [...versions].sort((a, b) => Number(atLeast(a, b)) - Number(atLeast(b, a)));
}

function warnOfKeptKubernetes(drifts: readonly NodeDrift[]): GateFinding {
  const waiting = drifts.flatMap(({ postponed }) => postponed);
  return {
    code: "kubernetes_change",
    severity: "warning",
    message: "The repository has a different Kubernetes version, but these nodes keep theirs",
    evidence: [
      ...new Set(waiting.map((one) => `${one.component} receives the ${describeOption(one)} with the upgrade`)),
    ],
    hint: "Run `sync` without nodes afterwards to upgrade Kubernetes.",
  };
}
