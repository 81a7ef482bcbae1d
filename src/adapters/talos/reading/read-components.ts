/** Reads a node's Kubernetes components, bootstrap manifests and volumes. */

import type { Timestamp } from "@bufbuild/protobuf/wkt";
import { createClient } from "@connectrpc/connect";
import * as z from "zod/mini";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeVolume } from "../../../health/bare-machine.ts";
import type { ComponentFacts, LogSource, Manifest, TalosResource } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import type { StaticPod } from "../../../talos/images/kubernetes-images.ts";
import { ContainerDriver } from "../proto/common/common_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import {
  type ApiCall,
  type CallTalosApi,
  ifPresent,
  listResources,
  parseSpec,
  type QueryOptions,
  queryNode,
  type ResourceKind,
  resourceCall,
} from "./query-node.ts";

/**
 * The default role. The kubelet's and the API server's configs may contain secrets, so only admins can read them.
 * See Talos v1.13.9, pkg/machinery/resources/k8s/kubelet_spec.go and apiserver_config.go.
 */
const defaultRole = "os:admin";

type Options = Omit<QueryOptions, "neededRole">;

/** Reads the images of the node's kubelet and enabled control plane components. */
export function readComponents(node: Node, options: Options): Promise<ComponentFacts> {
  return queryOrThrow(node, readAll, options);
}

/** Reads the node's bootstrap manifests, sorted by ID. */
export function readManifests(node: Node, options: Options): Promise<readonly Manifest[]> {
  return queryOrThrow(node, (callApi) => callApi(manifestsCall), options);
}

/** Reads the last ten lines that a service or container has logged, without usage texts. They aren't redacted. */
export async function readLogTail(node: Node, source: LogSource, options: Options): Promise<readonly string[]> {
  const lines = await queryOrThrow(node, (callApi) => callApi(logCall(source, linesWithUsage)), options);
  return withoutUsage(lines).slice(-10);
}

/** Lists the node's resources of one kind, with their specs as plain data. */
export function readResources(node: Node, kind: ResourceKind, options: Options): Promise<readonly TalosResource[]> {
  return queryOrThrow(node, async (callApi) => (await ifPresent(callApi(resourcesCall(kind)))) ?? [], options);
}

/** Lists the node's volumes. */
export function readVolumes(node: Node, options: Options): Promise<readonly NodeVolume[]> {
  return queryOrThrow(node, (callApi) => callApi(volumesCall), options);
}

/** Like `queryNode`, but throws on failure. @throws UserError `unreachable`, `credential_invalid` */
export async function queryOrThrow<Value>(
  node: Node,
  read: (callApi: CallTalosApi) => Promise<Value>,
  options: Options & { readonly neededRole?: string },
): Promise<Value> {
  const result = await queryNode(node, read, { neededRole: defaultRole, ...options });
  if (result.kind === "read") return result.value;

  const { kind, message, hint } = result.problem;
  const code = kind === "credential" ? "credential_invalid" : "unreachable";
  throw new UserError(message, { code, hint });
}

/**
 * The resource type from which Talos builds each static pod.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go.
 */
export const podSources: readonly (readonly [StaticPod, string])[] = [
  ["kube-apiserver", "APIServerConfigs.kubernetes.talos.dev"],
  ["kube-controller-manager", "ControllerManagerConfigs.kubernetes.talos.dev"],
  ["kube-scheduler", "SchedulerConfigs.kubernetes.talos.dev"],
];

async function readAll(callApi: CallTalosApi): Promise<ComponentFacts> {
  const [kubelet, ...found] = await Promise.all([
    ifPresent(callApi(kubeletCall)),
    ...podSources.map(async ([pod, type]) => ({
      pod,
      config: await ifPresent(callApi(configCall(pod, type))),
    })),
  ]);

  const enabled = found.filter(({ config }) => config !== undefined && config.enabled !== false);
  return {
    images: {
      ...Object.fromEntries(enabled.map(({ pod, config }) => [pod, config?.image ?? ""])),
      ...(kubelet && { kubelet: kubelet.image }),
    },
  };
}

const configSchema = z.object({ image: z.string(), enabled: z.optional(z.boolean()) });
const kubeletSchema = z.object({ image: z.string() });

/** Creates the call that reads a static pod's image, and whether it is enabled. */
export const configCall = (pod: StaticPod, type: string) =>
  resourceCall("read the Kubernetes config", { namespace: "controlplane", type, id: pod }, configSchema);

const kubeletCall = resourceCall(
  "read the kubelet config",
  { namespace: "k8s", type: "KubeletSpecs.kubernetes.talos.dev", id: "kubelet" },
  kubeletSchema,
);

const objectSchema = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({
    name: z.string(),
    namespace: z.optional(z.string()),
    annotations: z.nullish(z.record(z.string(), z.string())),
  }),
});

/** The size limit for one manifest resource. A bundle of CRDs can have several megabytes. */
const maxManifestLength = 16 * 1024 * 1024;

const manifestsCall: ApiCall<readonly Manifest[]> = {
  action: "read the bootstrap manifests",
  run: async (transport, options) => {
    const kind = { namespace: "controlplane", type: "Manifests.kubernetes.talos.dev" };
    const resources = await listResources(transport, kind, options);
    return resources
      .map((resource) => ({
        id: resource.metadata?.id ?? "",
        objects: parseSpec(resource, z.array(objectSchema), maxManifestLength),
      }))
      .sort((a, b) => (a.id < b.id ? -1 : 1));
  },
};

const maxBytesPerLine = 25 * 1024;

function containerOf({ name, pod }: LogSource) {
  if (pod === undefined) return { namespace: "system", driver: ContainerDriver.CONTAINERD, id: name };
  return { namespace: "k8s.io", driver: ContainerDriver.CRI, id: `${pod}:${name}` };
}

/** Enough log lines to get past etcd's usage text of about 20 lines. Kubernetes programs print their error last. */
const linesWithUsage = 100;

/** Removes the usage text that a program prints after an invalid flag: `Usage:` and the indented lines below. */
function withoutUsage(lines: readonly string[]): readonly string[] {
  let isUsage = false;
  return lines.filter((line) => {
    isUsage = /^Usage\b.*:$/.test(line) || (isUsage && /^\s/.test(line));
    return !isUsage;
  });
}

/** Creates the call that reads the last lines of a log. */
export function logCall(source: LogSource, tailLines: number): ApiCall<readonly string[]> {
  const container = containerOf(source);
  return {
    action: `read the log of ${source.name}`,
    run: async (transport, options) => {
      const chunks: Uint8Array[] = [];
      let size = 0;
      const client = createClient(MachineService, transport);
      for await (const { bytes } of client.logs({ ...container, tailLines }, options)) {
        chunks.push(bytes);
        size += bytes.length;
        if (size > tailLines * maxBytesPerLine) throw new RangeError("a log with very long lines");
      }
      return Buffer.concat(chunks).toString().split("\n").filter(Boolean).slice(-tailLines);
    },
  };
}

const volumeSchema = z.object({ type: z.optional(z.string()), location: z._default(z.string(), "") });

const volumesCall: ApiCall<readonly NodeVolume[]> = {
  action: "read the volumes",
  run: async (transport, options) => {
    const kind = { namespace: "runtime", type: "VolumeStatuses.block.talos.dev" };
    return (await listResources(transport, kind, options)).map((resource) => {
      const { type, location } = parseSpec(resource, volumeSchema);
      return { label: resource.metadata?.id ?? "", isDirectory: type === "directory", hasDevice: location !== "" };
    });
  },
};

const resourcesCall = (kind: ResourceKind): ApiCall<readonly TalosResource[]> => ({
  action: `read ${kind.type}`,
  run: async (transport, options) => {
    const resources = await listResources(transport, kind, options);
    return resources.map((resource) => ({
      id: resource.metadata?.id ?? "",
      version: Number(resource.metadata?.version),
      createdAt: toMs(resource.metadata?.created),
      updatedAt: toMs(resource.metadata?.updated),
      spec: parseSpec(resource, z.unknown(), maxManifestLength),
    }));
  },
});

/** Converts a timestamp to Unix milliseconds. Rounds down, as Talos' log does. */
export const toMs = (time: Timestamp | undefined) =>
  Number(time?.seconds ?? 0) * 1000 + Math.floor((time?.nanos ?? 0) / 1e6);
