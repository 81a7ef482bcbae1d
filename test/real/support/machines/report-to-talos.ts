/** Does what the controllers of Talos do between a machine and its Kubernetes. */
import { Agent, request } from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import { z } from "zod";
import type { Authority } from "../../../../simulators/certificates/authority.ts";
import { describeNode } from "../../../../simulators/kubernetes/controllers/describe-node.ts";
import { staticComponents } from "../../../../simulators/kubernetes/controllers/static-components.ts";
import { asObject } from "../../../../simulators/kubernetes/objects/json.ts";
import { kubePrism } from "./node-files.ts";
import type { RealNode } from "./real-node.ts";

/** Resolves to undefined unless the API server answers with a success. */
type CallApi = (method: string, path: string, body?: object) => Promise<unknown>;

/** Keeps each machine informed about its static pods and its Node. */
export function reportToTalos(nodes: readonly RealNode[], authority: Authority): void {
  const callApi = connectApi(authority);
  for (const node of nodes) {
    void repeat(() => reportPods(node));
    void repeat(() => reportNode(node, callApi));
  }
  void repeat(() => releaseLeases(nodes, callApi));
}

async function repeat(step: () => Promise<void>): Promise<never> {
  for (;;) await Promise.all([step(), setTimeout(1000)]);
}

async function reportPods(node: RealNode): Promise<void> {
  await node.readPods();
  if (!node.isRunning) return;

  const { machine, containers } = node;
  machine.podStatuses = staticComponents.flatMap((name) =>
    containers
      .filter((one) => one.name === name)
      .map(({ ready, restartCount }) => ({ name, ready, restarts: restartCount })),
  );
  machine.podsReady = containers.length > 0 && containers.every(({ ready }) => ready);
  machine.changed();
}

const nodeSchema = z.object({
  metadata: z.object({ labels: z.record(z.string(), z.string()) }),
  spec: z.object({ unschedulable: z.boolean().default(false) }),
  status: z.object({ conditions: z.array(z.object({ type: z.string(), status: z.string() })) }),
});

/** Also adds the labels that a kubelet may not give itself. */
async function reportNode(node: RealNode, callApi: CallApi): Promise<void> {
  const { machine } = node;
  const path = `/api/v1/nodes/${machine.nodeName}`;
  const answer = node.isRunning ? await callApi("GET", path) : undefined;
  if (answer === undefined || !node.isRunning) return;

  const { metadata, spec, status } = nodeSchema.parse(answer);
  machine.nodeReady = status.conditions.some((condition) => condition.type === "Ready" && condition.status === "True");
  machine.unschedulable = spec.unschedulable;
  machine.changed();

  const labels = asObject(asObject(describeNode(machine)["metadata"])["labels"]);
  const lacksLabel = Object.keys(labels).some((key) => metadata.labels[key] === undefined);
  if (lacksLabel) await callApi("PATCH", path, { metadata: { labels } });
}

const leaseSchema = z.object({
  metadata: z.object({ resourceVersion: z.string() }),
  spec: z.object({ holderIdentity: z.string(), renewTime: z.coerce.date() }),
});

/** Ends the term of a leader whose process is gone, because its Lease would last for ten minutes. */
async function releaseLeases(nodes: readonly RealNode[], callApi: CallApi): Promise<void> {
  for (const name of ["kube-controller-manager", "kube-scheduler"]) {
    const path = `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}`;
    const { data: lease } = leaseSchema.safeParse(await callApi("GET", path));
    const holder = nodes.find(({ machine }) => lease?.spec.holderIdentity.startsWith(`${machine.nodeName}_`));
    if (lease === undefined || holder === undefined) continue;

    const container = holder.containers.find((one) => one.name === name);
    const startedAt = container?.state.running?.startedAt;
    const isGone = !holder.isRunning || (startedAt !== undefined && startedAt > lease.spec.renewTime);
    if (isGone) await callApi("DELETE", path, { preconditions: lease.metadata });
  }
}

function connectApi(authority: Authority): CallApi {
  const { certificate: cert, key } = authority.issueClient({ commonName: "talos:admin", roles: ["system:masters"] });
  const agent = new Agent({ ca: authority.certificate, cert, key, keepAlive: true });

  return (method, path, body) =>
    new Promise((resolve) => {
      const text = JSON.stringify(body) ?? "";
      const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
      const headers = { "content-type": type, "content-length": Buffer.byteLength(text) };
      request({ ...kubePrism, method, path, headers, agent }, async (response) => {
        const answer = await json(response).catch(() => undefined);
        resolve(response.statusCode === 200 ? answer : undefined);
      })
        .on("error", () => resolve(undefined))
        .end(text);
    });
}
