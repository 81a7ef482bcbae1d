import {
  ApiException,
  AppsV1Api,
  CoordinationV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
  KubernetesObjectApi,
  VersionApi,
} from "@kubernetes/client-node";
import type { SimulatedKubernetes } from "../../simulators/kubernetes/simulated-kubernetes.ts";

/** The official client. Default: an admin on the first control plane node. */
export function connectClient(kubernetes: SimulatedKubernetes, kubeconfig = kubernetes.kubeconfig()) {
  const config = new KubeConfig();
  config.loadFromString(kubeconfig);
  return {
    config,
    core: config.makeApiClient(CoreV1Api),
    apps: config.makeApiClient(AppsV1Api),
    coordination: config.makeApiClient(CoordinationV1Api),
    custom: config.makeApiClient(CustomObjectsApi),
    version: config.makeApiClient(VersionApi),
    objects: KubernetesObjectApi.makeApiClient(config),
  };
}

export interface Refusal {
  readonly code: number;
  readonly reason: string | undefined;
  readonly message: string;
  readonly details:
    | { readonly causes?: readonly { readonly reason?: string; readonly message?: string }[] }
    | undefined;
  readonly headers: Readonly<Record<string, string>>;
}

/** Returns the server's error Status. Fails if the request succeeds. */
export async function refusalOf(call: Promise<unknown>): Promise<Refusal> {
  const error: unknown = await call.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof ApiException)) throw new Error(`no refusal: ${String(error)}`);
  const status: unknown = typeof error.body === "string" ? JSON.parse(error.body) : error.body;
  const { reason, message, details } = status as Refusal; // a Status has these
  return { code: error.code, reason, message, details, headers: error.headers };
}
