/** `kubeconfig`, and the file that the stage of `bootstrap` with that name writes. */
import { homedir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { mergeKubeconfig, readKubeconfigFile } from "../../adapters/workspace/merge-kubeconfig.ts";
import type { KubeconfigFile } from "../../lifecycle/bootstrap/plan-kubeconfig.ts";
import type { CommandCall } from "../io/command.ts";
import type { ClusterSession } from "../io/with-cluster.ts";

/** Checks the file at once, before a machine is changed. */
export async function openKubeconfigFile(
  { directory, environment }: CommandCall,
  given: string | undefined,
  { cluster, ports }: ClusterSession,
): Promise<KubeconfigFile> {
  const { KUBECONFIG = "", HOME = homedir() } = environment;
  const path = resolve(directory, given ?? KUBECONFIG.split(delimiter).find(Boolean) ?? join(HOME, ".kube", "config"));
  await readKubeconfigFile(path);
  return {
    path,
    async isCurrent(waiting) {
      const { text } = await ports.write.kubernetes.kubeconfig(waiting);
      return (await mergeKubeconfig(path, text, cluster.name)).isCurrent;
    },
    async save({ text, server, endpoint }) {
      const { context, write } = await mergeKubeconfig(path, text, cluster.name);
      const backup = await write();
      return [
        `saved ${context} for ${server} in ${path}`,
        ...(server === endpoint ? [] : [`${endpoint} doesn't answer yet`]),
        ...(backup === undefined ? [] : [`backup: ${backup}`]),
      ].join("; ");
    },
  };
}
