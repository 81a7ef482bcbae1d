import type { Node } from "../../desired/cluster/cluster.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import { readLiveConfig } from "../effects/network-mismatches.ts";
import { findKubernetesNode, noNode, podsOn } from "../kubernetes-objects.ts";
import type { NodeFacts } from "../observation.ts";
import { type ClusterProbes, observeWithRetry } from "../observe-cluster.ts";
import type { Abortable } from "../probes.ts";
import type { ProbeSource } from "./probe.ts";

/** What the probes need, apart from the node. */
export interface ProbeAccess extends Abortable {
  readonly ports: {
    readonly probes: ClusterProbes;
    readonly components: ProbeSource["nodes"];
    readonly liveNodes: LiveNodes;
  };
  /** All nodes of the cluster. */
  readonly nodes: readonly Node[];
}

export type ProbeSubject = Pick<ProbeSource, "node" | "facts" | "steadySince"> &
  Partial<Pick<ProbeSource, "reading" | "hasRebooted" | "server" | "suspects" | "runTestPod">>;

/** Builds a node's `ProbeSource`, reading Kubernetes unless a reading is given. Rejects only if the signal aborts. */
export async function openSource(subject: ProbeSubject, access: ProbeAccess): Promise<ProbeSource> {
  const { probes, components, liveNodes } = access.ports;
  const { node, facts } = subject;
  const source = { ...subject, nodes: components, liveNodes, kubernetes: probes.kubernetes, signal: access.signal };
  const nodeName = facts.kubernetesName ?? node.name;
  const scope = { node: nodeName, podsOn: [nodeName, noNode], signal: access.signal };
  const reading = subject.reading ?? (await observeWithRetry(probes.kubernetes, scope));
  let config: ReturnType<typeof readLiveConfig> | undefined;

  return {
    ...source,
    reading,
    kubernetesNode: findKubernetesNode({ node, reading: { kind: "read", facts } }, reading),
    pods: reading.kind === "read" ? podsOn(nodeName, reading) : undefined,
    readConfig: () => {
      config ??= readLiveConfig(source);
      return config;
    },
    readControlPlane: () => readControlPlane(access),
  };
}

async function readControlPlane({ nodes, ports, signal }: ProbeAccess): Promise<readonly NodeFacts[]> {
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const readings = await Promise.all(controlPlane.map((node) => ports.probes.nodes.observe(node, { signal })));
  return readings.flatMap((reading) => (reading.kind === "read" ? [reading.facts] : []));
}
