/** Passes `pods/<name>:<port>/proxy/…` on to the server that stands for the pod. */

import { once } from "node:events";
import { type IncomingMessage, request, type ServerResponse } from "node:http";
import { textMapIn, viewConfig } from "../../config-view.ts";
import { type ApiState, getObject } from "../api/api-state.ts";
import type { MachineView } from "../controllers/machine-view.ts";
import { podKind } from "../objects/built-in-kinds.ts";
import { isReady, podSchema, viewAs } from "../objects/shapes.ts";
import { serviceUnavailable } from "../objects/status-error.ts";
import type { Content } from "./answer-resource.ts";
import type { ResourceRequest } from "./parse-request.ts";

export interface ProxiedPods {
  readonly api: ApiState;
  /** The URL of the server behind each `namespace/pod:port` or `namespace/https:pod:port`. */
  readonly podUrls: ReadonlyMap<string, string>;
  readonly machines: readonly MachineView[];
  /** Name of the machine whose API server is asked. */
  readonly server: string;
}

/**
 * Asks the pod, and returns its status with a function that sends its answer.
 *
 * @throws StatusError 404 for an unknown pod, 503 if nothing listens on the port
 */
export async function proxyPod(
  { api, podUrls, machines, server }: ProxiedPods,
  { namespace, name, subresource }: ResourceRequest,
  { method, type, body }: Content & { readonly method?: string },
) {
  const [podName = ""] = name.replace(/^https:/, "").split(":");
  const pod = viewAs(podSchema, getObject(api, podKind, { namespace, name: podName }));
  const host = machines.find(({ nodeName }) => nodeName === pod.spec.nodeName);
  if (host !== undefined && !pod.spec.hostNetwork && !passesPackets(machines, server, host)) return silence;

  const url = podUrls.get(`${namespace}/${name}`);
  const refused = serviceUnavailable("error trying to reach service: connect: connection refused");
  if (url === undefined || !isReady(pod)) throw refused;

  const headers = type === "" ? {} : { "content-type": type };
  const outgoing = request(url + subresource.slice("proxy".length), { method, headers, agent: false });
  outgoing.end(body === null ? undefined : JSON.stringify(body));
  const [answer]: IncomingMessage[] = await once(outgoing, "response").catch(() => []);
  if (answer === undefined) throw refused;

  const { statusCode: code = 0, headers: { "content-type": contentType = "text/plain" } = {} } = answer;
  const bytes = Buffer.concat(await answer.toArray());
  return { code, send: (to: ServerResponse) => void to.writeHead(code, { "content-type": contentType }).end(bytes) };
}

const silence = { code: 0, send: () => undefined };

/** Decides whether the pod network connects the machine named `server` with `host`. Either one can cut both directions. */
export function passesPackets(machines: readonly MachineView[], server: string, host: MachineView): boolean {
  if (host.name === server) return true;
  if (!forwardsPackets(host)) return false;
  return machines.filter(({ name }) => name === server).every(forwardsPackets);
}

function forwardsPackets({ activeConfig, broken }: MachineView): boolean {
  if (broken?.has("overlay")) return false;

  const config = viewConfig(activeConfig);
  const sysctls = {
    ...textMapIn(config.at("machine.sysctls")),
    ...textMapIn(config.ofKind("SysctlConfig")[0]?.["params"]),
  };
  return sysctls["net.ipv4.ip_forward"] !== "0";
}
