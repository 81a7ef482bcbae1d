/**
 * The ID in `/talos approve <ID>` has 32 hex digits. The first 8 identify the plan's comment. The other 24 are an HMAC
 * that only a job with the talosconfig can compute, which proves that a plan job offered this plan for this request.
 */

import { createHash, createHmac } from "node:crypto";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Connector } from "../job/connector.ts";

export interface OfferedPlan {
  readonly requestId: string;
  readonly planCommentId: number;
  readonly cluster: Cluster;
  readonly digest: string;
}

/**
 * Computes the ID that approves a plan. It contacts no node.
 *
 * @throws UserError `talosconfig_invalid`
 */
export async function createApprovalId(plan: OfferedPlan, connector: Connector): Promise<string> {
  const { requestId, planCommentId, cluster, digest } = plan;
  const { readContext } = await import("../../adapters/talos/connect-talos.ts");
  const { key } = await readContext(connector.optionsFor(cluster).talosconfig, cluster.context);

  const message = JSON.stringify(["talos-chatops approval", requestId, planCommentId, cluster.name, digest]);
  return approvalIdPrefix(planCommentId) + createHmac("sha256", key).update(message).digest("hex").slice(0, 24);
}

/** Returns the first 8 digits of the approval ID, which identify the plan's comment. */
export function approvalIdPrefix(planCommentId: number): string {
  return createHash("sha256").update(String(planCommentId)).digest("hex").slice(0, 8);
}
