import type { Node } from "../../desired/cluster/cluster.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import { readLiveConfig } from "../effects/network-mismatches.ts";
import { findKubernetesNode, noNode, podsOn } from "../kubernetes-objects.ts";
import type { KubernetesReading, NodeFacts } from "../observation.ts";
import type { ClusterProbes } from "../observe-cluster.ts";
import type { Abortable } from "../probes.ts";
import type { AbilitySource } from "./ability.ts";

/** What the probes need, apart from the node. */
export interface ProbeAccess extends Abortable {
  readonly ports: {
    readonly probes: ClusterProbes;
    readonly components: AbilitySource["nodes"];
    readonly liveNodes: LiveNodes;
  };
  /** All nodes of the cluster. */
  readonly nodes: readonly Node[];
}

export type ProbeSubject = Pick<AbilitySource, "node" | "facts" | "steadySince"> &
  Partial<Pick<AbilitySource, "reading" | "hasRebooted" | "server" | "suspects" | "runTestPod">>;

/** Returns all that a node's probes need. It reads Kubernetes, unless a reading is given. Rejects only if the signal aborts. */
export async function openSource(subject: ProbeSubject, access: ProbeAccess): Promise<AbilitySource> {
  const { probes, components, liveNodes } = access.ports;
  const { node, facts } = subject;
  const source = { ...subject, nodes: components, liveNodes, kubernetes: probes.kubernetes, signal: access.signal };
  const nodeName = facts.kubernetesName ?? node.name;
  const reading = subject.reading ?? (await readKubernetes(nodeName, access));
  let config: ReturnType<typeof readLiveConfig> | undefined;

  return {
    ...source,
    reading,
    known: findKubernetesNode({ node, reading: { kind: "read", facts } }, reading),
    pods: reading.kind === "read" ? podsOn(nodeName, reading) : undefined,
    readConfig: () => {
      config ??= readLiveConfig(source);
      return config;
    },
    readControlPlane: () => readControlPlane(access),
  };
}

async function readKubernetes(nodeName: string, { ports, signal }: ProbeAccess): Promise<KubernetesReading> {
  const read = () => ports.probes.kubernetes.observe({ signal, node: nodeName, podsOn: [nodeName, noNode] });
  const first = await read();
  return first.kind === "read" ? first : read();
}

async function readControlPlane({ nodes, ports, signal }: ProbeAccess): Promise<readonly NodeFacts[]> {
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const readings = await Promise.all(controlPlane.map((node) => ports.probes.nodes.observe(node, { signal })));
  return readings.flatMap((reading) => (reading.kind === "read" ? [reading.facts] : []));
}
