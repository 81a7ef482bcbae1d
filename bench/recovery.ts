import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { type SimulatedCluster, startSimulatedCluster } from "../simulators/talos/start-simulated-cluster.ts";
import { IdleClock } from "./idle-clock.ts";
import { report } from "./measure.ts";
import { addApps, execute, talosPatch } from "./simulated-operation.ts";

/** The same upgrade while each wait read everything, with pauses that grew by 5 % from 100 ms. */
const recorded = { calls: 26_323, megabytes: 131, seconds: 702 };

const settings = `checks: [{ apiVersion: v1, kind: ConfigMap, name: storage, expr: "object.data.health == 'ok'", timeout: 30m }]`;
const recoveryMs = 180_000;

export async function benchRecovery(): Promise<boolean> {
  console.log("\nupgrade of three nodes with 300 pods and slow storage (baseline: waits that read everything)");
  const clock = new IdleClock();
  const nodes = ["talos-m01", "talos-m02", "talos-m03"].map((name) => ({ name, role: "controlplane" as const }));
  const cluster = await startSimulatedCluster({ nodes, clock });
  try {
    addApps(cluster, 10);
    addStorage(cluster);
    clock.advance(600_000);

    const startedAt = clock.elapsedMs();
    const bytes = await countBytes(() => clock.run(execute(talosPatch, cluster, clock, settings)));
    return reportLoad(cluster, bytes / 1e6, (clock.elapsedMs() - startedAt) / 1000);
  } finally {
    await cluster.stop();
  }
}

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
