import { timestampMs } from "@bufbuild/protobuf/wkt";
import type { ServiceEvent } from "../proto/machine/events_pb.ts";

/** A process that has run for longer didn't fail at its start. */
const startMs = 15_000;

/**
 * Counts how often in a row a service's process has ended with an error right after its start.
 *
 * @param events oldest first
 * @returns undefined while the process runs, because this start may be the one that works
 */
export function countFailedStarts(events: readonly ServiceEvent[]): number | undefined {
  const runs = events.filter(({ msg }) => !msg.startsWith("Health check failed"));
  const isQuickFailure = (index: number) =>
    isFailure(runs[index]) && timeOf(runs[index]) - timeOf(runs[index - 1]) <= startMs;
  if (!isFailure(runs.at(-1))) return undefined;

  // Any other event ends the row: a passed health check, or a new start of the service, as after a config change.
  const before = runs.findLastIndex((event, index) => !isQuickFailure(index) && !isStart(event));
  return runs.slice(before + 1).filter(isFailure).length || undefined;
}

const isStart = ({ state, msg }: ServiceEvent) => state === "Running" && /^(Started task|Process .* started)/.test(msg);
const isFailure = (event?: ServiceEvent) => event?.state === "Waiting" && event.msg.startsWith("Error running");
const timeOf = (event?: ServiceEvent) => (event?.ts === undefined ? 0 : timestampMs(event.ts));
