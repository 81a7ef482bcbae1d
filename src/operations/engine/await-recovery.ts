import { findDamaged } from "../../health/repair.ts";
import type { Execution } from "../execution/execution.ts";
import { waitWhile } from "../execution/poll.ts";

const recoverySeconds = 120;

/**
 * Lets the nodes of an unattended repair recover by themselves, so that no repair rests on one reading.
 *
 * A node that recovers is no longer repaired: it waits for the same window, gates and checks as any other node.
 */
export async function awaitRecovery(execution: Execution): Promise<void> {
  const { intent, observer, progress, cluster } = execution;
  const names = intent.repairs ?? [];
  if (names.length === 0) return;

  const findProblem = async () => {
    const damaged = findDamaged(await observer.all()).filter((name) => names.includes(name));
    return damaged.length === 0 ? undefined : `to see whether ${damaged.join(", ")} recovers without the change`;
  };
  const seconds = Math.min(recoverySeconds, cluster.operations.restartSeconds);
  await progress.step(undefined, "wait", (detail) => waitWhile(findProblem, execution, seconds, detail));
}
