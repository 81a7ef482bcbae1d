/** Builds the hints for pods that can't be evicted, so that the plan and the drain give the same advice. */

import { covers, matchesAny, matchesSelector, podTitle, whyRemaining } from "./drained-pods.ts";
import { hasGuardedData, keepsData } from "./has-guarded-data.ts";
import type { DisruptionBudget, KubernetesPod } from "./observation.ts";
import { findBudgetOperator } from "./operators/table.ts";

export interface DrainedNode {
  /** All pods on the node. */
  readonly pods: readonly KubernetesPod[];
  readonly budgets: readonly DisruptionBudget[];
  /** The label selectors of the pods that are excluded from the drain. */
  readonly exclude?: readonly string[];
  /** The pods whose eviction an admission webhook has refused. */
  readonly denied?: readonly KubernetesPod[];
}

/** The hint for any blocked drain in a single-node cluster. */
export const onlyNodeHint =
  "No other node can take the pods, so run `<command> --no-drain`, which stops them regardless of their disruption budgets. To skip every drain in this cluster, set `operations.drain` to `false`.";

/** Returns a hint on how to unblock the eviction, followed by the flags to delete the pods if that can't lose data. */
export function adviseOnBlocked(blocked: readonly KubernetesPod[], node: DrainedNode): string {
  const exclusions = new Set(blocked.flatMap((pod) => findHoldingExclusions(pod, node)));
  if (exclusions.size > 0) return adviseOnExclusions(exclusions, node);

  const fixes = new Set(blocked.map((pod) => adviseOnCause(pod, node)));
  // Don't offer to delete just the unguarded pods: a drain deletes nothing while another pod is still blocked.
  // A webhook may protect replicated data too.
  if (node.denied?.some(keepsData) || blocked.some((pod) => hasGuardedData(pod, node.budgets)))
    return [...fixes].join(" ");
  return [...fixes, offerDeletion(blocked, node.budgets)].join(" ");
}

/** Advises to drop the exclusions, and to delete their pods instead if that can't lose data. */
function adviseOnExclusions(exclusions: ReadonlySet<string>, { pods, budgets }: DrainedNode): string {
  const canLoseData = pods.some((pod) => matchesAny([...exclusions], pod) && hasGuardedData(pod, budgets));
  const withoutExclusions = `without ${toFlags("--drain-exclude", exclusions)}`;
  const flags = canLoseData ? withoutExclusions : `${toFlags("--drain-delete", exclusions)} ${withoutExclusions}`;
  return (
    "Stop excluding pods that use a volume, because the budget stays until their volumes are detached. " +
    `Remove them from \`operations.drainExclude\` if they are there, and run \`<command> ${flags}\`.`
  );
}

/**
 * Finds the `exclude` selectors that keep an operator from lifting the budget of a blocked pod.
 *
 * For example, a storage operator protects its own pod until the node's volumes are detached, and an excluded app never
 * releases its volume. A pod without a list of `claims` is assumed to have one. That is rare, because the list is only
 * missing if the pod has no volumes at all, not even a service account token.
 */
export function findHoldingExclusions(blocked: KubernetesPod, { pods, exclude = [] }: DrainedNode): readonly string[] {
  if (!findBudgetOperator(blocked)?.waitsForVolumes) return [];

  const holders = pods.filter((pod) => whyRemaining(pod, { exclude }) === "excluded" && pod.claims?.length !== 0);
  return exclude.filter((selector) => holders.some((pod) => matchesSelector(selector, pod)));
}

function adviseOnCause(pod: KubernetesPod, { budgets, denied = [] }: DrainedNode): string {
  if (denied.includes(pod))
    return "Resolve what the admission webhook reports, for example by stopping a virtual machine that can't migrate.";

  const [budget, secondBudget] = budgets.filter((candidate) => covers(candidate, pod));
  if (secondBudget !== undefined)
    return "Make sure that only one budget selects the pod, because Kubernetes can't evict a pod with several.";

  const operator = findBudgetOperator(pod);
  if (operator !== undefined) return operator.advice;

  const isDegraded = budget?.currentHealthy === 0 || (budget?.lacksPods && hasGuardedData(pod, budgets));
  if (isDegraded) return "Wait until the budget's pods are healthy.";
  return "Add a replica, or allow one disruption in the budget.";
}

/** Writes the sentence that names the flags for deleting these pods. */
export function offerDeletion(blocked: readonly KubernetesPod[], budgets: readonly DisruptionBudget[]): string {
  const what = blocked.length === 1 ? "the pod" : "the pods";
  const goal = `To delete ${what} after the drain timeout`;
  const unlabelled = blocked.filter((pod) => selectorOf(pod, budgets) === "");
  if (unlabelled.length > 0) {
    return `${goal}, give ${unlabelled.map(podTitle).join(", ")} a label, and select it with \`--drain-delete\`.`;
  }

  const selectors = new Set(blocked.map((pod) => selectorOf(pod, budgets)));
  return `${goal}, run \`<command> ${toFlags("--drain-delete", selectors)}\`, or set \`operations.drainDelete\`.`;
}

/** Labels to omit from a suggested selector, because their values change with a rollout or an upgrade. */
const changingLabel = /(hash|image|controller-uid)$/;

/** Returns a label selector for the pod, from its budgets or else its own labels. Empty if there are no labels. */
function selectorOf(pod: KubernetesPod, budgets: readonly DisruptionBudget[]): string {
  const ofBudgets = budgets.filter((budget) => covers(budget, pod)).map(({ selector }) => selector.matchLabels);
  return formatSelector(Object.assign({}, ...ofBudgets)) || formatSelector(pod.labels);
}

function formatSelector(labels: KubernetesPod["labels"]): string {
  const stableLabels = Object.entries(labels).filter(([key]) => !changingLabel.test(key));
  return stableLabels.map(([key, value]) => `${key}=${value}`).join();
}

function toFlags(flag: string, selectors: ReadonlySet<string>): string {
  return [...selectors].map((selector) => `${flag} ${selector}`).join(" ");
}
