import type { V1Pod } from "@kubernetes/client-node";
import { mergePatch, type TestNamespace } from "../../adapters/kubernetes/contract/open-namespace.ts";

const path = "/api/v1/namespaces/talos-chatops/pods";

/**
 * Stands in for the kubelets: reports that each new test pod has found a healthy network.
 *
 * @returns the nodes of those pods
 */
export async function finishTestPods({ succeed, send }: TestNamespace): Promise<readonly string[]> {
  const { items }: { items: V1Pod[] } = await succeed("GET", path);
  const pending = items.filter(({ status }) => status?.phase === "Pending");

  for (const { metadata, spec } of pending) {
    const containerStatuses = spec?.containers.map(({ name, args = [] }) => ({
      name,
      state: { terminated: { exitCode: 0, message: args.filter((check) => check !== "wildcard").join("\n") } },
    }));
    await send(
      "PATCH",
      `${path}/${metadata?.name}/status`,
      { status: { phase: "Succeeded", containerStatuses } },
      mergePatch,
    );
  }
  return pending.flatMap(({ spec }) => spec?.nodeName ?? []);
}
