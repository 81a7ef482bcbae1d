import type { V1Node, V1NodeSpec } from "@kubernetes/client-node";
import { cordonMarkSchema } from "../../../health/cordon-mark-schema.ts";
import type { CordonMark, KubernetesNode } from "../../../health/observation.ts";
import { parseJson } from "../../../shared/untrusted-json.ts";
import { expectPresent } from "../connection/api-failure.ts";

/** Marks a cordon as ours, and names the operation. */
export const cordonAnnotation = "talos-chatops/cordon";

/**
 * The annotations of Talos' own cordons. Whoever sets an annotation also removes any cordon that has it.
 * - `node` is set by a node that shuts down. See Talos v1.13.9,
 *   internal/app/machined/pkg/controllers/k8s/node_apply.go.
 * - `client` is set during a drain by talosctl 1.15 or later, and by other Sidero Labs clients.
 */
export const talosCordonAnnotations = { node: "talos.dev/cordoned", client: "talos.dev/client-cordoned" } as const;

/**
 * Tells which part of Talos has cordoned the Node, if any.
 *
 * Our cordons always remove Talos' annotations, so if a Node has both, our annotation is stale.
 */
export function readTalosCordon({ metadata, spec }: V1Node): KubernetesNode["talosCordon"] {
  if (!spec?.unschedulable) return undefined;
  return (["node", "client"] as const).find((by) => metadata?.annotations?.[talosCordonAnnotations[by]] !== undefined);
}

const controlPlaneLabel = "node-role.kubernetes.io/control-plane";
/** Captures the version in `Talos (v1.11.5)`. See Talos v1.13.9, pkg/machinery/constants/constants.go. */
const talosOsImage = /^Talos \((v[\w.-]+)\)$/;

/** Reduces a Node to what gates and drains need. */
export function readNode({ metadata = {}, spec, status }: V1Node): KubernetesNode {
  const addresses = (status?.addresses ?? []).filter(({ type }) => type === "InternalIP" || type === "ExternalIP");
  const ready = status?.conditions?.find(({ type }) => type === "Ready");
  const talosCordon = readTalosCordon({ metadata, spec });
  const cordon = talosCordon ? undefined : readCordonMark(metadata.annotations?.[cordonAnnotation]);
  // The condition's reason is always KubeletNotReady. The container runtime's reason is part of the message.
  const lacksNetwork = ready?.status === "False" && ready.message?.includes("NetworkPluginNotReady");
  const pressure = status?.conditions?.filter(({ type, status: is }) => type.endsWith("Pressure") && is === "True");

  return {
    name: expectPresent(metadata.name),
    addresses: addresses.map(({ address }) => address),
    controlPlane: metadata.labels?.[controlPlaneLabel] !== undefined,
    labels: metadata.labels,
    ready: ready?.status === "True",
    awaitsCni: lacksNetwork || undefined,
    pressure: pressure?.length ? pressure.map(({ type }) => type) : undefined,
    maxPods: Number(status?.allocatable?.["pods"]) || undefined,
    unschedulable: spec?.unschedulable ?? false,
    taints: readTaints(spec),
    cordon,
    talosCordon,
    kubeletVersion: status?.nodeInfo?.kubeletVersion ?? "",
    talosVersion: talosOsImage.exec(status?.nodeInfo?.osImage ?? "")?.[1],
    bootId: status?.nodeInfo?.bootID,
  };
}

/** Kubernetes sets taints with this prefix for a cordon or a condition, which have their own fields. */
const stateTaintPrefix = "node.kubernetes.io/";

function readTaints({ taints = [] }: V1NodeSpec = {}): KubernetesNode["taints"] {
  const blocking = taints.filter(
    ({ key, effect }) => effect !== "PreferNoSchedule" && !key.startsWith(stateTaintPrefix),
  );
  return blocking.length === 0 ? undefined : blocking.map(({ key, value, effect }) => ({ key, value, effect }));
}

/** Parses our cordon annotation. An unreadable annotation still marks the cordon as ours. */
export function readCordonMark(text: string | undefined): CordonMark | undefined {
  if (text === undefined) return undefined;
  return cordonMarkSchema.safeParse(parseJson(text)).data ?? { operation: "unknown", at: "" };
}
