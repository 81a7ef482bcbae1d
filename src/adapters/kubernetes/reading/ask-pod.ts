import type { Abortable, PodRequest } from "../../../health/probes.ts";
import { parseJson } from "../../../shared/untrusted-json.ts";
import { attempt, refused } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";

/** The API server would wait 30 seconds for an unreachable pod. */
const answerMs = 10_000;

const hint = "Check that the pod is running, and that no network policy keeps the API server from reaching it.";

/**
 * Matches the known causes in the API server's own error, because a pod's answer can look just like that error.
 * See `RoundTrip` in k8s.io/apimachinery/pkg/util/proxy/transport.go.
 */
const proxyFailure =
  /error trying to reach service.{0,200}?(connection refused|connection reset|no route to host|i\/o timeout|certificate required|bad certificate)/;

/** Implements `KubernetesProbe.askPod`. The pod's own error text is never quoted, because it could contain anything. */
export function askPod(call: CallApi, { pod, port, usesTls, path, query }: PodRequest, { signal }: Abortable) {
  const target = `${usesTls ? "https:" : ""}${encodeURIComponent(pod.name)}:${port}`;
  const request = {
    path: `/api/v1/namespaces/${encodeURIComponent(pod.namespace)}/pods/${target}/proxy${path}`,
    query,
  };

  return attempt(`reach the pod ${pod.namespace}/${pod.name} on port ${port}`, async (): Promise<unknown> => {
    // The next reading of the storage is the retry.
    const response = await call(request, { signal, isFinal: () => true, withinMs: answerMs });
    if (response.status === 200) return parseJson(response.text);

    const [cause] = proxyFailure.exec(response.text)?.slice(1) ?? [];
    throw refused(`the response has the status ${response.status}${cause ? ` (${cause})` : ""}`, hint);
  });
}
