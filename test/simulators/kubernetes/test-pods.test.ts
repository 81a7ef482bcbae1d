/** Test pods on the simulated network, through the real adapter. */
import { randomUUID } from "node:crypto";
import { describe, expect, it, onTestFinished } from "vitest";
import { valueAt } from "../../../simulators/config-view.ts";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import { connectKubernetes } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import type { PodCheck } from "../../../src/health/node-probes/test-pod.ts";
import { type TestPod, testPodPrefix } from "../../../src/operations/ports/test-pod-control.ts";
import { nodeOf } from "../../support/connect-nodes.ts";
import { connectClient, refusalOf } from "../../support/kubernetes-client.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { signer } from "../../support/signer.ts";
import { startFreeCluster } from "../../support/start-cluster.ts";
import { deployment } from "./manifests.ts";

const abortable = { signal: new AbortController().signal };
const plain = minimalConfig("controlplane");
const inMachine = (line: string) => plain.replace("machine:\n", `$&  ${line}\n`);
const withDocument = (kind: string, line: string) => `${plain}---\napiVersion: v1alpha1\nkind: ${kind}\n${line}\n`;

function podOn(nodeName: string, more: Partial<TestPod> = {}): TestPod {
  return {
    namespace: "default",
    name: testPodPrefix + randomUUID(),
    lifeSeconds: 60,
    image: "busybox:1",
    nodeName,
    checks: [],
    ...more,
  };
}

/** Starts m1, m2 and m3. The DNS pods run on the first two. */
async function start(speed = 1) {
  const clock = new ManualClock();
  const nodes = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane", version: "v1.14.0" }) as const);
  const cluster = await startFreeCluster({ clock, nodes, speed });
  const { kubernetes } = cluster;
  const { control, close } = connectKubernetes({
    kubeconfig: async () => kubernetes.kubeconfig(),
    ...{ servers: kubernetes.servers, lockNamespace: "talos-chatops", signer, now: () => new Date() },
  });
  onTestFinished(close);

  const run = async (pod: TestPod) => {
    await control.createTestPod(pod, abortable);
    clock.advance(2000);
    return await control.readTestPod(pod, abortable);
  };
  /** Runs each kind of check against the DNS pod on `target`, and lists the kinds that fail. */
  const failures = async (nodeName: string, target: string) => {
    const dnsPods = kubernetes.list("pods").filter(({ metadata }) => metadata.name.startsWith("coredns"));
    const dnsPod = dnsPods.find((pod) => valueAt(pod, "spec.nodeName") === target);
    const address = valueAt(dnsPod, "status.podIP");
    const checks: PodCheck[] = ["service", `dns/${address}`, `upstream/${address}`, `peer/${address}`];

    const result = await run(podOn(nodeName, { checks }));
    if (result?.kind !== "ran") return result;
    return checks.filter((check) => !result.passed.includes(check)).map((check) => check.split("/")[0]);
  };
  const change = (name: string, config: string) => {
    cluster.node(name).setConfig(config);
    clock.advance(30_000);
  };
  const leftovers = () => ["jobs", "pods"].flatMap((plural) => kubernetes.list(plural, "default")).length;
  return { cluster, kubernetes, clock, control, run, failures, change, leftovers };
}

const all = ["service", "dns", "upstream", "peer"];

describe("a test pod", () => {
  it("passes every check on a cordoned node", async () => {
    const { kubernetes, failures } = await start();
    kubernetes.cordon("m3");
    expect(await failures("m3", "m1")).toEqual([]);
  });

  it("is deleted at once, even before it has ended", async () => {
    const { control, leftovers } = await start();
    const pod = podOn("m1");
    await control.createTestPod(pod, abortable);
    expect(await control.readTestPod(pod, abortable)).toBeUndefined();
    await control.deleteTestPod(pod, abortable);
    expect(leftovers()).toBe(0);
  });

  it("leaves its last warning behind if it gets no network", async () => {
    const { cluster, clock, control, run } = await start();
    cluster.node("m3").machine.faults.set({ kind: "defect", part: "cni", version: "v1.14.0" });
    clock.advance(30_000);
    const pod = podOn("m3");

    expect(await run(pod)).toBeUndefined();
    await control.deleteTestPod(pod, abortable);
    expect(await control.readPodWarning(pod, abortable)).toMatch(/^FailedCreatePodSandBox: /);
  });

  it("expires with its Job, by the clock of the client", async () => {
    const { clock, run, leftovers } = await start(200);
    await run(podOn("m1"));
    clock.advance(57_000);
    expect(leftovers()).toBe(2);
    clock.advance(1000);
    expect(leftovers()).toBe(0);
  });

  it("needs a registry only on a node that lacks the image", async () => {
    const { cluster, run } = await start();
    expect(await run(podOn("m1", { image: "no-such-image" }))).toEqual({ kind: "lacks-image" });
    await run(podOn("m1"));
    cluster.view.deadHosts.add("docker.io");
    expect([await run(podOn("m1")), await run(podOn("m2"))]).toMatchObject([{ kind: "ran" }, { kind: "lacks-image" }]);
  });

  it.each([
    { name: "a wrong clusterDNS", config: inMachine("kubelet: { clusterDNS: [10.43.0.10] }"), failed: ["service"] },
    {
      name: "a wrong KubeletConfig",
      config: withDocument("KubeletConfig", "clusterDNS: [10.43.0.10]"),
      failed: ["service"],
    },
    { name: "the right clusterDNS", config: withDocument("KubeletConfig", "clusterDNS: [10.96.0.10]"), failed: [] },
    {
      name: "no forwarding in a SysctlConfig",
      config: withDocument("SysctlConfig", 'params: { net.ipv4.ip_forward: "0" }'),
      failed: all,
    },
    { name: "no forwarding", config: inMachine('sysctls: { net.ipv4.ip_forward: "0" }'), failed: all },
  ])("fails $failed on a node with $name", async ({ config, failed }) => {
    const { change, failures } = await start();
    change("m3", config);
    expect([await failures("m3", "m1"), await failures("m2", "m1")]).toEqual([failed, []]);
  });

  it("gets no outside name from a DNS pod whose node has no nameserver", async () => {
    const { change, failures } = await start();
    change("m1", inMachine("network: { nameservers: [203.0.113.1] }"));
    expect([await failures("m3", "m1"), await failures("m3", "m2")]).toEqual([["upstream"], []]);
  });

  it("finds a broken overlay from both sides, and sometimes through the Service", async () => {
    const { cluster, failures } = await start();
    cluster.node("m1").machine.faults.set({ kind: "defect", part: "overlay", version: "v1.14.0" });
    cluster.node("m2").machine.faults.set({ kind: "defect", part: "overlay", version: "v1.14.1" });

    expect(await failures("m1", "m2")).toEqual(["dns", "upstream", "peer"]);
    expect(await failures("m2", "m1")).toEqual(all);
    expect([await failures("m3", "m2"), await failures("m3", "m2")]).toEqual([["service"], []]);
  });

  it.each([
    { namespace: "default", type: "Egress", failed: all },
    { namespace: "default", type: "Ingress", failed: [] },
    { namespace: "kube-public", type: "Egress", failed: [] },
  ])("fails $failed if $namespace denies all $type", async ({ namespace, type, failed }) => {
    const { kubernetes, failures } = await start();
    const policy = { metadata: { name: "deny", namespace }, spec: { podSelector: {}, policyTypes: [type] } };
    kubernetes.apply({ apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", ...policy });
    expect(await failures("m3", "m1")).toEqual(failed);
  });

  it("reaches only the DNS port if a policy allows no more", async () => {
    const { kubernetes, failures } = await start();
    const to = [{ namespaceSelector: {}, podSelector: { matchLabels: { "k8s-app": "kube-dns" } } }];
    const spec = { podSelector: {}, policyTypes: ["Egress"], egress: [{ to, ports: [{ port: 53 }] }] };
    kubernetes.apply({ apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: { name: "dns" }, spec });
    expect(await failures("m3", "m1")).toEqual(["peer"]);
  });

  it.each([
    { line: "network: { searchDomains: [home.test] }", passed: ["service", "search"] },
    { line: "network: { searchDomains: [wildcard.test] }", passed: ["service", "wildcard"] },
    { line: "network: { searchDomains: [silent.test] }", passed: ["service"] },
    { line: "kubelet: { extraConfig: { clusterDomain: other.local } }", passed: [] },
  ])("passes $passed with $line", async ({ line, passed }) => {
    const { change, run } = await start();
    change("m3", inMachine(line));
    expect(await run(podOn("m3", { checks: ["service", "search", "wildcard"] }))).toEqual({ kind: "ran", passed });
  });

  it("has no room on a node that the scheduler has filled", async () => {
    const { kubernetes, change, run } = await start();
    change("m3", inMachine("kubelet: { extraConfig: { maxPods: 5 } }"));
    const place = { nodeSelector: { "kubernetes.io/hostname": "m3" }, tolerations: [{ operator: "Exists" }] };
    const spec = { ...place, containers: [{ name: "app", image: "app:1" }] };
    for (const name of ["x", "y"]) kubernetes.apply({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec });
    kubernetes.settle();

    expect(kubernetes.list("pods", "default").map((pod) => valueAt(pod, "spec.nodeName"))).toEqual(["m3", undefined]);
    expect(await run(podOn("m3"))).toEqual({ kind: "no-room" });
  });

  it("is refused by an API server that reaches no pod of a webhook", async () => {
    const { cluster, kubernetes, clock, control } = await start();
    const metadata = { name: "policy", labels: { app: "policy" } };
    const spec = { nodeName: "m1", containers: [{ name: "policy", image: "policy:1" }] };
    const clientConfig = { service: { namespace: "default", name: "policy" } };
    const webhooks = [
      { name: "policy.example.org", clientConfig, rules: [{ operations: ["*"], resources: ["pods"] }] },
    ];
    kubernetes.apply({
      apiVersion: "admissionregistration.k8s.io/v1",
      kind: "ValidatingWebhookConfiguration",
      metadata,
      webhooks,
    });
    kubernetes.apply({ apiVersion: "v1", kind: "Service", metadata, spec: { selector: metadata.labels } });

    const creation = connectClient(kubernetes).core.createNamespacedPod({
      namespace: "default",
      body: { metadata, spec },
    });
    expect(await refusalOf(creation)).toMatchObject({
      code: 500,
      message: expect.stringContaining("failed calling webhook"),
    });

    kubernetes.apply({ apiVersion: "v1", kind: "Pod", metadata, spec });
    cluster.node("m3").machine.faults.set({ kind: "defect", part: "overlay" });
    clock.advance(5000);
    const createVia = (name: string) =>
      control.createTestPod(podOn("m1", { server: nodeOf(cluster, name) }), abortable);
    expect([await createVia("m2"), await createVia("m3")]).toEqual(["created", "refused"]);
  });
});

it("leaves a pod the resolv.conf that it has started with", async () => {
  const { cluster, kubernetes, change } = await start();
  const spec = { nodeName: "m3", containers: [{ name: "app", image: "app:1" }] };
  cluster.node("m3").machine.dhcpSearchDomains = ["dhcp.test"];
  kubernetes.apply({ apiVersion: "v1", kind: "Pod", metadata: { name: "old" }, spec });
  kubernetes.settle();

  change("m3", withDocument("ResolverConfig", "searchDomains: { domains: [home.test] }"));
  kubernetes.apply({ apiVersion: "v1", kind: "Pod", metadata: { name: "new" }, spec });
  kubernetes.settle();
  const domains = ["old", "new"].map((name) => kubernetes.resolvConfOf("default", name)?.search.at(-1));
  expect(domains).toEqual(["dhcp.test", "home.test"]);
});

it("lists the pods that have no node", async () => {
  const { kubernetes } = await start();
  kubernetes.apply(deployment("web", 1));
  kubernetes.settle();
  const { items } = await connectClient(kubernetes).core.listPodForAllNamespaces({ fieldSelector: "spec.nodeName=" });
  expect(items).toMatchObject([
    { status: { conditions: [{ type: "PodScheduled", status: "False", reason: "Unschedulable" }] } },
  ]);
});
