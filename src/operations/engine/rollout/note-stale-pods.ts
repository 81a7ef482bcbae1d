import { podTitle } from "../../../health/drained-pods.ts";
import { podsOn } from "../../../health/kubernetes-objects.ts";
import type { KubernetesPod } from "../../../health/observation.ts";
import { shortList } from "../../../shared/plain-text.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeContext } from "../../execution/node-task.ts";

const maxPods = 20;

/**
 * Adds a note to the report that lists the pods that started under a config that was reverted without a reboot.
 *
 * A pod keeps the settings it started with. For example, a pod with a wrong `clusterDNS` stays Ready but has no DNS.
 * @param context must have an observation from the time of the revert
 * @param since when the faulty config was applied, in Unix milliseconds
 */
export function noteStalePods(context: NodeContext, since: number | undefined, { progress, cluster }: Execution): void {
  const { node, task, kubernetesName = node.name, observation } = context;
  if (since === undefined || task.intent.disrupts || task.isInert) return;

  // Kubernetes rounds its times down to seconds.
  const isStale = ({ startedAt = 0, phase, mirror, deleting }: KubernetesPod) =>
    startedAt > since - 1000 && ["Pending", "Running"].includes(phase) && !mirror && !deleting;
  const isTestPod = ({ namespace, owner }: KubernetesPod) => namespace === cluster.operations.lockNamespace && !owner;
  const stale = podsOn(kubernetesName, observation.kubernetes).filter((pod) => isStale(pod) && !isTestPod(pod));
  if (stale.length === 0) return;

  const names = shortList(stale.map(podTitle).sort(), maxPods);
  progress.note(
    `These pods started on ${node.name} under the faulty config, and may keep its settings, such as a nameserver, until you restart them: ${names}.`,
  );
}
