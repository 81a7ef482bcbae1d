import { resolve } from "node:path";
import { onTestFinished } from "vitest";
import { type Drift, startExampleCluster } from "../../playground/example-cluster.ts";
import { splitWords } from "../../src/chatops/split-words.ts";
import { exampleRepository } from "./example-repository.ts";
import { runCli } from "./run-cli.ts";
import { saveTalosconfig } from "./save-talosconfig.ts";
import { watchCluster } from "./watch-cluster.ts";

/** Copies the example repository and starts its simulated cluster. `run` starts the built CLI against both. */
export async function startCliScene(options: { readonly drift?: Readonly<Record<string, Drift>> } = {}) {
  const { root, secretValues } = await exampleRepository("talos-v1.13");
  const { simulated: cluster } = await startExampleCluster({
    root,
    secrets: resolve("examples/secrets"),
    speed: 100,
    signal: new AbortController().signal,
    ...options,
  });
  onTestFinished(watchCluster(cluster));
  const reach = await saveTalosconfig(root, cluster.talosconfig);
  return { cluster, root, secretValues, reach, run: (...args: string[]) => runCli([...args, ...reach]) };
}

export const raise = (text: string) => text.replace('net.core.rmem_max: "67108864"', 'net.core.rmem_max: "33554432"');
export const base = "kubernetes/talos/machineconfig.yaml.j2";

/** Runs a command that was copied from the CLI's output, and answers its question with `--yes`. */
export function runCopied(line: string) {
  const [, ...args] = splitWords(line).map(({ text }) => text);
  return runCli([...args, "--yes"]);
}
