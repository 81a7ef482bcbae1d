import type { V1Lease } from "@kubernetes/client-node";
import type { Abortable, ElectedComponent } from "../../../health/probes.ts";
import { expectPresent, ignoreNotFound, retryOnConflict } from "../connection/api-failure.ts";
import type { CallApi } from "../connection/call-api.ts";
import { mergePatch, requestJson } from "../connection/rest.ts";
import { leaderLeasePath } from "../reading/leader-lease.ts";

/** Forces a leader election by making us the holder of the component's Lease. Does nothing if there is no Lease. */
export async function startElection(
  call: CallApi,
  component: ElectedComponent,
  { now, signal }: Abortable & { readonly now: () => Date },
): Promise<void> {
  const path = leaderLeasePath(component);
  return retryOnConflict("the Lease", async () => {
    const lease = await requestJson<V1Lease>(call, { path }, { signal }).catch(ignoreNotFound);
    if (lease === undefined) return;

    // Clock skew is harmless, because candidates count the Lease's duration from when they see the change.
    const time = now().toISOString().replace("Z", "000Z"); // a Lease's times have six fractional digits
    const patch = mergePatch(path, {
      metadata: { resourceVersion: expectPresent(lease.metadata?.resourceVersion) },
      spec: { holderIdentity: "talos-chatops", acquireTime: time, renewTime: time },
    });
    await requestJson(call, patch, { signal });
  });
}
