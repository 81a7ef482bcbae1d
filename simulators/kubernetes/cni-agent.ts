import type { JsonObject } from "./objects/json.ts";

const labels = { "k8s-app": "flannel" };

/** The agent of a pod network. Apply it to have a pod that crashes on each machine with the defect `cni`. */
export const cniAgent: JsonObject = {
  apiVersion: "apps/v1",
  kind: "DaemonSet",
  metadata: { name: "kube-flannel", namespace: "kube-system", labels },
  spec: {
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        hostNetwork: true,
        tolerations: [{ operator: "Exists" }],
        containers: [{ name: "kube-flannel", image: "example.org/flannel:1" }],
        volumes: [{ name: "cni", hostPath: { path: "/etc/cni/net.d" } }],
      },
    },
  },
};
