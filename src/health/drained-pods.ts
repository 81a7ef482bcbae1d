/** Decides which pods a drain evicts. The plan and the drain share these rules. */
import { matchesLabels } from "./kubernetes-objects.ts";
import type { DisruptionBudget, KubernetesPod } from "./observation.ts";

type PodName = Pick<KubernetesPod, "namespace" | "name">;

export interface DrainExceptions {
  /** The runner's pod is never evicted. */
  readonly runnerPod?: PodName;
  /** Label selectors. A pod that matches any of them stays. */
  readonly exclude?: readonly string[];
}

export type ReasonToStay = "daemon-set" | "excluded" | "finished" | "mirror" | "own";

/**
 * Tells why a drain leaves a pod on its node.
 * @returns undefined if the pod must be evicted
 */
export function whyRemaining(
  pod: KubernetesPod,
  { runnerPod, exclude = [] }: DrainExceptions = {},
): ReasonToStay | undefined {
  if (runnerPod !== undefined && podTitle(pod) === podTitle(runnerPod)) return "own";
  if (pod.mirror) return "mirror";
  if (pod.phase === "Succeeded" || pod.phase === "Failed") return "finished";
  if (pod.owner === "DaemonSet") return "daemon-set";
  return exclude.some((selector) => matchesSelector(selector, pod)) ? "excluded" : undefined;
}

/**
 * Checks the pod's labels against a selector.
 * @param selector `key=value` or `key`, joined by commas
 */
function matchesSelector(selector: string, { labels }: KubernetesPod): boolean {
  return selector.split(",").every((requirement) => {
    const [key = "", value] = requirement.split("=");
    return Object.hasOwn(labels, key) && (value === undefined || labels[key] === value);
  });
}

/** Checks whether a disruption budget applies to a pod. */
export function covers(budget: DisruptionBudget, pod: KubernetesPod): boolean {
  return budget.namespace === pod.namespace && matchesLabels(budget.selector, pod.labels);
}

/** Formats a pod as `namespace/name`. */
export const podTitle = ({ namespace, name }: PodName): string => `${namespace}/${name}`;
