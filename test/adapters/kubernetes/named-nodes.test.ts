/** The nodes know each other's names, but the runner's DNS doesn't. */
import dns from "node:dns";
import { isIP } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { startSimulatedCluster } from "../../../simulators/talos/start-simulated-cluster.ts";
import { connectKubernetes } from "../../../src/adapters/kubernetes/connect-kubernetes.ts";
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import { readOwnAddresses } from "../../../src/health/read-own-addresses.ts";
import { openInspectAccess } from "../../../src/open-cluster.ts";
import { signer } from "../../support/signer.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { kubeconfig, startApi } from "./scripted-api.ts";

const abortable = { signal: new AbortController().signal };
const nodeAt = (address: string) => ({ name: address, address, role: "controlplane" }) as Node;
const answer = () => ({ status: 200, body: { gitVersion: "v1.34.1", items: [] } });
const nothingThere = "127.0.0.1:1";

function forgetNames(): void {
  const { lookup } = dns;
  const unknown = Object.assign(new Error("unknown name"), { code: "ENOTFOUND" });
  const fake = (host: string, options: object, done: (error: Error | null) => void) =>
    isIP(host) || host === "localhost" ? lookup(host, options, done) : setImmediate(done, unknown);
  const spy = vi.spyOn(dns, "lookup").mockImplementation(fake as never);
  onTestFinished(() => spy.mockRestore());
}

function connect(server: string, report: () => readonly string[]) {
  forgetNames();
  const asked: string[] = [];
  const connection = connectKubernetes({
    kubeconfig: async () => kubeconfig({ server: "https://k8s.invalid:6443" }),
    servers: [server],
    addressesOf: async (name) => {
      asked.push(name);
      return report();
    },
    lockNamespace: "kube-system",
    signer,
    now: () => new Date(),
  });
  onTestFinished(connection.close);
  return { ...connection, asked, isServing: () => connection.probe.isServing(nodeAt(server), abortable) };
}

it("tells a broken API server from a working one", async () => {
  const nodes = ["cp1", "cp2"].map(nodeAt);
  const simulated = await startSimulatedCluster({ nodes: nodes.map(({ name, role }) => ({ name, role })) });
  onTestFinished(() => simulated.stop());
  simulated.kubernetes.addFault({ kind: "error", code: 403, servers: ["cp1"] });
  forgetNames();

  const { cluster } = (await operateScene()).request("sync");
  const options = { talosconfig: { text: simulated.talosconfig }, environment: {}, root: "", temporaryFolder: "" };
  const { kubernetes, close } = await openInspectAccess(cluster, nodes, { ...options, ...abortable });
  onTestFinished(close);
  expect(await Promise.all(nodes.map((node) => kubernetes.isServing(node, abortable)))).toEqual([false, true]);
});

it("uses the address that answers for every call, and asks the node once", async () => {
  const [silent, api] = await Promise.all([startApi({ answer: () => "hang" }), startApi({ answer })]);
  const { probe, control, asked, isServing } = connect("cp1", () => [silent.url, nothingThere, api.url]);

  expect(await probe.observe(abortable)).toMatchObject({ kind: "read" });
  expect(await isServing()).toBe(true);
  expect((await control.kubeconfig(abortable)).text).toContain(api.url);
  expect(asked).toEqual(["cp1"]);
});

it("doesn't take an endpoint whose name is unknown for a dead one", async () => {
  expect(await connect("cp1", () => []).probe.reachesEndpoint(abortable)).toBe("unresolved");
});

it("sends nothing to a server whose certificate lacks the address", async () => {
  const api = await startApi({ answer, names: ["192.0.2.1"] });
  expect([await connect("cp1", () => [api.url]).isServing(), api.requests]).toEqual([false, []]);
});

it("follows a node to its new address", async () => {
  const apis = await Promise.all([startApi({ answer }), startApi({ answer })]);
  const { isServing } = connect("cp1", () => [apis[0].url]);
  await isServing();
  await apis.shift()?.stop();
  expect([await isServing(), await isServing()]).toEqual([false, true]);
});

it("uses the name if no address answers", async () => {
  const api = await startApi({ answer, names: ["localhost"] });
  expect(await connect(`localhost:${new URL(api.url).port}`, () => [nothingThere]).isServing()).toBe(true);
});

it("adds no call for a node with an address", async () => {
  const api = await startApi({ answer });
  const { isServing, asked } = connect(api.url, () => []);
  expect([await isServing(), asked, api.requests.length]).toEqual([true, [], 1]);
});

it.each([
  { name: "virtual IPs", routed: ["10.0.0.5/24", "10.0.0.2/32", "fd00::2/128"], own: ["10.0.0.5"] },
  { name: "a second network", routed: ["10.0.0.5/24", "fd00::5/32"], own: ["10.0.0.5", "fd00::5"] },
  { name: "a cloud", routed: ["10.0.0.5/32"], external: ["192.0.2.5/32"], own: ["10.0.0.5", "192.0.2.5"] },
])("readOwnAddresses() gives $own with $name", async ({ routed, external = [], own }) => {
  const ofPods = "10.244.0.1/24";
  const lists = {
    default: routed.slice(0, 1),
    routed: [...routed, ofPods],
    "current-no-k8s": [...routed, ...external],
  };
  const resources = async () =>
    Object.entries(lists).map(([id, addresses]) => ({
      id,
      spec: { addresses },
      version: 1,
      createdAt: 0,
      updatedAt: 0,
    }));
  expect(await readOwnAddresses(nodeAt("cp1"), { resources }, abortable)).toEqual(own);
});
