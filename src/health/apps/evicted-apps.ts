/** Remembers the apps that a drain stops. An app is all pods of one controller, on whichever nodes they run. */

import { sha256 } from "../../diff/digest-plan.ts";
import type { Stored } from "../../shared/stored-schema.ts";
import { isApp, isSteady } from "../node-probes/pods.ts";
import type { KubernetesPod, KubernetesReading } from "../observation.ts";
import type { evictedAppSchema } from "./evicted-app-schema.ts";

export type EvictedApp = Stored<typeof evictedAppSchema>;
type AppName = Pick<EvictedApp, "kind" | "namespace" | "name">;

/**
 * Lists the apps that have a ready pod on a node.
 *
 * @param pods all pods in the namespaces of the node's apps
 * @param steadySince a pod that has crashed after this time isn't ready, in Unix milliseconds
 */
export function listReadyApps(
  node: { readonly name: string; readonly kubernetesName: string },
  pods: readonly KubernetesPod[],
  kubernetes: KubernetesReading,
  steadySince: number,
): readonly EvictedApp[] {
  return [...groupByApp(pods).values()].flatMap((appPods) => {
    const ready = appPods.filter((pod) => isApp(pod) && isSteady(pod, steadySince));
    const podOnNode = ready.find((pod) => pod.node === node.kubernetesName);
    if (podOnNode === undefined) return [];

    const withoutNode = appPods.filter((pod) => !ready.includes(pod) && lacksUsableNode(pod, kubernetes));
    return {
      ...appOf(podOnNode),
      apiVersion: podOnNode.ownerApiVersion,
      readyPods: ready.length,
      podsWithoutNode: withoutNode.length > 0 ? withoutNode.length : undefined,
      revisions: [...new Set(appPods.map(revisionOf))],
      nodes: [node.name],
    };
  });
}

/**
 * Checks whether a pod is unschedulable, or on a node that is down.
 * On such a node, a terminating pod (which fails `isApp`) counts only for a StatefulSet, which doesn't replace it.
 */
export function lacksUsableNode(pod: KubernetesPod, kubernetes: KubernetesReading): boolean {
  if (pod.trouble === "no-node") return true;

  const nodes = kubernetes.kind === "read" ? kubernetes.facts.nodes : [];
  const isHostDown = nodes.some(({ name, ready }) => name === pod.node && !ready);
  return isHostDown && (isApp(pod) || pod.owner === "StatefulSet");
}

/** Merges the apps of a new drain into the list. An app in both lists keeps the higher number of expected pods. */
export function withEvicted(earlier: readonly EvictedApp[], added: readonly EvictedApp[]): readonly EvictedApp[] {
  const apps = new Map(earlier.map((app) => [keyOfApp(app), app]));
  for (const app of added) {
    const existing = apps.get(keyOfApp(app)) ?? app;
    const withMorePods = existing.readyPods > app.readyPods ? existing : app;
    apps.set(keyOfApp(app), { ...existing, ...withMorePods, nodes: [...new Set([...existing.nodes, ...app.nodes])] });
  }
  return [...apps.values()];
}

/** Groups pods by the `keyOfApp` of their app. */
export function groupByApp(pods: readonly KubernetesPod[]): ReadonlyMap<string, readonly KubernetesPod[]> {
  return Map.groupBy(pods, (pod) => keyOfApp(appOf(pod)));
}

/** Identifies an app: `Deployment media/plex`. */
export const keyOfApp = (app: AppName): string => `${app.kind} ${appTitle(app)}`;

/** Returns an app's display name, such as `media/plex`. */
export const appTitle = ({ namespace, name }: AppName): string => `${namespace}/${name}`;

/** Returns a pod's app. A ReplicaSet named `<deployment>-<pod-template-hash>` is attributed to its Deployment. */
function appOf({ namespace, name, owner = "Pod", ownerName = name, labels }: KubernetesPod): AppName {
  const suffix = `-${labels["pod-template-hash"]}`;
  if (owner !== "ReplicaSet" || !ownerName.endsWith(suffix)) return { kind: owner, namespace, name: ownerName };
  return { kind: "Deployment", namespace, name: ownerName.slice(0, -suffix.length) };
}

/** Returns a hash of the app revision that a pod runs. Operators' pods have no revision label, so images are used. */
export function revisionOf({ labels, images }: KubernetesPod): string {
  const revision = labels["pod-template-hash"] ?? labels["controller-revision-hash"] ?? Object.values(images).join();
  return sha256(revision).slice(0, 6);
}
