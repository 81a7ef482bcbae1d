import type { Node } from "../../desired/cluster/cluster.ts";
import { lacksApiServer } from "../../health/api-outage.ts";
import { matchesName } from "../../health/gates/gate-identity.ts";
import { findKubernetesNode } from "../../health/kubernetes-objects.ts";
import { findSymptoms } from "../../health/node-conditions.ts";
import { isUnreachableSymptom, kubernetesUnreachableSymptom, type Symptom } from "../../health/node-symptoms.ts";
import type { KubernetesReading, NodeFacts, NodeReading, ObservedNode } from "../../health/observation.ts";
import { observeInKubernetes } from "../../health/observe-cluster.ts";
import { unknownPods, withMirrorPods } from "../../health/static-pods.ts";
import type { Execution } from "../execution/execution.ts";
import type { WaitContext } from "../execution/node-task.ts";
import type { Baseline } from "../state/operation-record.ts";

/** `before` is the state before the change. `kubernetesName` is undefined if the task started without Kubernetes. */
export type NodeWatch = Pick<
  WaitContext,
  "node" | "ports" | "limits" | "kubernetesName" | "before" | "clock" | "signal"
> &
  Partial<Pick<WaitContext, "holdLock"> & Pick<Execution, "isPublished">>;

const unusableApi: Symptom = {
  kind: "static-pod",
  name: "kube-apiserver",
  text: "kube-apiserver is running, but no longer responds to requests",
};

const podsUnknown: Symptom = {
  kind: "kubernetes-silent",
  text: "neither Talos nor Kubernetes can tell whether its static pods are ready",
};

type HealthSample =
  | { readonly kind: "healthy"; readonly facts: NodeFacts }
  | { readonly kind: "unhealthy"; readonly symptoms: readonly Symptom[] };

/** Reads the node's health, trying up to `attempts` times if a response is missing. */
export async function sampleHealth(
  context: NodeWatch,
  { attempts }: { readonly attempts: number },
): Promise<HealthSample> {
  const { node, ports, signal } = context;
  const { symptoms, reading } = await examine(context, await ports.probes.nodes.observe(node, { signal }));
  if (attempts > 1 && symptoms.some(isUnreachableSymptom)) return sampleHealth(context, { attempts: attempts - 1 });
  if (symptoms.length > 0 || reading.kind !== "read") return { kind: "unhealthy", symptoms };
  return { kind: "healthy", facts: reading.facts };
}

/** Lists the node's symptoms. Kubernetes is only queried if Talos reports none. */
export async function readSymptoms(context: NodeWatch, reading: NodeReading): Promise<readonly Symptom[]> {
  return (await examine(context, reading)).symptoms;
}

interface Examination {
  readonly symptoms: readonly Symptom[];
  /** The node's reading, extended with the static pods that only Kubernetes knows about. */
  readonly reading: NodeReading;
}

async function examine(context: NodeWatch, reading: NodeReading): Promise<Examination> {
  const { node, before, ports, signal } = context;
  const fromTalos = [
    ...findNewIdentity(node, before, reading),
    ...findSymptoms({ node, reading }, undefined),
    ...findLostExtensions(before, reading),
  ];
  if (fromTalos.length > 0) return { symptoms: fromTalos, reading };

  const kubernetes = await observeInKubernetes({ node, reading }, ports.probes, { signal });
  const observed = withMirrorPods({ node, reading }, kubernetes);
  return { symptoms: await findInKubernetes(context, observed, kubernetes), reading: observed.reading };
}

async function findInKubernetes(
  context: NodeWatch,
  observed: ObservedNode,
  kubernetes: KubernetesReading,
): Promise<readonly Symptom[]> {
  const isInKubernetes = context.kubernetesName !== undefined || findKubernetesNode(observed, kubernetes) !== undefined;
  if (!isInKubernetes) return findWithoutKubernetes(observed, kubernetes);

  const symptoms = findSymptoms(observed, kubernetes);
  return symptoms.length > 0 ? symptoms : findUnusableApi(context);
}

/** Lists the symptoms of a node that hasn't been seen in Kubernetes since its task started. */
function findWithoutKubernetes(observed: ObservedNode, kubernetes: KubernetesReading): readonly Symptom[] {
  const { node, reading } = observed;
  // A repair that began during an outage isn't done while Talos still confirms that outage.
  const isStillDown = kubernetes.kind === "problem" && node.role === "controlplane" && lacksApiServer(observed);
  if (isStillDown) return [unusableApi];

  return reading.kind === "read" && unknownPods(reading.facts).length > 0 ? [podsUnknown] : [];
}

/**
 * Reports an API server that has stopped responding since the change.
 *
 * Before Talos 1.14, the API server's pod has no probes, so the pod is ready as long as its process runs.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go.
 */
async function findUnusableApi({ node, before, ports, signal }: NodeWatch): Promise<readonly Symptom[]> {
  if (!before?.servedApi || (await ports.probes.kubernetes.isServing(node, { signal }))) return [];

  // This runner may just have lost its connection.
  const kubernetes = await ports.probes.kubernetes.observe({ signal, node: before.kubernetesName, podsOn: [] });
  return [kubernetes.kind === "read" ? unusableApi : kubernetesUnreachableSymptom];
}

/**
 * Reports a node whose Kubernetes name or etcd member ID has changed.
 *
 * A change to the name in the settings is allowed, so that users can rename a node.
 */
function findNewIdentity(node: Node, before: Baseline | undefined, reading: NodeReading): readonly Symptom[] {
  if (before === undefined || reading.kind !== "read") return [];
  const { kubernetesName: name, etcd } = reading.facts;

  const hasChanged = (old: string | undefined, current: string) => old !== undefined && old !== current;
  const isRenamed = name !== undefined && hasChanged(before.kubernetesName, name) && !matchesName(name, node.name);
  if (isRenamed) {
    const text = `its name changed from ${before.kubernetesName} to ${name}`;
    const advice = `Set the hostname in the node's config. Once the node has its old name again, check \`kubectl get nodes\` for a leftover Node named ${name}.`;
    return [{ kind: "identity", text, advice, isFinal: true }];
  }

  const isNewMember = etcd !== undefined && hasChanged(before.memberId, etcd.memberId);
  return isNewMember ? [{ kind: "identity", text: "its etcd member ID changed" }] : [];
}

function findLostExtensions(before: Baseline | undefined, reading: NodeReading): readonly Symptom[] {
  if (reading.kind !== "read") return [];

  const running = reading.facts.extensions.map(({ name }) => name);
  const lost = before?.extensions?.filter((name) => !running.includes(name)) ?? [];
  return lost.map((name) => ({ kind: "machine", text: `its new image is missing the extension ${name}` }));
}
