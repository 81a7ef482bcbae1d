/** Reads the state of a node for the gates. The role os:reader is enough. */

import { createClient } from "@connectrpc/connect";
import * as z from "zod/mini";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { MachineStage, NodeFacts, NodeReading, ServiceFacts } from "../../../health/observation.ts";
import { NodeOutput } from "../../../shared/node-output.ts";
import type { Role } from "../../../talos/role.ts";
import type { ServiceInfo } from "../proto/machine/events_pb.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import { countFailedStarts } from "./count-failed-starts.ts";
import { bootTimeCall, describeImage, extensionsCall, hostnameCall, securityCall, versionCall } from "./node-calls.ts";
import {
  type ApiCall,
  type CallTalosApi,
  getResource,
  ifPresent,
  listResources,
  parseSpec,
  type QueryOptions,
  queryNode,
  resourceCall,
} from "./query-node.ts";
import { readEtcd } from "./read-etcd.ts";
import { type EtcdService, readEtcdState } from "./read-etcd-state.ts";
import { metaCall, unknownInstall } from "./read-meta.ts";
import { readStagedConfig } from "./read-staged-config.ts";
import { readStaticPods } from "./read-static-pods.ts";

export interface ObserveOptions extends Omit<QueryOptions, "neededRole"> {
  /** The roles in the client certificate. Only admins can see whether a config is staged. */
  readonly roles: readonly string[];
}

/** Reads the facts about a node that health reports and gates need. A node's failure is returned, not thrown. */
export async function observeNode(node: Node, { roles, ...options }: ObserveOptions): Promise<NodeReading> {
  const mayReadConfig = roles.includes("os:admin");
  const result = await queryNode(node, (callApi) => readFacts(node, callApi, mayReadConfig), {
    ...options,
    neededRole: "os:reader",
  });

  if (result.kind === "read") return { kind: "read", facts: result.value };
  return result.problem.kind === "maintenance" ? { kind: "maintenance" } : result;
}

/** Reads only the node's stage and readiness. Returns undefined if the call fails. */
export async function readMachineStatus(node: Node, options: Omit<QueryOptions, "neededRole">) {
  const read = async (callApi: CallTalosApi) => (await ifPresent(callApi(statusCall))) ?? unknownStatus;
  const result = await queryNode(node, read, { ...options, neededRole: "os:reader" });
  return result.kind === "read" ? result.value : undefined;
}

async function readFacts(node: Node, callApi: CallTalosApi, mayReadConfig: boolean): Promise<NodeFacts> {
  const isControlPlane = node.role === "controlplane";
  const services = callApi(servicesCall);
  const system = callApi(versionCall);
  const role = ifPresent(callApi(roleCall));
  const etcdState = Promise.all([system, role, services]).then(([{ version }, liveRole, { etcd: service }]) =>
    readEtcdState(callApi, { version, isControlPlane: (liveRole ?? node.role) === "controlplane", service }),
  );
  const calls = {
    system,
    hostname: callApi(hostnameCall),
    role,
    bootTime: callApi(bootTimeCall),
    services,
    status: ifPresent(callApi(statusCall)),
    nodename: ifPresent(callApi(nodenameCall)),
    extensions: ifPresent(callApi(extensionsCall)),
    security: ifPresent(callApi(securityCall)),
    meta: ifPresent(callApi(metaCall)),
    entry: readEntry(callApi),
    configs: mayReadConfig ? readStagedConfig(callApi, system) : undefined,
    virtualAddresses: isControlPlane ? ifPresent(callApi(virtualAddressesCall)) : undefined,
    etcdState,
    etcd: isControlPlane ? etcdState.then((state) => readEtcd(callApi, state)) : undefined,
    staticPods: isControlPlane ? readStaticPods(callApi) : undefined,
    kubePrism: isControlPlane ? ifPresent(callApi(kubePrismCall)) : undefined,
    sideroLink: readSideroLink(callApi),
  };
  // Await all calls together first, so that the earliest failure is thrown and no rejection goes unhandled.
  await Promise.all(Object.values(calls));

  const { version, platform } = await calls.system;
  const nodename = await calls.nodename;
  const meta = await calls.meta;
  const facts = {
    hostname: await calls.hostname,
    role: await calls.role,
    kubernetesName: nodename?.skipNodeRegistration ? undefined : nodename?.nodename || undefined,
    version,
    platform,
    secureBoot: (await calls.security)?.secureBoot ?? false,
    ...describeImage((await calls.extensions) ?? []),
    ...((await calls.status) ?? unknownStatus),
    bootTime: await calls.bootTime,
    services: (await calls.services).all,
    staticPods: await calls.staticPods,
    reachesApi: (await calls.kubePrism)?.healthy,
    fallbackPending: meta?.hasFallback ?? false,
    newerInstallFormat: meta?.newerFormat,
    isMetaFull: meta && meta.recordKey === undefined,
    entry: await calls.entry,
    ...((await calls.configs) ?? { stagedConfig: false }),
    virtualAddresses: (await calls.virtualAddresses) ?? [],
    sideroLink: await calls.sideroLink,
    etcdState: await calls.etcdState,
    etcd: await calls.etcd,
  };
  return { ...facts, install: meta?.install === "damaged" ? unknownInstall(facts) : meta?.install };
}

/** Reads the booted entry in lower case, because its case differs between kexec and the firmware. */
export async function readEntry(callApi: CallTalosApi): Promise<string | undefined> {
  return (await ifPresent(callApi(entryCall)))?.bootedEntry?.toLowerCase() || undefined;
}

const entryCall = resourceCall(
  "read the booted entry",
  { namespace: "runtime", type: "BootedEntries.talos.dev", id: "bootedentry" },
  z.object({ bootedEntry: z.optional(z.string()) }),
);

const roleCall: ApiCall<Role | undefined> = {
  action: "read the machine type",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineTypes.config.talos.dev", id: "machine-type" };
    const type = parseSpec(await getResource(transport, kind, options), z.string());
    if (type === "controlplane" || type === "init") return "controlplane";
    return type === "worker" ? type : undefined;
  },
};

const servicesCall: ApiCall<{ readonly all: readonly ServiceFacts[]; readonly etcd?: EtcdService }> = {
  action: "read the services",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).serviceList({}, options);
    const services = messages[0]?.services ?? [];
    const etcd = services.find(({ id }) => id === "etcd");
    const message = etcd?.events?.events.at(-1)?.msg;
    const lastEvent = message ? new NodeOutput(message) : undefined;
    return { all: services.map(describeService), etcd: etcd && { ...describeService(etcd), lastEvent } };
  },
};

function describeService({ id, state, health, events }: ServiceInfo): ServiceFacts {
  // Some services have no health check. etcd has one, so "unknown" means that it hasn't passed yet.
  const isUnknown = health === undefined || health.unknown;
  const passesHealthCheck = isUnknown ? id !== "etcd" : health.healthy;
  return {
    id,
    state,
    healthy: state === "Running" && passesHealthCheck,
    failedStarts: countFailedStarts(events?.events ?? []),
  };
}

type Status = Pick<NodeFacts, "stage" | "ready" | "unmetConditions" | "bootId">;

/** The status to assume early in the boot, before Talos has created its MachineStatus resource. */
const unknownStatus: Status = { stage: "unknown", ready: false, unmetConditions: [] };

const stages: ReadonlySet<string> = new Set<MachineStage>([
  "booting",
  "installing",
  "maintenance",
  "rebooting",
  "resetting",
  "running",
  "shutting down",
  "upgrading",
]);

const isStage = (stage: string): stage is MachineStage => stages.has(stage);

const statusSchema = z.object({
  stage: z.string(),
  status: z.object({
    ready: z.boolean(),
    unmetConditions: z.nullish(z.array(z.object({ name: z.string(), reason: z.string() }))),
  }),
});

export const statusCall: ApiCall<Status> = {
  action: "read the machine status",
  run: async (transport, options) => {
    const kind = { namespace: "runtime", type: "MachineStatuses.runtime.talos.dev", id: "machine" };
    const resource = await getResource(transport, kind, options);
    const { stage, status } = parseSpec(resource, statusSchema);
    const created = resource.metadata?.created;

    return {
      // Talos has no boot ID resource before 1.14, but creates the MachineStatus once per boot.
      // See Talos v1.13.9, internal/app/machined/pkg/controllers/runtime/machine_status.go.
      bootId: created && `${created.seconds}:${created.nanos}`,
      stage: isStage(stage) ? stage : "unknown",
      ready: status.ready,
      unmetConditions: status.unmetConditions ?? [],
    };
  },
};

const nodenameCall = resourceCall(
  "read the Kubernetes node name",
  { namespace: "k8s", type: "Nodenames.kubernetes.talos.dev", id: "nodename" },
  z.object({ nodename: z.string(), skipNodeRegistration: z.optional(z.boolean()) }),
);

const kubePrismCall = resourceCall(
  "read the status of KubePrism",
  { namespace: "k8s", type: "KubePrismStatuses.kubernetes.talos.dev", id: "k8s-loadbalancer" },
  z.object({ healthy: z.boolean() }),
);

/**
 * Reads the SideroLink status, which only exists if a kernel argument or the config sets a SideroLink server.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/siderolink/status.go.
 */
const sideroLinkCall = resourceCall(
  "read the status of SideroLink",
  { namespace: "config", type: "SiderolinkStatuses.siderolink.talos.dev", id: "siderolink-status" },
  z.object({ connected: z.boolean() }),
);

async function readSideroLink(callApi: CallTalosApi): Promise<NodeFacts["sideroLink"]> {
  const status = await ifPresent(callApi(sideroLinkCall));
  if (status === undefined) return undefined;
  return status.connected ? "connected" : "disconnected";
}

const addressSchema = z.object({ address: z.string() });

/**
 * Reads the virtual IPs that the node holds. Only a control plane node can win the election for a virtual IP.
 *
 * The virtual IP's settings require os:admin, so this reads the unmerged addresses, whose IDs start with their source.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/operator/vip.go.
 */
const virtualAddressesCall: ApiCall<readonly string[]> = {
  action: "read the virtual addresses",
  run: async (transport, options) => {
    const kind = { namespace: "network-config", type: "AddressSpecs.net.talos.dev" };
    const resources = await listResources(transport, kind, options);
    const held = resources.filter(({ metadata }) => metadata?.id.startsWith("vip/"));
    return held.map((resource) => parseSpec(resource, addressSchema).address.replace(/\/\d+$/, ""));
  },
};
