import type { Cluster } from "../src/desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../src/desired/cluster/repository-files.ts";
import { openRenderContext } from "../src/desired/config/open-render-context.ts";
import { desireNodes, resolveDesired } from "../src/desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../src/desired/layouts/identify-nodes.ts";
import type { SecretStore } from "../src/desired/secrets/secret-store.ts";
import { encodeMachineConfig } from "../src/talos/tree/machine-config.ts";

/** The first node's config with one value changed. */
export async function liveConfig(
  cluster: Cluster,
  files: RepositoryFiles,
  stores: readonly SecretStore[],
): Promise<string> {
  const context = await openRenderContext(files, { signal: new AbortController().signal });
  const nodes = (await identifyNodes(cluster, context)).slice(0, 1);
  const [node] = await resolveDesired(
    await desireNodes(cluster, nodes, context, { concurrency: 1 }),
    stores,
    context.signal,
  );
  if (node?.kind !== "built") throw new Error("the example cannot be rendered");
  return encodeMachineConfig(node.desired.config, { secrets: "reveal" }).replace("mtu: 9000", "mtu: 1500");
}
