import { timestampMs } from "@bufbuild/protobuf/wkt";
import type { ServiceEvent } from "../proto/machine/events_pb.ts";

/** A process that fails within this time counts as a failed start. */
const startMs = 15_000;

/**
 * Counts how many consecutive times a service's process has failed right after starting.
 *
 * For the event texts, see Talos v1.13.9, internal/app/machined/pkg/system (service_runner.go and runner/).
 * @param events oldest first
 * @returns undefined instead of 0, and while the process is running, because the current start may succeed
 */
export function countFailedStarts(events: readonly ServiceEvent[]): number | undefined {
  const runs = events.filter(({ msg }) => !msg.startsWith("Health check failed"));
  const isQuickFailure = (index: number) =>
    isFailure(runs[index]) && timeOf(runs[index]) - timeOf(runs[index - 1]) <= startMs;
  if (!isFailure(runs.at(-1))) return undefined;

  // Any other event ends the streak: a passed health check, or a service restart, for example after a config change.
  const before = runs.findLastIndex((event, index) => !isQuickFailure(index) && !isStart(event));
  return runs.slice(before + 1).filter(isFailure).length || undefined;
}

const isStart = ({ state, msg }: ServiceEvent) => state === "Running" && /^(Started task|Process .* started)/.test(msg);
const isFailure = (event?: ServiceEvent) => event?.state === "Waiting" && event.msg.startsWith("Error running");
const timeOf = (event?: ServiceEvent) => (event?.ts === undefined ? 0 : timestampMs(event.ts));
