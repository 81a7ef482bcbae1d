import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { type AddressInfo, createServer } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import { createAuthority } from "../../../simulators/certificates/authority.ts";
import { connectKubernetes, type KubernetesOptions } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import { signer } from "../../support/signer.ts";
import {
  authority,
  kubeconfig,
  type ReceivedRequest,
  type ScriptedResponse,
  startApi,
  status,
} from "./scripted-api.ts";

const abortable = { signal: new AbortController().signal };
const ok = (body: unknown): ScriptedResponse => ({ status: 200, body });
const empty = ok({ items: [] });

/** Version and empty lists. */
const quiet = ({ path }: ReceivedRequest): ScriptedResponse =>
  path === "/version" ? ok({ gitVersion: "v1.34.1" }) : empty;

function connect(options: Partial<KubernetesOptions> & Pick<KubernetesOptions, "kubeconfig">) {
  const connection = connectKubernetes({
    ...{ servers: [], lockNamespace: "kube-system", signer, now: () => new Date() },
    ...options,
    limits: { connectMs: 5_000, callMs: 10_000, totalMs: 15_000, ...options.limits },
  });
  onTestFinished(() => connection.close());
  return connection;
}

const nothingThere = "https://127.0.0.1:1";

describe("connectKubernetes()", () => {
  test("fetches the kubeconfig on first use", async () => {
    let asked = 0;
    const connection = connect({ kubeconfig: async () => `${++asked}` });
    expect(asked).toBe(0);
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "problem" });
    expect(asked).toBe(1);
  });

  test("reads the kubeconfig once for many calls", async () => {
    const api = await startApi({ answer: quiet });
    let asked = 0;
    const connection = connect({
      kubeconfig: async () => {
        asked += 1;
        return kubeconfig({ server: api.url });
      },
    });
    await Promise.all([connection.probe.observe(abortable), connection.probe.observe(abortable)]);
    await connection.control.podsOn("talos-m01", abortable);
    expect(asked).toBe(1);
    expect(new Set(api.requests.map(({ groups }) => groups.join()))).toEqual(new Set(["system:masters"]));
  });

  test("fetches the kubeconfig again after a failure", async () => {
    const api = await startApi({ answer: quiet });
    let asked = 0;
    const connection = connect({
      kubeconfig: async () => (asked++ === 0 ? "no kubeconfig" : kubeconfig({ server: api.url })),
    });
    expect(await connection.probe.observe(abortable)).toMatchObject({
      kind: "problem",
      problem: { kind: "credential" },
    });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "read" });
  });

  test("fails over to the control plane nodes, and remembers which one responded", async () => {
    const api = await startApi({ answer: quiet });
    const connection = connect({
      kubeconfig: async () => kubeconfig({ server: nothingThere }),
      servers: ["127.0.0.1:2", api.url],
    });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "read" });
    expect(await connection.control.podsOn("talos-m01", abortable)).toEqual([]);
  });

  test.each([
    { how: "hangs", answer: "hang" },
    { how: "disconnects", answer: "break" },
    { how: "disconnects within an answer", answer: "half" },
    { how: "is starting", answer: status(503, "ServiceUnavailable") },
    { how: "has lost etcd's leader", answer: status(500, "InternalError") },
  ] as const)("fails over when a server $how", async ({ answer }) => {
    const bad = await startApi({ answer: () => answer });
    const good = await startApi({ answer: quiet });
    const limits = { callMs: 2_000 };
    const connection = connect({
      kubeconfig: async () => kubeconfig({ server: bad.url }),
      servers: [good.url],
      limits,
    });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "read", facts: { version: "v1.34.1" } });
    expect(bad.requests.length).toBeGreaterThan(0);
  });

  test("starts with another server after a call ended while its server was hanging", async () => {
    const first = new AbortController();
    const bad = await startApi({
      answer: () => {
        first.abort();
        return "hang";
      },
    });
    const good = await startApi({ answer: quiet });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: bad.url }), servers: [good.url] });
    await expect(connection.control.podsOn("talos-m01", first)).rejects.toThrow();
    expect(await connection.control.podsOn("talos-m01", abortable)).toEqual([]);
    expect(bad.requests).toHaveLength(1);
  });

  test("fails over when a server stops between calls", async () => {
    const first = await startApi({ answer: quiet });
    const second = await startApi({ answer: quiet });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: first.url }), servers: [second.url] });
    await connection.control.podsOn("talos-m01", abortable);
    await first.stop();
    await connection.control.podsOn("talos-m01", abortable);
    expect(second.requests).toHaveLength(1);
  });

  test("recovers from a dead pooled connection", async () => {
    const api = await startApi({ answer: quiet });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    await connection.control.podsOn("talos-m01", abortable);
    await api.stop();
    await api.start();
    expect(await connection.control.podsOn("talos-m01", abortable)).toEqual([]);
  });

  test("retries after a 429 with Retry-After", async () => {
    let asked = 0;
    const api = await startApi({
      answer: (request) =>
        asked++ === 0 ? status(429, "TooManyRequests", {}, { "retry-after": "1" }) : quiet(request),
    });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    expect(await connection.control.podsOn("talos-m01", abortable)).toEqual([]);
    expect(api.requests).toHaveLength(2);
  });

  test("fetches the kubeconfig again when its certificate is refused", async () => {
    const api = await startApi({
      answer: (request) => (request.groups.includes("renewed") ? quiet(request) : status(401, "Unauthorized")),
    });
    let asked = 0;
    const connection = connect({
      kubeconfig: async () => kubeconfig({ server: api.url, group: asked++ === 0 ? "old" : "renewed" }),
    });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "read" });
    expect(asked).toBe(2);
  });

  test("uses the kubeconfig's token", async () => {
    const api = await startApi({ answer: quiet });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url, token: "secret-token" }) });
    await connection.control.podsOn("talos-m01", abortable);
    expect(api.requests).toMatchObject([{ authorization: "Bearer secret-token", groups: [] }]);
  });

  test.each([
    {
      title: "nobody listens",
      kind: "unreachable",
      prepare: async () => kubeconfig({ server: nothingThere }),
    },
    {
      title: "the authority is another",
      kind: "credential",
      prepare: async () =>
        kubeconfig({ server: (await startApi({ answer: quiet, authority: createAuthority() })).url }),
    },
    {
      title: "the certificate is for another address",
      kind: "credential",
      prepare: async () => kubeconfig({ server: (await startApi({ answer: quiet, names: ["10.9.9.9"] })).url }),
    },
    {
      title: "we are not accepted, not even with a new kubeconfig",
      kind: "credential",
      prepare: async () => kubeconfig({ server: (await startApi({ answer: () => status(401, "Unauthorized") })).url }),
    },
    {
      title: "it hangs",
      kind: "timeout",
      prepare: async () => kubeconfig({ server: (await startApi({ answer: () => "hang" })).url }),
    },
    {
      title: "it does not allow it",
      kind: "refused",
      prepare: async () => kubeconfig({ server: (await startApi({ answer: () => status(403, "Forbidden") })).url }),
    },
    {
      title: "it answers in an unknown form",
      kind: "refused",
      prepare: async () => kubeconfig({ server: (await startApi({ answer: () => ok(["?"]) })).url }),
    },
    {
      title: "it stays broken",
      kind: "unreachable",
      prepare: async () => kubeconfig({ server: (await startApi({ answer: () => status(500, "InternalError") })).url }),
    },
  ] as const)("observes a problem of kind $kind when $title", async ({ kind, prepare }) => {
    const text = await prepare();
    const limits = { callMs: 2_000 };
    const reading = await connect({ kubeconfig: async () => text, limits }).probe.observe(abortable);
    expect(reading).toMatchObject({ kind: "problem", problem: { kind } });
  });

  test.each([
    { name: "is down", url: async () => nothingThere },
    { name: "hangs", url: async () => (await startApi({ answer: () => "hang" })).url },
    { name: "is starting", url: async () => (await startApi({ answer: () => status(503, "ServiceUnavailable") })).url },
  ])("reports a temporary failure when one server has a wrong certificate and the other $name", async ({ url }) => {
    const wrong = await startApi({ answer: quiet, names: ["10.9.9.9"] });
    const { control } = connect({
      kubeconfig: async () => kubeconfig({ server: wrong.url }),
      servers: [await url()],
      limits: { callMs: 500 },
    });
    await expect(control.podsOn("talos-m01", abortable)).rejects.toMatchObject({ code: "kubernetes_unreachable" });
  });

  const patchFailed = "failed to create typed patch object (/a; /v1, Kind=Secret): .stringData";

  test.each<[status: number, message: string, shown: string]>([
    [500, "failed to convert new object: illegal base64 data", "failed to convert new object: illegal base64 data"],
    [404, 'namespaces "media" not found', 'namespaces "media" not found'],
    [500, `${patchFailed}x: field not declared in schema`, `${patchFailed}x: field not declared in schema`],
    [500, `${patchFailed}: expected map, got &{hunter2}`, `${patchFailed}: expected map`],
    [
      500,
      `${patchFailed}: errors:\n  .a: expected map, got &{x\n  .hunter2: y}`,
      `${patchFailed}: errors: .a: expected map`,
    ],
    [422, 'type: Invalid value: "a\\": hunter2": field is immutable', "type: Invalid value: field is immutable"],
    [422, 'spec: Invalid value: core.Spec{A:1, B:"hunter2"}: too long', "spec: Invalid value: too long"],
    [
      422,
      '[a: Duplicate value: {"x":"hunter2"}, b[0].c: Required value]',
      "[a: Duplicate value, b[0].c: Required value]",
    ],
    [422, 'spec: Forbidden: may not change\n-  "Value": "hunter2"', "spec: Forbidden: may not change"],
    [403, 'admission webhook "a.b" denied the request: hunter2 is weak', 'admission webhook "a.b" denied the request'],
  ])("shows why a call was refused, without the values: %i %j", async (code, message, shown) => {
    const kinds = ok({ resources: [{ name: "secrets", kind: "Secret", namespaced: true }] });
    const refusal = { status: code, body: { kind: "Status", reason: "Reason", message } };
    const api = await startApi({ answer: ({ path }) => (path === "/api/v1" ? kinds : refusal) });
    const { control } = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    await expect(
      control.applyObject({ apiVersion: "v1", kind: "Secret", metadata: { name: "a" } }, abortable),
    ).rejects.toMatchObject({
      code: "kubernetes_failed",
      message: `Cannot apply Secret a: Kubernetes returned ${code} Reason: ${shown}`,
    });
  });

  const inNodes = (...items: unknown[]) => ({ "/api/v1/nodes": ok({ items }) });
  const inPods = (...items: unknown[]) => ({ "/api/v1/pods": ok({ items }) });
  const inBudgets = (...items: unknown[]) => ({ "/apis/policy/v1/poddisruptionbudgets": ok({ items }) });
  const named = { namespace: "default", name: "web" };

  test.each<{ what: string; answers: Readonly<Record<string, ScriptedResponse>> }>([
    { what: "another version", answers: { "/version": ok({}) } },
    { what: "no JSON", answers: { "/version": { status: 200, headers: { "content-type": "text/html" } } } },
    { what: "nothing", answers: { "/api/v1/nodes": { status: 200 } } },
    { what: "no list", answers: { "/api/v1/nodes": ok({ kind: "Status" }) } },
    { what: "a list of no items", answers: { "/api/v1/pods": ok({ items: 5 }) } },
    { what: "a node without name", answers: inNodes({ metadata: {} }) },
    { what: "a pod without uid", answers: inPods({ metadata: named }) },
    { what: "a pod of nothing", answers: inPods(null) },
    {
      what: "a budget for pods that are like others",
      answers: inBudgets({
        metadata: named,
        spec: { selector: { matchExpressions: [{ key: "app", operator: "Like", values: ["web"] }] } },
      }),
    },
  ])("observes a problem when Kubernetes answers with $what", async ({ answers }) => {
    const api = await startApi({ answer: (request) => answers[request.path] ?? quiet(request) });
    const { probe } = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    expect(await probe.observe(abortable)).toMatchObject({ kind: "problem", problem: { kind: "refused" } });
  });

  test("keeps unknown fields, and keeps dates as text", async () => {
    const node = { metadata: { name: "talos-m01", creationTimestamp: "2026-01-02T03:04:05Z" }, spec: { invented: 1 } };
    const kinds = ok({ resources: [{ name: "nodes", kind: "Node", namespaced: false }] });
    const api = await startApi({ answer: ({ path }) => (path === "/api/v1" ? kinds : ok({ items: [node] })) });
    const { probe } = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    const query = { apiVersion: "v1", kind: "Node" };
    expect(await probe.resources(query, abortable)).toEqual([{ ...query, ...node }]);
  });

  test("fails at its deadline", async () => {
    const api = await startApi({ answer: () => "hang" });
    const limits = { callMs: 60_000, totalMs: 300 };
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }), limits });
    await expect(connection.control.podsOn("talos-m01", abortable)).rejects.toMatchObject({
      code: "kubernetes_unreachable",
    });
  });

  test("waits longer for a large object than for a small one", async () => {
    const kinds = ok({ resources: [{ name: "things", kind: "Thing", namespaced: false }] });
    const [arrived, released] = [Promise.withResolvers<void>(), Promise.withResolvers<ScriptedResponse>()];
    const api = await startApi({
      answer: ({ method, path }) => {
        if (method === "GET") return path === "/api/v1" ? kinds : status(404, "NotFound");
        arrived.resolve();
        return released.promise;
      },
    });
    const limits = { callMs: 5_000, totalMs: 5_000 };
    const { control } = connect({ kubeconfig: async () => kubeconfig({ server: api.url }), limits });
    const apply = (text: string) =>
      control.applyObject({ apiVersion: "v1", kind: "Thing", metadata: { name: "a" }, text }, abortable);

    const large = apply("x".repeat(1_200_000));
    await arrived.promise;
    await expect(apply("x")).rejects.toMatchObject({ code: "kubernetes_unreachable" });
    released.resolve(ok({ metadata: { resourceVersion: "1" } }));
    expect(await large).toBe("changed");
  });

  test("skips a server that never completes the handshake", async () => {
    const mute = createServer();
    await new Promise<void>((resolve) => mute.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => {
      mute.close();
    });
    const { port } = mute.address() as AddressInfo; // it listens on TCP
    const good = await startApi({ answer: quiet });
    const limits = { connectMs: 2_000, callMs: 60_000 };
    const kubeconfigText = kubeconfig({ server: `https://127.0.0.1:${port}` });
    const connection = connect({ kubeconfig: async () => kubeconfigText, servers: [good.url], limits });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "read" });
  });

  test("doesn't blame the endpoint for a pause of this process during the handshake", async () => {
    const api = await startApi({ answer: quiet });
    const limits = { connectMs: 2_000, callMs: 60_000, totalMs: 60_000 };
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }), limits });
    const pause = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, limits.connectMs);
    subscribe("net.server.socket", pause);
    onTestFinished(() => void unsubscribe("net.server.socket", pause));

    expect(await connection.probe.reachesEndpoint(abortable)).toBe(true);
  });

  test("handles more concurrent calls than it has connections", async () => {
    const api = await startApi({ answer: quiet });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    const warnings: Error[] = [];
    const warn = (warning: Error) => warnings.push(warning);
    process.on("warning", warn);
    onTestFinished(() => {
      process.off("warning", warn);
    });
    const pods = Array.from({ length: 200 }, () => connection.control.podsOn("talos-m01", abortable));
    expect((await Promise.all(pods)).flat()).toEqual([]);
    expect(api.requests).toHaveLength(200);
    // For example, about too many listeners on a shared socket.
    expect(warnings).toEqual([]);
  });

  test("asks for compressed responses, and reads them", async () => {
    const body = { items: [], gitVersion: "v1.34.1" };
    const api = await startApi({ answer: () => ({ status: 200, body, headers: { "content-encoding": "gzip" } }) });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }) });
    expect(await connection.probe.observe(abortable)).toMatchObject({ facts: { version: "v1.34.1" } });
    expect(api.requests[0]?.acceptedEncoding).toBe("gzip");
  });

  test.each(["identity", "gzip"])("rejects an oversized response with the encoding %s", async (encoding) => {
    const body = { items: [], gitVersion: "v1.34.1", filler: "x".repeat(100_000) };
    const api = await startApi({ answer: () => ({ status: 200, body, headers: { "content-encoding": encoding } }) });
    const connection = connect({
      kubeconfig: async () => kubeconfig({ server: api.url }),
      limits: { responseBytes: 50_000 },
    });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "problem", problem: { kind: "refused" } });
  });

  test("throws the signal's reason as soon as it aborts", async () => {
    const controller = new AbortController();
    const api = await startApi({
      answer: () => {
        controller.abort("cancelled");
        return "hang";
      },
    });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: api.url }), limits: { callMs: 60_000 } });
    await expect(connection.probe.observe({ signal: controller.signal })).rejects.toBe("cancelled");
  });

  test("throws the signal's reason while the kubeconfig is fetched", async () => {
    const controller = new AbortController();
    const connection = connect({
      kubeconfig: () => {
        controller.abort("cancelled");
        return new Promise(() => undefined);
      },
    });
    await expect(connection.probe.observe({ signal: controller.signal })).rejects.toBe("cancelled");
  });

  test("sends nothing to a server with a certificate from another CA", async () => {
    const foreign = await startApi({ answer: quiet, authority: createAuthority() });
    const good = await startApi({ answer: quiet, authority });
    const connection = connect({ kubeconfig: async () => kubeconfig({ server: foreign.url }), servers: [good.url] });
    expect(await connection.probe.observe(abortable)).toMatchObject({ kind: "read" });
    expect(foreign.requests).toEqual([]);
  });
});
