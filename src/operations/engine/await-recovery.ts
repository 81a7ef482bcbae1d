import type { ClusterObservation } from "../../health/observation.ts";
import { findUnhealthyNodes } from "../../health/repair.ts";
import type { Execution } from "../execution/execution.ts";
import { pollCluster } from "../execution/poll-cluster.ts";

const recoverySeconds = 120;

/**
 * Waits up to two minutes for unhealthy nodes to recover, so that one bad reading can't trigger an automatic repair.
 *
 * A node that recovers no longer counts as a repair, and waits for the usual maintenance window, gates and checks.
 */
export async function awaitRecovery(execution: Execution): Promise<void> {
  const { intent, progress, cluster } = execution;
  const names = intent.repairs ?? [];
  if (names.length === 0) return;

  const seconds = Math.min(recoverySeconds, cluster.operations.restartSeconds);
  await progress.step(undefined, "wait", (detail) => {
    const hasRecovered = async (observation: ClusterObservation) => {
      const unhealthy = findUnhealthyNodes(observation).filter((name) => names.includes(name));
      if (unhealthy.length === 0) return true;

      detail(`to see whether ${unhealthy.join(", ")} recovers without the change`);
      return undefined;
    };
    return pollCluster(hasRecovered, execution, { seconds });
  });
}
