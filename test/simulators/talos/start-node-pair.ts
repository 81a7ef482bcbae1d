import { timestampMs } from "@bufbuild/protobuf/wkt";
import { parse, parseDocument, stringify } from "yaml";
import type { NodeOptions } from "../../../simulators/talos/start-simulated-cluster.ts";
import { minimalConfig } from "../../../simulators/talos/state/minimal-config.ts";
import { ManualClock } from "../../support/manual-clock.ts";
import { startFreeCluster, type TestClusterOptions } from "../../support/start-cluster.ts";
import { openTalosApi } from "../../support/talos-api.ts";

/** Values by their path in the v1alpha1 document. */
export type ConfigValues = Readonly<Record<string, unknown>>;

/**
 * Starts the control plane node `m1` and the worker `w1` on a manual clock.
 *
 * The returned functions change and read the node with the given role. Default: the worker.
 */
export async function startNodePair(options: Partial<NodeOptions> = {}, more: TestClusterOptions = {}) {
  const { role = "worker" } = options;
  const clock = new ManualClock();
  const pair: readonly NodeOptions[] = [
    { name: "m1", role: "controlplane" },
    { name: "w1", role: "worker" },
  ];
  const nodes = pair.map((one) => (one.role === role ? { ...one, ...options } : one));
  const cluster = await startFreeCluster({ clock, nodes, ...more });
  const node = cluster.node(role === "worker" ? "w1" : "m1");
  const connect = () => openTalosApi(cluster, { endpoint: node.name });

  const configure = (values: ConfigValues, ...documents: readonly object[]) => {
    const root = parseDocument(minimalConfig(role));
    for (const [path, value] of Object.entries(values)) root.setIn(path.split("."), value);
    node.setConfig([root, ...documents.map((one) => stringify({ apiVersion: "v1alpha1", ...one }))].join("---\n"));
  };

  const pass = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      clock.advance(1000);
      await new Promise((resolve) => setImmediate(resolve));
    }
    await node.settled();
  };

  const read = async (namespace: string, type: string) => {
    const replies = await collect(connect().state.list({ namespace, type }));
    const resources = replies.flatMap(({ resource }) => resource ?? []);
    const entries = resources.map(({ metadata, spec }) => {
      const [createdMs = 0, updatedMs = 0] = [metadata?.created, metadata?.updated].map((at) => at && timestampMs(at));
      const resource = { version: metadata?.version, createdMs, updatedMs, spec: parse(spec?.yamlSpec ?? "") };
      return [metadata?.id ?? "", resource] as const;
    });
    return Object.fromEntries(entries);
  };

  const readLog = async (tailLines = -1) => {
    const chunks = await collect(connect().machine.logs({ namespace: "system", id: "controller-runtime", tailLines }));
    return Buffer.concat(chunks.map(({ bytes }) => bytes))
      .toString()
      .trimEnd()
      .split("\n");
  };

  const readFailures = async (): Promise<readonly { controller: string; error: string }[]> =>
    (await readLog())
      .filter((line) => line.includes("controller failed"))
      .map((line) => JSON.parse(line.slice(line.indexOf("{"))));

  return { cluster, clock, node, machine: node.machine, connect, configure, pass, read, readLog, readFailures };
}

async function collect<Item>(stream: AsyncIterable<Item>): Promise<readonly Item[]> {
  const items: Item[] = [];
  for await (const item of stream) items.push(item);
  return items;
}
