/**
 * The validation rules for the root (v1alpha1) document. rule.ts explains the builders.
 * See Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_validation.go.
 */

import { parseByteSize } from "../fields/parse-scalar.ts";
import { roleOfType } from "../role.ts";
import { requireFeature } from "./check-fields.ts";
import { checkInterfaces } from "./check-interfaces.ts";
import type { ConfigValue } from "./config-value.ts";
import { endpointUrl, matching, urlScheme, urlWithHost, urlWithoutPath } from "./formats.ts";
import { checkAnnotations, checkKubeletConfig, checkLabels, checkResources, checkTaints } from "./kubernetes-rules.ts";
import {
  atLeastOne,
  atMostOne,
  each,
  forbidden,
  needs,
  notNegative,
  onlyWith,
  type Rules,
  reportConflict,
  unique,
  when,
  withFeature,
} from "./rule.ts";
import { checkEncryption } from "./storage-rules.ts";
import { checkRuntimeSpec } from "./system-rules.ts";

/** Returns the role that machine.type sets, if any. */
export const writtenRole = (root: ConfigValue) => roleOfType(root.at("machine.type").text.toLowerCase());
/** Checks whether machine.type is `controlplane`, or its old name `init`. */
export const isControlPlane = (root: ConfigValue) => writtenRole(root) === "controlplane";
/** Checks whether machine.type is `worker`, its old name `join`, or absent. */
export const isWorker = (root: ConfigValue) => writtenRole(root) === "worker" || root.at("machine.type").is("");

/** Checks whether the root document enables discovery with the service registry. */
export const usesDiscoveryService = (root: ConfigValue) =>
  root.at("cluster.discovery.enabled").flag && !root.at("cluster.discovery.registries.service.disabled").flag;

const deprecated = (patterns: string, hint: string) =>
  each(patterns, (value) => {
    if (value.isSet) value.warn("key_deprecated", "is deprecated", hint);
  });

const machineRules = each(
  "machine",
  checkMachineType,
  each("install", atLeastOne("disk", "diskSelector"), atMostOne("extraKernelArgs", "grubUseUKICmdline")),
  forbidden("install.diskSelector.name", "by Talos", "Select the disk by model, serial or wwid."),
  unique("install.extensions.*.image"),
  each("kubelet.extraConfig", checkKubeletConfig),
  each("nodeLabels", checkLabels),
  each("nodeAnnotations", checkAnnotations),
  each("nodeTaints", checkTaints),
  each("systemDiskEncryption.*", checkEncryption),
  each("registries.config registries.mirrors", forbidEmptyEntries),
  each("disks.*.partitions", checkPartitions, each("*.size", notNegative)),
  each("logging.destinations.*.endpoint", urlScheme("tcp", "udp"), urlWithHost),
  each("network.interfaces", checkInterfaces),
  each("baseRuntimeSpecOverrides", checkRuntimeSpec),
  withFeature("checks-host-dns", each("features.hostDNS", needs("forwardKubeDNSToHost", "enabled"))),
  deprecated("install.extensions", "Add the extensions to the Image Factory schematic."),
  deprecated("network.interfaces.*.cidr", "Use addresses."),
  withFeature(
    "file-documents",
    deprecated("files", "Use EtcFileConfig or CRICustomizationConfig."),
    deprecated("baseRuntimeSpecOverrides", "Use CRIBaseRuntimeSpecConfig."),
  ),
);

const clusterRules = each(
  "cluster",
  each("controlPlane.endpoint externalCloudProvider.manifests.*", endpointUrl),
  each(
    "network.dnsDomain",
    matching(/^(\w[\w-]{0,62}(\.\w[\w-]{0,62}){0,255}[._]?)?$/, "a DNS name like cluster.local"),
  ),
  each("externalCloudProvider", needs("manifests", "enabled")),
  each("etcd", atMostOne("subnet", "advertisedSubnets")),
  unique("inlineManifests.*.name"),
  each("apiServer", checkAuthorization),
  each("apiServer controllerManager scheduler", checkResources),
);

export const rootRules: Rules = {
  v1alpha1: [
    each("persist", (persist) => {
      if (persist.flag === false) persist.invalid("true");
    }),
    machineRules,
    clusterRules,
    when(
      isControlPlane,
      (root) => root.at("machine.ca.key").require("on a control plane node"),
      each(
        "cluster.network.cni",
        checkCniName,
        each("urls.*", endpointUrl),
        onlyWith("urls", "name", "custom"),
        onlyWith("flannel.*", "name", "flannel"),
      ),
    ),
    when(
      isWorker,
      each("machine", atLeastOne("ca.crt", "acceptedCAs")),
      forbidden("machine.ca.key cluster.ca.key cluster.etcd", "on a worker"),
      each("machine.network.interfaces.*", forbidden("vip vlans.*.vip", "on a worker")),
    ),
    when(usesDiscoveryService, checkDiscovery),
    when((root) => root.at("machine.network.kubespan.enabled").flag, checkKubeSpan),
    when((root) => root.at("machine.features.kubernetesTalosAPIAccess.enabled").flag, checkApiAccess),
  ],
};

function checkMachineType(machine: ConfigValue): void {
  const type = machine.at("type");
  if (type.is("", "join")) type.warn("machine_type_implied", "is read as worker", "Set it to worker or controlplane.");
}

function forbidEmptyEntries({ children }: ConfigValue): void {
  for (const item of children) if (!item.node) item.error("value_missing", "is empty", "Fill it in or remove it.");
}

function checkPartitions(partitions: ConfigValue): void {
  for (const partition of partitions.all("*").slice(0, -1)) {
    const size = partition.at("size");
    if (parseByteSize(size.text || "0") === 0)
      size.error("value_missing", "is required for all but the last partition");
  }
}

function checkAuthorization(apiServer: ConfigValue): void {
  const config = apiServer.at("authorizationConfig");
  for (const flag of apiServer.at("extraArgs").children) {
    if (config.node && /^authorization-(mode$|webhook-)/.test(flag.key)) reportConflict(flag, config);
  }
}

function checkCniName(cni: ConfigValue): void {
  cni.at("name").require();
  if (cni.at("name").is("custom") && !cni.at("urls").isSet) {
    cni.warn("value_doubtful", "is custom, but has no urls", "Set name to none if you install the CNI yourself.");
  }
}

function checkDiscovery(root: ConfigValue): void {
  for (const key of ["cluster.id", "cluster.secret"]) root.at(key).require("for the discovery service");
  root.at("cluster.discovery.registries.service.endpoint").expect(urlWithoutPath);
}

function checkKubeSpan(root: ConfigValue): void {
  const mtu = root.at("machine.network.kubespan.mtu");
  if (mtu.number !== 0 && mtu.number < 1280) mtu.invalid("at least 1280");

  // From Talos 1.14, discovery can be in typed documents, which check-across-documents.ts covers.
  if (root.lacks("kubernetes-documents")) {
    for (const key of ["discovery.enabled", "id", "secret"]) needs("machine.network.kubespan", `cluster.${key}`)(root);
  }
}

function checkApiAccess(root: ConfigValue): void {
  const access = root.at("machine.features.kubernetesTalosAPIAccess");
  if (isWorker(root)) access.forbid("on a worker");
  if (root.lacks("always-checks-roles")) needs("kubernetesTalosAPIAccess", "rbac")(root.at("machine.features"));
  for (const role of access.all("allowedRoles.*")) {
    if (role.is("os:image:verifier", "os:meta:writer")) requireFeature(role, "verifier-and-meta-roles");
  }
}
