/** The one way to change a node: record the change in the journal, check the lock, act. */

import { isOutage } from "../../shared/errors.ts";
import type { Execution } from "./execution.ts";
import type { StepRecord } from "./journal.ts";
import type { Detail } from "./record-progress.ts";

/**
 * Records a step in the journal, and then runs `act` if this process still holds the lock.
 *
 * @throws UserError `lock_held`, `kubernetes_unreachable`
 */
export async function guardedWrite<T>(
  { journal, progress, signal }: Pick<Execution, "journal" | "progress" | "signal">,
  { name, ...write }: StepRecord & { readonly name: string },
  act: (detail: Detail) => Promise<T>,
): Promise<T> {
  await journal.write(name, write, { signal });

  return progress.step(name, write.step, async (detail) => {
    // The process may have been suspended since it wrote the journal.
    journal.check();
    const result = await act(detail).catch((error: unknown) => {
      if (isOutage(error)) journal.note(name, { kind: "outage", step: write.step });
      throw error;
    });
    journal.note(name, { kind: "written", step: write.step });
    return result;
  });
}
