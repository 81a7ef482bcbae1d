import type { V1Lease } from "@kubernetes/client-node";
import type { Abortable, ElectedComponent, LeaderLease } from "../../../health/probes.ts";
import { ignoreNotFound } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { requestJson } from "../connection/rest.ts";

export const leaderLeasePath = (component: ElectedComponent): string =>
  `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${component}`;

/** Reads a component's leader election Lease. Returns undefined if there has never been an election. */
export async function readLeaderLease(
  call: CallApi,
  component: ElectedComponent,
  abortable: Abortable,
): Promise<LeaderLease | undefined> {
  const lease = await requestJson<V1Lease>(call, { path: leaderLeasePath(component) }, abortable).catch(ignoreNotFound);
  if (lease === undefined) return undefined;

  const { holderIdentity: holder = "", renewTime = "", leaseDurationSeconds: seconds = 15 } = lease.spec ?? {};
  return { holder, renewedAt: String(renewTime), seconds };
}
