/**
 * Workers reboot side by side, through the built CLI. The history of the real API is the judge.
 *
 * Real: etcd, the API server, the controller manager and the scheduler. Simulated: Talos and the kubelets.
 */
import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { V1Node, V1Pod } from "@kubernetes/client-node";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { budget, deployment } from "../adapters/kubernetes/contract/objects.ts";
import { openNamespace, type TestNamespace } from "../adapters/kubernetes/contract/open-namespace.ts";
import {
  type ListedPod,
  listPods,
  nodeObject,
  runPods,
  syncPods,
} from "../adapters/kubernetes/contract/play-kubelets.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { finishTestPods } from "./support/finish-test-pods.ts";
import { type Moment, recordHistory } from "./support/record-history.ts";
import { relayKubelets } from "./support/relay-kubelets.ts";
import { startControlPlane } from "./support/start-control-plane.ts";

const zoneLabel = "topology.kubernetes.io/zone";
const limit = 3;
/** A name starts with its zone. The workers of zone b start together, apart from b2, which its budget keeps back. */
const workers = ["a1", "a2", "a3", "a4", "a5", "a6", "b1", "b2", "b3", "b4"];

const apps = {
  /** One pod on each worker. Its budget is wide, so that no batch depends on how soon the pods return. */
  web: { replicas: workers.length, maxUnavailable: workers.length - 1, nodes: workers },
  /** Its budget keeps two nodes apart. */
  db: { replicas: 2, maxUnavailable: 1, nodes: ["b1", "b2"] },
  /** Both pods start on b1. The second can leave only when the first runs on b3, which is in the same batch. */
  queue: { replicas: 2, maxUnavailable: 1, nodes: ["b1"] },
};

test("talos-chatops drains workers side by side, within the limit, their zone and their budgets", async () => {
  const { controlPlane, scene, reportNodes, reboot } = await startCluster();
  await reportNodes();
  await startApps(scene);
  const readHistory = await recordHistory(controlPlane, scene);

  const tested: string[] = [];
  const running = reboot();
  while (await Promise.race([running.then(() => false), setTimeout(100, true)])) {
    await reportNodes();
    tested.push(...(await finishTestPods(scene)));
    const pods = await listPods(scene);
    if (!(await isDrainBehind(pods, scene))) await syncPods(scene, pods);
  }
  const { code, stdout, stderr } = await running;
  expect(code, stdout + stderr).toBe(0);
  expect(new Set(tested)).toEqual(new Set(workers));

  const history = await readHistory();
  const outOfService = history.map(({ nodes }) => nodes.filter((node) => isCordoned(node) || !isReady(node)));
  expect(Math.max(...history.map(countDraining))).toBe(limit);
  expect(Math.max(...outOfService.map(({ length }) => length))).toBe(limit);
  expect(Math.max(...outOfService.map(countZones))).toBe(1);

  const groups = outOfService.map((nodes) => nodes.map(nameOf));
  expect(new Set(groups.flat())).toEqual(new Set(workers));
  expect(groups).not.toContainEqual(expect.arrayContaining(apps.db.nodes));
  expect(groups).toContainEqual(["b1", "b3", "b4"]);
  expect(groups.at(-1)).toEqual([]);

  for (const [app, { replicas, maxUnavailable }] of Object.entries(apps)) {
    const fewest = Math.min(...history.map((moment) => countServing(app, moment)));
    expect(replicas - fewest, app).toBeLessThanOrEqual(maxUnavailable);
  }
}, 900_000);

async function startCluster() {
  const { root } = await exampleRepository("talos-v1.11");
  await addWorkers(root);
  const { signal } = new AbortController();
  const { simulated } = await startExampleCluster({ root, secrets: resolve("examples/secrets"), speed: 100, signal });
  onTestFinished(simulated.stop);

  const controlPlane = await startControlPlane({
    authority: simulated.kubernetesAuthority,
    controllers: ["kube-controller-manager", "kube-scheduler"],
    flags: {
      "kube-apiserver": { "etcd-compaction-interval": 0 },
      // The nodes send no heartbeats.
      "kube-controller-manager": { "node-monitor-grace-period": "1h", "kube-api-qps": 200 },
    },
  });
  simulated.view.kubernetesEndpoint = controlPlane.url;
  const scene = await openNamespace(async () => ({ ...controlPlane, compact: controlPlane.etcd.compact }));

  const talosconfig = join(root, "..", "talosconfig");
  await writeFile(talosconfig, simulated.talosconfig);
  const reboot = () => runCli(["reboot", "workers", "--yes", "--root", root, "--talosconfig", talosconfig]);
  return { controlPlane, scene, reboot, reportNodes: await relayKubelets(simulated.kubernetes, scene) };
}

async function addWorkers(root: string): Promise<void> {
  for (const name of workers) {
    const install = { diskSelector: { model: "QEMU HARDDISK" } };
    const machine = { type: "worker", network: { hostname: name }, nodeLabels: { [zoneLabel]: name[0] }, install };
    await writeFile(join(root, `talos/nodes/${name}.yaml.j2`), stringify({ machine }));
  }

  const entries = workers.map((name, index) => `      ${name}: { address: 127.255.5.${index + 1}, role: worker }\n`);
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) =>
    text
      .replace("    nodes:\n", `$&${entries.join("")}`)
      .replace("operations: {", `$& maxUnavailable: ${limit}, topologyKey: ${zoneLabel},`),
  );
}

async function startApps(scene: TestNamespace): Promise<void> {
  const admit = (app: string, node: string) => scene.patch(nodeObject(node), { metadata: { labels: { [app]: "" } } });

  const objects = [];
  for (const [app, { replicas, maxUnavailable, nodes }] of Object.entries(apps)) {
    for (const node of nodes) await admit(app, node);
    const object = deployment(scene, app, replicas);
    const apart = { labelSelector: { matchLabels: { app } }, topologyKey: "kubernetes.io/hostname" };
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: nodes.length > 1 ? [apart] : [] };
    Object.assign(object.spec.template.spec, { nodeSelector: { [app]: "" }, affinity: { podAntiAffinity } });
    objects.push(object, budget(app, app, { maxUnavailable }));
  }

  await runPods(scene, apps.web.replicas + apps.db.replicas + apps.queue.replicas, objects);
  await admit("queue", "b3");
}

/** While this holds, no evicted pod stops. So the drains of a batch overlap at any speed, or they never end. */
async function isDrainBehind(pods: readonly ListedPod[], scene: TestNamespace): Promise<boolean> {
  const { items }: { items: V1Node[] } = await scene.succeed("GET", "/api/v1/nodes");
  const cordoned = items.filter(isCordoned).map(nameOf);
  const web = pods.filter(({ app, node = "" }) => app === "web" && cordoned.includes(node));
  return web.some(({ isDeleted }) => isDeleted) && web.some(({ isDeleted }) => !isDeleted);
}

const nameOf = ({ metadata }: V1Node) => metadata?.name;
const isCordoned = ({ spec }: V1Node) => spec?.unschedulable === true;
const isEvicted = ({ metadata }: V1Pod) => metadata?.deletionTimestamp !== undefined;
const isReady = (object: V1Node | V1Pod) =>
  object.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True");

const countZones = (nodes: readonly V1Node[]) =>
  new Set(nodes.map(({ metadata }) => metadata?.labels?.[zoneLabel])).size;
const countDraining = ({ pods }: Moment) => new Set(pods.filter(isEvicted).map(({ spec }) => spec?.nodeName)).size;

/** A pod on a node that is down doesn't serve, whatever its status says. */
function countServing(app: string, { nodes, pods }: Moment): number {
  const up = nodes.filter(isReady).map(nameOf);
  const own = pods.filter(({ metadata }) => metadata?.labels?.["app"] === app);
  return own.filter((pod) => isReady(pod) && !isEvicted(pod) && up.includes(pod.spec?.nodeName)).length;
}
