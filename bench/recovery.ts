/**
 * How much an upgrade asks of a cluster that has 300 pods, and whose storage needs three minutes after each reboot.
 * The real adapters call the simulated servers, on a virtual clock and without latency.
 */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { mkdtempSync, rmSync } from "node:fs";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type SimulatedCluster, startSimulatedCluster } from "../simulators/talos/start-simulated-cluster.ts";
import { operate } from "../src/operations/operate.ts";
import { openOperator } from "../test/support/open-operator.ts";
import { IdleClock } from "./idle-clock.ts";
import { report } from "./measure.ts";

/** The same upgrade while each wait read everything, with pauses that grew by 5 % from 100 ms. */
const recorded = { calls: 26_323, megabytes: 131, seconds: 702 };

const image = "factory.talos.dev/metal-installer/376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
const settings = `checks: [{ apiVersion: v1, kind: ConfigMap, name: storage, expr: "object.data.health == 'ok'", timeout: 30m }]`;
const recoveryMs = 180_000;

export async function benchRecovery(): Promise<boolean> {
  console.log("\nupgrade of three nodes with 300 pods and slow storage (baseline: waits that read everything)");
  const clock = new IdleClock();
  const nodes = ["talos-m01", "talos-m02", "talos-m03"].map((name) => ({ name, role: "controlplane" as const }));
  const cluster = await startSimulatedCluster({ nodes, clock });
  const snapshots = mkdtempSync(join(tmpdir(), "talos-chatops-"));
  try {
    addApps(cluster);
    addStorage(cluster);
    clock.advance(600_000);

    const startedAt = clock.elapsedMs();
    const bytes = await countBytes(() => clock.run(upgrade(cluster, clock, snapshots)));
    return reportLoad(cluster, bytes / 1e6, (clock.elapsedMs() - startedAt) / 1000);
  } finally {
    await cluster.stop();
    rmSync(snapshots, { recursive: true });
  }
}

/** Adds 300 pods of about 10 KB. */
function addApps({ kubernetes }: SimulatedCluster): void {
  for (let index = 0; index < 30; index++) {
    const name = `app-${index}`;
    const labels = { app: name };
    const notes = Array.from({ length: 140 }, (_, line) => hash("sha256", `${name} ${line}`)).join("");
    const spec = { containers: [{ name, image: "example.com/app:1" }], tolerations: [{ key: controlPlaneTaint }] };
    const template = { metadata: { labels, annotations: { notes } }, spec };
    const deployment = { replicas: 10, selector: { matchLabels: labels }, template };
    kubernetes.apply({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name }, spec: deployment });
  }
}

const controlPlaneTaint = "node-role.kubernetes.io/control-plane";

/** Like Ceph, the storage is unhealthy from a cordon until some time after the uncordon. */
function addStorage({ kubernetes, clock }: SimulatedCluster): void {
  const set = (health: string) =>
    kubernetes.apply({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "storage" }, data: { health } });

  set("ok");
  kubernetes.log.onRequest(({ verb, resource, body }) => {
    if (verb !== "patch" || resource !== "nodes") return;
    if (JSON.stringify(body).includes('"unschedulable":true')) set("recovering");
    else clock.after(recoveryMs, () => set("ok"));
  });
}

async function upgrade(cluster: SimulatedCluster, clock: IdleClock, snapshots: string): Promise<void> {
  const nodes = cluster.nodes.map(({ name, role, address }) => ({ name, role, address }));
  const place = { nodes, talosconfig: cluster.talosconfig, servers: cluster.kubernetes.servers, snapshots, settings };
  const operator = await openOperator(place, "bench", { timers: clock });
  const request = operator.request(`upgrade all --image ${image}:v1.13.9 --allow kubernetes-version`);
  const ports = { ...operator.ports, clock: clock.forOperations };

  const { signal } = new AbortController();
  const { progress } = await operate(request, ports, undefined, { signal, stop: signal }).finally(operator.close);
  assert.equal(progress.state, "succeeded", progress.reason?.message);
}

/** Counts what the runner receives, after compression. The nodes call each other from their own addresses. */
async function countBytes(work: () => Promise<void>): Promise<number> {
  const sockets: Socket[] = [];
  const add = (message: unknown) => {
    const { socket } = message as { readonly socket: Socket };
    socket.once("connect", () => socket.localAddress === "127.0.0.1" && sockets.push(socket));
  };

  subscribe("net.client.socket", add);
  await work().finally(() => unsubscribe("net.client.socket", add));
  return sockets.reduce((sum, { bytesRead }) => sum + bytesRead, 0);
}

function reportLoad({ nodes, kubernetes }: SimulatedCluster, megabytes: number, seconds: number): boolean {
  const talosCalls = nodes.flatMap(({ calls }) => calls).length;
  const calls = talosCalls + kubernetes.log.all.length;
  const detail = `${talosCalls} to Talos`;
  return [
    report({ name: "API calls", value: calls, unit: "calls", budget: { times: 0.333, of: recorded.calls }, detail }),
    report({ name: "received", value: megabytes, unit: "MB", budget: { times: 0.333, of: recorded.megabytes } }),
    report({ name: "duration", value: seconds, unit: "s", budget: { times: 1.02, of: recorded.seconds } }),
  ].every(Boolean);
}
