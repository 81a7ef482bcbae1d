import { createClient } from "@connectrpc/connect";
import * as z from "zod/mini";
import type { StaticPodFacts } from "../../../health/observation.ts";
import type { StaticPod } from "../../../talos/images/kubernetes-images.ts";
import { ignoreFailedCall } from "../connection/call-node.ts";
import { ContainerDriver } from "../proto/common/common_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { type ApiCall, type CallTalosApi, ifPresent, listResources, parseSpec } from "./query-node.ts";
import { configCall, podSources } from "./read-components.ts";

/** Reads the health of each enabled static pod on a control plane node. The role os:reader is enough. */
export async function readStaticPods(callApi: CallTalosApi): Promise<readonly StaticPodFacts[]> {
  const [statuses = [], manifests] = await Promise.all([
    ifPresent(callApi(statusesCall)),
    ifPresent(callApi(manifestsCall)),
  ]);

  // Talos has the status of either all static pods or none, because it queries the kubelet in one request.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/kubelet_static_pod.go.
  const lacksKubeletStatus = statuses.length === 0;
  const containers = lacksKubeletStatus ? await callApi(containersCall).catch(ignoreFailedCall) : undefined;

  const isEnabled = async (name: StaticPod, type: string) => {
    // The API server's config has no `enabled`. See Talos v1.13.9, pkg/machinery/resources/k8s/apiserver_config.go.
    if (name === "kube-apiserver" || manifests?.has(name)) return true;
    return (await ifPresent(callApi(configCall(name, type))))?.enabled !== false;
  };

  const pods = podSources.map(async ([name, type]): Promise<readonly StaticPodFacts[]> => {
    const status = findStatus(statuses, name);
    if (status === undefined && !(await isEnabled(name, type))) return [];

    const manifestVersion = manifests?.get(name);
    if (lacksKubeletStatus)
      return [{ name, state: stateWithoutKubelet(name, manifests, containers), restarts: 0, manifestVersion }];
    return [{ name, ...describeStatus(status), manifestVersion }];
  });
  return (await Promise.all(pods)).flat();
}

/** Infers a pod's state from its manifest and container. Never returns `ready`, which only the kubelet knows. */
function stateWithoutKubelet(
  name: StaticPod,
  manifests: ReadonlyMap<string, string> | undefined,
  containers: readonly string[] | undefined,
): StaticPodFacts["state"] {
  // An undefined list couldn't be read, and proves nothing.
  if (manifests?.has(name) === false) return "absent";
  return containers?.includes(name) === false ? "not ready" : "unknown";
}

/** Lists the names of the static pods' running containers. */
const containersCall: ApiCall<readonly string[]> = {
  action: "list the containers",
  once: true,
  run: async (transport, options) => {
    const request = { namespace: "k8s.io", driver: ContainerDriver.CRI };
    const { messages } = await createClient(MachineService, transport).containers(request, options);
    if (messages[0] === undefined) throw new TypeError("a reply without the containers");

    return messages[0].containers
      .filter(({ podId, name, status }) => status === "CONTAINER_RUNNING" && podId.startsWith(`kube-system/${name}-`))
      .map(({ name }) => name);
  },
};

const statusSchema = z.object({
  conditions: z.nullish(z.array(z.object({ type: z.string(), status: z.string() }))),
  containerStatuses: z.nullish(z.array(z.object({ restartCount: z.optional(z.number()) }))),
});

type Status = z.infer<typeof statusSchema> & { readonly id: string };

/**
 * Finds a component's status by its ID, such as `kube-system/kube-scheduler-cp-1`.
 * The shortest match wins, because a user's own pod, such as `kube-scheduler-gpu`, has a longer ID.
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

/** Maps each component to its manifest's version, which combines the versions of its config and secrets. */
const manifestsCall: ApiCall<ReadonlyMap<string, string>> = {
  action: "read the static pods",
  run: async (transport, options) => {
    const kind = { namespace: "k8s", type: "StaticPods.kubernetes.talos.dev" };
    const resources = await listResources(transport, kind, options);
    const components = resources.filter(({ metadata }) => podSources.some(([name]) => name === metadata?.id));
    return new Map(
      components.map((resource) => {
        const { annotations } = parseSpec(resource, manifestSchema).metadata;
        // The format must match `readManifestVersion` in kubernetes/reading/read-pod.ts.
        const versions = ["config", "config-file", "secrets"].map((part) => annotations[`talos.dev/${part}-version`]);
        return [resource.metadata?.id ?? "", versions.join("/")];
      }),
    );
  },
};
