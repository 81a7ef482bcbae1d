/** Silences the configured Alertmanager alerts during planned node downtime. */

import type { OperationStart } from "../../operations/engine/planning/operation-spec.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { NoticeDelivery } from "../../operations/ports/notifier.ts";
import { describeDeliveries } from "../notice/describe-deliveries.ts";
import type { Announcer, Progress, ProgressListener } from "./announcer.ts";

/** A silence's duration. Alerts return after this time if the process dies, and have time to clear after a success. */
export const silenceSeconds = 600;
const renewEveryMs = 60_000;

/**
 * Returns a listener that renews the silences from when the first node goes down until the operation ends.
 *
 * The silences end immediately if a node fails, or if the operation stops before it is done.
 */
export function holdSilences(
  { plan }: OperationStart,
  { notifier, clock, warn }: Announcer & { readonly clock: Clock },
): ProgressListener {
  const stopRenewing = new AbortController();
  const warned = new Set<string>();
  let renewalLoop: Promise<void> | undefined;
  let releaseAfterFailure: Promise<void> | undefined;

  const report = (deliveries: readonly NoticeDelivery[]) => {
    for (const line of describeDeliveries(deliveries)) {
      if (warned.has(line)) continue;
      warned.add(line);
      warn(line);
    }
  };
  const renewUntilStopped = async () => {
    while (!stopRenewing.signal.aborted) {
      report(await notifier.holdSilences(silenceSeconds));
      await clock.sleep(renewEveryMs, stopRenewing.signal).catch(() => undefined);
    }
  };
  const release = async ({ endsNow }: { readonly endsNow: boolean }) => {
    stopRenewing.abort();
    // A renewal that is still in flight would bring an ended silence back.
    await renewalLoop;
    if (endsNow) report(await notifier.endSilences());
  };
  // The progress lists the nodes in the plan's order.
  const takesNodeDown = ({ nodes }: Progress) =>
    nodes.some(({ state }, index) => state === "running" && plan.nodes[index]?.disruptive);

  return {
    update(_, progress) {
      if (plan.silences === undefined || releaseAfterFailure !== undefined) return;
      if (progress.nodes.some(hasFailed)) releaseAfterFailure = release({ endsNow: true });
      else if (renewalLoop === undefined && takesNodeDown(progress)) renewalLoop = renewUntilStopped();
    },
    async end({ state }) {
      const endsNow = state !== "succeeded" && state !== "handed-over";
      if (plan.silences !== undefined) await (releaseAfterFailure ?? release({ endsNow }));
    },
  };
}

/** Checks whether a node failed or is rolling back. The state only changes after the rollback, which may be slow. */
function hasFailed({ state, steps }: Progress["nodes"][number]): boolean {
  return state === "failed" || steps.some(({ name }) => name === "revert");
}
