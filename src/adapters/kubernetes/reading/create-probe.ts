/** Reads the state of Kubernetes for gates and health checks. */

import type {
  V1Node,
  V1NodeSpec,
  V1ObjectMeta,
  V1Pod,
  V1PodDisruptionBudget,
  V1PodStatus,
  VersionInfo,
} from "@kubernetes/client-node";
import { cordonMarkSchema } from "../../../health/cordon-mark-schema.ts";
import type {
  CordonMark,
  DisruptionBudget,
  KubernetesNode,
  KubernetesPod,
  KubernetesReading,
} from "../../../health/observation.ts";
import type { Abortable, KubernetesProbe, KubernetesScope } from "../../../health/probes.ts";
import { failedCall, type UserError } from "../../../shared/errors.ts";
import { ApiFailure, attempt, expectPresent } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { findCollection, listAll, requestJson } from "../connection/rest.ts";
import type { CallVia, ServerProbe } from "./ask-one-server.ts";
import type { ReadUpgraders } from "./create-upgrader-reader.ts";
import { readLeaderLease } from "./leader-lease.ts";
import { readSelector } from "./read-selector.ts";

/** The timeout for a kubelet request. The API server would wait 30 seconds for an unreachable kubelet. */
const kubeletMs = 10_000;
/** The error text for an unreachable kubelet. See `RoundTrip` in k8s.io/apimachinery/pkg/util/proxy/transport.go. */
const proxyFailure = "error trying to reach service";

/** Creates the read-only calls that observe the cluster and list objects for checks. */
export function createProbe(via: CallVia, readUpgraders: ReadUpgraders): Omit<KubernetesProbe, keyof ServerProbe> {
  const call = via(undefined);
  return {
    observe: (options) => observe(call, readUpgraders, options),
    podsIn: (namespaces, abortable) => attempt("list pods", () => listPodsIn(call, new Set(namespaces), abortable)),
    leaderLease: (component, abortable) =>
      attempt(`read the Lease of ${component}`, () => readLeaderLease(call, component, abortable)),
    askKubelet: async (nodeName, path, { signal, server }) => {
      const request = { path: `/api/v1/nodes/${encodeURIComponent(nodeName)}/proxy/${path}` };
      try {
        const withoutRetry = { signal, isFinal: () => true, withinMs: kubeletMs };
        const { status, text } = await via(server)(request, withoutRetry);
        if (status === 200) return { kind: "read", text };
        return { kind: text.includes(proxyFailure) ? "unreachable" : "failed" };
      } catch (error) {
        if (!(error instanceof ApiFailure)) throw error;
        return { kind: error.problem.kind === "timeout" ? "unreachable" : "failed" };
      }
    },
    resources: (selection, abortable) =>
      attempt(`list ${selection.kind} (${selection.apiVersion})`, async () => {
        const { apiVersion, kind, name, labels } = selection;
        const path = await findCollection(call, selection, abortable);
        if (path === undefined && selection.requiresKind) throw unknownKind(kind, apiVersion);
        if (path === undefined) return [];

        const query: Record<string, string> = {};
        if (name) query["fieldSelector"] = `metadata.name=${name}`;
        if (labels) query["labelSelector"] = labels;

        // List items have no apiVersion or kind.
        return listAll(call, { path, query }, (item: object) => ({ apiVersion, kind, ...item }), abortable);
      }),
  };
}

function unknownKind(kind: string, apiVersion: string): UserError {
  return failedCall(`Cannot list ${kind} (${apiVersion})`, "the cluster has no such kind", {
    code: "kubernetes_failed",
    hint: "Compare apiVersion and kind with the output of `kubectl api-resources`.",
  });
}

async function observe(
  call: CallApi,
  readUpgraders: ReadUpgraders,
  { signal, node, ...scope }: Abortable & KubernetesScope,
): Promise<KubernetesReading> {
  // If one request fails, cancel the others.
  const stop = new AbortController();
  const options = { signal: AbortSignal.any([signal, stop.signal]) };

  try {
    const [{ gitVersion }, nodes, pods, budgets, upgraders] = await Promise.all([
      requestJson<VersionInfo>(call, { path: "/version" }, options),
      listNodes(call, node, options),
      listPods(call, scope, options),
      node === undefined ? listBudgets(call, options) : [],
      node === undefined ? readUpgraders(options) : undefined,
    ]);
    return { kind: "read", facts: { version: expectPresent(gitVersion), nodes, pods, budgets, upgraders } };
  } catch (error) {
    if (!(error instanceof ApiFailure)) throw error;
    return { kind: "problem", problem: error.problem };
  } finally {
    stop.abort();
  }
}

function listNodes(call: CallApi, name: string | undefined, abortable: Abortable) {
  const query = name === undefined ? undefined : { fieldSelector: `metadata.name=${name}` };
  return listAll(call, { path: "/api/v1/nodes", query }, readNode, abortable);
}

/** Above this many nodes or namespaces, listing all pods is cheaper than sending one request for each. */
const maxPodLists = 32;

/** Lists at least the pods in the scope. With more than `maxPodLists` nodes, it includes the pods on all nodes. */
async function listPods(call: CallApi, scope: KubernetesScope, abortable: Abortable) {
  const { podsOn: nodes, namespace, systemApps } = scope;
  const path = namespace === undefined ? "/api/v1/pods" : `/api/v1/namespaces/${namespace}/pods`;
  if (nodes === undefined || nodes.length > maxPodLists) return listAll(call, { path }, readPod, abortable);

  const listOn = (node: string) =>
    listAll(call, { path, query: { fieldSelector: `spec.nodeName=${node}` } }, readPod, abortable);
  const systemPods = systemApps ? await listSystemPods(call, systemApps, abortable) : [];
  const systemPodsOnOtherNodes = systemPods.filter(({ node = "" }) => !nodes.includes(node));
  return [...systemPodsOnOtherNodes, ...(await Promise.all([...new Set(nodes)].map(listOn))).flat()];
}

/** Lists the pods in the namespaces. With more than `maxPodLists` namespaces, it lists the pods in all namespaces. */
async function listPodsIn(call: CallApi, namespaces: ReadonlySet<string>, abortable: Abortable) {
  const allNamespaces = {};
  const scopes = namespaces.size > maxPodLists ? [allNamespaces] : [...namespaces].map((namespace) => ({ namespace }));
  return (await Promise.all(scopes.map((scope) => listPods(call, scope, abortable)))).flat();
}

function listSystemPods(call: CallApi, apps: readonly string[], abortable: Abortable) {
  const query = { labelSelector: `k8s-app in (${apps.join()})` };
  return listAll(call, { path: "/api/v1/namespaces/kube-system/pods", query }, readPod, abortable);
}

async function listBudgets(call: CallApi, abortable: Abortable) {
  const budgets = await listAll(call, { path: "/apis/policy/v1/poddisruptionbudgets" }, readBudget, abortable);
  return budgets.filter((budget) => budget !== undefined);
}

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
/** Captures the version in `Talos (v1.11.5)`. */
const talosOsImage = /^Talos \((v[\w.-]+)\)$/;

/** Reduces a Node to what gates and drains need. */
function readNode({ metadata = {}, spec, status }: V1Node): KubernetesNode {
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
  try {
    return cordonMarkSchema.parse(JSON.parse(text));
  } catch {
    return { operation: "unknown", at: "" };
  }
}

/** The kubelet sets this on the mirror pod of a static pod. */
const mirrorAnnotation = "kubernetes.io/config.mirror";

/** Returns a static pod's version. The format must match `manifestsCall` in talos/reading/read-static-pods.ts. */
function readManifestVersion(annotations: Readonly<Record<string, string>>): string | undefined {
  const versions = ["config", "config-file", "secrets"].map((part) => annotations[`talos.dev/${part}-version`]);
  return versions.some(Boolean) ? versions.join("/") : undefined;
}

/** Reduces a Pod to what gates and drains need. */
export function readPod({ metadata = {}, spec, status }: V1Pod): KubernetesPod {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  const ready = status?.conditions?.find(({ type }) => type === "Ready");
  return {
    namespace: expectPresent(metadata.namespace),
    name: expectPresent(metadata.name),
    uid: expectPresent(metadata.uid),
    node: spec?.nodeName || undefined,
    phase: status?.phase ?? "Unknown",
    ready: ready?.status === "True",
    startedAt: toMs(status?.startTime),
    readyChangedAt: toMs(ready?.lastTransitionTime),
    recoveredAt: readLastCrashRestart(status),
    labels: metadata.labels ?? {},
    owner: owner?.kind,
    ownerName: owner?.name,
    ownerApiVersion: owner?.apiVersion,
    manifestVersion: readManifestVersion(metadata.annotations ?? {}),
    mirror: metadata.annotations?.[mirrorAnnotation] !== undefined,
    restarts: status?.containerStatuses?.reduce((sum, { restartCount }) => sum + restartCount, 0),
    deleting: metadata.deletionTimestamp !== undefined,
    grace: readGrace(metadata),
    images: Object.fromEntries(spec?.containers?.map(({ name, image = "" }) => [name, image]) ?? []),
    hasEmptyDir: spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined),
    hasHostPath: spec?.volumes?.some(({ hostPath }) => hostPath !== undefined) || undefined,
    hostNetwork: spec?.hostNetwork || undefined,
    address: status?.podIP,
    priorityClass: spec?.priorityClassName,
    installsCni: spec?.volumes?.some(({ hostPath }) => hostPath?.path.startsWith("/etc/cni")) || undefined,
    tolerations: spec?.tolerations,
    trouble: readTrouble(status),
    claims: spec?.volumes?.flatMap(({ name, ephemeral, persistentVolumeClaim }) => {
      const claim = ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName;
      return claim === undefined ? [] : [`${metadata.namespace}/${claim}`];
    }),
  };
}

const imageReasons = ["ErrImagePull", "ImagePullBackOff", "InvalidImageName"];

/** Tells why a pod doesn't run, if its status says so. */
export function readTrouble(status: V1PodStatus = {}): KubernetesPod["trouble"] {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = status;
  if (conditions.some(({ type, reason }) => type === "PodScheduled" && reason === "Unschedulable")) return "no-node";

  const states = [...initContainerStatuses, ...containerStatuses].flatMap(({ state }) => state ?? []);
  if (states.some(({ waiting }) => imageReasons.includes(waiting?.reason ?? ""))) return "lacks-image";

  const hasCrashed = states.some(({ waiting, terminated }) => {
    return waiting?.reason === "CrashLoopBackOff" || ["Error", "OOMKilled"].includes(terminated?.reason ?? "");
  });
  return hasCrashed && status.phase !== "Failed" ? "crashes" : undefined;
}

/** The kubelet gives these reasons for a container that it finds dead after a power cut. */
const powerLossReasons: readonly (string | undefined)[] = ["Unknown", "ContainerStatusUnknown"];

/** Returns when a container of the pod last restarted after a crash, in Unix milliseconds. */
function readLastCrashRestart({ conditions = [], containerStatuses = [] }: V1PodStatus = {}): number | undefined {
  // A reboot stops containers with any exit code, but unlike a crash, a reboot also gives the pod a new sandbox.
  const sandbox = conditions.find(({ type }) => type === "PodReadyToStartContainers");
  const sandboxAt = toMs(sandbox?.lastTransitionTime) ?? 0;

  const starts = containerStatuses.flatMap(({ state, lastState: { terminated } = {} }) => {
    if (terminated === undefined || powerLossReasons.includes(terminated.reason)) return [];
    const endedBeforeSandbox = (toMs(terminated.finishedAt) ?? 0) < sandboxAt;
    if (endedBeforeSandbox) return [];
    return toMs(state?.running?.startedAt) ?? [];
  });
  return starts.length > 0 ? Math.max(...starts) : undefined;
}

/** Converts a time to Unix milliseconds. The client's types say Date, but the JSON has a string or null. */
const toMs = (time: Date | undefined): number | undefined => (time ? new Date(time).getTime() : undefined);

/** Reads a terminating pod's grace period. `deletionTimestamp` is the end of that period, not its start. */
function readGrace({ deletionTimestamp, deletionGracePeriodSeconds = 0 }: V1ObjectMeta): KubernetesPod["grace"] {
  if (deletionTimestamp === undefined) return undefined;
  return { seconds: deletionGracePeriodSeconds, endsAt: new Date(deletionTimestamp).getTime() };
}

/** Converts a PodDisruptionBudget. Returns undefined if it has no selector, and so matches no pods in policy/v1. */
function readBudget({ metadata, spec, status }: V1PodDisruptionBudget): DisruptionBudget | undefined {
  const selector = spec?.selector;
  if (selector === undefined) return undefined;

  return {
    namespace: expectPresent(metadata?.namespace),
    name: expectPresent(metadata?.name),
    selector: readSelector(selector),
    disruptionsAllowed: status?.disruptionsAllowed ?? 0,
    currentHealthy: status?.currentHealthy ?? 0,
    desiredHealthy: status?.desiredHealthy ?? 0,
    lacksPods: (status?.currentHealthy ?? 0) < (status?.expectedPods ?? 0) || undefined,
  };
}
