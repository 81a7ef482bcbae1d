import { readContext } from "../../adapters/talos/connect-talos.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { talosconfigSearch } from "../terminal/open-repository.ts";

/**
 * Finds the context of your talosconfig for one of several clusters: the one with the cluster's name, or with its folder's.
 *
 * For `talos/main/talconfig.yaml` beside `talos/lab/talconfig.yaml`, that folder is `main`.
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
