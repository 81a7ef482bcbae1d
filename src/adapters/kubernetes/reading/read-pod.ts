import type { V1ObjectMeta, V1Pod, V1PodStatus } from "@kubernetes/client-node";
import type { KubernetesPod } from "../../../health/observation.ts";
import { expectPresent } from "../connection/api-failure.ts";

/** The kubelet sets this on the mirror pod of a static pod. */
const mirrorAnnotation = "kubernetes.io/config.mirror";

/** Returns a static pod's version. The format must match `manifestsCall` in talos/reading/read-static-pods.ts. */
function readManifestVersion(annotations: Readonly<Record<string, string>>): string | undefined {
  const versions = ["config", "config-file", "secrets"].map((part) => annotations[`talos.dev/${part}-version`]);
  return versions.some(Boolean) ? versions.join("/") : undefined;
}

/** Reduces a Pod to what gates and drains need. */
export function readPod({ metadata = {}, spec, status }: V1Pod): KubernetesPod {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  const ready = status?.conditions?.find(({ type }) => type === "Ready");
  return {
    namespace: expectPresent(metadata.namespace),
    name: expectPresent(metadata.name),
    uid: expectPresent(metadata.uid),
    node: spec?.nodeName || undefined,
    phase: status?.phase ?? "Unknown",
    ready: ready?.status === "True",
    startedAt: toMs(status?.startTime),
    readyChangedAt: toMs(ready?.lastTransitionTime),
    recoveredAt: readLastCrashRestart(status),
    labels: metadata.labels ?? {},
    owner: owner?.kind,
    ownerName: owner?.name,
    ownerApiVersion: owner?.apiVersion,
    manifestVersion: readManifestVersion(metadata.annotations ?? {}),
    mirror: metadata.annotations?.[mirrorAnnotation] !== undefined,
    restarts: status?.containerStatuses?.reduce((sum, { restartCount }) => sum + restartCount, 0),
    deleting: metadata.deletionTimestamp !== undefined,
    grace: readGrace(metadata),
    images: Object.fromEntries(spec?.containers?.map(({ name, image = "" }) => [name, image]) ?? []),
    hasEmptyDir: spec?.volumes?.some(({ emptyDir }) => emptyDir !== undefined),
    hasHostPath: spec?.volumes?.some(({ hostPath }) => hostPath !== undefined) || undefined,
    hostNetwork: spec?.hostNetwork || undefined,
    address: status?.podIP,
    priorityClass: spec?.priorityClassName,
    installsCni: spec?.volumes?.some(({ hostPath }) => hostPath?.path.startsWith("/etc/cni")) || undefined,
    tolerations: spec?.tolerations,
    trouble: readTrouble(status),
    claims: spec?.volumes?.flatMap(({ name, ephemeral, persistentVolumeClaim }) => {
      const claim = ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName;
      return claim === undefined ? [] : [`${metadata.namespace}/${claim}`];
    }),
  };
}

const imageReasons = ["ErrImagePull", "ImagePullBackOff", "InvalidImageName"];

/** Tells why a pod doesn't run, if its status says so. */
export function readTrouble(status: V1PodStatus = {}): KubernetesPod["trouble"] {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = status;
  if (conditions.some(({ type, reason }) => type === "PodScheduled" && reason === "Unschedulable")) return "no-node";

  const states = [...initContainerStatuses, ...containerStatuses].flatMap(({ state }) => state ?? []);
  if (states.some(({ waiting }) => imageReasons.includes(waiting?.reason ?? ""))) return "lacks-image";

  const hasCrashed = states.some(({ waiting, terminated }) => {
    return waiting?.reason === "CrashLoopBackOff" || ["Error", "OOMKilled"].includes(terminated?.reason ?? "");
  });
  return hasCrashed && status.phase !== "Failed" ? "crashes" : undefined;
}

/** The kubelet gives these reasons for a container that it finds dead after a power cut. */
const powerLossReasons: readonly (string | undefined)[] = ["Unknown", "ContainerStatusUnknown"];

/** Returns when a container of the pod last restarted after a crash, in Unix milliseconds. */
function readLastCrashRestart({ conditions = [], containerStatuses = [] }: V1PodStatus = {}): number | undefined {
  // A reboot stops containers with any exit code, but unlike a crash, a reboot also gives the pod a new sandbox.
  const sandbox = conditions.find(({ type }) => type === "PodReadyToStartContainers");
  const sandboxAt = toMs(sandbox?.lastTransitionTime) ?? 0;

  const starts = containerStatuses.flatMap(({ state, lastState: { terminated } = {} }) => {
    if (terminated === undefined || powerLossReasons.includes(terminated.reason)) return [];
    const endedBeforeSandbox = (toMs(terminated.finishedAt) ?? 0) < sandboxAt;
    if (endedBeforeSandbox) return [];
    return toMs(state?.running?.startedAt) ?? [];
  });
  return starts.length > 0 ? Math.max(...starts) : undefined;
}

/** Converts a time to Unix milliseconds. The client's types say Date, but the JSON has a string or null. */
const toMs = (time: Date | undefined): number | undefined => (time ? new Date(time).getTime() : undefined);

/** Reads a terminating pod's grace period. `deletionTimestamp` is the end of that period, not its start. */
function readGrace({ deletionTimestamp, deletionGracePeriodSeconds = 0 }: V1ObjectMeta): KubernetesPod["grace"] {
  if (deletionTimestamp === undefined) return undefined;
  return { seconds: deletionGracePeriodSeconds, endsAt: new Date(deletionTimestamp).getTime() };
}
