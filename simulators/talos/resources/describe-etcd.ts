/** The resources of Talos' etcd membership controller. See Talos v1.15.0, pkg/machinery/resources/etcd/. */
import { etcdPhaseOf, knowsMemberId } from "../state/etcd-phase.ts";
import type { Machine } from "../state/machine.ts";
import { describeResource } from "./describe-resource.ts";
import type { ResourceDescription } from "./resource-store.ts";

export const etcdDescribers = {
  "EtcdBootstrapRequests.etcd.talos.dev": describeBootstrapRequest,
  "EtcdMembershipStatuses.etcd.talos.dev": describeMembership,
} as const;

/** The request stays until the next boot. The controller adds its finalizer once it has acted on the request. */
function describeBootstrapRequest({ etcdProcess: { request } }: Machine): readonly ResourceDescription[] {
  if (request === undefined) return [];

  const spec = { recoverFromSnapshot: request.recovers, recoverSkipHashCheck: request.skipsHashCheck };
  const finalizers = request.isHandled ? ["etcd.MembershipController"] : [];
  return [{ ...describeResource("EtcdBootstrapRequests.etcd.talos.dev", "bootstrap", spec), finalizers }];
}

const joinError = "error getting etcd member list: context deadline exceeded";

function describeMembership(machine: Machine): readonly ResourceDescription[] {
  const phase = etcdPhaseOf(machine);
  if (phase === undefined) return [];

  const { etcd, etcdProcess, disk, address } = machine;
  const member = disk.etcdData ? etcd.members.find((one) => one.address === address) : undefined;
  const memberID = knowsMemberId(machine) ? member?.id.toString(16).padStart(16, "0") : undefined;
  const errors = phase === "joining" ? [etcdProcess.recoveryError ?? [], joinError].flat() : [];
  const spec = { phase, ...(memberID && { memberID }), ...(errors.length > 0 && { error: errors.join("; ") }) };
  return [describeResource("EtcdMembershipStatuses.etcd.talos.dev", "etcd", spec)];
}
