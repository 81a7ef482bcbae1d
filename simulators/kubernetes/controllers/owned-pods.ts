/** Finds and creates the pods of a workload. */

import { createHash } from "node:crypto";
import type { ApiState } from "../api/api-state.ts";
import { createObject, isQuotaUsed } from "../api/create-object.ts";
import { podKind } from "../objects/built-in-kinds.ts";
import { asObject, type JsonObject } from "../objects/json.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { type Pod, podSchema, viewAs } from "../objects/shapes.ts";
import { isTerminating, ownedBy } from "./write-objects.ts";

export interface OwnedPod {
  readonly object: KubeObject;
  readonly pod: Pod;
}

/** Includes terminating and finished pods. */
export function podsOwnedBy({ store }: ApiState, { metadata }: KubeObject): readonly OwnedPod[] {
  return store
    .list(podKind, metadata.namespace ?? "")
    .filter((object) => object.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid) ?? false)
    .map((object) => ({ object, pod: viewAs(podSchema, object) }));
}

/** Whether the pod counts toward the desired replicas. */
export const isActive = ({ pod: { metadata, status } }: OwnedPod): boolean =>
  metadata.deletionTimestamp === undefined && !["Succeeded", "Failed"].includes(status.phase);

export interface PodVariation {
  /** Default: generated from the owner's name. */
  readonly name?: string;
  readonly nodeName?: string;
  readonly labels?: Readonly<Record<string, string>>;
}

export function createPod(api: ApiState, owner: KubeObject, { name, nodeName, labels }: PodVariation): void {
  const { namespace = "" } = owner.metadata;
  if (isTerminating(api, namespace) || isQuotaUsed(api, namespace)) return;
  const template = asObject(asObject(owner["spec"])["template"]);
  const metadata = asObject(template["metadata"]);
  const body: JsonObject = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      ...(name === undefined ? { generateName: `${owner.metadata.name}-` } : { name }),
      namespace,
      labels: { ...asObject(metadata["labels"]), ...labels },
      annotations: asObject(metadata["annotations"]),
      ownerReferences: [ownedBy(owner)],
    },
    spec: { ...asObject(template["spec"]), ...(nodeName !== undefined && { nodeName }) },
  };
  const write = { manager: "kube-controller-manager", dryRun: false, subresource: "" };
  createObject(api, podKind, namespace, body, write);
}

/** The value of `pod-template-hash` or `controller-revision-hash`. */
export function templateHash(owner: KubeObject): string {
  const { template } = asObject(owner["spec"]);
  return createHash("sha256").update(JSON.stringify(template)).digest("hex").slice(0, 10);
}
