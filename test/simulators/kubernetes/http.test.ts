import { once } from "node:events";
import { request } from "node:https";
import { describe, expect, it } from "vitest";
import type { SimulatedKubernetes } from "../../../simulators/kubernetes/simulated-kubernetes.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";
import { deployment } from "./manifests.ts";

interface RawRequest {
  readonly path: string;
  readonly signal?: AbortSignal;
}

/** Sends a raw request, without a Kubernetes client. */
async function send({ authority, servers }: SimulatedKubernetes, { path, signal }: RawRequest) {
  const client = authority.issueClient({ roles: ["system:masters"], commonName: "admin" });
  const outgoing = request(`${servers[0]}${path}`, {
    agent: false,
    ca: authority.certificate,
    cert: client.certificate,
    key: client.key,
    signal,
  });
  outgoing.end();
  const [response] = await once(outgoing, "response");
  const text: string = (await response.setEncoding("utf8").toArray()).join("");
  return { code: response.statusCode, headers: response.headers, text };
}

describe("over HTTP", () => {
  it.each([
    { path: "/api", code: 200, text: '"kind":"APIVersions"' },
    { path: "/version", code: 200, text: '"gitVersion":"v1.34.1"' },
    { path: "/nowhere", code: 404, text: "404 page not found" },
    { path: "/api/v1/nodes/talos-m01/log", code: 404, text: '"reason":"NotFound"' },
    { path: "/api/v1/nodes/talos-m01/proxy/healthz", code: 200, text: "ok" },
    { path: "/api/v1/nodes/talos-m01/proxy/pods", code: 200, text: '"items":[]' },
    { path: "/api/v1/nodes/nobody/proxy/pods", code: 404, text: '"name":"nobody"' },
    { path: "/api/v1/nodes?watch=true", code: 405, text: "MethodNotAllowed" },
  ])("answers $path with $code", async ({ path, code, text }) => {
    const { kubernetes } = await startKubernetes();
    const answer = await send(kubernetes, { path });
    expect(answer.code).toBe(code);
    expect(answer.text).toContain(text);
  });

  it("sends Retry-After", async () => {
    const { kubernetes } = await startKubernetes();
    kubernetes.addFault({ kind: "error", code: 429, reason: "TooManyRequests", retryAfterSeconds: 7 });
    expect((await send(kubernetes, { path: "/api/v1/nodes" })).headers["retry-after"]).toBe("7");
  });

  it("can delay a response", async () => {
    const clock = new ManualClock();
    const { kubernetes } = await startKubernetes({ clock });
    kubernetes.addFault({ kind: "slow", delayMs: 5000 });
    const answer = send(kubernetes, { path: "/api/v1/nodes" });
    await clock.waiting(1);
    clock.advance(5000);
    expect((await answer).code).toBe(200);
  });

  it("can hang or drop the connection", async () => {
    const { kubernetes } = await startKubernetes();
    kubernetes.addFault({ kind: "hang", times: 1 });
    const controller = new AbortController();
    const hanging = send(kubernetes, { path: "/api/v1/nodes", signal: controller.signal });
    const seen = new Promise<void>((resolve) => kubernetes.log.onRequest(() => resolve()));
    await seen;
    controller.abort();
    await expect(hanging).rejects.toThrow();
    kubernetes.addFault({ kind: "reset", times: 1 });
    await expect(send(kubernetes, { path: "/api/v1/nodes" })).rejects.toThrow();
    expect((await send(kubernetes, { path: "/api/v1/nodes" })).code).toBe(200);
  });

  it("can skew its clock", async () => {
    const { kubernetes } = await startKubernetes();
    kubernetes.addFault({ kind: "clock", offsetMs: 3_600_000 });
    const { headers } = await send(kubernetes, { path: "/api/v1/nodes" });
    expect(Date.parse(headers["date"] ?? "") - Date.now()).toBeGreaterThan(3_000_000);
  });
});

describe("over time", () => {
  const web = deployment("web", 1);
  const deployments = "/apis/apps/v1/namespaces/default/deployments";
  const withContainers = (...containers: object[]) => {
    const spec = { containers: containers.map((fields) => ({ name: "web", image: "web:1", ...fields })) };
    return { ...web, spec: { ...web.spec, template: { ...web.spec.template, spec } } };
  };

  it("observes a new Deployment before it has pods, and counts its revisions", async () => {
    const { kubernetes } = await startKubernetes({ clock: new ManualClock() });
    const read = async () => JSON.parse((await send(kubernetes, { path: `${deployments}/web` })).text);
    kubernetes.apply(web);
    expect((await read()).status).toMatchObject({ observedGeneration: 1, replicas: 0 });
    kubernetes.apply(withContainers({ image: "web:2" }));
    expect((await read()).metadata.annotations).toEqual({ "deployment.kubernetes.io/revision": "2" });
  });

  it("keeps a deleted namespace until it is empty", async () => {
    const clock = new ManualClock();
    const { kubernetes } = await startKubernetes({ clock });
    kubernetes.createNamespace("media");
    kubernetes.apply({ ...web, metadata: { name: "web", namespace: "media" } });
    kubernetes.settle();
    kubernetes.delete("namespaces", "media");
    clock.advance(6_000);
    expect(kubernetes.get("namespaces", "media")).toMatchObject({ status: { phase: "Terminating" } });
    clock.advance(6_000);
    expect(kubernetes.list("pods", "media")).toEqual([]);
    expect(kubernetes.get("namespaces", "media")).toBeUndefined();
  });
});

describe("proxyKubelet()", () => {
  it.each(["talos-m01", "talos-w01"])("lists the user's static pods of %s", async (name) => {
    const cluster = await startFreeCluster({ clock: new ManualClock() });
    const node = cluster.node(name);
    const pod = { metadata: { name: "web" }, spec: { containers: [{ name: "web", image: "nginx" }] } };
    const config = Buffer.from(node.config ?? []).toString();
    node.setConfig(config.replace("machine:\n", `machine:\n    pods: [${JSON.stringify(pod)}]\n`));

    const { text } = await send(cluster.kubernetes, { path: `/api/v1/nodes/${name}/proxy/pods` });

    expect(JSON.parse(text)).toMatchObject({
      kind: "PodList",
      items: [{ metadata: { name: `web-${name}`, namespace: "default" }, status: { phase: "Running" } }],
    });
  });

  it.each(["healthz", "pods"])("answers %s with 503 if the kubelet is unreadable or down", async (path) => {
    const cluster = await startFreeCluster({ clock: new ManualClock() });
    await cluster.node("talos-m02").setFault({ kind: "kubelet-unreadable" });
    cluster.node("talos-w01").machine.goDown("off");
    const ask = (name: string) => send(cluster.kubernetes, { path: `/api/v1/nodes/${name}/proxy/${path}` });

    const refusal = { code: 503, text: expect.stringContaining("error trying to reach service: ") };
    expect(await ask("talos-m02")).toMatchObject(refusal);
    expect(await ask("talos-w01")).toMatchObject(refusal);
  });
});
