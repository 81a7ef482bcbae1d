/** Reads which static pods a control plane node has to run, and how they are. */
import * as z from "zod/mini";
import type { StaticPod } from "../../../config/images/kubernetes-images.ts";
import type { StaticPodFacts } from "../../../health/observation.ts";
import { type ApiCall, type CallTalosApi, ifPresent, listResources, parseSpec } from "./query-node.ts";
import { configCall, podSources } from "./read-components.ts";

/** Returns the enabled pods. The role os:reader is enough. */
export async function readStaticPods(callApi: CallTalosApi): Promise<readonly StaticPodFacts[]> {
  const [statuses, manifests] = await Promise.all([
    ifPresent(callApi(statusesCall)),
    ifPresent(callApi(manifestsCall)),
  ]);

  const isEnabled = async (name: StaticPod, type: string) => {
    if (name === "kube-apiserver" || manifests?.has(name)) return true;
    return (await ifPresent(callApi(configCall(name, type))))?.enabled !== false;
  };

  const pods = podSources.map(async ([name, type]): Promise<readonly StaticPodFacts[]> => {
    const status = findStatus(statuses ?? [], name);
    if (status === undefined && !(await isEnabled(name, type))) return [];
    return [{ name, ...describeStatus(status), manifestVersion: manifests?.get(name) }];
  });
  return (await Promise.all(pods)).flat();
}

const statusSchema = z.object({
  conditions: z.nullish(z.array(z.object({ type: z.string(), status: z.string() }))),
  containerStatuses: z.nullish(z.array(z.object({ restartCount: z.optional(z.number()) }))),
});

type Status = z.infer<typeof statusSchema> & { readonly id: string };

/**
 * Finds a component's status.
 * Ids end with the node's name. A user's own pod, such as `kube-scheduler-gpu`, has a longer one.
 */
function findStatus(statuses: readonly Status[], name: StaticPod): Status | undefined {
  return statuses
    .filter(({ id }) => id.startsWith(`kube-system/${name}-`))
    .sort((a, b) => a.id.length - b.id.length)[0];
}

function describeStatus(status: Status | undefined): Pick<StaticPodFacts, "state" | "restarts"> {
  if (status === undefined) return { state: "absent", restarts: 0 };
  const isReady = status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True");
  return { state: isReady ? "ready" : "not ready", restarts: status.containerStatuses?.[0]?.restartCount ?? 0 };
}

const statusesCall: ApiCall<readonly Status[]> = {
  action: "read the status of the static pods",
  run: async (transport, options) => {
    const kind = { namespace: "k8s", type: "StaticPodStatuses.kubernetes.talos.dev" };
    const resources = await listResources(transport, kind, options);
    return resources.map((resource) => ({ id: resource.metadata?.id ?? "", ...parseSpec(resource, statusSchema) }));
  },
};

const manifestSchema = z.object({ metadata: z.object({ annotations: z.record(z.string(), z.string()) }) });

const manifestsCall: ApiCall<ReadonlyMap<string, string>> = {
  action: "read the static pods",
  run: async (transport, options) => {
    const kind = { namespace: "k8s", type: "StaticPods.kubernetes.talos.dev" };
    const resources = await listResources(transport, kind, options);
    const components = resources.filter(({ metadata }) => podSources.some(([name]) => name === metadata?.id));
    return new Map(
      components.map((resource) => {
        const { annotations } = parseSpec(resource, manifestSchema).metadata;
        const versions = ["config", "config-file", "secrets"].map((part) => annotations[`talos.dev/${part}-version`]);
        return [resource.metadata?.id ?? "", versions.join("/")];
      }),
    );
  },
};
