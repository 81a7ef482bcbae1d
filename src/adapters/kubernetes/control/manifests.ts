/** Reads and writes objects of any kind. */
import type { KubernetesObject, V1APIGroupList, V1ObjectMeta } from "@kubernetes/client-node";
import type { Abortable, ManifestObject, ObjectName } from "../../../health/probes.ts";
import type { ManifestControl } from "../../../operations/ports/kubernetes-control.ts";
import { attempt, expectPresent, ignoreNotFound, onRefusal, retryOnConflict } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { fieldManager, findCollection, requestJson } from "../connection/rest.ts";
import type { ApiRequest } from "../connection/send-request.ts";

/** The field manager that Talos itself uses. See Talos v1.13.9, pkg/machinery/constants/constants.go. */
const talosFieldManager = "talos";

/** Creates the calls that read, preview, write and remove objects of any kind. */
export function createManifestControl(call: CallApi): ManifestControl {
  /** Runs `work` on the object's API. Returns undefined if the cluster doesn't know the kind. */
  const withObject = <Result>(verb: string, name: ObjectName, work: Work<Result>, abortable: Abortable) =>
    attempt(`${verb} ${titleOf(name)}`, async () => {
      const api = await findObjectApi(call, name, abortable);
      return api && work(api);
    });

  return {
    readObject: (name, abortable) => withObject("read", name, readObject, abortable),
    async previewObject(object, { applies, signal }) {
      const preview = (api: ObjectApi) => previewObject(api, object, applies);
      return (await withObject("compare", nameOf(object), preview, { signal })) ?? "rejected";
    },
    async applyObject(object, { manager = talosFieldManager, signal }) {
      const apply = (api: ObjectApi) => applyObject(api, object, manager).then(describeChange);
      return (await withObject("apply", nameOf(object), apply, { signal })) ?? "unknown-kind";
    },
    async putObject(object, abortable) {
      const put = (api: ObjectApi) => putObject(api, object).then(describeChange);
      return (await withObject("put", nameOf(object), put, abortable)) ?? "unknown-kind";
    },
    removeObject: (name, abortable) => withObject("remove", name, removeObject, abortable),
  };
}

const titleOf = ({ kind, namespace, name }: ObjectName): string =>
  `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;

function nameOf({ apiVersion, kind, metadata }: ManifestObject): ObjectName {
  const [group = "", version = ""] = apiVersion.includes("/") ? apiVersion.split("/") : ["", apiVersion];
  const { name, namespace } = metadata;
  return { group, version, kind, name, namespace };
}

interface Change {
  readonly before: ManifestObject | undefined;
  readonly after: KubernetesObject;
}

interface ObjectApi {
  readonly apiVersion: string;
  readonly kind: string;
  readonly collection: string;
  /** Sends a request, by default to the object's own path. */
  send(request: Partial<ApiRequest>): Promise<KubernetesObject>;
}

type Work<Result> = (api: ObjectApi) => Promise<Result>;

/** Discovers where the API serves this object. Returns undefined for an unknown kind. */
async function findObjectApi(call: CallApi, object: ObjectName, abortable: Abortable): Promise<ObjectApi | undefined> {
  const { group, kind, name, namespace = "default" } = object;
  const version = object.version ?? (group === "" ? "v1" : await preferredVersion(call, group, abortable));
  if (version === undefined) return undefined;

  const apiVersion = group === "" ? version : `${group}/${version}`;
  const collection = await findCollection(call, { apiVersion, kind, namespace }, abortable);
  if (collection === undefined) return undefined;

  const path = `${collection}/${encodeURIComponent(name)}`;
  const send: ObjectApi["send"] = (request) =>
    requestJson(call, { path, ...request }, { signal: abortable.signal, extraMs: extraMsFor(request.body) });
  return { apiVersion, kind, collection, send };
}

/**
 * Returns the extra timeout for a body: a minute per 1.2 MB.
 * A busy API server can take 30 s for a CRD of that size.
 */
function extraMsFor(body: object = {}): number {
  return Math.floor(JSON.stringify(body).length / 20_000) * 1000;
}

async function preferredVersion(call: CallApi, group: string, abortable: Abortable): Promise<string | undefined> {
  const { groups } = await requestJson<V1APIGroupList>(call, { path: "/apis" }, abortable);
  return expectPresent(groups).find(({ name }) => name === group)?.preferredVersion?.version;
}

async function readObject(api: ObjectApi): Promise<ManifestObject | undefined> {
  const found = await api.send({ method: "GET" }).catch(ignoreNotFound);
  return found && toManifestObject(found, api);
}

function toManifestObject(found: KubernetesObject, { apiVersion, kind }: ObjectApi): ManifestObject {
  return { ...found, apiVersion, kind, metadata: { ...found.metadata, name: expectPresent(found.metadata?.name) } };
}

/** Returns the object that a dry run of the write produces, or undefined if validation or a webhook rejects it. */
async function previewObject(api: ObjectApi, object: ManifestObject, usesServerSideApply: boolean) {
  const send: ObjectApi["send"] = (request) => {
    if (request.method === "GET") return api.send(request);
    return api.send({ ...request, query: { ...request.query, dryRun: "All" } });
  };

  const writing = usesServerSideApply
    ? applyObject({ ...api, send }, object, talosFieldManager)
    : putObject({ ...api, send }, object);
  const change = await writing.catch(onRefusal([400, 403, 422], () => undefined));
  return change && toManifestObject(change.after, api);
}

/** Writes the object with server-side apply. It takes the fields over from any other manager. */
async function applyObject(api: ObjectApi, body: ManifestObject, manager: string): Promise<Change> {
  const before = await readObject(api);
  const query = { fieldManager: manager, force: "true" };
  const after = await api.send({ method: "PATCH", query, contentType: "application/apply-patch+yaml", body });
  return { before, after };
}

async function putObject(api: ObjectApi, object: ManifestObject): Promise<Change> {
  return retryOnConflict("it", async () => {
    const before = await readObject(api);
    return { before, after: await createOrReplace(api, object, before) };
  });
}

function createOrReplace(api: ObjectApi, object: ManifestObject, before: ManifestObject | undefined) {
  const query = { fieldManager };
  if (before === undefined) return api.send({ method: "POST", path: api.collection, query, body: object });
  return api.send({ method: "PUT", query, body: buildReplacement(object, before) });
}

/**
 * Builds the body of an update, which replaces the whole object.
 * Keeps the annotations and finalizers that controllers added, or the controllers would re-add them after every sync.
 */
function buildReplacement({ metadata, ...object }: ManifestObject, before: ManifestObject): object {
  const live = before.metadata as V1ObjectMeta; // it comes from the API server
  const kept = Object.entries(live.annotations ?? {}).filter(([key]) => !isFromManifest(key, live));
  const annotations = { ...Object.fromEntries(kept), ...metadata.annotations };

  const resourceVersion = expectPresent(live.resourceVersion);
  return { ...object, metadata: { finalizers: live.finalizers, ...metadata, annotations, resourceVersion } };
}

/** Checks whether Talos, talosctl or we wrote the annotation, rather than a controller or a user. */
function isFromManifest(annotation: string, { managedFields = [] }: V1ObjectMeta): boolean {
  return managedFields
    .filter(({ manager = "" }) => [talosFieldManager, "talosctl", fieldManager].includes(manager))
    .some(({ fieldsV1 }) => fieldsV1?.["f:metadata"]?.["f:annotations"]?.[`f:${annotation}`] !== undefined);
}

function describeChange({ before, after }: Change): "changed" | "unchanged" {
  const version = expectPresent(after.metadata?.resourceVersion);
  return before?.metadata["resourceVersion"] === version ? "unchanged" : "changed";
}

/** Deletes the object, if it exists. The uid keeps a retry from deleting a new object with the same name. */
async function removeObject({ send }: ObjectApi): Promise<void> {
  const found = await send({ method: "GET" }).catch(ignoreNotFound);
  if (found === undefined) return;

  const body = { preconditions: { uid: expectPresent(found.metadata?.uid) }, propagationPolicy: "Background" };
  await send({ method: "DELETE", body }).catch(ignoreNotFound);
}
