import { readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { watchCluster } from "../support/watch-cluster.ts";

/** The example has the worker gpu-1. This adds gpu-2 and gpu-3 to its zone, and gpu-4 in another. */
async function addWorkers(root: string): Promise<void> {
  const fileOf = (number: number) => join(root, `kubernetes/talos/nodes/gpu-${number}.yaml.j2`);
  const first = await readFile(fileOf(1), "utf8");
  for (const number of [2, 3, 4]) {
    const zone = `nodeLabels:\n    topology.kubernetes.io/zone: rack-${number === 4 ? 2 : 1}`;
    const text = first.replace("gpu-1", `gpu-${number}`).replace(".21/", `.2${number}/`).replace("nodeLabels:", zone);
    await writeFile(fileOf(number), text);
  }
}

test("talos-chatops reboots workers in batches, by the zones of their Nodes", async () => {
  const { root } = await exampleRepository("talos-v1.13");
  await addWorkers(root);
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) =>
    text.replace("operations: {", "operations: { maxUnavailable: 3, topologyKey: topology.kubernetes.io/zone,"),
  );
  const { signal } = new AbortController();
  const { simulated } = await startExampleCluster({ root, secrets: resolve("examples/secrets"), speed: 100, signal });
  const zones = { "gpu-1": "rack-1", "gpu-2": "rack-1", "gpu-3": "rack-1", "gpu-4": "rack-2" };
  onTestFinished(watchCluster(simulated, { workerLimit: { workers: 3, zones } }));
  const talosconfig = join(root, "..", "talosconfig");
  await writeFile(talosconfig, simulated.talosconfig);
  const run = (...flags: string[]) =>
    runCli(["reboot", "workers", ...flags, "--root", root, "--talosconfig", talosconfig]);

  const nodeWrites: (string | undefined)[] = [];
  simulated.kubernetes.log.onRequest(({ verb, resource, name }) => {
    if (verb === "patch" && resource === "nodes") nodeWrites.push(name);
  });
  expect(await run("--yes")).toMatchObject({ code: 0 });
  // A cordon and an uncordon each.
  expect(nodeWrites.slice(0, 4).sort()).toEqual(["gpu-1", "gpu-1", "gpu-2", "gpu-3"]);

  const { batches, estimate } = JSON.parse((await run("--dry-run", "--json")).stdout);
  expect(batches).toMatchObject({
    maxUnavailable: 3,
    list: [
      { zone: "rack-1", nodes: ["gpu-1"] },
      { zone: "rack-1", nodes: ["gpu-2", "gpu-3"] },
      { zone: "rack-2", nodes: ["gpu-4"] },
    ],
  });
  expect(estimate.minutes).toBeGreaterThan(0);
});
