/** Silences the alerts that the settings name while nodes are down on purpose. */

import type { OperationStart } from "../../operations/engine/planning/operation-spec.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import type { NoticeDelivery } from "../../operations/ports/notifier.ts";
import { describeDeliveries } from "../notice/describe-deliveries.ts";
import type { Announcer, Progress, ProgressListener } from "./announcer.ts";

/** If this process dies, the alerts return after this time. After a success, it lets the last node's alerts clear. */
export const silenceSeconds = 600;
const renewEveryMs = 60_000;

/**
 * Returns the follower that holds the silences from the first node that goes down until the operation ends.
 *
 * They end at once if a node fails, or if the operation stops before it is done.
 */
export function holdSilences(
  { plan }: OperationStart,
  { notifier, clock, warn }: Announcer & { readonly clock: Clock },
): ProgressListener {
  const ended = new AbortController();
  const warned = new Set<string>();
  let holding: Promise<void> | undefined;
  let ending: Promise<void> | undefined;

  const report = (deliveries: readonly NoticeDelivery[]) => {
    for (const line of describeDeliveries(deliveries)) if (!warned.has(line) && warned.add(line)) warn(line);
  };
  const hold = async () => {
    while (!ended.signal.aborted) {
      report(await notifier.holdSilences(silenceSeconds));
      await clock.sleep(renewEveryMs, ended.signal).catch(() => undefined);
    }
  };
  const release = async (endsNow: boolean) => {
    ended.abort();
    await holding;
    if (endsNow) report(await notifier.endSilences());
  };
  const takesNodeDown = ({ nodes }: Progress) =>
    nodes.some(({ state }, index) => state === "running" && plan.nodes[index]?.disruptive);

  return {
    update(_, progress) {
      if (plan.silences === undefined || ending !== undefined) return;
      if (progress.nodes.some(hasFailed)) ending = release(true);
      else if (holding === undefined && takesNodeDown(progress)) holding = hold();
    },
    async end({ state }) {
      if (plan.silences !== undefined) await (ending ?? release(state !== "succeeded" && state !== "handed-over"));
    },
  };
}

/** A node is only marked as failed after its revert, which can take as long as a reboot. */
function hasFailed({ state, steps }: Progress["nodes"][number]): boolean {
  return state === "failed" || steps.some(({ name }) => name === "revert");
}
