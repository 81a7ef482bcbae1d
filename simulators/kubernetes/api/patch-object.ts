import { isObject, type Json } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import type { ObjectPlace } from "../objects/object-store.ts";
import type { ResourceKind } from "../objects/resource-kind.ts";
import { badRequest, conflict, internal, invalid, notFound } from "../objects/status-error.ts";
import { mergeJson } from "../patch/merge-json.ts";
import { applyConfiguration, trackUpdate } from "../patch/track-managers.ts";
import { type ApiState, nowText, type WriteOptions } from "./api-state.ts";
import { checkFields, hasInvalidBase64 } from "./check-fields.ts";
import { prepareCreate } from "./create-object.ts";
import { readObject } from "./read-body.ts";
import { prepareUpdate, storeUpdate, type WriteResult } from "./update-object.ts";

/** A JSON merge patch. @throws StatusError 400, 404, 409, 422 */
export function patchObject(
  api: ApiState,
  kind: ResourceKind,
  place: ObjectPlace,
  patch: Json,
  options: WriteOptions,
): WriteResult {
  const current = api.store.get(kind, place);
  if (current === undefined) throw notFound(kind, place.name);
  if (!isObject(patch)) throw badRequest("error decoding patch: the patch is no object");
  const given = readObject(kind, place, mergeJson(current, patch));
  refuseOtherUid(kind, current, given);
  const next = prepareUpdate(kind, current, given, options);
  const writer = { manager: options.manager, subresource: options.subresource, time: nowText(api) };
  return {
    object: storeUpdate(api, kind, current, trackUpdate(current, next, writer, kind.custom), options),
    created: false,
  };
}

function refuseOtherUid(kind: ResourceKind, current: KubeObject, { metadata: { name, uid } }: KubeObject): void {
  if (uid === "" || uid === current.metadata.uid) return;
  const message = `Invalid value: "${uid}": field is immutable`;
  throw invalid(kind, name, [{ type: "FieldValueInvalid", field: "metadata.uid", message }]);
}

/** Server-side apply. @throws StatusError 400, 409 with the fields that others own, 422 */
export function applyObject(
  api: ApiState,
  kind: ResourceKind,
  place: ObjectPlace,
  body: Json,
  options: WriteOptions & { readonly force: boolean },
): WriteResult {
  const applied = readApplied(kind, place, body);
  const current = api.store.get(kind, place);
  const writer = { manager: options.manager, subresource: options.subresource, time: nowText(api) };
  const result = applyConfiguration(current, applied, writer, { force: options.force, custom: kind.custom });
  if (current === undefined && applied.metadata.uid !== "") {
    throw conflict(
      kind,
      place.name,
      "uid mismatch: the provided object specified a UID, and no existing object was found",
    );
  }
  if (current === undefined) return { object: createApplied(api, kind, result, options), created: true };
  const { managedFields = [] } = result.metadata;
  const next = prepareUpdate(kind, current, forUpdate(applied, result), options);
  const tracked = { ...next, metadata: { ...next.metadata, managedFields } };
  return { object: storeUpdate(api, kind, current, tracked, options), created: false };
}

function readApplied(kind: ResourceKind, place: ObjectPlace, body: Json): KubeObject {
  if (!isObject(body)) throw badRequest("the applied configuration is no object");
  if (typeof body["apiVersion"] !== "string" || typeof body["kind"] !== "string") {
    throw badRequest("Object 'Kind' is missing in the applied configuration");
  }
  if (isObject(body["metadata"]) && body["metadata"]["managedFields"] !== undefined) {
    throw badRequest("metadata.managedFields must be nil");
  }
  const [problem] = checkFields(kind, body).problems;
  if (problem !== undefined) {
    const subject = `${place.namespace}/${place.name}; ${kind.group}/${kind.version}, Kind=${kind.kind}`;
    throw internal(`failed to create typed patch object (${subject}): ${problem}`);
  }
  if (hasInvalidBase64(kind, body)) throw internal("failed to convert new object: illegal base64 data");
  return readObject(kind, place, body);
}

/** Revision and uid of the configuration are preconditions, not values. */
function forUpdate({ metadata: { uid, resourceVersion } }: KubeObject, result: KubeObject): KubeObject {
  return { ...result, metadata: { ...result.metadata, uid, resourceVersion } };
}

function createApplied(api: ApiState, kind: ResourceKind, result: KubeObject, options: WriteOptions): KubeObject {
  if (options.subresource !== "") throw notFound(kind, result.metadata.name);
  const { managedFields = [], ...metadata } = result.metadata;
  const object = prepareCreate(api, kind, { ...result, metadata });
  const tracked = { ...object, metadata: { ...object.metadata, managedFields } };
  return options.dryRun ? tracked : api.store.put(kind, tracked);
}
