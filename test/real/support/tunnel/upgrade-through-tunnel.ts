/**
 * Upgrades three simulated nodes through a tunnel whose router is evicted, and prints what happened as JSON.
 *
 * Run it in namespaces of its own, with an empty folder as its argument.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { requireGate } from "../../../../simulators/invariants/gate-invariants.ts";
import { requireLock } from "../../../../simulators/invariants/lock-invariants.ts";
import { startSimulatedCluster } from "../../../../simulators/talos/start-simulated-cluster.ts";
import { minimalConfig } from "../../../../simulators/talos/state/minimal-config.ts";
import { cliBundle } from "../../../support/bundles.ts";
import { outputOf, runProgram } from "../run-program.ts";
import { ip, startTunnel } from "./start-tunnel.ts";

const [directory = ""] = process.argv.slice(2);
const image = "ghcr.io/siderolabs/installer:v1.13.9";
const nodes = [1, 2, 3].map((n) => ({ name: `m${n}`, role: "controlplane" as const, address: `192.0.2.${n}` }));

await outputOf("mount", ["--no-mtab", "-t", "tmpfs", "tmpfs", "/run"]);
await ip("self", "link set lo up", "address add 192.0.2.1/24 dev lo");
const tunnel = await startTunnel("192.0.2.0/24");
await outputOf("nsenter", [tunnel.runnerNetwork, "sh", "-c", "until busybox ping -c1 -W1 192.0.2.1; do :; done"]);

const cluster = await startSimulatedCluster({ nodes, ownAddresses: true, port: 50_000, speed: 200 });
requireLock(cluster);
requireGate(cluster);

const events: string[] = [];
cluster.view.writes.onWrite(({ method, node }) => {
  if (method === "Reboot" || method === "Rollback") events.push(`${method} ${node}`);
});
cluster.kubernetes.log.onRequest(async ({ resource, dryRun }) => {
  if (resource !== "pods/eviction" || dryRun || events.includes("cut")) return;
  events.push("cut");
  await tunnel.replaceRouter();
  events.push("restored");
});

const main = {
  config: { base: "base" },
  nodes: Object.fromEntries(nodes.map(({ name, ...node }) => [name, node])),
  operations: { stabilization: "0s" },
};
writeFileSync(join(directory, "settings"), stringify({ clusters: { main } }));
writeFileSync(join(directory, "base"), minimalConfig("controlplane"));
writeFileSync(join(directory, "talosconfig"), cluster.talosconfig);

// The runner can't reach the image's registry, and the minimal config pins no version.
const consents = ["--allow", "access,kubernetes-version", "--yes"];
const upgrade = [cliBundle, "upgrade", "all", "--image", image, "--config", "settings", ...consents];
const environment = { TALOSCONFIG: "talosconfig", TMPDIR: directory, XDG_DATA_HOME: directory };
const run = await runProgram("nsenter", [tunnel.runnerNetwork, process.execPath, ...upgrade], {
  directory,
  environment,
});

const versions = cluster.nodes.map(({ machine }) => machine.version);
const result = { ...run, events, versions, violations: cluster.invariants.violations };
process.stdout.write(JSON.stringify(result), () => process.exit());
