import { expect, it, onTestFinished } from "vitest";
import { operate } from "../../../src/operations/operate.ts";
import { openOperator } from "../../support/open-operator.ts";
import { startCluster } from "../../support/start-cluster.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

it("operate() removes a node's etcd member, wipes EPHEMERAL and waits until it has joined again", async () => {
  const { talosconfig, nodes, kubernetes } = await startCluster({
    nodes: ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" })),
  });
  const place = { talosconfig, nodes, servers: kubernetes.servers, snapshots: await temporaryFolder() };
  const { request, ports, close } = await openOperator(place, "laptop");
  onTestFinished(close);
  const { signal } = new AbortController();
  const spec = request("reset m2 --no-graceful --partitions EPHEMERAL --confirm m2");
  const { progress } = await operate(spec, ports, undefined, { signal, stop: signal });
  expect(progress.reason).toBeUndefined();
  expect(progress.nodes[0]?.steps.map(({ name }) => name).join(" ")).toContain("leave-etcd check reset wait uncordon");
});
