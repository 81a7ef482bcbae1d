/** Checks static pods. The control plane's mirror pods are compared with their manifests in node-conditions.ts. */

import * as z from "zod/mini";
import { field, parseJson } from "../../shared/untrusted-json.ts";
import { staticPods } from "../../talos/images/kubernetes-images.ts";
import type { TalosResource } from "../probes.ts";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";
import { readRunning } from "./service-mismatches.ts";

const manifestSchema = z.object({
  metadata: z.object({
    name: z.string(),
    namespace: z._default(z.string(), "default"),
    annotations: z.nullish(z.record(z.string(), z.unknown())),
  }),
});

type Manifest = TalosResource<z.infer<typeof manifestSchema>>;

const readManifests = (source: MismatchSource) =>
  readResources(source, "k8s/StaticPods.kubernetes.talos.dev", manifestSchema);

const configTypes = {
  "kube-apiserver": "APIServerConfigs",
  "kube-controller-manager": "ControllerManagerConfigs",
  "kube-scheduler": "SchedulerConfigs",
} as const;

/** Checks that each manifest of the control plane was built from the latest version of its config. */
export async function findControlPlaneMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  if (source.node.role !== "controlplane") return [];
  const manifests = await readManifests(source);

  const mismatches = staticPods.map(async (name) => {
    const configs = await readResources(source, `controlplane/${configTypes[name]}.kubernetes.talos.dev`, z.unknown());
    // Since Talos 1.14, a second resource adds Talos' own flags, and the manifest is built from that one.
    // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane_static_pod.go.
    const config = configs.find(({ id }) => id === `final-${name}`) ?? configs[0];
    const manifest = manifests.find(({ id }) => id === name);
    const builtFromVersion = manifest?.spec.metadata.annotations?.["talos.dev/config-version"];
    if (config === undefined || builtFromVersion === undefined) return [];

    const isCurrent = Number(builtFromVersion) === config.version;
    return isCurrent ? [] : [openMismatch(`the manifest of ${name} still has its old config`, name)];
  });
  return (await Promise.all(mismatches)).flat();
}

const containerSchema = z.object({
  restartCount: z._default(z.number(), 0),
  /** By the name of the state: `running`, `terminated` or `waiting`. */
  state: z.nullish(z.record(z.string(), z.nullish(z.object({ startedAt: z.nullish(z.string()) })))),
});

const statusSchema = z.object({
  phase: z.optional(z.string()),
  containerStatuses: z.nullish(z.array(containerSchema)),
  conditions: z.nullish(z.array(z.object({ type: z.string(), status: z.string() }))),
});

/** `seenAt` is when the kubelet first read the pod's manifest. Talos' resource doesn't have it. */
type Status = z.infer<typeof statusSchema> & { readonly seenAt?: string };

/**
 * Checks that the user-defined static pods run. The kubelet ignores all new manifests if one of them is invalid.
 * Talos serves them as one list. See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/static_pod_server.go.
 */
export async function findStaticPodMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const userManifests = (await readManifests(source)).filter(({ id }) => !Object.hasOwn(configTypes, id));
  if (userManifests.length === 0) return [];

  const [statuses, running] = await Promise.all([readStatuses(source), readRunning(source)]);
  if (statuses === undefined) return [];

  const kubelet = running.find(({ id }) => id === "kubelet");
  const nodeName = source.facts.kubernetesName ?? source.facts.hostname;
  return userManifests.flatMap((manifest) => {
    const { namespace, name } = manifest.spec.metadata;
    // A manifest that was written before the kubelet started has certainly been read.
    const mayBeUnread = manifest.updatedAt > (kubelet?.createdAt ?? 0);
    return compareWithStatus(manifest, statuses.get(`${namespace}/${name}-${nodeName}`), mayBeUnread);
  });
}

const podSchema = z.object({
  metadata: z.object({
    namespace: z.string(),
    name: z.string(),
    annotations: z.nullish(z.record(z.string(), z.string())),
  }),
  status: statusSchema,
});

/**
 * Reads pod statuses by `namespace/name`: from the kubelet, or else from Talos, or else from the mirror pods.
 *
 * Talos only has the statuses on control plane nodes, and Pod Security can reject a mirror pod.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/kubelet_static_pod.go.
 * @returns undefined if none of these sources is available
 */
async function readStatuses(source: MismatchSource): Promise<ReadonlyMap<string, Status> | undefined> {
  const { facts, kubernetes, signal } = source;
  const kubeletResponse = facts.kubernetesName
    ? await kubernetes?.askKubelet(facts.kubernetesName, "pods", { signal })
    : undefined;
  if (kubeletResponse?.kind === "read") return byName(parseItems(kubeletResponse.text));

  const fromTalos = await readResources(source, "k8s/StaticPodStatuses.kubernetes.talos.dev", statusSchema);
  if (fromTalos.length > 0) return new Map(fromTalos.map(({ id, spec }) => [id, spec]));

  if (kubernetes === undefined || facts.kubernetesName === undefined) return undefined;
  return byName(await kubernetes.resources({ apiVersion: "v1", kind: "Pod" }, { signal }));
}

function byName(objects: readonly unknown[]): ReadonlyMap<string, Status> {
  const pods = objects.flatMap((pod) => podSchema.safeParse(pod).data ?? []);
  return new Map(
    pods.map(({ metadata: { namespace, name, annotations }, status }) => [
      `${namespace}/${name}`,
      { ...status, seenAt: annotations?.["kubernetes.io/config.seen"] },
    ]),
  );
}

function parseItems(list: string): readonly unknown[] {
  const items = field(parseJson(list), "items");
  return Array.isArray(items) ? items : [];
}

/** Returns the pod's problem. A healthy pod gets a `past` mismatch, which counts only if its restart count changes. */
function compareWithStatus(
  { id, updatedAt }: Manifest,
  status: Status | undefined,
  mayBeUnread: boolean,
): readonly Mismatch[] {
  const mismatch = (problem: string): Mismatch => ({
    ...openMismatch(`a static pod ${problem}`, id),
    // All problems share one cause, so a pod that failed before the change is excused until its manifest changes.
    causes: [`the static pod ${id} fails with the manifest of ${updatedAt}`],
  });
  if (status === undefined) return [mismatch("hasn't started")];

  // The pod inherits its start time from the old mirror pod, so use those of the containers.
  const containers = status.containerStatuses ?? [];
  const starts = containers.flatMap(({ state }) => Object.values(state ?? {}).flatMap((one) => one?.startedAt ?? []));
  // A start time is rounded down to a whole second.
  const predatesManifest = (time?: string) => time !== undefined && Date.parse(time) + 1000 <= updatedAt;
  const isOld = mayBeUnread && [...starts, status.seenAt].some(predatesManifest);
  // This can be a false alarm if a manifest was reverted before the kubelet read it, so it needs a baseline.
  if (isOld) return [{ ...mismatch("still has its old manifest"), needsBaseline: true }];

  const isReady = status.conditions?.some(({ type, status }) => type === "Ready" && status === "True");
  if (!isReady && status.phase !== "Succeeded") return [mismatch("is not ready")];

  const restarts = containers.map(({ restartCount }) => restartCount);
  return [{ ...mismatch("keeps restarting"), state: { kind: "past", mark: restarts.join() } }];
}
