/** Probes individual API servers. Clients fail over to any working API server, which would hide a broken one. */
import type { ApiClient } from "../probes.ts";
import { type Outcome, type Probe, toOutcome } from "./probe.ts";

/** The clients that the probe `apiClients` acts as. The keys appear in messages, and are stored in the journal. */
const clients: Readonly<Record<string, (nodeName: string) => ApiClient>> = {
  kubelets: (name) => ({ user: `system:node:${name}`, group: "system:nodes", path: `/api/v1/nodes/${name}` }),
  "controller managers": () => ({ user: "system:kube-controller-manager", path: "/apis/apps/v1/replicasets" }),
  schedulers: () => ({ user: "system:kube-scheduler", path: "/api/v1/pods" }),
};

export const noRoute: Outcome = { state: "unknown", whyUntested: "the runner can't reach port 6443" };

export const apiClients: Probe = {
  topic: "the node's own API server",
  description: "Its own API server lets kubelets, controller managers and schedulers read what they need",
  subjects: ({ node }) => (node.role === "controlplane" ? Object.keys(clients) : []),
  use: "always",
  needsRoute: true,
  describeProbeFailure: (subject) => `its API server refuses ${subject}`,
  test: async ({ node, facts: { kubernetesName }, kubernetes, signal }, subject) => {
    const client = kubernetesName === undefined ? undefined : clients[subject]?.(kubernetesName);
    if (client === undefined) return { state: "gone" };

    const isAdmitted = await kubernetes.admits(node, client, { signal });
    return isAdmitted === undefined ? noRoute : toOutcome(isAdmitted);
  },
};

/**
 * Only a warning in `health`, but fails a change, because a faulty config can make the kubelet reject the API server.
 */
const failedRequest: Outcome = {
  state: "fails",
  text: "a request to its kubelet through the API server failed",
  isByApiServer: true,
  onlyWarns: true,
};

/**
 * Tests that the API server can reach the kubelet. If it can't, the Node stays Ready but logs, exec and metrics fail.
 */
export const kubeletRoute: Probe = {
  topic: "access to the kubelet",
  description: "The API server reaches the node's kubelet, as `kubectl logs` requires",
  isSlow: true,
  use: "health",
  describeProbeFailure: () => "the API server cannot reach its kubelet",
  advice:
    "Check the network between the nodes: the switch must carry their MTU, and firewalls must allow TCP port 10250. If you use `rotate-server-certificates`, also look for a pending certificate with `kubectl get csr`.",
  test: async ({ node, facts: { kubernetesName }, pods, kubernetes, server, suspects, signal }) => {
    if (kubernetesName === undefined) return { state: "gone" };
    if (pods === undefined) return { state: "unknown" }; // Kubernetes can't be read.

    // The firewall doesn't block a node's own API server, so also test a changed node through any available server.
    const isChangedAndOwnServer = server === node && suspects?.includes(kubernetesName);
    const anyServer = undefined;
    const servers = isChangedAndOwnServer ? [server, anyServer] : [server];
    const ask = (via: typeof server) => kubernetes.askKubelet(kubernetesName, "healthz", { signal, server: via });
    const responses = await Promise.all(servers.map(ask));
    if (responses.some(({ kind }) => kind === "unreachable")) return { state: "fails", isByApiServer: true };
    return responses.some(({ kind }) => kind === "failed") ? failedRequest : { state: "works" };
  },
};
