/** Everything that changes Kubernetes, except the lock. */
import type { V1Node } from "@kubernetes/client-node";
import type { CordonMark } from "../../../health/observation.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { KubernetesControl } from "../../../operations/ports/kubernetes-control.ts";
import type { TestPodControl } from "../../../operations/ports/test-pod-control.ts";
import { toVersionedJson } from "../../../shared/stored-format.ts";
import { attempt, expectPresent, ignoreNotFound, refused, retryOnConflict } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { listAll, mergePatch, requestJson } from "../connection/rest.ts";
import { cordonAnnotation, readTalosCordon, talosCordonAnnotations } from "../reading/read-node.ts";
import { readPod } from "../reading/read-pod.ts";
import { deletePod, evict } from "./evict.ts";
import { createJobControl } from "./jobs.ts";
import { createManifestControl } from "./manifests.ts";
import { startElection } from "./start-election.ts";

/** Creates the calls that cordon nodes, evict or delete pods, start elections, run Jobs, and write manifests. */
export function createControl(
  call: CallApi,
  now: () => Date,
): Omit<KubernetesControl, "kubeconfig" | keyof TestPodControl> {
  return {
    cordon: (node, mark, abortable) => attempt(`cordon ${node}`, () => cordon(call, node, mark, abortable)),
    uncordon: (node, abortable) => attempt(`uncordon ${node}`, () => uncordon(call, node, abortable)),
    startElection: (component, { signal }) =>
      attempt(`start an election of ${component}`, () => startElection(call, component, { now, signal })),
    podsOn: (node, abortable) =>
      attempt(`list the pods on ${node}`, () => {
        const query = { fieldSelector: `spec.nodeName=${node}` };
        return listAll(call, { path: "/api/v1/pods", query }, readPod, abortable);
      }),
    volumesOn: (node, abortable) =>
      attempt(`read the volumes of ${node}`, async () => {
        const { status } = await requestJson<V1Node>(call, { path: nodePath(node) }, abortable);
        return { attached: status?.volumesAttached?.map(({ name }) => name) ?? [], inUse: status?.volumesInUse ?? [] };
      }),
    ...createManifestControl(call),
    ...createJobControl(call),
    evict: (pod, abortable) => attempt(`evict ${pod.namespace}/${pod.name}`, () => evict(call, pod, abortable)),
    deletePod: (pod, abortable) =>
      attempt(`delete ${pod.namespace}/${pod.name}`, () => deletePod(call, pod, abortable)),
  };
}

const nodePath = (name: string) => `/api/v1/nodes/${encodeURIComponent(name)}`;

/** Cordons the node, and marks the cordon as ours. Leaves an existing cordon without our mark as it is. */
export async function cordon(
  call: CallApi,
  nodeName: string,
  mark: CordonMark,
  abortable: Abortable,
): Promise<"cordoned" | "cordoned-by-other"> {
  const path = nodePath(nodeName);
  return retryOnConflict("the node", async () => {
    const node = await requestJson<V1Node>(call, { path }, abortable).catch(ignoreNotFound);
    if (node === undefined)
      throw refused("Kubernetes has no node of that name", "Compare the names: kubectl get nodes.");
    if (node.spec?.unschedulable && !hasOurMark(node)) return "cordoned-by-other";

    await requestJson(call, mergePatch(path, cordonPatch(node, mark)), abortable);
    return "cordoned";
  });
}

/** Makes the node schedulable again. Only removes a cordon that has our annotation. */
export async function uncordon(call: CallApi, nodeName: string, abortable: Abortable): Promise<void> {
  const path = nodePath(nodeName);
  return retryOnConflict("the node", async () => {
    const node = await requestJson<V1Node>(call, { path }, abortable).catch(ignoreNotFound);
    if (node && hasOurMark(node)) await requestJson(call, mergePatch(path, cordonPatch(node, null)), abortable);
  });
}

/** Checks for our annotation. Our cordons remove Talos' annotations, so next to a cordon by Talos, ours is stale. */
function hasOurMark(node: V1Node): boolean {
  return node.metadata?.annotations?.[cordonAnnotation] !== undefined && readTalosCordon(node) === undefined;
}

/**
 * Removes Talos' cordon annotations, which `kubectl uncordon` leaves behind. Talos uncordons any node that has its
 * annotation, even if the cordon is ours. See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/node_apply.go.
 */
const withoutTalosMarks = { [talosCordonAnnotations.node]: null, [talosCordonAnnotations.client]: null };

/** Builds the patch that cordons this version of the Node, or uncordons it if `mark` is null. Null removes a field. */
function cordonPatch(node: V1Node, mark: CordonMark | null): object {
  const resourceVersion = expectPresent(node.metadata?.resourceVersion);
  const annotations = { ...withoutTalosMarks, [cordonAnnotation]: mark && toVersionedJson("cordon mark", mark) };
  return { metadata: { resourceVersion, annotations }, spec: { unschedulable: mark ? true : null } };
}
