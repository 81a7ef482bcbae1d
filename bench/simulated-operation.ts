/** An operation on simulated servers in this process. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SimulatedCluster } from "../simulators/talos/start-simulated-cluster.ts";
import { operate } from "../src/operations/operate.ts";
import { openOperator } from "../test/support/open-operator.ts";
import type { IdleClock } from "./idle-clock.ts";

const image = "factory.talos.dev/metal-installer/376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
export const talosPatch = `upgrade all --image ${image}:v1.13.9 --allow kubernetes-version`;

/** Adds 30 Deployments with pods of about 10 KB. */
export function addApps({ kubernetes }: SimulatedCluster, replicas: number): void {
  for (let index = 0; index < 30; index++) {
    const name = `app-${index}`;
    const labels = { app: name };
    const notes = Array.from({ length: 140 }, (_, line) => hash("sha256", `${name} ${line}`)).join("");
    const spec = { containers: [{ name, image: "example.com/app:1" }], tolerations: [{ key: controlPlaneTaint }] };
    const template = { metadata: { labels, annotations: { notes } }, spec };
    const deployment = { replicas, selector: { matchLabels: labels }, template };
    kubernetes.apply({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name }, spec: deployment });
  }
}

const controlPlaneTaint = "node-role.kubernetes.io/control-plane";

/** Executes a command, which has to succeed. */
export async function execute(
  command: string,
  cluster: SimulatedCluster,
  clock: IdleClock,
  settings = "operations: {}",
): Promise<void> {
  const snapshots = mkdtempSync(join(tmpdir(), "talos-chatops-"));
  const nodes = cluster.nodes.map(({ name, role, address }) => ({ name, role, address }));
  const place = { nodes, talosconfig: cluster.talosconfig, servers: cluster.kubernetes.servers, snapshots, settings };
  const operator = await openOperator(place, "bench", { timers: clock });
  const request = operator.request(command);
  const ports = { ...operator.ports, clock: clock.forOperations };

  const { signal } = new AbortController();
  const { progress } = await operate(request, ports, undefined, { signal, stop: signal })
    .finally(operator.close)
    .finally(() => rmSync(snapshots, { recursive: true }));
  assert.equal(progress.state, "succeeded", progress.reason?.message);
}
