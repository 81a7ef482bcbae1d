/** Tells the approver what a drain loses, what it leaves on the node, and what blocks it. */

import { hasFeature } from "../../talos/releases.ts";
import { listPods, matchesAny, whyRemaining } from "../drained-pods.ts";
import type { GateFinding } from "../gate.ts";
import type { DrainPolicy, NodeIntent } from "../intent.ts";
import { findKubernetesNode, podsOn } from "../kubernetes-objects.ts";
import type { ClusterObservation, KubernetesPod, ObservedNode } from "../observation.ts";
import { gateBudgets } from "./gate-budgets.ts";

/** Reports the budgets that block a node's drain, the pods that stay or may be deleted, and the data that is lost. */
export function gateDrain(
  observation: ClusterObservation,
  observed: ObservedNode,
  planned: NodeIntent,
  policy: DrainPolicy = {},
): readonly GateFinding[] {
  const { skip, exclude = [] } = policy;
  const { kubernetes } = observation;
  const kubernetesName = findKubernetesNode(observed, kubernetes)?.name;
  if (kubernetesName === undefined) return [];

  const node = observed.node.name;
  const pods = podsOn(kubernetesName, kubernetes).filter((pod) => !pod.deleting);
  const evictable = pods.filter((pod) => whyRemaining(pod) === undefined);
  const skippedPods = evictable.filter((pod) => skip || matchesAny(exclude, pod));
  const evictedByUs = evictable.filter((pod) => !skippedPods.includes(pod));
  const deletable = evictedByUs.filter((pod) => matchesAny(policy.delete ?? [], pod));
  // Talos doesn't know our policy, so its own drain evicts the skipped pods too.
  const byTalos = isDrainedByTalos(observed, planned);
  const evicted = byTalos ? evictable : evictedByUs;

  const findings = gateBudgets(observation, observed, policy).map(
    (finding): GateFinding => ({ ...finding, isAwaited: true, holds: { nodes: [node], work: "disruptive" } }),
  );
  if (deletable.length > 0) findings.push(describeDeletion(node, deletable));
  if (skip || skippedPods.length > 0) findings.push(describeSkippedPods(node, skippedPods, { skip, byTalos }));
  return [...findings, ...gateLosses(node, evicted)];
}

/**
 * Checks whether Talos evicts pods itself: in a shutdown, a graceful reset, and an upgrade before 1.13.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go.
 */
function isDrainedByTalos({ reading }: ObservedNode, { target, staysAway, wipes }: NodeIntent): boolean {
  if (wipes) return wipes.graceful;
  const isOldUpgrade =
    target !== undefined && reading.kind === "read" && !hasFeature(reading.facts.version, "install-api");
  const isShutdown = staysAway === true;
  return isOldUpgrade || isShutdown;
}

/** @param when completes "deleted" */
export function describeDeletion(
  node: string,
  pods: readonly KubernetesPod[],
  when = "if still blocked after the drain timeout",
): GateFinding {
  const message = `The drain of ${node} may delete pods regardless of their disruption budgets`;
  return { code: "drain_deletes_pods", severity: "info", message, evidence: listPods(`deleted ${when}`, pods), node };
}

function describeSkippedPods(
  node: string,
  pods: readonly KubernetesPod[],
  { skip, byTalos }: DrainPolicy & { readonly byTalos: boolean },
): GateFinding {
  const message = skip ? `${node} will go down without a drain` : `The drain of ${node} leaves excluded pods on it`;
  const evidence = listPods("stopped with the node, regardless of disruption budgets", pods);
  if (byTalos) evidence.push("Talos itself still tries to evict them, for up to five minutes");
  return { code: "drain_skipped", severity: "info", message, evidence, node };
}

/**
 * Warns of pods without a controller. Lost emptyDir data is only listed, because it never outlives its pod.
 *
 * `kubectl drain` asks for --force and --delete-emptydir-data in these cases.
 */
function gateLosses(node: string, evicted: readonly KubernetesPod[]): readonly GateFinding[] {
  const withoutController = evicted.filter(({ owner }) => owner === undefined);
  const withData = evicted.filter(({ owner, hasEmptyDir }) => owner !== undefined && hasEmptyDir);
  const findings: readonly GateFinding[] = [
    {
      code: "drain_loses_data",
      severity: "warning",
      message: `The drain of ${node} deletes pods without a controller`,
      // Each pod has its own line, because each is a surprise.
      evidence: withoutController.flatMap((pod) => listPods("no controller, so not recreated", [pod])),
      hint: "Back up any data that you need first.",
      node,
    },
    {
      code: "drain_loses_data",
      severity: "info",
      message: `The drain of ${node} deletes temporary files in emptyDir volumes`,
      evidence: listPods("emptyDir is cleared, as in any rollout", withData),
      node,
    },
  ];
  return findings.filter(({ evidence }) => evidence.length > 0);
}
