/** Answers `nodes/<name>/proxy/…` for the node's kubelet. */
import type { ServerResponse } from "node:http";
import { type ApiState, getObject } from "../api/api-state.ts";
import type { MachineView } from "../controllers/machine-view.ts";
import { nodeKind } from "../objects/built-in-kinds.ts";
import { type StatusError, serviceUnavailable } from "../objects/status-error.ts";
import type { ResourceRequest } from "./parse-request.ts";
import { sendJson, sendText } from "./send-answer.ts";

export interface ProxiedCluster {
  readonly api: ApiState;
  readonly machines: readonly MachineView[];
}

/**
 * Asks the node's kubelet, and returns a function that sends its answer. A Node without a machine has no pods.
 *
 * @throws StatusError 404 for an unknown Node, 503 if the kubelet can't be reached
 */
export function proxyKubelet(
  { api, machines }: ProxiedCluster,
  { name, subresource }: ResourceRequest,
): (response: ServerResponse) => void {
  getObject(api, nodeKind, { namespace: "", name });

  const machine = machines.find(({ nodeName }) => nodeName === name);
  if (machine?.kubeletRunning === false)
    throw unreachable(`dial tcp ${machine.address}:10250: connect: connection refused`);
  if (machine?.isKubeletUnreadable) throw unreachable("remote error: tls: internal error");

  if (subresource === "proxy/healthz") return (response) => sendText(response, 200, "ok");

  const items = machine?.userPods ?? [];
  return (response) => sendJson(response, 200, { kind: "PodList", apiVersion: "v1", metadata: {}, items });
}

const unreachable = (cause: string): StatusError => serviceUnavailable(`error trying to reach service: ${cause}`);
