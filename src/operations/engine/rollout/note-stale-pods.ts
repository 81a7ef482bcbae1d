import { podTitle } from "../../../health/drained-pods.ts";
import { podsOn } from "../../../health/kubernetes-objects.ts";
import type { KubernetesPod } from "../../../health/observation.ts";
import { shortList } from "../../../shared/plain-text.ts";
import type { Execution } from "../../execution/execution.ts";
import type { NodeContext } from "../../execution/node-task.ts";

const maxPods = 20;

/**
 * Names the pods that have started on a node under a config that is now taken off without a reboot.
 *
 * A pod keeps what it has got at its start. For example, it stays Ready with a wrong `clusterDNS`, and resolves no name.
 * @param context its observation is from the time of the revert
 * @param since when the node got that config, in Unix milliseconds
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
