/** With `cni: none`, the nodes of a new cluster wait for a CNI. A cluster that starts as running is assumed to have one. */
import type { ApiState } from "../api/api-state.ts";
import { namespaceKind } from "../objects/built-in-kinds.ts";
import type { KubeObject } from "../objects/kube-object.ts";

/** It is stored with the objects, so that a snapshot keeps it. */
const mark = "simulator.example/new-cluster";

export const newClusterMark = {
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: "kube-system", annotations: { [mark]: "true" } },
};

export const isNewCluster = ({ store }: ApiState): boolean =>
  store.get(namespaceKind, { namespace: "", name: "kube-system" })?.metadata.annotations?.[mark] !== undefined;

export const installsCni = (pod: KubeObject): boolean => JSON.stringify(pod["spec"]).includes('"/etc/cni/net.d"');
