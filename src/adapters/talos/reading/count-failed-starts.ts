import { timestampMs } from "@bufbuild/protobuf/wkt";
import type { ServiceEvent } from "../proto/machine/events_pb.ts";

/** A process that fails within this time counts as a failed start. */
const quickFailureMs = 15_000;

/**
 * Counts how many consecutive times a service's process has failed right after starting.
 * For example, "started, failed 2 s later, started, failed 3 s later" counts as 2.
 *
 * For the event texts, see Talos v1.13.9, internal/app/machined/pkg/system (service_runner.go and runner/).
 * @param events oldest first
 * @returns undefined instead of 0, and while the process is running, because the current start may succeed
 */
export function countFailedStarts(events: readonly ServiceEvent[]): number | undefined {
  const lifecycle = events.filter(({ msg }) => !msg.startsWith("Health check failed"));
  const isQuickFailure = (index: number) =>
    isFailure(lifecycle[index]) && timeOf(lifecycle[index]) - timeOf(lifecycle[index - 1]) <= quickFailureMs;
  if (!isFailure(lifecycle.at(-1))) return undefined;

  // Any other event ends the streak: a passed health check, or a service restart, for example after a config change.
  const lastIndexBeforeStreak = lifecycle.findLastIndex((event, index) => !isQuickFailure(index) && !isStart(event));
  return lifecycle.slice(lastIndexBeforeStreak + 1).filter(isFailure).length || undefined;
}

const isStart = ({ state, msg }: ServiceEvent) => state === "Running" && /^(Started task|Process .* started)/.test(msg);
const isFailure = (event?: ServiceEvent) => event?.state === "Waiting" && event.msg.startsWith("Error running");
const timeOf = (event?: ServiceEvent) => (event?.ts === undefined ? 0 : timestampMs(event.ts));
