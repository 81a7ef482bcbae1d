/** Decides what etcd does on a node, from its service and, if that doesn't run, from what else the release reports. */
import * as z from "zod/mini";
import type { EtcdDiagnosis, EtcdState, StoppedEtcd } from "../../../health/etcd-state.ts";
import type { ServiceFacts } from "../../../health/observation.ts";
import { NodeOutput } from "../../../shared/node-output.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { NodeCallError } from "../connection/call-node.ts";
import { type ApiCall, type CallTalosApi, listResources, parseSpec } from "./query-node.ts";
import { etcdDataCall } from "./read-bootstrap.ts";
import { isNodeFailure } from "./read-etcd.ts";

export interface EtcdService extends ServiceFacts {
  /** The message of the service's last event. */
  readonly lastEvent?: NodeOutput;
}

export interface EtcdHost {
  readonly version: string;
  readonly isControlPlane: boolean;
  /** Undefined if Talos doesn't list it. */
  readonly service: EtcdService | undefined;
}

/** Reads the state of the node's etcd. A running etcd needs no further call. Throws if the node is unreachable. */
export async function readEtcdState(callApi: CallTalosApi, host: EtcdHost): Promise<EtcdState> {
  const { version, isControlPlane, service } = host;
  if (service?.state === "Running") return { kind: "running", isHealthy: service.healthy };
  if (service === undefined && !isControlPlane) return { kind: "none" };

  try {
    const read = hasFeature(version, "etcd-membership-status") ? readFromMembership : readFromService;
    return await read(callApi, service);
  } catch (error) {
    if (!(error instanceof NodeCallError) || isNodeFailure(error)) throw error;
    return { kind: "unknown", ...describeService(service), detail: error.problem.message };
  }
}

function describeService(service: EtcdService | undefined): EtcdDiagnosis {
  if (service === undefined) return { reason: "etcd hasn't been started", hasService: false };
  return { reason: `etcd service is ${service.state}`, hasService: true, output: service.lastEvent };
}

const waitingReason = "etcd is waiting to be bootstrapped or to join";

/**
 * Reads the state before Talos 1.15, where a node waits in the service state `Preparing`.
 *
 * A member also has that state right after a reboot, and a bootstrapped node has it while pulling the etcd image.
 * See Talos v1.14.9, internal/app/machined/pkg/system/services/etcd.go.
 */
async function readFromService(callApi: CallTalosApi, service: EtcdService | undefined): Promise<StoppedEtcd> {
  const diagnosis = { ...describeService(service), hasFailed: service?.state === "Failed" };
  // The data directory may not be mounted yet.
  if (service === undefined) return { kind: "down", hasData: false, ...diagnosis };

  const hasData = await callApi(etcdDataCall);
  if (!hasData && service.state === "Preparing") return { kind: "waiting", reason: waitingReason, hasService: true };
  return { kind: "down", hasData, ...diagnosis };
}

/**
 * Reads the state from the controller that bootstraps and joins etcd.
 *
 * The phase stays `joining` after a bootstrap was accepted, until the controller has finished an attempt to join and
 * has restored the snapshot. We read the request first, so that a bootstrap shows in at least one of the two answers.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/membership.go.
 */
async function readFromMembership(callApi: CallTalosApi, service: EtcdService | undefined): Promise<StoppedEtcd> {
  const isBootstrapping = await callApi(pendingBootstrapCall);
  const membership = await callApi(membershipCall);

  const hasService = service !== undefined;
  if (isBootstrapping) return { kind: "down", hasData: true, reason: "etcd is being bootstrapped", hasService };
  if (membership === undefined) return { kind: "down", hasData: false, reason: unconfiguredReason, hasService };

  const { phase, memberID, error } = membership;
  const output = error ? new NodeOutput(error) : service?.lastEvent;
  if (phase === "joining" && !memberID) {
    const hasFailed = error?.startsWith("failed to recover etcd");
    return { kind: "waiting", reason: waitingReason, hasService, hasFailed, output };
  }

  const { hasData, reason = describeService(service).reason } = stoppedPhases[phase];
  return { kind: "down", hasData, reason, hasService, output };
}

/** Talos has no membership status without addresses for etcd. See Talos v1.15.0, controllers/etcd/spec.go. */
const unconfiguredReason = "etcd has no address yet that matches its advertisedSubnets and listenSubnets";

const membershipSchema = z.object({
  phase: z.enum(["preparing", "joining", "learner", "member", "leaving", "left"]),
  memberID: z.optional(z.string()),
  error: z.optional(z.string()),
});

type Membership = z.infer<typeof membershipSchema>;

/** What each phase means while etcd isn't running. Without a `reason`, the service explains it. */
const stoppedPhases: Record<Membership["phase"], { readonly hasData: boolean; readonly reason?: string }> = {
  preparing: { hasData: false, reason: "etcd is waiting for time sync, its certificates or its volume" },
  // With a member ID, the node still has the data of an interrupted learner.
  joining: { hasData: true, reason: "etcd is starting over after an interrupted join" },
  learner: { hasData: true },
  member: { hasData: true },
  leaving: { hasData: true, reason: "etcd is leaving its cluster" },
  left: { hasData: false, reason: "etcd has left its cluster, and only starts again after a reboot" },
};

/** Lists the resource instead of getting it, so that only a successful call can report that there is none. */
const membershipCall: ApiCall<Membership | undefined> = {
  action: "read the etcd membership",
  run: async (transport, options) => {
    const kind = { namespace: "etcd", type: "EtcdMembershipStatuses.etcd.talos.dev" };
    const [resource] = await listResources(transport, kind, options);
    return resource && parseSpec(resource, membershipSchema);
  },
};

/** The controller adds a finalizer to a request that it has acted on. A request that is torn down is being replaced. */
const pendingBootstrapCall: ApiCall<boolean> = {
  action: "read the etcd bootstrap request",
  run: async (transport, options) => {
    const kind = { namespace: "etcd", type: "EtcdBootstrapRequests.etcd.talos.dev" };
    const requests = await listResources(transport, kind, options);
    return requests.some(({ metadata }) => metadata?.phase !== "running" || metadata.finalizers.length === 0);
  },
};
