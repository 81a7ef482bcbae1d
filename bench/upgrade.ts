/** Our overhead in a three-node upgrade or sync through the real adapters. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { minimalConfig } from "../simulators/talos/state/minimal-config.ts";
import { observeCluster } from "../src/health/observe-cluster.ts";
import { type OperationResult, operate } from "../src/operations/operate.ts";
import { type Operator, openOperator } from "../test/support/open-operator.ts";
import { report, summarise } from "./measure.ts";
import type { Served, Totals } from "./serve-machines.ts";

const runs = 4;
const schematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";

/**
 * What a sync needed when its budget was set. Most of its time goes into reading the cluster before and after each
 * change, and the number of those calls hardly depends on the machine's speed.
 */
const recordedSync = { talosCalls: 1385, kubernetesCalls: 303 };

type Command = "sync" | "upgrade";

interface Measured {
  readonly wholeMs: number;
  readonly talosCalls: number;
  readonly kubernetesCalls: number;
  readonly nodes: readonly { readonly tookMs: number; readonly ownMs: number }[];
}

/** Subtracts the time that the nodes need to pull, install and boot. */
export async function benchUpgrade(command: Command): Promise<boolean> {
  const isSync = command === "sync";
  console.log(
    `\n${command} of three control plane nodes (${isSync ? "baseline: the recorded calls" : "see recovery for its budget"})`,
  );
  const machines = fork(join(import.meta.dirname, "serve-machines.ts"));
  const snapshots = mkdtempSync(join(tmpdir(), "talos-chatops-"));
  try {
    const [served] = (await once(machines, "message")) as [Served];
    // Warm-up.
    await upgrade(command, served, snapshots, machines, "v1.13.9");
    const measured: Measured[] = [];
    for (let run = 0; run < runs; run++) {
      measured.push(await upgrade(command, served, snapshots, machines, run % 2 === 0 ? "v1.13.8" : "v1.13.9"));
    }
    const nodes = measured.flatMap((one) => one.nodes);
    const ours = summarise(nodes.map(({ tookMs, ownMs }) => tookMs - ownMs)).p50;
    const own = summarise(nodes.map(({ ownMs }) => ownMs)).p50;
    const share = summarise(measured.map(({ wholeMs }) => wholeMs)).p50 / served.nodes.length - own;
    const reportCalls = (name: string, key: keyof typeof recordedSync) => {
      const budget = isSync ? { times: 1.1, of: recordedSync[key] } : undefined;
      return report({ name, value: summarise(measured.map((one) => one[key])).p50, unit: "calls", budget });
    };
    return [
      report({ name: "whole operation", value: summarise(measured.map(({ wholeMs }) => wholeMs)).p50, unit: "ms" }),
      reportCalls("whole operation: Talos API", "talosCalls"),
      reportCalls("whole operation: Kubernetes API", "kubernetesCalls"),
      report({
        name: "a node: pull, install and boot",
        value: own,
        unit: "ms",
      }),
      report({ name: "a node: our overhead", value: ours, unit: "ms" }),
      report({
        name: "a node: our overhead / the node's own time",
        value: (100 * share) / (own * served.speed),
        unit: "%",
        detail: `with its part of the plan, against ${((own * served.speed) / 1000).toFixed(0)} s at real speed`,
      }),
    ].every(Boolean);
  } finally {
    machines.disconnect();
    rmSync(snapshots, { recursive: true });
  }
}

async function upgrade(
  command: Command,
  served: Served,
  snapshots: string,
  machines: ChildProcess,
  version: string,
): Promise<Measured> {
  const image = `factory.talos.dev/metal-installer/${schematic}:${version}`;
  const desired = minimalConfig("controlplane").replace(
    "certSANs: []",
    `install: { disk: /dev/sda, image: "${image}" }`,
  );
  const operator = await openOperator({ ...served, snapshots, desired }, `bench-${version}`);
  const { signal } = new AbortController();
  // The configs pin no Kubernetes version, and every other run goes back to the older Talos.
  const consents = "--allow downgrade,kubernetes-version";
  const request = operator.request(`${command === "sync" ? command : `upgrade all --image ${image}`} ${consents}`);
  await untilReadable(operator, served);
  const before = await readTotals(machines);
  const start = performance.now();
  const result = await operate(request, operator.ports, undefined, { signal, stop: signal });
  const wholeMs = performance.now() - start;
  operator.close();
  const { state, reason } = result.progress;
  if (state !== "succeeded") throw new Error(`the upgrade ended as ${state}: ${reason?.message}`);
  const after = await readTotals(machines);
  return {
    wholeMs,
    talosCalls: after.talosCalls - before.talosCalls,
    kubernetesCalls: after.kubernetesCalls - before.kubernetesCalls,
    nodes: nodeTimes(result, before, after),
  };
}

/** After a node was down, the other nodes wait in real time before they reconnect. */
async function untilReadable({ ports }: Operator, { nodes }: Served): Promise<void> {
  const { signal } = new AbortController();
  for (;;) {
    const observed = await observeCluster(nodes, ports.access, { signal });
    if (observed.nodes.every(({ reading }) => reading.kind === "read")) return;
  }
}

function nodeTimes({ progress }: OperationResult, before: Totals, after: Totals) {
  return progress.nodes.map(({ name, steps }) => ({
    tookMs: (steps.at(-1)?.endedAt ?? 0) - (steps[0]?.startedAt ?? 0),
    ownMs: (after.ownMs[name] ?? 0) - (before.ownMs[name] ?? 0),
  }));
}

async function readTotals(machines: ChildProcess): Promise<Totals> {
  machines.send("totals");
  const [totals] = (await once(machines, "message")) as [Totals];
  return totals;
}
