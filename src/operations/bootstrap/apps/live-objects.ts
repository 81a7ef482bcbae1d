/** Compares objects with the cluster, and applies those that differ. */
import * as z from "zod/mini";
import type { KubernetesProbe, ManifestObject } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { poll, retryKubernetes } from "../../execution/poll.ts";
import type { StageContext, StageView } from "../stage.ts";

const texts = z.record(z.string(), z.string());
const condition = z.object({
  type: z.string(),
  status: z.string(),
  reason: z.optional(z.string()),
  message: z.optional(z.string()),
});
const liveSchema = z.looseObject({
  metadata: z.looseObject({ name: z.string(), namespace: z.optional(z.string()), labels: z._default(texts, {}) }),
  status: z.catch(z.looseObject({ conditions: z.catch(z.array(condition), []) }), { conditions: [] }),
});

export type LiveObject = z.infer<typeof liveSchema>;
/** A `StageContext`, which has `ports`, while a stage runs. A `StageView` while checking whether it is done. */
export type ObjectReader = StageView | StageContext;

/**
 * Lists the objects in the cluster that match the query.
 *
 * A running stage retries, because installing a CNI can interrupt the API.
 */
export async function listLive(query: Parameters<KubernetesProbe["resources"]>[0], reader: ObjectReader) {
  const found = await ("ports" in reader
    ? retryKubernetes(() => reader.ports.probes.kubernetes.resources(query, reader), reader)
    : reader.probes.kubernetes.resources(query, reader));
  return found.map((object) => liveSchema.parse(object));
}

/** Reads the cluster's version of an object. Returns undefined if it doesn't exist. */
export async function readLiveObject({ apiVersion, kind, metadata }: ManifestObject, reader: ObjectReader) {
  const [live] = await listLive(
    { apiVersion, kind, name: metadata.name, namespace: metadata.namespace ?? "default" },
    reader,
  );
  return live;
}

/** Finds a status condition by its type, such as `Ready`. */
export const conditionOf = (live: LiveObject | undefined, name: string) =>
  live?.status.conditions.find(({ type }) => type === name);

/** The labels that Flux's controllers put on their objects. The last is flux-operator's, which owns Flux's namespace. */
const fluxOwnerLabels = [
  "kustomize.toolkit.fluxcd.io/name",
  "helm.toolkit.fluxcd.io/name",
  "fluxcd.controlplane.io/name",
];

/** Checks whether one of Flux's controllers has applied the object. */
export const isManagedByFlux = ({ metadata }: LiveObject): boolean =>
  fluxOwnerLabels.some((label) => label in metadata.labels);

/**
 * Checks whether an object is missing, or differs and isn't managed by Flux.
 *
 * Once Flux manages an object, the bootstrap files may be out of date.
 */
export async function needsApply(object: ManifestObject, reader: ObjectReader): Promise<boolean> {
  const live = await readLiveObject(object, reader);
  if (live === undefined) return true;

  return !isManagedByFlux(live) && !contains(live, asStored(object));
}

/** Returns the object as the server stores it. The server moves the `stringData` of a Secret into `data`. */
function asStored({ stringData, status: _, ...object }: ManifestObject): object {
  const encoded = Object.entries(stringData ?? {}).map(([key, text]) => [
    key,
    Buffer.from(String(text)).toString("base64"),
  ]);
  return stringData ? { ...object, data: { ...Object(object["data"]), ...Object.fromEntries(encoded) } } : object;
}

/**
 * Checks that `live` has every value of `desired`. Maps may have further keys, but lists must be equally long.
 * A desired `null` or `{}` matches anything, and `[]` also matches a missing list.
 */
function contains(live: unknown, desired: unknown): boolean {
  if (typeof desired !== "object") return live === desired;
  if (Array.isArray(desired) && desired.length !== (Array.isArray(live) ? live.length : 0)) return false;
  return Object.entries(desired ?? {}).every(([key, value]) => contains(Object(live)[key], value));
}

/** How long to retry an unknown kind. The API server needs a moment to serve a new CRD. */
const kindSeconds = 30;

/** Applies the objects that need it, Namespaces and CRDs first. Returns how many it applied. */
export async function applyObjects(objects: readonly ManifestObject[], context: StageContext): Promise<number> {
  const priorityOf = ({ kind }: ManifestObject) => Number(kind === "Namespace" || kind === "CustomResourceDefinition");
  let applied = 0;
  for (const object of objects.toSorted((a, b) => priorityOf(b) - priorityOf(a))) {
    if (!(await needsApply(object, context))) continue;
    context.detail(`${object.kind} ${object.metadata.name}`);
    await applyObject(object, context);
    applied += 1;
  }
  return applied;
}

/**
 * Applies one object, and retries while the API server doesn't know its kind.
 * @throws UserError `kubernetes_failed`
 */
export async function applyObject(object: ManifestObject, context: StageContext): Promise<void> {
  const send = () =>
    context.ports.kubernetesControl.applyObject(object, { manager: "talos-chatops", signal: context.signal });
  const attempt = async () => {
    const outcome = await underLock(send, context);
    return outcome === "unknown-kind" ? undefined : true;
  };

  if (await poll(attempt, context, kindSeconds)) return;
  throw new UserError(`Cannot apply ${object.metadata.name}: unknown kind ${object.kind} in ${object.apiVersion}`, {
    code: "kubernetes_failed",
    hint: "Check apiVersion and kind. For a custom resource, run `bootstrap crds` first.",
  });
}

/** Calls Kubernetes with retries, and checks the lock before each attempt. */
export const underLock = <Result>(send: () => Promise<Result>, context: StageContext) =>
  retryKubernetes(() => context.journal.hold(context).then(send), context);
