import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  observeNode
} from "./chunk-2ZST5G22.mjs";
import {
  bootTimeCall,
  createCallNode,
  createChannel,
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
} from "./chunk-ZSS7QRXQ.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-YL2PQB22.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-RRMS3QLB.mjs";
import "./chunk-XH5YQUDX.mjs";
import "./chunk-UYJFSMS7.mjs";
import {
  fileDesc,
  fromBinary,
  messageDesc
} from "./chunk-L5TPSRCI.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  array,
  boolean,
  looseObject,
  nullish,
  object,
  optional,
  record,
  string
} from "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/adapters/talos/reading/read-components.ts
var neededRole = "os:admin";
function readComponents(node, options) {
  return queryOrThrow(node, readAll, options);
}
function readManifests(node, options) {
  return queryOrThrow(node, (callApi) => callApi(manifestsCall), options);
}
async function queryOrThrow(node, read, options) {
  const result = await queryNode(node, read, { ...options, neededRole });
  if (result.kind === "read") return result.value;
  const { kind, message, hint } = result.problem;
  const code = kind === "credential" ? "credential_invalid" : "unreachable";
  throw new UserError(message, { code, hint });
}
var sources = {
  "kube-apiserver": "APIServerConfigs.kubernetes.talos.dev",
  "kube-controller-manager": "ControllerManagerConfigs.kubernetes.talos.dev",
  "kube-scheduler": "SchedulerConfigs.kubernetes.talos.dev"
};
async function readAll(callApi) {
  const pods = Object.entries(sources);
  const [kubelet, ...found] = await Promise.all([
    ifPresent(callApi(kubeletCall)),
    ...pods.map(async ([pod, type]) => ({
      pod,
      config: await ifPresent(callApi(configCall(pod, type))),
      container: (await ifPresent(callApi(podCall(pod))))?.spec.containers[0]
    }))
  ]);
  const running = found.filter(({ config }) => config !== void 0 && config.enabled !== false);
  return {
    images: {
      ...Object.fromEntries(running.map(({ pod, config }) => [pod, config?.image ?? ""])),
      ...kubelet && { kubelet: kubelet.image }
    },
    commands: {
      ...Object.fromEntries(
        running.map(({ pod, container }) => [pod, [...container?.command ?? [], ...container?.args ?? []]])
      ),
      ...kubelet && { kubelet: kubelet.args ?? [] }
    }
  };
}
var configSchema = object({ image: string(), enabled: optional(boolean()) });
var kubeletSchema = object({ image: string(), args: nullish(array(string())) });
var podSchema = object({
  spec: object({
    containers: array(object({ command: nullish(array(string())), args: nullish(array(string())) }))
  })
});
var configCall = (pod, type) => resourceCall("read the Kubernetes config", { namespace: "controlplane", type, id: pod }, configSchema);
var podCall = (id) => resourceCall("read the static pods", { namespace: "k8s", type: "StaticPods.kubernetes.talos.dev", id }, podSchema);
var kubeletCall = resourceCall(
  "read the kubelet config",
  { namespace: "k8s", type: "KubeletSpecs.kubernetes.talos.dev", id: "kubelet" },
  kubeletSchema
);
var objectSchema = looseObject({
  apiVersion: string(),
  kind: string(),
  metadata: looseObject({
    name: string(),
    namespace: optional(string()),
    annotations: nullish(record(string(), string()))
  })
});
var maxManifestLength = 16 * 1024 * 1024;
var manifestsCall = {
  action: "read the bootstrap manifests",
  run: async (transport, options) => {
    const kind = { namespace: "controlplane", type: "Manifests.kubernetes.talos.dev" };
    const resources = await listResources(transport, kind, options);
    return resources.toSorted((a, b) => (a.metadata?.id ?? "") < (b.metadata?.id ?? "") ? -1 : 1).flatMap((resource) => parseSpec(resource, array(objectSchema), maxManifestLength));
  }
};

// src/adapters/talos/proto/resource/config/config_pb.ts
var file_resource_config_config = /* @__PURE__ */ fileDesc("ChxyZXNvdXJjZS9jb25maWcvY29uZmlnLnByb3RvEg9yZXNvdXJjZS5jb25maWciLAoRTWFjaGluZUNvbmZpZ1NwZWMSFwoPeWFtbF9tYXJzaGFsbGVkGAEgASgMYgZwcm90bzM");
var MachineConfigSpecSchema = /* @__PURE__ */ messageDesc(file_resource_config_config, 0);

// src/adapters/talos/reading/read-live-node.ts
var neededRole2 = "os:admin";
async function readLiveNode(node, options) {
  const result = await queryNode(node, readAll2, { ...options, neededRole: neededRole2 });
  return result.kind === "read" ? { kind: "read", live: result.value } : result;
}
async function readAll2(callApi) {
  const [{ version, platform }, hostname, config, persistentConfig, image, security, bootTime] = await Promise.all([
    callApi(versionCall),
    callApi(hostnameCall),
    callApi(configCall2("v1alpha1")),
    ifPresent(callApi(configCall2("persistent"))),
    ifPresent(callApi(extensionsCall)),
    ifPresent(callApi(securityCall)),
    ifPresent(callApi(bootTimeCall))
  ]);
  const staged = persistentConfig !== void 0 && Buffer.compare(config, persistentConfig) !== 0;
  return {
    hostname,
    version,
    platform,
    config,
    ...staged ? { persistentConfig } : {},
    ...describeImage(image ?? []),
    secureBoot: security?.secureBoot ?? false,
    ...bootTime === void 0 ? {} : { bootTime }
  };
}
var configCall2 = (id) => ({
  action: "read the machine config",
  run: async (transport, options) => {
    const kind = { namespace: "config", type: "MachineConfigs.config.talos.dev", id };
    const { spec } = await getResource(transport, kind, options);
    return fromBinary(MachineConfigSpecSchema, spec?.protoSpec ?? new Uint8Array()).yamlMarshalled;
  }
});

// src/adapters/talos/open-nodes.ts
function openNodes({ endpoints, ahead, limits, secureContext, roles, headers }) {
  const channels = endpoints.map(
    (endpoint, index) => createChannel(endpoint, { limits, secureContext, ahead: index === 0 ? ahead : void 0 })
  );
  const call = createCallNode({ channels, limits, roles, headers });
  return {
    read: (node, { signal }) => readLiveNode(node, { call, nodeMs: limits.nodeMs, signal }),
    observe: (node, { signal }) => observeNode(node, { call, nodeMs: limits.nodeMs, signal, roles: roles() }),
    components: (node, { signal }) => readComponents(node, { call, nodeMs: limits.nodeMs, signal }),
    manifests: (node, { signal }) => readManifests(node, { call, nodeMs: limits.nodeMs, signal }),
    control: async () => {
      const { openControl } = await import("./open-control-UUTH7G7U.mjs");
      return openControl(call, roles, limits);
    },
    close() {
      ahead?.drop();
      for (const channel of channels) channel.close();
    }
  };
}
export {
  openNodes
};
