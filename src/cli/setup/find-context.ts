import { readContext } from "../../adapters/talos/connect-talos.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { talosconfigSearch } from "../terminal/open-repository.ts";

/**
 * Finds a context in the user's talosconfig that is named after the cluster, or after a folder of only that cluster.
 *
 * For `talos/main/talconfig.yaml` next to `talos/lab/talconfig.yaml`, that folder is `main`.
 */
export async function findContext(
  cluster: Cluster,
  clusters: readonly Cluster[],
  call: CommandCall,
): Promise<string | undefined> {
  const namesOf = ({ name, context = name, config }: Cluster) => [context, ...config.base.split("/").slice(0, -1)];
  const taken = clusters.filter((other) => other !== cluster).flatMap(namesOf);

  for (const name of namesOf(cluster).filter((own) => !taken.includes(own))) {
    if (await readContext(talosconfigSearch(call), name).catch(ignoreUserError)) return name;
  }
  return undefined;
}
