/** Waits for the volumes that a drain has released. Volumes that were already left over are ignored. */
import * as z from "zod/mini";
import type { KubernetesPod } from "../../health/observation.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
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
const maxClaims = 5;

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

    const isOverdue = clock.now() >= deadline;
    const awaited = mounted.length > 0 ? mounted : unmounted;
    // Most waits take seconds, and aren't worth a list of all PersistentVolumes.
    const confirmed = isOverdue ? await readClaimsOf(awaited, context) : [];
    const state = mounted.length > 0 ? "still mounted" : "unmounted, but still attached";
    const note = `${state}${describeClaims(listReleased(before, current), confirmed)}`;
    if (isOverdue && mounted.length > 0) throw stillMounted(nodeName, note, context);
    if (isOverdue) return note;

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
  const mayStay = Math.max(current.claims.length, before.inUse.length - listReleased(before, current).length);

  return {
    mounted: current.inUse.length > mayStay ? current.inUse : [],
    unmounted: current.attached.filter((name) => before.inUse.includes(name) && !current.inUse.includes(name)),
  };
}

function listReleased(before: NodeVolumes, current: NodeVolumes): readonly string[] {
  return before.claims.filter((claim) => !current.claims.includes(claim));
}

const boundVolumeSchema = z.object({
  spec: z.object({
    csi: z.object({ driver: z.string(), volumeHandle: z.string() }),
    claimRef: z.object({ namespace: z.string(), name: z.string() }),
  }),
});

/**
 * Finds the claims of the CSI volumes in a Node's status. Returns none if the PersistentVolumes can't be listed.
 * For the volumes' names, see `GetUniqueVolumeName` in Kubernetes v1.34.1, pkg/volume/util/util.go.
 */
async function readClaimsOf(volumes: readonly string[], { ports, signal }: StepContext): Promise<readonly string[]> {
  const query = { apiVersion: "v1", kind: "PersistentVolume" };
  const objects = (await ports.probes.kubernetes.resources(query, { signal }).catch(ignoreUserError)) ?? [];
  return objects
    .flatMap((object) => boundVolumeSchema.safeParse(object).data?.spec ?? [])
    .filter(({ csi }) => volumes.includes(`kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}`))
    .map(({ claimRef }) => `${claimRef.namespace}/${claimRef.name}`);
}

/** Names the released claims that are confirmed to be stuck, or else all candidates: ` (claim media/photos)`. */
function describeClaims(released: readonly string[], confirmed: readonly string[]): string {
  const stuck = released.filter((claim) => confirmed.includes(claim));
  const claims = stuck.length > 0 ? stuck : released;
  if (claims.length === 0) return "";
  if (claims.length === 1) return ` (claim ${claims[0]})`;
  return ` (${stuck.length > 0 ? "claims" : "at least one of the claims"} ${shortList(claims, maxClaims)})`;
}

function stillMounted(nodeName: string, note: string, { limits }: StepContext): UserError {
  return new UserError(`Cannot drain ${nodeName}: after ${limits.drainSeconds} s, volumes are ${note}`, {
    code: "drain_blocked",
    hint:
      "Check the CSI driver's pod on the node and the server of the volume, or raise `operations.drainTimeout`. " +
      "Then run `continue`. If an app has returned to the node and its volume still can't be unmounted, the drain pauses again.",
  });
}
