import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  NodeCallError,
  bootTimeCall,
  describeImage,
  extensionsCall,
  getResource,
  hostnameCall,
  ifPresent,
  listResources,
  parseSpec,
  queryNode,
  resourceCall,
  securityCall,
  versionCall
} from "./chunk-RBCOPQIS.mjs";
import {
  EtcdMemberAlarm_AlarmType,
  MachineService,
  createClient
} from "./chunk-L5TPSRCI.mjs";
import {
  array,
  boolean,
  nullish,
  object,
  optional,
  string
} from "./chunk-KSJLQQ6B.mjs";

// src/adapters/talos/reading/read-etcd.ts
var unhealthyLimits = { limitMs: 2e3, once: true };
async function readEtcd(callApi, services) {
  const service = services.find(({ id }) => id === "etcd");
  if (service?.state !== "Running") return void 0;
  const status = await ifAnswered(callApi({ ...statusCall, ...!service.healthy && unhealthyLimits }));
  if (status === void 0) return void 0;
  if (status.leader === 0n || status.isLearner) return describeStatus(status);
  const [members, alarms] = await Promise.all([ifAnswered(callApi(membersCall)), ifAnswered(callApi(alarmsCall))]);
  return { ...describeStatus(status), ...members && { members }, ...alarms && { alarms } };
}
async function ifAnswered(call) {
  try {
    return await call;
  } catch (error) {
    if (error instanceof NodeCallError && !isNodeFailure(error)) return void 0;
    throw error;
  }
}
var isNodeFailure = ({ problem }) => problem.kind === "unreachable" || problem.kind === "rebooting" || problem.kind === "maintenance";
var statusCall = {
  action: "read the etcd status",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).etcdStatus({}, options);
    const status = messages[0]?.memberStatus;
    if (status === void 0) throw new TypeError("a reply without the member's status");
    return status;
  }
};
var membersCall = {
  action: "list the etcd members",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).etcdMemberList({ queryLocal: true }, options);
    const members = messages[0]?.members ?? [];
    return members.map(({ id, hostname, peerUrls, isLearner }) => ({ id: hex(id), hostname, peerUrls, isLearner }));
  }
};
var alarmsCall = {
  action: "list the etcd alarms",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).etcdAlarmList({}, options);
    const alarms = messages[0]?.memberAlarms ?? [];
    return alarms.flatMap(({ memberId, alarm }) => {
      const kind = alarmKinds[alarm];
      return kind === void 0 ? [] : [{ memberId: hex(memberId), kind }];
    });
  }
};
var alarmKinds = {
  [EtcdMemberAlarm_AlarmType.NOSPACE]: "NOSPACE",
  [EtcdMemberAlarm_AlarmType.CORRUPT]: "CORRUPT"
};
function describeStatus(status) {
  const { memberId, leader, isLearner, raftIndex, raftAppliedIndex, dbSize, errors } = status;
  return {
    memberId: hex(memberId),
    leaderId: hex(leader),
    isLearner,
    raftIndex,
    raftAppliedIndex,
    databaseBytes: Number(dbSize),
    errors
  };
}
var hex = (id) => id.toString(16);

// src/adapters/talos/reading/observe-node.ts
async function observeNode(node, { roles, ...options }) {
  const mayReadConfig = roles.includes("os:admin");
  const result = await queryNode(node, (callApi) => readFacts(node, callApi, mayReadConfig), {
    ...options,
    neededRole: "os:reader"
  });
  if (result.kind === "read") return { kind: "read", facts: result.value };
  return result.problem.kind === "maintenance" ? { kind: "maintenance" } : result;
}
async function readFacts(node, callApi, mayReadConfig) {
  const isControlPlane = node.role === "controlplane";
  const readingServices = callApi(servicesCall);
  const [versions, hostname, role, bootTime, services, status, name, image, security, fallback, staged, virtual, etcd] = await Promise.all([
    callApi(versionCall),
    callApi(hostnameCall),
    ifPresent(callApi(roleCall)),
    callApi(bootTimeCall),
    readingServices,
    ifPresent(callApi(statusCall2)),
    ifPresent(callApi(nodenameCall)),
    ifPresent(callApi(extensionsCall)),
    ifPresent(callApi(securityCall)),
    ifPresent(callApi(fallbackCall)),
    mayReadConfig && ifPresent(callApi(stagedConfigCall)),
    // The holder of the virtual IP is elected in etcd, so it is always a control plane node.
    isControlPlane && ifPresent(callApi(virtualAddressesCall)),
    isControlPlane && readingServices.then((list) => readEtcd(callApi, list))
  ]);
  return {
    hostname,
    role,
    ...name?.nodename && !name.skipNodeRegistration ? { kubernetesName: name.nodename } : {},
    ...versions,
    secureBoot: security?.secureBoot ?? false,
    ...describeImage(image ?? []),
    ...status ?? unknownStatus,
    bootTime,
    services,
    fallbackPending: fallback ?? false,
    stagedConfig: staged ?? false,
    virtualAddresses: virtual || [],
    ...etcd ? { etcd } : {}
  };
}
var roleCall = {
  action: "read the machine type",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineTypes.config.talos.dev", id: "machine-type" };
    const type = parseSpec(await getResource(transport, kind, options), string());
    if (type === "controlplane" || type === "init") return "controlplane";
    return type === "worker" ? type : void 0;
  }
};
var servicesCall = {
  action: "read the services",
  run: async (transport, options) => {
    const { messages } = await createClient(MachineService, transport).serviceList({}, options);
    return (messages[0]?.services ?? []).map(({ id, state, health }) => {
      const passes = health === void 0 || health.unknown ? id !== "etcd" : health.healthy;
      return { id, state, healthy: state === "Running" && passes };
    });
  }
};
var unknownStatus = { stage: "unknown", ready: false, unmetConditions: [] };
var stages = /* @__PURE__ */ new Set([
  "booting",
  "installing",
  "maintenance",
  "rebooting",
  "resetting",
  "running",
  "shutting down",
  "upgrading"
]);
var isStage = (stage) => stages.has(stage);
var statusSchema = object({
  stage: string(),
  status: object({
    ready: boolean(),
    unmetConditions: nullish(array(object({ name: string(), reason: string() })))
  })
});
var statusCall2 = {
  action: "read the machine status",
  run: async (transport, options) => {
    const kind = { namespace: "runtime", type: "MachineStatuses.runtime.talos.dev", id: "machine" };
    const { stage, status } = parseSpec(await getResource(transport, kind, options), statusSchema);
    return {
      stage: isStage(stage) ? stage : "unknown",
      ready: status.ready,
      unmetConditions: status.unmetConditions ?? []
    };
  }
};
var nodenameCall = resourceCall(
  "read the Kubernetes node name",
  { namespace: "k8s", type: "Nodenames.kubernetes.talos.dev", id: "nodename" },
  object({ nodename: string(), skipNodeRegistration: optional(boolean()) })
);
var fallbackCall = {
  action: "read the fallback boot entry",
  run: async (transport, options) => {
    const kind = { namespace: "runtime", type: "MetaKeys.runtime.talos.dev", id: "0x06" };
    await getResource(transport, kind, options);
    return true;
  }
};
var stagedConfigCall = {
  action: "read the machine config",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineConfigs.config.talos.dev" };
    const resources = await listResources(transport, kind, options);
    const contentOf = (id) => resources.find(({ metadata }) => metadata?.id === id)?.spec?.protoSpec;
    const [active, persistent] = [contentOf("v1alpha1"), contentOf("persistent")];
    if (persistent === void 0)
      return resources.some(({ metadata }) => metadata?.id === "v1alpha1" && Number(metadata.version) % 2 === 0);
    return active !== void 0 && Buffer.compare(active, persistent) !== 0;
  }
};
var addressSchema = object({ address: string() });
var virtualAddressesCall = {
  action: "read the virtual addresses",
  run: async (transport, options) => {
    const kind = { namespace: "network-config", type: "AddressSpecs.net.talos.dev" };
    const resources = await listResources(transport, kind, options);
    const held = resources.filter(({ metadata }) => metadata?.id.startsWith("vip/"));
    return held.map((resource) => parseSpec(resource, addressSchema).address.replace(/\/\d+$/, ""));
  }
};

export {
  observeNode,
  statusCall2 as statusCall
};
