/** Removes one pod: through the Eviction API, which respects PodDisruptionBudgets, or by deleting it. */
import type { V1Eviction } from "@kubernetes/client-node";
import type { KubernetesPod } from "../../../health/observation.ts";
import type { Abortable } from "../../../health/probes.ts";
import type { Eviction } from "../../../operations/ports/kubernetes-control.ts";
import { ApiRefusal, onRefusal } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { fieldManager, requestJson } from "../connection/rest.ts";
import type { ApiResponse } from "../connection/send-request.ts";

type PodId = Pick<KubernetesPod, "namespace" | "name" | "uid">;

/** Distinguishes a PodDisruptionBudget's 429 from rate limiting. */
const budgetCause = "DisruptionBudget";
const terminatingCause = "NamespaceTerminating";
/** The statuses for a pod that is already gone. 409 means that a new pod has taken its name. */
const goneStatuses = [404, 409];

/** Asks Kubernetes to evict a pod, without waiting until it is gone. A blocked eviction is a result, not an error. */
export async function evict(call: CallApi, pod: PodId, { signal }: Abortable): Promise<Eviction> {
  const body: V1Eviction = {
    apiVersion: "policy/v1",
    kind: "Eviction",
    metadata: { namespace: pod.namespace, name: pod.name },
    deleteOptions: { preconditions: { uid: pod.uid } },
  };
  const path = `${pathOf(pod)}/eviction`;
  const isFinal = (response: ApiResponse) => readBlock(new ApiRefusal(response)) !== undefined;

  try {
    await requestJson(call, { method: "POST", path, query: { fieldManager }, body }, { signal, isFinal });
    return { kind: "evicted" };
  } catch (error) {
    if (error instanceof ApiRefusal) return readRefusal(error);
    throw error;
  }
}

/** Deletes a pod with its own grace period, without waiting until it is gone. Succeeds if it is gone already. */
export async function deletePod(call: CallApi, pod: PodId, abortable: Abortable): Promise<void> {
  const body = { preconditions: { uid: pod.uid } };
  const ignoreGone = onRefusal(goneStatuses, () => undefined);
  await requestJson(call, { method: "DELETE", path: pathOf(pod), body }, abortable).catch(ignoreGone);
}

function pathOf({ namespace, name }: PodId): string {
  return `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}`;
}

function readRefusal(refusal: ApiRefusal): Eviction {
  const { status } = refusal;
  if (goneStatuses.includes(status)) return { kind: "gone" };
  // The namespace is being deleted, together with its pods.
  if (status === 403 && hasCause(refusal, terminatingCause)) return { kind: "evicted" };

  const block = readBlock(refusal);
  if (block === undefined) throw refusal;
  return block;
}

/**
 * Matches the denial of an admission webhook, in the API server's wording. KubeVirt denies an eviction with the status
 * 429 until it has migrated the virtual machine: see its docs/handling-eviction-requests.md.
 */
const webhookDenial = /admission webhook "[^"]*" denied the request.*/;

/** Recognizes a blocked eviction, whose status would otherwise mean that the API server is overloaded or failing. */
function readBlock(refusal: ApiRefusal): Eviction | undefined {
  const { status, message, retryAfterSeconds } = refusal;
  if (status !== 429 && status !== 500) return undefined;
  if (hasCause(refusal, budgetCause)) return blockedBy(refusal);
  if (message.includes("more than one PodDisruptionBudget")) return { kind: "blocked", hasSeveralBudgets: true };

  const [denial] = webhookDenial.exec(message) ?? [];
  return denial === undefined ? undefined : { kind: "blocked", denial, retryAfterSeconds };
}

const hasCause = ({ causes }: ApiRefusal, reason: string): boolean => causes.some((cause) => cause.reason === reason);

function blockedBy({ causes, retryAfterSeconds }: ApiRefusal): Eviction {
  const message = causes.find(({ reason }) => reason === budgetCause)?.message ?? "";
  // "The disruption budget web needs 1 healthy pods and has 1 currently". Accept only a valid DNS name.
  const budget = /disruption budget ([a-z0-9][a-z0-9.-]{0,252}) /.exec(message)?.[1];
  return { kind: "blocked", budget, retryAfterSeconds };
}
