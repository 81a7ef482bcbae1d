/**
 * Starts the empty machines of a repository, at their own addresses: `serve-machines.ts ROOT SECRETS HOME [VERSION…]`.
 *
 * It runs in the namespaces of `enter-network.sh`. It reads one command from each line of its input, and ends with it.
 * When it is ready, and after each command, it prints the state of the machines as a line of JSON.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { describeExample } from "../../../../playground/example-cluster.ts";
import { startImageFactory } from "../../../../simulators/services/start-image-factory.ts";
import {
  type NodeOptions,
  type SimulatedTalos,
  startSimulatedTalos,
} from "../../../../simulators/talos/start-simulated-cluster.ts";
import { readText } from "../../../../simulators/talos/state/cluster-config.ts";
import { addAddresses } from "./add-addresses.ts";
import { attachPrograms } from "./attach-programs.ts";
import type { MachinesState } from "./start-machines.ts";

const [root = "", secrets = "", home = "", ...versions] = process.argv.slice(2);
const talos = await startTalos();
const factory = await startImageFactory({ versions, schematics: "any" });
await writeFile(join(home, "talosconfig"), talos.talosconfig);

printState();
for await (const command of createInterface({ input: process.stdin })) {
  const [verb, ...names] = command.split(" ");
  if (verb === "lose") await Promise.all(names.map(lose));
  printState();
}
process.exit();

async function startTalos(): Promise<SimulatedTalos> {
  const described = await describeExample({ root, secrets, empty: true, signal: new AbortController().signal });
  const config = Buffer.from(described.nodes.find(({ role }) => role === "controlplane")?.config ?? "");
  const { hostname } = new URL(readText(config, ["cluster", "controlPlane", "endpoint"]) ?? "");
  const serviceSubnet = readText(config, ["cluster", "network", "serviceSubnets", "0"]) ?? "10.96.0.0/12";

  const folder = "/run/machines";
  await mkdir(folder);
  const hostOf = ({ address, name }: NodeOptions) => address ?? name;
  const addressOf = addAddresses([hostname, ...described.nodes.map(hostOf)], folder);
  const nodes = described.nodes.map((node) => ({ ...node, address: addressOf(hostOf(node)) }));

  const { name } = described.cluster;
  const started = await startSimulatedTalos({ name, nodes, ownAddresses: true, port: 50000, speed: 20 });
  await attachPrograms(started, { folder, endpoint: addressOf(hostname), serviceSubnet });
  return started;
}

/** Swaps a machine for an empty one. */
function lose(name: string): Promise<void> {
  talos.node(name).swapMachine();
  return talos.node(name).until(({ apiUp }) => apiUp);
}

function printState(): void {
  const state: MachinesState = {
    factory: factory.url,
    writes: talos.writes().map(({ method, node }) => `${method} ${node}`),
    violations: talos.invariants.violations,
    machines: talos.view.machines.map(({ name, version, activeConfig, persistentConfig }) => ({
      name,
      version,
      configs: [activeConfig, persistentConfig].map((bytes) => Buffer.from(bytes ?? []).toString()),
    })),
  };
  console.log(JSON.stringify(state));
}
