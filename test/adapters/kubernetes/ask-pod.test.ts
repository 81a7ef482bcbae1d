/** What the storage rule needs from the adapter: the detection of a system, and the answers of its pods. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import { connectKubernetes } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import { observeCluster } from "../../../src/health/observe-cluster.ts";
import { storageSystems } from "../../../src/health/operators/table.ts";
import { readStorage } from "../../../src/health/storage/read-storage.ts";
import { deployment } from "../../simulators/kubernetes/manifests.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { signer } from "../../support/signer.ts";
import { startKubernetes } from "../../support/start-kubernetes.ts";
import { openPorts } from "../../support/world/open-ports.ts";
import { World } from "../../support/world/world.ts";

const abortable = { signal: new AbortController().signal };

async function connect() {
  const clock = new ManualClock();
  const { kubernetes } = await startKubernetes({ clock });
  kubernetes.apply(deployment("db", 1));
  kubernetes.settle();
  const connection = connectKubernetes({
    kubeconfig: async () => kubernetes.kubeconfig(),
    servers: kubernetes.servers,
    lockNamespace: "kube-system",
    signer,
    now: () => clock.now(),
  });
  onTestFinished(() => connection.close());
  const pod = { namespace: "default", name: kubernetes.list("pods", "default")[0]?.metadata.name ?? "" };
  return { kubernetes, probe: connection.probe, pod };
}

/** Starts the server behind a pod, and returns its URL. */
async function serve(status: number, body: (path?: string) => string): Promise<string> {
  const server = createServer(({ url }, response) => response.writeHead(status).end(body(url))).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`; // It listens on TCP.
}

describe("KubernetesProbe.askPod()", () => {
  test.each([
    ["http", ""],
    ["https", "https:"],
  ])("returns the JSON of a pod that speaks %s, and no answer for the other scheme", async (scheme, prefix) => {
    const { kubernetes, probe, pod } = await connect();
    kubernetes.podUrls.set(`default/${prefix}${pod.name}:8000`, await serve(200, (path) => JSON.stringify({ path })));
    const ask = (usesTls: boolean) => probe.askPod({ pod, port: 8000, usesTls, path: "/pg/status" }, abortable);

    expect(await ask(scheme === "https")).toEqual({ path: "/pg/status" });
    await expect(ask(scheme !== "https")).rejects.toThrow("connection refused");
  });

  test.each([
    [200, "hunter2"],
    [401, "hunter2"],
    [500, "hunter2"],
    [500, JSON.stringify({ kind: "Status", message: "hunter2" })],
    [503, JSON.stringify({ kind: "Status", message: "error trying to reach service: hunter2" })],
  ])("never quotes a pod that answers %i with %s", async (status, body) => {
    const { kubernetes, probe, pod } = await connect();
    kubernetes.podUrls.set(`default/${pod.name}:8000`, await serve(status, () => body));

    const result = await probe.askPod({ pod, port: 8000, path: "/" }, abortable).catch(String);
    expect(result === undefined).toBe(status === 200);
    expect(String(result)).not.toContain("hunter2");
  });
});

describe("readStorage() without replicated storage", () => {
  test("sends one request for each system that it detects, however often it reads", async () => {
    const { kubernetes, probe } = await connect();
    const world = new World();
    const ports = { ...openPorts(world, world.process("reader")), kubernetes: probe };
    const observation = await observeCluster([], ports, abortable);
    const read = () => readStorage(observation, ports, { ...abortable, now: undefined, checks: [] });
    const paths: string[] = [];
    kubernetes.log.onRequest(({ resource }) => paths.push(resource));

    expect([await read(), await read(), await read()]).toEqual([[], [], []]);
    const others = paths.filter((path) => !/longhorn\.io|ceph\.rook\.io/.test(path));
    expect(others).toHaveLength(storageSystems.filter(({ installedPath }) => installedPath).length);
    expect(new Set(others).size).toBe(others.length);
  });
});
