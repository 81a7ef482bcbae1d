/** The static pods. The node's health already compares the control plane's manifests with their mirror pods. */
import * as z from "zod/mini";
import { staticPods } from "../../config/images/kubernetes-images.ts";
import type { TalosResource } from "../probes.ts";
import { type Mismatch, type MismatchSource, openMismatch, readResources } from "./mismatch.ts";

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
    const config = configs.find(({ id }) => id === `final-${name}`) ?? configs[0];
    const built = manifests.find(({ id }) => id === name)?.spec.metadata.annotations?.["talos.dev/config-version"];

    const isCurrent = config === undefined || built === undefined || Number(built) === config.version;
    return isCurrent ? [] : [openMismatch(`the manifest of ${name} still has its old config`, name)];
  });
  return (await Promise.all(mismatches)).flat();
}

const statusSchema = z.object({
  phase: z.optional(z.string()),
  startTime: z.nullish(z.string()),
  conditions: z.nullish(z.array(z.object({ type: z.string(), status: z.string() }))),
});

type Status = z.infer<typeof statusSchema>;

/** Checks that the kubelet runs the user's own static pods. It ignores all new manifests if one of them is invalid. */
export async function findStaticPodMismatches(source: MismatchSource): Promise<readonly Mismatch[]> {
  const own = (await readManifests(source)).filter(({ id }) => !Object.hasOwn(configTypes, id));
  if (own.length === 0) return [];

  const statuses = await readResources(source, "k8s/StaticPodStatuses.kubernetes.talos.dev", statusSchema);
  const mismatches = own.map(async (manifest) => {
    const problem = whyNotRunning(manifest, await findStatus(manifest, statuses, source));
    if (problem === undefined) return [];
    return [
      {
        ...openMismatch(`a static pod ${problem}`, manifest.id),
        causes: [JSON.stringify([manifest.id, manifest.version])],
      },
    ];
  });
  return (await Promise.all(mismatches)).flat();
}

/** Asks Talos, or else Kubernetes. Talos has no status if it can't read the kubelet. */
async function findStatus(
  { spec: { metadata } }: Manifest,
  statuses: readonly TalosResource<Status>[],
  { facts, kubernetes, signal }: MismatchSource,
): Promise<Status | undefined> {
  const { namespace } = metadata;
  const name = `${metadata.name}-${facts.kubernetesName ?? facts.hostname}`;
  if (statuses.length > 0) return statuses.find(({ id }) => id === `${namespace}/${name}`)?.spec;

  const mirrors = await kubernetes?.resources({ apiVersion: "v1", kind: "Pod", namespace, name }, { signal });
  return z.object({ status: statusSchema }).safeParse(mirrors?.[0]).data?.status;
}

function whyNotRunning({ version, updatedAt }: Manifest, status: Status | undefined): string | undefined {
  if (status === undefined) return "hasn't started";

  // The start time has whole seconds.
  const isOld = version > 1 && Date.parse(status.startTime ?? "") + 1000 <= updatedAt;
  if (isOld) return "still has its old manifest";

  const isReady = status.conditions?.some(({ type, status }) => type === "Ready" && status === "True");
  return isReady || status.phase === "Succeeded" ? undefined : "is not ready";
}
