import type { Node } from "../../desired/cluster/cluster.ts";
import type { LiveNodes } from "../../diff/live-nodes.ts";
import { readLiveConfig } from "../effects/network-mismatches.ts";
import type { KubernetesPod, NodeFacts } from "../observation.ts";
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

type Subject = Pick<AbilitySource, "node" | "facts" | "steadySince"> & Partial<Pick<AbilitySource, "pods">>;

/** Returns all that a node's probes need. It reads its pods, unless they are given. Rejects only if the signal aborts. */
export async function openSource(subject: Subject, access: ProbeAccess): Promise<AbilitySource> {
  const { probes, components, liveNodes } = access.ports;
  const source = { ...subject, nodes: components, liveNodes, kubernetes: probes.kubernetes, signal: access.signal };
  let config: ReturnType<typeof readLiveConfig> | undefined;
  return {
    ...source,
    pods: subject.pods ?? (await readPods(subject.facts, access)),
    readConfig: () => {
      config ??= readLiveConfig(source);
      return config;
    },
    readControlPlane: () => readControlPlane(access),
  };
}

async function readPods(
  { kubernetesName: name }: NodeFacts,
  { ports, signal }: ProbeAccess,
): Promise<readonly KubernetesPod[] | undefined> {
  if (name === undefined) return [];
  const read = () => ports.probes.kubernetes.observe({ signal, node: name, podsOn: [name] });
  const first = await read();
  const reading = first.kind === "read" ? first : await read();
  return reading.kind === "read" ? reading.facts.pods.filter(({ node }) => node === name) : undefined;
}

async function readControlPlane({ nodes, ports, signal }: ProbeAccess): Promise<readonly NodeFacts[]> {
  const controlPlane = nodes.filter(({ role }) => role === "controlplane");
  const readings = await Promise.all(controlPlane.map((node) => ports.probes.nodes.observe(node, { signal })));
  return readings.flatMap((reading) => (reading.kind === "read" ? [reading.facts] : []));
}
