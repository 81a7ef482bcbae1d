import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { hasOurCordon } from "../rules/rollout-scope.ts";

/**
 * Removes the cordons that an interrupted operation has left, if the one that took over pauses before its rollout.
 * A rollout removes them itself.
 */
export async function uncordonAfterPause(execution: Execution): Promise<void> {
  const { observer, owned, journal, ports, progress, signal } = execution;
  const observation = observer.latest();
  if (observation === undefined) return;

  const reachable = observation.nodes.filter(({ node, reading }) => owned.has(node.name) && reading.kind === "read");
  for (const observed of reachable.filter((one) => hasOurCordon(one, observation))) {
    const name = findKubernetesNode(observed, observation.kubernetes)?.name ?? observed.node.name;
    const uncordon = () => journal.hold({ signal }).then(() => ports.kubernetesControl.uncordon(name, { signal }));
    // The operation's result lists any node that stays cordoned.
    await progress.step(observed.node.name, "uncordon", uncordon).catch(ignoreUserError);
  }
}
