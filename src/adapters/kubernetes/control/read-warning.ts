import type { CoreV1Event } from "@kubernetes/client-node";
import type { Abortable, PodName } from "../../../health/probes.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll } from "../connection/rest.ts";

/** Returns the last warning Event of a pod or Job as `Reason: message`, even if the object has been deleted. */
export async function readWarning(
  call: CallApi,
  { namespace, name }: PodName,
  abortable: Abortable,
): Promise<string | undefined> {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/events`;
  const query = { fieldSelector: `involvedObject.name=${name},type=Warning` };
  const events = await listAll(call, { path, query }, (event: CoreV1Event) => event, abortable);

  // A repeated Event is updated in place, so the list's order only shows the first occurrences.
  const last = events.toSorted((a, b) => lastSeenAt(a) - lastSeenAt(b)).at(-1);
  return last && `${last.reason}: ${last.message}`;
}

function lastSeenAt({ series, lastTimestamp, eventTime }: CoreV1Event): number {
  return new Date(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? 0).getTime();
}
