/** Reads the state of Kubernetes for gates and health checks. */

import type { V1PodDisruptionBudget, VersionInfo } from "@kubernetes/client-node";
import type { DisruptionBudget, KubernetesReading } from "../../../health/observation.ts";
import type { Abortable, KubernetesProbe, KubernetesScope } from "../../../health/probes.ts";
import { failedCall, type UserError } from "../../../shared/errors.ts";
import { ApiFailure, attempt, expectPresent, ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { findCollection, listAll, requestJson } from "../connection/rest.ts";
import type { CallVia, ServerProbe } from "./ask-one-server.ts";
import { askPod } from "./ask-pod.ts";
import type { ReadUpgraders } from "./create-upgrader-reader.ts";
import { readLeaderLease } from "./leader-lease.ts";
import { readNode } from "./read-node.ts";
import { readPod } from "./read-pod.ts";
import { readSelector } from "./read-selector.ts";

/** The timeout for a kubelet request. The API server would wait 30 seconds for an unreachable kubelet. */
const kubeletMs = 10_000;
/** The error text for an unreachable kubelet. See `RoundTrip` in k8s.io/apimachinery/pkg/util/proxy/transport.go. */
const proxyFailure = "error trying to reach service";

/** Creates the read-only calls that observe the cluster and list objects for checks. */
export function createProbe(via: CallVia, readUpgraders: ReadUpgraders): Omit<KubernetesProbe, keyof ServerProbe> {
  const call = via(undefined);
  const knownPaths = new Map<string, boolean>();
  const hasPath = async (path: string, abortable: Abortable) => {
    const exists = knownPaths.get(path) ?? Boolean(await requestJson(call, { path }, abortable).catch(ignoreNotFound));
    knownPaths.set(path, exists);
    return exists;
  };

  return {
    hasPath: (path, abortable) => attempt("detect replicated storage", () => hasPath(path, abortable)),
    askPod: (request, abortable) => askPod(call, request, abortable),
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
