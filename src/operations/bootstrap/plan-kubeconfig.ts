/** The stage `kubeconfig` waits until the Kubernetes API accepts a kubeconfig, and saves it. */

import { retry } from "../execution/poll.ts";
import type { KubeconfigFile } from "../ports/kubeconfig-file.ts";
import type { Stage, StageSource } from "./stage.ts";

/** Plans the stage `kubeconfig`. Without a file, it only waits for the Kubernetes API. */
export function planKubeconfig({ cluster }: StageSource, file: KubeconfigFile | undefined): Stage {
  const resultWithoutFile = "the Kubernetes API is available; to get a kubeconfig, run talos-chatops kubeconfig";
  return {
    summary: file ? `save an admin's kubeconfig in ${file.path}` : "wait for the Kubernetes API",
    digestText: "",
    timeoutSeconds: cluster.operations.rebootSeconds,
    async whyDone({ observation, signal }) {
      if (observation.kubernetes.kind !== "read") return undefined;
      if (file === undefined) return resultWithoutFile;
      return (await file.isCurrent({ signal })) ? `${file.path} is up to date` : undefined;
    },
    async run(context) {
      const kubeconfig = await retry(() => context.ports.kubernetesControl.kubeconfig(context), context, Infinity);
      return file ? file.save(kubeconfig) : resultWithoutFile;
    },
  };
}
