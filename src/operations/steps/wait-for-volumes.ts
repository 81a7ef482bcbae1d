/** Waits for the volumes that a drain has released. Volumes that were already left over are ignored. */
import type { KubernetesPod } from "../../health/observation.ts";
import { UserError } from "../../shared/errors.ts";
import type { StepContext } from "../execution/node-task.ts";
import { retry } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";

export interface NodeVolumes {
  readonly attached: readonly string[];
  readonly inUse: readonly string[];
  /** The PersistentVolumeClaims of the node's running pods. */
  readonly claims: readonly string[];
}

/** How long to wait for an unmounted volume to detach. The operation continues after this timeout. */
const detachSeconds = 120;
const pauseMs = 2_000;
const firstPauseMs = 100;

/** Reads a node's volumes. A Kubernetes API outage is retried until the drain timeout. */
export function readVolumes(nodeName: string, context: StepContext): Promise<NodeVolumes> {
  const { ports, limits, signal } = context;
  const read = async () => {
    const { attached, inUse } = await ports.kubernetesControl.volumesOn(nodeName, { signal });
    const pods = inUse.length === 0 ? [] : await ports.kubernetesControl.podsOn(nodeName, { signal });
    return { attached, inUse, claims: claimsOf(pods) };
  };
  return retry(read, context, limits.drainSeconds, ({ code }) => code === "kubernetes_unreachable");
}

function claimsOf(pods: readonly KubernetesPod[]): readonly string[] {
  const running = pods.filter(({ phase }) => phase !== "Succeeded" && phase !== "Failed");
  return [...new Set(running.flatMap((pod) => pod.claims ?? []))];
}

/**
 * Waits until the volumes of the evicted pods are unmounted and detached, so that the pods can start elsewhere.
 *
 * The timeout restarts whenever a volume is unmounted or detached. A volume that is only attached isn't an error: its
 * data is safe, and in a small cluster the CSI controller that would detach it can't run until the uncordon.
 * @param before the node's volumes before the first eviction
 * @returns a note if volumes are still attached
 * @throws UserError `drain_blocked` if a volume is still mounted
 */
export async function waitForVolumes(
  nodeName: string,
  before: NodeVolumes,
  context: StepContext,
  detail: Detail,
): Promise<string | undefined> {
  const { clock, limits, signal } = context;
  let progress = { at: clock.now(), volumeCount: Number.POSITIVE_INFINITY };

  for (let round = 0; ; round++) {
    const current = await readVolumes(nodeName, context);
    const { mounted, unmounted } = findAwaited(before, current);
    if (mounted.length + unmounted.length === 0) return undefined;

    const volumeCount = current.inUse.length + current.attached.length;
    if (volumeCount < progress.volumeCount) progress = { at: clock.now(), volumeCount };
    const seconds = mounted.length > 0 ? limits.drainSeconds : Math.min(detachSeconds, limits.drainSeconds);
    const deadline = progress.at + seconds * 1000;

    const note = describeAwaited(mounted, unmounted);
    if (mounted.length > 0 && clock.now() >= deadline) throw stillMounted(nodeName, note, context);
    if (clock.now() >= deadline) return note;

    detail(note, deadline);
    await clock.sleep(Math.min(pauseMs, firstPauseMs * 2 ** round), signal);
  }
}

/**
 * Finds the volumes that the drain has released, and that have yet to leave the node.
 *
 * A Node doesn't say which pod uses a volume, so this compares numbers. For example, five volumes were mounted, and the
 * evicted pods had three claims. So two volumes may stay mounted, or more if the remaining pods have more claims. While
 * too many are mounted, `mounted` lists them all, because we can't tell which ones have to go.
 */
export function findAwaited(before: NodeVolumes, current: NodeVolumes) {
  const released = before.claims.filter((claim) => !current.claims.includes(claim));
  const mayStay = Math.max(current.claims.length, before.inUse.length - released.length);

  return {
    mounted: current.inUse.length > mayStay ? current.inUse : [],
    unmounted: current.attached.filter((name) => before.inUse.includes(name) && !current.inUse.includes(name)),
  };
}

function describeAwaited(mounted: readonly string[], unmounted: readonly string[]): string {
  if (mounted.length > 0) return `still mounted: ${mounted.join(", ")}`;
  return `unmounted, but still attached: ${unmounted.join(", ")}`;
}

function stillMounted(nodeName: string, note: string, { limits }: StepContext): UserError {
  return new UserError(`Cannot drain ${nodeName}: after ${limits.drainSeconds} s, volumes are ${note}`, {
    code: "drain_blocked",
    hint:
      "Check the CSI driver's pod on the node, or raise `operations.drainTimeout`. " +
      "To proceed with these volumes mounted, run `continue`. Their pods have stopped.",
  });
}
