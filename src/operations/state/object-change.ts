/** What a plan says about one Kubernetes object, and how an approval covers it. */
import { sha256 } from "../../diff/digest-plan.ts";
import type { PlanDigest } from "../../diff/plan.ts";
import type { ObjectName } from "../../health/probes.ts";

/** A planned action on a Kubernetes object. It is part of the result JSON, and contains none of the object's values. */
export interface ObjectChange extends Omit<ObjectName, "version"> {
  /** `may-change`: its content isn't known yet. `overwrite`: another manager owns it. `keep`: it isn't written. */
  readonly action: "create" | "change" | "may-change" | "overwrite" | "delete" | "keep";
  /** The changed fields, or the reason for the action. */
  readonly detail: string;
}

/** Checks whether the operation writes or deletes the object. */
export const isWritten = ({ action }: Pick<ObjectChange, "action">): boolean => action !== "keep";

/** Names an object: `DaemonSet kube-system/kube-proxy`. */
export function objectTitle({ kind, namespace, name }: ObjectName): string {
  if (namespace === undefined) return `${kind} ${name}`;
  return `${kind} ${namespace}/${name}`;
}

type Write = Omit<ObjectChange, "detail">;

/**
 * Returns the ID of a write in a digest. Creating and changing share an ID, because Talos may create the object first.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest_apply.go.
 */
function writeId({ action, group, kind, namespace, name }: Write): string {
  const risk = action === "overwrite" || action === "delete" ? action : "write";
  return sha256(JSON.stringify([risk, group, kind, namespace, name])).slice(0, 16);
}

/** Lists the ids of the writes among these changes. */
export const writeIds = (objects: readonly Write[] = []): readonly string[] => objects.filter(isWritten).map(writeId);

/** Names the digest part that approves a write. */
export const partName = (write: Write): string => `manifest/${writeId(write)}`;

/** Checks that the approved digest parts include the write. An approved overwrite also covers a normal write. */
export function isApproved(write: Write, parts: PlanDigest["parts"]): boolean {
  if (partName(write) in parts) return true;
  return write.action !== "delete" && partName({ ...write, action: "overwrite" }) in parts;
}
