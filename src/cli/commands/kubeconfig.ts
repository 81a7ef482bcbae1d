/** The `kubeconfig` command, and access to the local kubeconfig file, which `bootstrap` also writes. */
import { homedir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { mergeKubeconfig, readKubeconfigFile } from "../../adapters/workspace/merge-kubeconfig.ts";
import type { KubeconfigFile } from "../../operations/ports/kubeconfig-file.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { readCommand } from "../terminal/read-command.ts";
import { type ClusterSession, withCluster } from "../terminal/with-cluster.ts";

/** Fetches the cluster's kubeconfig, and merges it into a local file. `--output -` prints it instead. */
export function run(call: CommandCall): Promise<ExitCode> {
  const { options, output } = call;
  return withCluster(call, readCommand(call, "kubeconfig"), async (session) => {
    const kubeconfig = await session.ports.write.kubernetes.kubeconfig(call);
    if (options.text("output") === "-") {
      output.write(kubeconfig.text);
      return 0;
    }

    const { path, save } = await openKubeconfigFile(call, options.text("output"), session);
    const result = await save(kubeconfig);
    if (output.json) output.writeJson({ path, server: kubeconfig.server });
    else output.write(`kubeconfig: ${result}\n`);
    return 0;
  });
}

/**
 * Opens the local kubeconfig: `explicitPath`, the first path in `$KUBECONFIG`, or `~/.kube/config`, in that order.
 *
 * The file is validated immediately, so that a problem is reported before any machine is changed.
 */
export async function openKubeconfigFile(
  { directory, environment }: CommandCall,
  explicitPath: string | undefined,
  { cluster, ports }: ClusterSession,
): Promise<KubeconfigFile> {
  const { KUBECONFIG = "", HOME = homedir() } = environment;
  const path = resolve(
    directory,
    explicitPath ?? KUBECONFIG.split(delimiter).find(Boolean) ?? join(HOME, ".kube", "config"),
  );
  await readKubeconfigFile(path);

  return {
    path,
    async isCurrent(options) {
      const { text } = await ports.write.kubernetes.kubeconfig(options);
      return (await mergeKubeconfig(path, text, cluster.name)).isCurrent;
    },
    async save({ text, server, endpoint }) {
      const { context, write } = await mergeKubeconfig(path, text, cluster.name);
      const backup = await write();

      const messages = [`saved ${context} for ${server} in ${path}`];
      if (server !== endpoint) messages.push(`${endpoint} doesn't answer yet`);
      if (backup !== undefined) messages.push(`backup: ${backup}`);
      return messages.join("; ");
    },
  };
}
