/** Applies the bootstrap manifests, such as kube-proxy and CoreDNS, and waits for their rollouts. */

import type { PlanDigest } from "../../diff/plan.ts";
import type { KubernetesPod } from "../../health/observation.ts";
import type { Manifest, ManifestObject, ObjectName } from "../../health/probes.ts";
import { UserError } from "../../shared/errors.ts";
import type { ExecutionResult } from "../execution/execution.ts";
import type { Deadline, NoteState } from "../execution/poll.ts";
import { poll, retryKubernetes, type Timing, waitWhile, watchFor } from "../execution/poll.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { ManifestControl } from "../ports/kubernetes-control.ts";
import { isWritten, objectTitle } from "../state/object-change.ts";
import { inventoryName, objectKey, objectName, parseObjectKey, readInventory, withOwner } from "./inventory.ts";
import { type ManifestOptions, planManifests } from "./plan-manifests.ts";
import { countPods, rolloutStatus } from "./rollout-status.ts";

/** How long to retry an unknown kind. The API server needs a moment to serve a new CRD. */
const kindSeconds = 60;

export interface SyncOptions extends Timing, ManifestOptions {
  readonly detail: Detail;
  /** Called right before each write. @throws UserError `lock_held` */
  readonly holdLock: () => Promise<void>;
  readonly approved: PlanDigest["parts"];
  /** How long a rollout may make no progress. */
  readonly restartSeconds: number;
  /** How long the workloads have to stay available. */
  readonly stabilizationSeconds: number;
  /** Lists the pods on absent workers that are down. No rollout waits for them. */
  readonly readStranded?: () => Promise<readonly KubernetesPod[]>;
  /** Called when a rollout advances. Returning a result ends the wait, while Kubernetes continues the rollout. */
  readonly findInterruption?: () => Promise<ExecutionResult | undefined>;
}

type Sync = SyncOptions & { readonly control: ManifestControl };

/**
 * Compares the manifests with the cluster again, and writes the objects that the approved plan has listed.
 * @returns the result of `findInterruption`, if that has ended the wait
 * @throws UserError `node_timeout`, `kubernetes_failed`
 */
export async function syncManifests(
  manifests: readonly Manifest[],
  control: ManifestControl,
  options: SyncOptions,
): Promise<ExecutionResult | undefined> {
  const sync = { ...options, control };
  const { objects, inventory } = await retryKubernetes(() => planManifests(manifests, control, options), sync);
  const leftAlone = objects.filter(({ change }) => !isWritten(change));
  const updated = objects.filter(({ change }) => isWritten(change)).flatMap(({ desired }) => desired ?? []);
  const deleted = objects.map(({ change }) => change).filter(({ action }) => action === "delete");

  // Add inventory entries before creating and remove them after deleting, so that an interruption orphans nothing.
  if (inventory) await editInventory((keys) => [...keys, ...updated.map(objectKey)], sync);
  for (const object of updated.toSorted((a, b) => writeOrderOf(a) - writeOrderOf(b))) await write(object, sync);
  for (const name of deleted) await underLock(() => control.removeObject(name, sync), sync);
  if (inventory) await editInventory((keys) => keys.filter((key) => !isAmong(key, deleted)), sync);

  // Also wait for unchanged workloads, because an interrupted run may have started their rollout.
  const all = manifests.flatMap((manifest) => manifest.objects);
  const objectsLeftAlone = new Set(leftAlone.map(({ desired }) => desired));
  const workloads = all.filter((object) => !objectsLeftAlone.has(object) && isWorkload(object));
  for (const object of workloads) {
    const interruption = await waitForRollout(object, sync);
    if (interruption !== undefined) return interruption;
  }
  if (workloads.length > 0) await requireStable(workloads, sync);

  const removed = deleted.length === 0 ? "" : `, ${deleted.length} deleted`;
  const kept = leftAlone.length === 0 ? "" : `; kept ${leftAlone.map(({ change }) => objectTitle(change)).join(", ")}`;
  options.detail(`${updated.length} of ${all.length} objects changed${removed}${kept}`);
  return undefined;
}

/** Updates the inventory. `edit` must only add keys or only remove them, because a change is detected by the count. */
async function editInventory(edit: (keys: readonly string[]) => readonly string[], sync: Sync): Promise<void> {
  const before = readInventory(await read(inventoryName, sync));
  const after = [...new Set(edit(before))];
  if (after.length === before.length) return;

  const { name, namespace } = inventoryName;
  const data = Object.fromEntries(after.map((key) => [key, ""]));
  const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data };
  await underLock(() => sync.control.putObject(object, sync), sync);
}

function isAmong(key: string, names: readonly ObjectName[]): boolean {
  const listed = parseObjectKey(key);
  return names.some((name) => name.group === listed?.group && objectTitle(name) === objectTitle(listed));
}

async function write(object: ManifestObject, sync: Sync): Promise<void> {
  const { control, applies: usesServerSideApply } = sync;
  const send = () =>
    usesServerSideApply ? control.applyObject(withOwner(object), sync) : control.putObject(object, sync);
  const attempt = () => underLock(send, sync).then((outcome) => (outcome === "unknown-kind" ? undefined : outcome));

  sync.detail(titleOf(object));
  if ((await poll(attempt, sync, kindSeconds)) !== undefined) return;
  throw new UserError(`Cannot apply ${titleOf(object)}: unknown kind`, { code: "kubernetes_failed" });
}

/**
 * Waits for a rollout as long as it makes progress, because its duration depends on the number of nodes.
 *
 * Only a new maximum of updated plus available pods counts as progress, so flapping pods can't extend the wait.
 * @returns the operation's result if it has to stop or pause first
 */
async function waitForRollout(object: ManifestObject, sync: Sync): Promise<ExecutionResult | undefined> {
  const { name, namespace = "default" } = object.metadata;
  const hint = `Find the cause with \`kubectl -n ${namespace} describe ${object.kind} ${name}\`. Fix it, then run \`continue\`.`;
  let problem = "";
  let highestPodCount = -1;
  let updatedAtFirst: number | undefined;

  const findProgress = async (_: NoteState, deadline: Deadline) => {
    const workload = await read(objectName(object), sync);
    const status = rolloutStatus(workload, await sync.readStranded?.());
    if (status.kind === "done") return "done";

    problem = `${titleOf(object)}: ${status.reason}`;
    if (status.kind === "failed")
      throw new UserError(`Cannot roll out ${problem}`, { code: "kubernetes_failed", hint });
    sync.detail(problem, deadline());

    const pods = countPods(workload);
    return pods && pods.updated + pods.available > highestPodCount ? pods : undefined;
  };

  for (;;) {
    const pods = await poll(findProgress, sync, sync.restartSeconds);
    if (pods === "done") return undefined;
    if (pods === undefined) {
      const message = `Cannot roll out ${problem} after ${sync.restartSeconds} seconds without progress`;
      throw new UserError(message, { code: "node_timeout", hint });
    }

    highestPodCount = pods.updated + pods.available;
    updatedAtFirst ??= pods.updated;
    // Only pause after more pods were updated. A flapping pod would look like progress in every resumed run.
    const interruption = pods.updated > updatedAtFirst ? await sync.findInterruption?.() : undefined;
    if (interruption !== undefined) return interruption;
  }
}

/**
 * Waits until the workloads have stayed available for the stabilization time.
 *
 * A pod without a readiness probe, such as kube-proxy, counts as available until it crashes.
 */
async function requireStable(workloads: readonly ManifestObject[], sync: Sync): Promise<void> {
  const findUnavailable = async () => {
    for (const object of workloads) {
      const status = rolloutStatus(await read(objectName(object), sync), await sync.readStranded?.());
      if (status.kind !== "done") return `${titleOf(object)} failed after its rollout: ${status.reason}`;
    }
    return undefined;
  };

  sync.detail(`the workloads must stay available for ${sync.stabilizationSeconds} s`);
  const watch = () => watchFor(findUnavailable, sync, sync.stabilizationSeconds);
  const problem = await waitWhile(watch, sync, sync.restartSeconds, sync.detail);
  if (problem === undefined) return;
  throw new UserError(problem, {
    code: "kubernetes_failed",
    hint: "Read the logs of its pods. Fix the cause, then run `continue`.",
  });
}

const read = (name: ObjectName, sync: Sync) => retryKubernetes(() => sync.control.readObject(name, sync), sync);
const underLock = <T>(send: () => Promise<T>, sync: Sync) => retryKubernetes(() => sync.holdLock().then(send), sync);

/** Ranks an object for the order of writes, so that its dependencies are written first. */
function writeOrderOf({ kind }: ManifestObject): number {
  if (["Namespace", "CustomResourceDefinition", "ClusterRole"].includes(kind) || kind.endsWith("Class")) return 0;
  return ["ConfigMap", "Secret", "ServiceAccount"].includes(kind) ? 1 : 2;
}

function isWorkload({ apiVersion, kind }: ManifestObject): boolean {
  return apiVersion.startsWith("apps/") && (kind === "Deployment" || kind === "DaemonSet");
}

const titleOf = ({ kind, metadata }: ManifestObject): string => `${kind} ${metadata.name}`;
