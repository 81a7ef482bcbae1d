/** Determines which evicted apps are ready again, for operations, plans and `health`. */

import pMap from "p-map";
import * as z from "zod/mini";
import { ignoreUserError } from "../../shared/errors.ts";
import { causesFirst } from "../daemon-pods.ts";
import { findKubernetesNode } from "../kubernetes-objects.ts";
import { isApp, isSteady } from "../node-probes/pods.ts";
import type { ClusterObservation, KubernetesPod } from "../observation.ts";
import type { Abortable, KubernetesProbe } from "../probes.ts";
import { type EvictedApp, groupByApp, keyOfApp, lacksUsableNode, revisionOf } from "./evicted-apps.ts";

export interface AppStatus {
  readonly app: EvictedApp;
  /**
   * - `ready`: as many pods are ready as before the drain.
   * - `tolerated`: the app has a new version, needs fewer pods, or is bound to a node that is out of service.
   * - `missing`: fewer pods are ready, and none of those reasons applies.
   * - `unknown`: the app's pods couldn't be listed.
   */
  readonly state: "ready" | "tolerated" | "missing" | "unknown";
  /** A pod that isn't ready. A missing app has none if its controller can't create one. */
  readonly pod?: KubernetesPod;
}

export interface AppSource extends Abortable {
  readonly kubernetes: Pick<KubernetesProbe, "podsIn" | "resources">;
  readonly observation: ClusterObservation;
  /** A pod that has crashed after this time isn't ready yet. Unix milliseconds. Default: crashes don't count. */
  readonly steadySince?: number;
}

const concurrency = 8;
/** A value for `steadySince` that no crash comes after. */
const ignoreCrashes = Number.POSITIVE_INFINITY;

/** Reads the status of each app. Rejects only if the signal aborts. */
export async function readAppStatuses(apps: readonly EvictedApp[], source: AppSource): Promise<readonly AppStatus[]> {
  if (apps.length === 0) return [];

  const { kubernetes, observation, signal } = source;
  const namespaces = apps.map(({ namespace }) => namespace);
  const isApiAvailable = observation.kubernetes.kind === "read";
  const pods = isApiAvailable ? await kubernetes.podsIn(namespaces, { signal }).catch(ignoreUserError) : undefined;
  if (pods === undefined) return apps.map((app) => ({ app, state: "unknown" }));

  const byApp = groupByApp(pods);
  const read = async (app: EvictedApp) => ({ app, ...(await readStatus(app, byApp.get(keyOfApp(app)) ?? [], source)) });
  return pMap(apps, read, { concurrency });
}

/** Lists the apps that an operation still waits for. */
export function listMissing(statuses: readonly AppStatus[] = []): readonly AppStatus[] {
  return statuses.filter(({ state }) => state === "missing" || state === "unknown");
}

/**
 * Determines an app's status by counting its ready pods. Pods can't be tracked by name, because a drain replaces them.
 *
 * For example, three pods were ready before the drain. If an autoscaler now wants five, three ready pods are enough. If
 * only two pods exist, the controller shows whether the app was scaled down, or whether a webhook rejects the third.
 */
async function readStatus(
  app: EvictedApp,
  pods: readonly KubernetesPod[],
  source: AppSource,
): Promise<Omit<AppStatus, "app">> {
  const activePods = pods.filter(isApp);
  const ready = activePods.filter((pod) => isSteady(pod, source.steadySince ?? ignoreCrashes));
  if (ready.length >= app.readyPods) return { state: "ready" };

  const hasNewRevision = activePods.some((pod) => !app.revisions.includes(revisionOf(pod)));
  if (hasNewRevision) return { state: "tolerated" };

  const stranded = pods.filter((pod) => !ready.includes(pod) && isStranded(pod, app, source.observation));
  const readyOrStranded = ready.length + stranded.length;
  // Pods that had no node before the drain are stranded too, and must not make up for an evicted pod.
  if (readyOrStranded >= app.readyPods + (app.podsWithoutNode ?? 0)) return { state: "tolerated" };

  const [pod] = activePods.filter((one) => !ready.includes(one) && !stranded.includes(one)).sort(causesFirst);
  if (pod !== undefined) return { state: "missing", pod };

  // Some pods no longer exist. The app is missing unless its controller confirms that it was scaled down.
  const replicas = await readReplicas(app, source).catch(ignoreUserError);
  return { state: replicas !== undefined && replicas <= readyOrStranded ? "tolerated" : "missing" };
}

/**
 * Checks whether a pod can't run because a node is out of service, so that no wait would help.
 *
 * For example, a database has its volume on w01. Its pod finds no node after `shutdown w01`, or while the owner keeps
 * w01 cordoned. And Kubernetes doesn't replace the pod of a StatefulSet on a worker that was switched off.
 */
function isStranded(pod: KubernetesPod, app: EvictedApp, { nodes, kubernetes }: ClusterObservation): boolean {
  const isUnschedulable = pod.trouble === "no-node";
  if (!isUnschedulable) return lacksUsableNode(pod, kubernetes);

  // An unschedulable pod is only stranded if a node that it was drained from is out of service.
  return app.nodes.some((name) => {
    const observed = nodes.find(({ node }) => node.name === name);
    const kubernetesNode = observed && findKubernetesNode(observed, kubernetes);
    // `cordon` marks a cordon by one of our operations, and `talosCordon: "node"` one by the node itself.
    const isTemporaryCordon = kubernetesNode?.cordon !== undefined || kubernetesNode?.talosCordon === "node";
    return !kubernetesNode?.ready || (kubernetesNode.unschedulable && !isTemporaryCordon);
  });
}

/** Some database operators call their replicas `instances`. */
const ownerSchema = z.object({
  spec: z.object({ replicas: z.optional(z.number()), instances: z.optional(z.number()) }),
});

/** Reads the app's desired pod count. Returns 0 if its controller is gone or has no count, as for a CI runner. */
async function readReplicas(app: EvictedApp, { kubernetes, signal }: AppSource): Promise<number> {
  const { apiVersion = "apps/v1", kind, namespace, name } = app;
  if (kind === "Pod") return 0;

  const [found] = await kubernetes.resources({ apiVersion, kind, namespace, name }, { signal });
  const { replicas, instances } = ownerSchema.safeParse(found).data?.spec ?? {};
  return replicas ?? instances ?? 0;
}
