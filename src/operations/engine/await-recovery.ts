import { findDamaged } from "../../health/repair.ts";
import type { Execution } from "../execution/execution.ts";
import { waitWhile } from "../execution/poll.ts";
import { baselineOf } from "../state/operation-record.ts";

const recoverySeconds = 120;

/**
 * Lets the nodes of an unattended repair recover by themselves, unless the journal shows why they are damaged.
 *
 * A node that recovers is no longer repaired: it passes the same gates and checks as any other node.
 */
export async function awaitRecovery(execution: Execution): Promise<void> {
  const { intent, journal, observer, progress, cluster } = execution;
  const names = intent.repairs?.filter((name) => baselineOf(journal.entry(name)) === undefined) ?? [];
  if (names.length === 0) return;

  const findProblem = async () => {
    const damaged = findDamaged(await observer.all()).filter((name) => names.includes(name));
    return damaged.length === 0 ? undefined : `to see whether ${damaged.join(", ")} recovers without the change`;
  };
  const seconds = Math.min(recoverySeconds, cluster.operations.restartSeconds);
  await progress.step(undefined, "wait", (detail) => waitWhile(findProblem, execution, seconds, detail));
}
