import { globSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { createSecretStores } from "../../src/adapters/secret-stores/create-secret-stores.ts";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import type { RepositoryFiles } from "../../src/desired/cluster/repository-files.ts";
import { openRenderContext } from "../../src/desired/config/open-render-context.ts";
import { desireNodes, resolveDesired } from "../../src/desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../src/desired/layouts/identify-nodes.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { openSopsStore } from "../../src/open-cluster.ts";
import { encodeMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { memoryFiles } from "./memory-files.ts";

/** Path → text, without hidden files. */
export function readFolder(folder: string): Record<string, string> {
  const entries = globSync(`${folder}/**`, { withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = entries.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [relative(folder, path), readFileSync(path, "utf8")]));
}

/** Renders the first node with the examples' age key, or throws its error. */
export async function renderFirstNode(files: RepositoryFiles, main: object, environment = {}) {
  const { signal } = new AbortController();
  const settings = memoryFiles({ ".github/talos-chatops.yaml": JSON.stringify({ clusters: { main } }) });
  const cluster = chooseCluster(await readSettings(settings, { nodesFrom: files }), {});
  const context = await openRenderContext(files, { signal });
  const built = await desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 1 });
  const sops = openSopsStore(files, { SOPS_AGE_KEY_FILE: "examples/secrets/age.txt" });
  const [first] = await resolveDesired(
    built,
    [sops, ...createSecretStores(cluster.secrets, { environment, root: "." })],
    signal,
  );
  if (first?.kind !== "built") throw first?.error;
  return { ...first.desired, text: encodeMachineConfig(first.desired.config, { secrets: "reveal" }) };
}
