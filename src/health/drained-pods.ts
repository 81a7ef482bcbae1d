/** Decides which pods a drain evicts. The plan and the drain share these rules. */
import type { OperationSettings } from "../desired/cluster/cluster.ts";
import type { DrainPolicy } from "./intent.ts";
import { matchesLabels } from "./kubernetes-objects.ts";
import type { DisruptionBudget, KubernetesPod } from "./observation.ts";
import type { PodName } from "./probes.ts";

export interface DrainExceptions {
  /** The runner's pod is never evicted. */
  readonly runnerPod?: PodName;
  /** Label selectors. A pod that matches any of them stays. */
  readonly exclude?: readonly string[];
}

interface DrainFlags {
  readonly noDrain?: boolean;
  readonly drainExclude?: readonly string[];
  readonly drainDelete?: readonly string[];
}

/** Combines the settings with a command's flags. Undefined for a plain drain. */
export function toDrainPolicy(settings: OperationSettings, flags: DrainFlags = {}): DrainPolicy | undefined {
  if (flags.noDrain || settings.drain === false) return { skip: true };

  const unlessEmpty = (selectors: readonly string[]) => (selectors.length === 0 ? undefined : selectors);
  const exclude = unlessEmpty([...(settings.drainExclude ?? []), ...(flags.drainExclude ?? [])]);
  const deletable = unlessEmpty([...(settings.drainDelete ?? []), ...(flags.drainDelete ?? [])]);
  return exclude || deletable ? { exclude, delete: deletable } : undefined;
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
  return matchesAny(exclude, pod) ? "excluded" : undefined;
}

/** Checks whether one of the label selectors matches the pod. */
export function matchesAny(selectors: readonly string[], pod: KubernetesPod): boolean {
  return selectors.some((selector) => matchesSelector(selector, pod));
}

/**
 * Checks the pod's labels against a selector.
 * @param selector `key=value` or `key`, joined by commas
 */
export function matchesSelector(selector: string, { labels }: KubernetesPod): boolean {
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

/** Formats all pods as a single line of evidence, because reports truncate long lists. Empty if there are no pods. */
export function listPods(what: string, pods: readonly PodName[]): string[] {
  return pods.length === 0 ? [] : [`${what}: ${pods.map(podTitle).join(", ")}`];
}
