import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { hasOurCordon, isCordonedSinceReboot } from "../rules/rollout-scope.ts";

/**
 * Removes the cordons of an interrupted drain, if the operation that took over pauses before its rollout could do so.
 *
 * A node that hasn't been in service since its change may be broken. It stays cordoned, and the result lists it.
 * @param planned the observation of the plan
 */
export async function uncordonAfterPause(planned: ClusterObservation, execution: Execution): Promise<void> {
  const { observer, journal, ports, progress, signal } = execution;
  if (listDrained(observer.latest() ?? planned, execution).length === 0) return;

  const observation = await observer.all();
  for (const observed of listDrained(observation, execution)) {
    const name = findKubernetesNode(observed, observation.kubernetes)?.name ?? observed.node.name;
    const uncordon = () => journal.hold({ signal }).then(() => ports.kubernetesControl.uncordon(name, { signal }));
    await progress.step(observed.node.name, "uncordon", uncordon).catch(ignoreUserError);
  }
  // The result lists the cordons in the latest observation.
  await observer.all();
}

function listDrained(observation: ClusterObservation, { owned, journal }: Execution) {
  return observation.nodes.filter((observed) => {
    const { name } = observed.node;
    if (!owned.has(name) || observed.reading.kind !== "read" || !hasOurCordon(observed, observation)) return false;
    return !isCordonedSinceReboot(journal.entry(name), observed, observation);
  });
}
