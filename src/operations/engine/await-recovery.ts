import type { ClusterObservation } from "../../health/observation.ts";
import { findUnhealthyNodes } from "../../health/repair.ts";
import type { Execution } from "../execution/execution.ts";
import { pollCluster } from "../execution/poll-cluster.ts";

const recoverySeconds = 120;

/**
 * Lets the nodes of an unattended repair recover by themselves, so that no repair rests on one reading.
 *
 * A node that recovers is no longer repaired: it waits for the same window, gates and checks as any other node.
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
