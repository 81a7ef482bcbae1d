/** Runs `npm run test:talos` against simulated clusters. */
import { once } from "node:events";
import { appendFileSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { loopbackFlag, spawnNode } from "../../simulators/process/spawn-node.ts";
import type { NodeOptions, SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { emptySchematic } from "../../src/config/images/image-reference.ts";
import { cliBundle } from "../support/bundles.ts";
import { startFreeCluster } from "../support/start-cluster.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

/** For the machines, the suite and the CLI. */
const speed = 5;
const operations = "{ stabilization: 0s, restartTimeout: 20s }";

/** A node with the config that `talosctl gen config` writes. */
function nodeOf(name: string, version: string, clusterName = "throwaway"): NodeOptions {
  const role = name.startsWith("m") ? "controlplane" : "worker";
  const config = readFileSync(`test/config/generate/by-talos/${version.slice(1, 5)}-${role}.yaml`, "utf8")
    .replace("clusterName: lab", `clusterName: ${clusterName}`)
    .replace("example.com/installer:latest", `factory.talos.dev/metal-installer/${emptySchematic}:${version}`);
  const userDisks = [{ device: "/dev/sdb", model: "Spare", serial: name, bytes: 10_000_000_000n }];
  const extensions = [{ name: "qemu-guest-agent", version: "10.0.0" }];
  return { name, role, version, config, userDisks, extensions, schematic: { id: emptySchematic } };
}

async function runSuite(cluster: SimulatedCluster, ...args: string[]) {
  const talosconfig = join(await temporaryFolder(), "talosconfig");
  await writeFile(talosconfig, cluster.talosconfig);

  const flags = ["--talosconfig", talosconfig, "--cli", cliBundle, "--operations", operations];
  const NODE_OPTIONS = `--import=${resolve("test/support/quick-clock.ts")} ${loopbackFlag}`;
  const environment = { NODE_OPTIONS, CLOCK_SPEED: String(speed), CLOCK_SINCE: String(Date.now()) };
  const child = spawnNode(["test/talos/run.ts", ...flags, ...args], { environment });
  child.stdout.on("data", (d) => appendFileSync("/tmp/suite.log", d));
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  return { code, output: stdout + stderr };
}

it("try", { timeout: 900000 }, async () => {
  const v = process.env["V"] ?? "v1.13.8";
  const cluster = await startFreeCluster({ speed, nodes: ["m1", "w1"].map((name) => nodeOf(name, v)) });
  const { code, output } = await runSuite(cluster, "--upgrade-to", v.replace(/\d$/, d => String(+d+1)), ...(process.env["S"]?.split(" ") ?? []));
  expect(code, output.slice(-300)).toBe(0);
});
