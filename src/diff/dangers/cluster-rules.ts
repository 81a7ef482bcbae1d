/** Rules for changes to a cluster's identity, network or control plane. config-rule.ts explains `lost`, `at` etc. */
import { keepsEtcdAddresses } from "../../talos/changes/transitions.ts";
import { effectiveSettings } from "../../talos/forms/effective-config.ts";
import { atLeast } from "../../talos/images/talos-version.ts";
import { roleOfType } from "../../talos/role.ts";
import { nodeAt, scalarsOf } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import { readVersion } from "../compare-kubernetes.ts";
import {
  added,
  apiServerFlag,
  at,
  type ConfigPair,
  type ConfigRule,
  changed,
  controllerFlag,
  kubeletFlag,
  kubeletSetting,
  lost,
  readMatching,
  withDefault,
} from "./config-rule.ts";
import { losesDhcpHostname } from "./loses-dhcp-hostname.ts";
import { type FoundValue, hasValue, textBelow, valuesAt, type WatchedValue } from "./watched-value.ts";

const endpointPlace = "cluster.controlPlane.endpoint";
/** Where a config can name a virtual IP. */
export const virtualIpPlaces = [
  "machine.network.interfaces.*.vip.ip",
  "machine.network.interfaces.*.vlans.*.vip.ip",
  "Layer2VIPConfig:name",
  "HCloudVIPConfig:name",
];
const etcdFlags = ["force-new-cluster", "name", "initial-advertise-peer-urls", "wal-dir", "unsafe-no-fsync"].map(
  (flag) => at(`cluster.etcd.extraArgs.${flag}`),
);
const etcdSubnets = [at("cluster.etcd.subnet", "cluster.etcd.advertisedSubnets.*"), at("cluster.etcd.listenSubnets.*")];

export const clusterRules: readonly ConfigRule[] = [
  {
    consent: "identity",
    change: "The cluster's name changes",
    reason: "This config may belong to another cluster.",
    find: lost(at("cluster.clusterName")),
  },
  {
    consent: "identity",
    change: "The cluster's endpoint changes",
    strandsWorkers: true,
    reason:
      "Nodes and kubeconfigs connect to this endpoint. By default, the tokens of running pods are valid only for the old endpoint.",
    find: lost(at(endpointPlace)),
  },
  {
    consent: "identity",
    change: "The issuer of service account tokens changes",
    reason: "The API server rejects the tokens of running pods, unless it still accepts the old issuer.",
    isControlPlaneOnly: true,
    find: lost(issuers, signingIssuer),
  },
  {
    consent: "identity",
    change: "The API server drops the default audience of service account tokens",
    reason:
      "The tokens of running pods are rejected. Pods fall back to other API servers, so the failure appears only after the last node is updated.",
    isControlPlaneOnly: true,
    find: findLostAudiences,
  },
  {
    consent: "identity",
    change: "The node's role changes",
    reason: "A node can join or leave the control plane only through a reset.",
    find: lost(role),
  },
  {
    consent: "identity",
    change: "The node's hostname changes",
    reason:
      "Kubernetes sees a new Node. Local volumes stay bound to the old one. If the settings list the node, rename it there too.",
    find: findRename,
  },
  {
    consent: "identity",
    change: "The node stops getting its hostname from DHCP",
    reason:
      "If its current name comes from DHCP, the node is renamed and all of its pods stop. To keep the name, set it in a `HostnameConfig` or in `machine.network.hostname`.",
    find: findLostDhcpName,
  },
  {
    consent: "identity",
    change: "The kubelet registers under another name, or not at all",
    reason: "Pods and local volumes stay bound to the old Node.",
    find: changed(
      withDefault("false", "machine.kubelet.registerWithFQDN"),
      withDefault("false", "machine.kubelet.skipNodeRegistration"),
      withDefault("true", kubeletFlag("register-node"), kubeletSetting("registerNode")),
      at(kubeletFlag("hostname-override")),
    ),
  },
  {
    consent: "identity",
    change: "The node leaves its SideroLink server",
    reason: "That server may be the only way to manage the node.",
    // All URLs get the same text, so only a removal matches. access-rules.ts reports a new URL.
    find: lost((config) => valuesAt(config, "SideroLinkConfig:apiUrl").map((url) => ({ ...url, text: "set" }))),
  },
  {
    consent: "network",
    change: "The pod or service subnets change",
    reason: "Existing Nodes, pods and Services keep their addresses, and can become unreachable.",
    find: changed(
      withDefault("10.244.0.0/16", "cluster.network.podSubnets", controllerFlag("cluster-cidr")),
      withDefault("10.96.0.0/12", "cluster.network.serviceSubnets", apiServerFlag("service-cluster-ip-range")),
      withDefault(
        "24",
        controllerFlag("node-cidr-mask-size"),
        controllerFlag("node-cidr-mask-size-ipv4"),
        "KubeNetworkConfig:nodeCIDRMaskSizeIPv4",
      ),
      withDefault("64", controllerFlag("node-cidr-mask-size-ipv6"), "KubeNetworkConfig:nodeCIDRMaskSizeIPv6"),
    ),
  },
  {
    consent: "network",
    change: "The cluster's DNS domain changes",
    reason: "Running pods, certificates and the DNS server still use the old domain.",
    find: changed(
      withDefault(
        "cluster.local",
        "cluster.network.dnsDomain",
        kubeletFlag("cluster-domain"),
        kubeletSetting("clusterDomain"),
      ),
    ),
  },
  {
    consent: "network",
    change: "Flannel is enabled or disabled",
    reason: "The whole cluster can end up with two network plugins, or with none.",
    isControlPlaneOnly: true,
    find: changed(flannel),
  },
  {
    consent: "network",
    change: "A virtual IP is removed or replaced",
    strandsWorkers: true,
    reason: "The old address works until the last node drops it, so clients fail only at the end of the operation.",
    find: lost(at(...virtualIpPlaces)),
  },
  {
    consent: "network",
    change: "KubePrism is disabled or its port changes",
    reason: "Network plugins such as Cilium often reach the API server through it.",
    find: lost(kubePrismPort),
  },
  {
    consent: "network",
    change: "A link's ingress filter is added or changed",
    reason: "The link drops packets for other addresses, such as those of load balancers and of directly routed pods.",
    find: added(ingressFilters),
  },
  {
    consent: "control-plane",
    change: "The API server's port changes",
    strandsWorkers: true,
    reason: "Clients of the old port fail only after the last node is updated.",
    isControlPlaneOnly: true,
    find: changed(withDefault("6443", "cluster.controlPlane.localAPIServerPort", apiServerFlag("secure-port"))),
  },
  {
    consent: "control-plane",
    change: "The API server loses its Node or RBAC authorizer",
    reason:
      "Requests from kubelets or controllers are denied. They fall back to other API servers, so the failure appears only after the last node is updated.",
    isControlPlaneOnly: true,
    find: lost(builtInAuthorizers),
  },
  {
    consent: "control-plane",
    change: "The scheduler or the controller manager is disabled",
    reason: "The nodes stay healthy, but no new pods start once the last node is updated.",
    isControlPlaneOnly: true,
    find: added(
      turnedOff("machine.controlPlane.scheduler.disabled", "KubeSchedulerConfig:enabled"),
      turnedOff("machine.controlPlane.controllerManager.disabled", "KubeControllerManagerConfig:enabled"),
    ),
  },
  {
    consent: "control-plane",
    change: "The scheduler loses its default profile, or a controller is disabled",
    reason:
      "The component still looks healthy, but the profile or controller stops working once the last node is updated.",
    isControlPlaneOnly: true,
    find: (pair) => [...lost(defaultProfile)(pair), ...added(disabledControllers)(pair)],
  },
  {
    consent: "control-plane",
    change: "The API server's storage location changes",
    reason: "It can start with an empty cluster. Kubelets then stop their pods.",
    isControlPlaneOnly: true,
    find: changed(
      withDefault("/registry", apiServerFlag("etcd-prefix")),
      at(apiServerFlag("etcd-servers"), apiServerFlag("etcd-servers-overrides")),
    ),
  },
  {
    consent: "control-plane",
    change: "The addresses, membership or storage of etcd change",
    reason: "The member can lose its peers or its data when it restarts.",
    isControlPlaneOnly: true,
    find: (pair) => changed(...(keepsEtcdAddresses(pair) ? [] : etcdSubnets), ...etcdFlags)(pair),
  },
  {
    consent: "downgrade",
    change: "etcd may be downgraded",
    reason: "etcd can't read data written by a newer minor version. Without a pinned image, Talos chooses the version.",
    isControlPlaneOnly: true,
    find: findEtcdDowngrade,
  },
];

const issuerPlace = "KubeServiceAccountConfig:issuer.issuerURL";

/** Reads the issuer of new tokens, which is the first accepted issuer. */
function signingIssuer(config: MachineConfig): readonly WatchedValue[] {
  return issuers(config).slice(0, 1);
}

/** Reads the issuers whose tokens the API server accepts. */
function issuers(config: MachineConfig): readonly WatchedValue[] {
  const inFields = valuesAt(config, issuerPlace, "KubeServiceAccountConfig:accepted.issuers.*");
  return firstOrEndpoint(config, listItems(config, apiServerFlag("service-account-issuer")), inFields);
}

/**
 * Reads the token audiences that the API server accepts. The default is the document's issuer, never the flag's.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/k8s/service_account.go.
 */
function audiences(config: MachineConfig): readonly WatchedValue[] {
  const inField = valuesAt(config, "KubeServiceAccountConfig:accepted.audiences.*");
  return firstOrEndpoint(
    config,
    listItems(config, apiServerFlag("api-audiences")),
    inField,
    valuesAt(config, issuerPlace),
  );
}

/**
 * Finds the lost audiences for which the API server would reject the tokens of running pods.
 *
 * A token has all audiences from the time when it was issued, and one of them has to be accepted. So going from `a,b`
 * to `a` is safe, and going to `c` isn't. Losing the endpoint is always reported: it is Talos' default, so an older
 * token may have no other audience.
 */
function findLostAudiences(pair: ConfigPair): readonly WatchedValue[] {
  const lostAudiences = lost(audiences)(pair);
  const losesAll = lostAudiences.length === audiences(pair.live).length;
  return losesAll ? lostAudiences : lostAudiences.filter(({ text }) => text === endpointPlaceholder);
}

/** A placeholder for the endpoint's URL, so that changing the URL only triggers the endpoint's own rule. */
const endpointPlaceholder = "the endpoint";

/** Returns the first of these lists that has values, or else the endpoint. Its URL becomes the placeholder. */
function firstOrEndpoint(config: MachineConfig, ...lists: readonly (readonly FoundValue[])[]): readonly WatchedValue[] {
  const isEndpoint = (value: FoundValue) => valuesAt(config, endpointPlace).some((url) => isKnownEqual(value, url));
  const values = lists.find(({ length }) => length > 0);
  if (values === undefined) return [{ text: endpointPlaceholder, place: "Talos' default, the endpoint" }];

  return values.map((value) => (isEndpoint(value) ? { ...value, text: endpointPlaceholder } : value));
}

/** Checks whether two values are equal. Always false if a pull request could use the result to guess a secret. */
function isKnownEqual(a: FoundValue, b: FoundValue): boolean {
  const scalars = [a, b].flatMap(({ node }) => scalarsOf(node));
  const mayTestGuess =
    scalars.some(({ isProposed }) => isProposed) && scalars.some(({ value }) => value instanceof Secret);
  return !mayTestGuess && a.text === b.text;
}

/** Reads the node's role, normalized to `controlplane` or `worker`. */
export function role(config: MachineConfig): readonly WatchedValue[] {
  return valuesAt(config, "machine.type").map((type) => ({ ...type, text: roleOfType(type.text) ?? "worker" }));
}

/**
 * A name that Talos generates, such as `talos-a1b-2c3`, `talos-192-0-2-11`, or `talos-2001db81` for 2001:db8::1.
 * See Talos v1.13.9, internal/app/machined/pkg/controllers/network/hostname_config.go.
 */
const generatedHostname = /^talos-(\w{3}-\w{3}|\d+(-\d+){3}|[\da-f]{5,32})$/;

/**
 * Returns a value if the node may lose a hostname from DHCP. Skips single files, as another file may set the name.
 *
 * A name that looks generated counts too, because a DHCP server can assign names such as `talos-wrk-001`.
 */
function findLostDhcpName(pair: ConfigPair): readonly WatchedValue[] {
  const isConfigured = [pair.live, pair.desired].flatMap(at("machine.network.hostname")).length > 0;
  const isSingleFile = pair.role === undefined;
  if (isSingleFile || isConfigured) return [];

  return losesDhcpHostname(pair) ? [{ text: "", place: "the config sets no hostname" }] : [];
}

/** Finds a hostname change. Explicitly setting the name that a node already has from DHCP isn't a change. */
function findRename({ live, desired, hostname }: ConfigPair): readonly WatchedValue[] {
  const read = at("machine.network.hostname");
  const [before] = read(live);
  const [after] = read(desired);
  const usesDomain = hasValue(live, "true", "machine.kubelet.registerWithFQDN");
  const nodeName = (text: string) => (usesDomain ? text : text.replace(/\..*/, "")).toLowerCase();

  if (after !== undefined) return nodeName(after.text) === nodeName(before?.text ?? hostname) ? [] : [after];
  // A removed name has no line in Git to point to.
  if (before !== undefined) return [{ ...before, origin: undefined }];

  // Neither config sets a name. A generated one still changes if Talos switches between its two ways to generate it.
  const isGenerated = generatedHostname.test(hostname);
  const isStable = (config: MachineConfig) =>
    hasValue(config, "true", "machine.features.stableHostname") || hasValue(config, "stable", "HostnameConfig:auto");
  return isGenerated && isStable(live) !== isStable(desired) ? [{ text: "", place: "the generated hostname" }] : [];
}

/**
 * Returns a value if Flannel is on.
 *
 * Flannel is the default in the root document. With a KubeNetworkConfig, it needs a document of its own.
 */
function flannel(config: MachineConfig): readonly WatchedValue[] {
  const [document] = valuesAt(config, "KubeFlannelCNIConfig:");
  if (document !== undefined) return [{ ...document, text: "flannel" }];
  if (valuesAt(config, "KubeNetworkConfig:").length > 0) return [];
  return withDefault("flannel", "cluster.network.cni.name")(config).filter(({ text }) => text === "flannel");
}

/**
 * Lists which of the Node and RBAC authorizers are in effect.
 *
 * Talos adds both automatically, unless the API server has its own document. A config with that document and no
 * authorizer counts as having both, because its API server doesn't start at all.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane.go.
 */
function builtInAuthorizers(config: MachineConfig): readonly WatchedValue[] {
  const listed = valuesAt(config, "KubeAuthorizerConfig:type");
  const isExplicit = listed.length > 0 && valuesAt(config, "KubeAPIServerConfig:").length > 0;
  const kept = ["Node", "RBAC"].filter((type) => !isExplicit || listed.some(({ text }) => text === type));
  return kept.map((text) => ({ text, place: `the ${text} authorizer` }));
}

/** Returns a value if the scheduler has the default profile. An unnamed profile counts as the default. */
function defaultProfile(config: MachineConfig): readonly WatchedValue[] {
  const profiles = valuesAt(config, "cluster.scheduler.config.profiles.*");
  const text = "default-scheduler";
  const hasDefault =
    profiles.length === 0 || profiles.some((one) => (textBelow(one, "schedulerName") ?? text) === text);
  return hasDefault ? [{ text, place: `the profile ${text}` }] : [];
}

/** Controllers that are commonly disabled because a cloud controller manager or network plugin replaces them. */
const replaceableControllers = /^-(cloud-node-lifecycle|node-?ipam|(node-)?route|service|service-lb)(-controller)?$/;

function disabledControllers(config: MachineConfig): readonly WatchedValue[] {
  const names = listItems(config, controllerFlag("controllers"));
  return names.filter(({ text }) => text.startsWith("-") && !replaceableControllers.test(text));
}

/** Reads the items of a flag, whose value is either a list or comma-separated text. */
function listItems(config: MachineConfig, place: string): readonly FoundValue[] {
  const values = valuesAt(config, place);
  return values.flatMap((value) => value.text.split(",").map((text) => ({ ...value, text: text.trim() })));
}

function kubePrismPort(config: MachineConfig): readonly WatchedValue[] {
  return effectiveSettings(config, "KubePrismConfig")
    ? withDefault("7445", "machine.features.kubePrism.port")(config)
    : [];
}

function turnedOff(disabledPlace: string, enabledPlace: string) {
  return (config: MachineConfig): readonly WatchedValue[] => {
    const switches = [
      ...readMatching(/^true$/, disabledPlace)(config),
      ...readMatching(/^false$/, enabledPlace)(config),
    ];
    return switches.map((value) => ({ ...value, text: "off" }));
  };
}

/** Finds any change of the etcd image, unless both versions are known and the new one is at least the old one. */
function findEtcdDowngrade(pair: ConfigPair): readonly WatchedValue[] {
  const [before, after] = [pair.live, pair.desired].map(etcdVersion);
  const isSameOrNewer = before !== undefined && after !== undefined && atLeast(after, before);
  return isSameOrNewer ? [] : changed(at("cluster.etcd.image"))(pair);
}

/**
 * Reads the pinned version of etcd.
 *
 * Undefined if a secret is only a part of the version, as in `v3.6.<secret>`. Comparing that version would tell whether
 * the secret is large or small.
 */
function etcdVersion(config: MachineConfig): string | undefined {
  const image = valuesAt(config, "cluster.etcd.image")[0]?.node;
  if (image?.kind !== "scalar") return undefined;

  const version = readVersion(image);
  return version === "unknown" ? undefined : version;
}

/**
 * Reads the ingress filters of links, and whether each filter has an address list.
 * A document's `text` omits empty lists, but an empty list drops all packets and a missing list doesn't.
 */
function ingressFilters(config: MachineConfig): readonly WatchedValue[] {
  return valuesAt(config, "NetworkLinkIngressConfig:").map((filter) => {
    const hasList = nodeAt(filter.node, "destinationAddresses")?.kind === "list";
    return { ...filter, text: `${hasList} ${filter.text}` };
  });
}
