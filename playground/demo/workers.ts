/** A larger cluster for the demo: workers in three zones that are one version behind. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { quickOperations } from "../copy-example.ts";
import type { Drift } from "../example-cluster.ts";

const zones = ["a", "b", "c"];
const perZone = 6;
const zoneLabel = "topology.kubernetes.io/zone";

export const workers = zones.flatMap((zone, zoneIndex) =>
  Array.from({ length: perZone }, (_, index) => {
    const number = zoneIndex * perZone + index + 1;
    return { name: `talos-w${String(number).padStart(2, "0")}`, zone, address: `127.255.5.${number}` };
  }),
);

export const workerDrift: Readonly<Record<string, Drift>> = Object.fromEntries(
  workers.map(({ name }) => [name, { version: "v1.11.4" }]),
);

/** Adds the workers to a copy of the example, and allows a whole zone to change at once. */
export async function addWorkers(root: string, chosen = workers): Promise<void> {
  for (const worker of chosen) await writeFile(join(root, "talos", "nodes", `${worker.name}.yaml.j2`), patchOf(worker));

  const file = join(root, ".github", "talos-chatops.yaml");
  const entries = chosen.map(({ name, address }) => `      ${name}: { address: ${address}, role: worker }\n`);
  const settings = (await readFile(file, "utf8"))
    .replace("    secrets:\n", `${entries.join("")}$&`)
    .replace(quickOperations, `$&, maxUnavailable: ${perZone}, topologyKey: ${zoneLabel}`);
  await writeFile(file, settings);
}

function patchOf({ name, zone }: (typeof workers)[number]): string {
  return `machine:
  type: worker
  network:
    hostname: ${name}
  nodeLabels:
    ${zoneLabel}: ${zone}
  install:
    diskSelector:
      model: QEMU HARDDISK
`;
}
