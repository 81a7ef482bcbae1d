import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { forwardingVariables, timeLapseVariables } from "../../simulators/process/spawn-node.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { saveTalosconfig } from "../support/save-talosconfig.ts";

const speed = 10;

test("shutdown-cluster powers all nodes off, and they come back without a command", async () => {
  const { root } = await exampleRepository("talos-v1.13");
  const { signal } = new AbortController();
  const { simulated: cluster } = await startExampleCluster({
    root,
    secrets: resolve("examples/secrets"),
    speed,
    signal,
  });
  onTestFinished(() => cluster.stop());
  const reach = await saveTalosconfig(root, cluster.talosconfig);
  const listeners = cluster.nodes.map(({ address, endpoint }) => {
    const { hostname: host, port } = new URL(`https://${endpoint}`);
    return [`${address}:50000`, { host, port: Number(port) }] as const;
  });
  const environment = { ...timeLapseVariables(speed), ...forwardingVariables(Object.fromEntries(listeners)) };
  const run = (line: string) => runCli([...line.split(" "), ...reach], { environment });

  const { kubernetes } = cluster;
  const labels = { app: "wiki" };
  const volumes = [{ name: "data", persistentVolumeClaim: { claimName: "wiki" } }];
  const template = { metadata: { labels }, spec: { containers: [{ name: "wiki", image: "wiki:1" }], volumes } };
  const spec = { replicas: 1, selector: { matchLabels: labels }, template };
  kubernetes.apply({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "wiki" }, spec });
  kubernetes.settle();
  const wiki = () => kubernetes.list("pods", "default").find(({ metadata }) => metadata.name.startsWith("wiki"));

  expect(await run("shutdown-cluster --yes")).toMatchObject({ code: 1 });
  expect(await run("shutdown-cluster --yes --confirm other")).toMatchObject({ code: 1 });
  expect(await run("shutdown-cluster --dry-run")).toMatchObject({
    code: 2,
    stdout: expect.stringContaining("gpu-1 (worker)"),
  });
  expect(cluster.writes()).toEqual([]);

  // Another cluster's node list is missing.
  const settings = join(root, ".github/talos-chatops.yaml");
  await editFile(settings, (text) => `${text}  lab:\n    config: { topf: lab/topf.yaml }\n`);

  const { code, stdout, stderr } = await run("shutdown-cluster --cluster main --yes --confirm main --json");
  expect(JSON.parse(stdout), stderr).toMatchObject({ off: true, apps: "stopped" });
  expect(code).toBe(0);
  expect(new Set(cluster.nodes.map(({ machine }) => machine.power))).toEqual(new Set(["off"]));
  expect(wiki()).toMatchObject({ status: { phase: "Pending" } });

  for (const node of cluster.nodes) node.powerOn();
  await expect.poll(wiki).toMatchObject({ status: { phase: "Running" } });
  await expect.poll(async () => (await run("health --cluster main")).code, { interval: 3000 }).toBe(0);
});
