/**
 * The gates that look ahead to all rounds of a sync. Each round runs its own gates again when it starts.
 *
 * A round is one pass over the nodes. A `Forecast` is the predicted state and task of one node in one round.
 */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { nextWindow } from "../../desired/cluster/windows.ts";
import { withoutAbsent } from "../../health/absent-workers.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateAbsentSkew, gateHeldProxy } from "../../health/gates/gate-absent-skew.ts";
import { gateKubernetesApi } from "../../health/gates/gate-kubernetes.ts";
import { gateOperation } from "../../health/gates/gate-operation.ts";
import { gateTalosPath } from "../../health/gates/gate-talos-path.ts";
import { gateKubernetesVersion } from "../../health/gates/gate-versions.ts";
import type { OperationIntent } from "../../health/intent.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { Abortable } from "../../health/probes.ts";
import type { ReadAccess } from "../engine/planning/operation-spec.ts";
import { checkRemoved, gateUpgrade } from "../upgrade-kubernetes/gate-upgrade.ts";
import { lowestVersion } from "../upgrade-kubernetes/plan-kubernetes.ts";
import { kubernetesTraits } from "../upgrade-kubernetes/traits.ts";
import type { Forecast } from "./forecast-tasks.ts";
import { replacesStaged } from "./node-goal.ts";

/** Checks the Talos version step that each node takes in each round. */
export function gateTalosRounds(
  forecasts: readonly Forecast[],
  intent: OperationIntent,
  { nodes }: ClusterObservation,
): readonly GateFinding[] {
  return forecasts.flatMap(({ drift: { desired, facts }, task }) =>
    gateTalosPath(desired.node.name, facts, task?.intent.target?.version ?? facts.version, intent, nodes),
  );
}

/** Refuses to change a node with a config staged by another tool, which the plan can neither show nor discard. */
export function gateStagedByOthers(forecasts: readonly Forecast[]): readonly GateFinding[] {
  const staged = forecasts.filter(
    ({ drift, task }) => drift.facts.stagedConfig && !replacesStaged(drift) && !task?.unchanged,
  );
  return [...new Set(staged.map(({ drift }) => drift.desired.node.name))].map((node) => ({
    code: "staged_config",
    severity: "error",
    message: `${node} has a different config on disk, which this plan can't show`,
    evidence: [],
    hint: `Run \`reboot ${node}\` first, which activates that config.`,
    node,
  }));
}

/** Checks that the first Kubernetes round can start, and that no round removes a feature that is in use. */
export async function gateKubernetesRounds(
  forecasts: readonly Forecast[],
  wholeCluster: ClusterObservation,
  { access, intent, signal }: Abortable & { readonly access: ReadAccess; readonly intent: OperationIntent },
): Promise<readonly GateFinding[]> {
  const steps = forecasts.flatMap(({ round, drift }) =>
    round.kind === "kubernetes" ? [{ to: round.version, drift }] : [],
  );
  const [first] = steps;
  const { consents, absent } = intent;
  const withoutSkipped = withoutAbsent(wholeCluster, absent);
  const { kubernetes } = withoutSkipped;
  if (first === undefined) return [];
  if (kubernetes.kind !== "read") return gateKubernetesApi(withoutSkipped, "error");

  const currentVersion = lowestVersion(kubernetes.facts) ?? kubernetes.facts.version;
  const controlPlaneIntents = withoutSkipped.nodes
    .filter(({ node }) => node.role === "controlplane")
    .map(({ node }) => ({ node, disrupts: true, drains: false, leavesEtcd: false }));
  const talosTargets = forecasts.flatMap(({ task }) => task?.intent.target?.version ?? []);
  const findings = [
    // Omit the nodes to check only the version path, because earlier rounds may change their Talos versions.
    ...gateKubernetesVersion({ ...withoutSkipped, nodes: [] }, first.to),
    ...gateUpgrade(withoutSkipped, { from: currentVersion, to: first.to, nodes: [] }),
    // These gates have their own rules for the skipped workers, so they need the whole cluster.
    ...gateOperation(wholeCluster, { traits: kubernetesTraits, nodes: controlPlaneIntents, consents, absent }),
    ...gateAbsentSkew(wholeCluster, absent, (steps.at(-1) ?? first).to),
    ...gateHeldProxy(wholeCluster, absent, talosTargets),
  ];

  let from = currentVersion;
  for (const [to, group] of Map.groupBy(steps, (step) => step.to)) {
    const configured = group.map(({ drift }) => ({ node: drift.desired.node, config: drift.current }));
    findings.push(...(await checkRemoved(from, to, configured, access.kubernetes, { signal })));
    from = to;
  }
  return findings;
}

/**
 * Checks that the node can be the canary, which requires a change that can be rolled back.
 * @param forecasts the node's rounds
 */
export function gateCanary(name: string, forecasts: readonly Forecast[], runnerNode?: string): readonly GateFinding[] {
  const refuse = (why: string, hint: string): readonly GateFinding[] => [
    {
      code: "canary_unusable",
      severity: "error",
      message: `${name} can't be changed first: ${why}`,
      evidence: [],
      hint,
    },
  ];

  if (forecasts.length === 0) return refuse("it isn't one of the planned nodes", "Add it to the nodes of the command.");
  if (name === runnerNode) return refuse("the runner is on it", "Choose another node.");
  if (forecasts[0]?.drift.facts.stagedConfig)
    return refuse("it has a staged config, or a config in try mode", "Choose another node.");

  const canaryRounds = roundsUntilCanaryPasses(forecasts);
  if (canaryRounds.every(({ task }) => task?.unchanged ?? true)) {
    return refuse(
      "its Talos version and config don't change",
      "Choose a node that changes, or run `<command> without --canary`.",
    );
  }

  const hasIntermediateUpgrade = canaryRounds.some(({ round }) => round.kind === "talos");
  if (hasIntermediateUpgrade) {
    return refuse(
      "Talos can undo only one upgrade",
      "Sync one minor version at a time, or run `<command> without --canary`.",
    );
  }
  if (!canaryRounds.some(({ round }) => round.kind === "kubernetes")) return [];
  return refuse("Kubernetes has to be upgraded first, which can't be undone", "Run `upgrade-k8s` first.");
}

/** Returns the rounds before any Kubernetes upgrade that follows the `nodes` round, which installs the target Talos. */
function roundsUntilCanaryPasses(forecasts: readonly Forecast[]): readonly Forecast[] {
  const nodesRoundIndex = forecasts.findIndex(({ round }) => round.kind === "nodes" && !round.isRevert);
  const end = forecasts.findIndex(({ round }, index) => index > nodesRoundIndex && round.kind === "kubernetes");
  return end === -1 ? forecasts : forecasts.slice(0, end);
}

/**
 * Reports that no maintenance window is open. The result serves as a plan finding and as the reason for a pause.
 *
 * The hint doesn't say whether the sync resumes automatically, because the plan may still need approval. `explainPause`
 * adds that information once the operation has paused.
 * @returns undefined if nothing has to wait
 */
export function gateWindow({ windows }: Cluster, now: number) {
  const next = nextWindow(windows, now);
  if (next === undefined) return undefined;

  const message = `Reboots and Kubernetes upgrades will wait for the next maintenance window: ${next.text}`;
  return {
    code: "outside_window",
    message,
    hint: "Config changes in the same sync may wait too. To start immediately, run `<command> --now`.",
  } as const;
}
