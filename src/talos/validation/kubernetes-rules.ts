import { parseCidr } from "../fields/parse-scalar.ts";
import type { ConfigValue, Format } from "./config-value.ts";
import { endpointUrl, matching, urlScheme, urlWithHost } from "./formats.ts";
import { networkAddress } from "./network-rules.ts";
import { each, isEnabled, keyFormat, type Rules, when, withFeature } from "./rule.ts";

const subdomain = matching(
  /^(?=.{1,253}$)[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?)*$/,
  "a lower-case DNS name",
);
const labelValue = matching(
  /^([a-z\d]([\w.-]{0,61}[a-z\d])?)?$/i,
  "at most 63 letters, digits, dashes, underscores or dots, with a letter or digit at both ends",
);

export const labelNameFormat: Format = {
  name: "a name like zone or example.com/zone, with at most 63 characters after the slash",
  test(text) {
    const [, prefix, name] = /^(?:([^/]*)\/)?([^/]+)$/.exec(text) ?? [];
    return name !== undefined && labelValue.test(name) && (prefix === undefined || subdomain.test(prefix));
  },
};

const taint: Format = {
  name: "effect or value:effect",
  hint: "Use NoSchedule, PreferNoSchedule or NoExecute as the effect.",
  test(text) {
    const match = /^(?:([^:]*):)?(NoSchedule|PreferNoSchedule|NoExecute)$/.exec(text);
    return match !== null && labelValue.test(match[1] ?? "");
  },
};

/** Checks that a component's resources name only cpu and memory. */
export const checkResources = each("resources.*", keyFormat(matching(/^(cpu|memory)$/, "cpu or memory")));

const checkComponent = when(isEnabled, (component) => component.at("image").require(), checkResources);

/** The validation rules for Kubernetes documents. rule.ts explains the builders. */
export const kubernetesRules: Rules = {
  DiscoveryServiceConfig: [each("endpoint", urlScheme("http", "https", "grpc"), urlWithHost)],
  KubeAPIServerConfig: [checkResources, each("extraArgs", checkApiServerFlags)],
  KubeAuthorizerConfig: [checkAuthorizer, withFeature("webhook-kubeconfigs", each("name", subdomain), checkConnection)],
  KubeClusterConfig: [each("endpoint", endpointUrl)],
  KubeControllerManagerConfig: [checkComponent],
  KubeExternalManifestConfig: [each("name", subdomain), each("url", urlScheme("http", "https"))],
  KubeFlannelCNIConfig: [checkResources],
  KubeInlineManifestConfig: [each("name", subdomain)],
  KubeletConfig: [each("config", checkKubeletConfig)],
  KubeNetworkConfig: [each("podSubnets serviceSubnets", checkFamilies, each("*", networkAddress)), checkSubnetSizes],
  KubeNodeConfig: [each("labels", checkLabels), each("annotations", checkAnnotations), each("taints", checkTaints)],
  KubeProxyConfig: [checkComponent, when(isEnabled, checkProxy)],
  KubeSchedulerConfig: [checkComponent],
  KubeStaticPodConfig: [each("name", subdomain)],
};

/** Checks the names and values of node labels. */
export function checkLabels(labels: ConfigValue): void {
  keyFormat(labelNameFormat)(labels);
  for (const label of labels.children) label.expect(labelValue);
}

/** Checks the names, values and effects of node taints. */
export function checkTaints(taints: ConfigValue): void {
  keyFormat(labelNameFormat)(taints);
  for (const entry of taints.children) {
    if (entry.node) entry.expect(taint);
    else entry.invalid(taint.name, taint.hint);
  }
}

/**
 * Checks the names and the total size of node annotations, and refuses those that Talos manages.
 * See Talos v1.13.9, pkg/machinery/labels/validate.go.
 */
export function checkAnnotations(annotations: ConfigValue): void {
  keyFormat(labelNameFormat)(annotations);
  forbidKeys(annotations, (key) => /^talos\.dev\/owned-(labels|annotations|taints)$/.test(key));
  const bytes = annotations.children.reduce((sum, { key, text }) => sum + Buffer.byteLength(key + text), 0);
  if (bytes > 256 * 1024) annotations.invalid("at most 256 KiB in total");
}

/** See Talos v1.14.0-rc.1, pkg/machinery/kubelet (`ProtectedConfigurationFields`). */
const managedKubeletKeys = `apiVersion authentication authorization cgroupRoot kind kubeletCgroups port
  protectKernelDefaults resolvConf rotateCertificates seccompDefault staticPodPath systemCgroups`.split(/\s+/);

/** Reports the keys of a kubelet config that Talos manages. */
export function checkKubeletConfig(config: ConfigValue): void {
  forbidKeys(config, (key) => managedKubeletKeys.includes(key));
}

function checkApiServerFlags(flags: ConfigValue): void {
  forbidKeys(
    flags,
    (key) => /^(anonymous-auth|oidc-|authentication-config)/.test(key),
    "Use KubeAuthenticationConfig.",
  );
  forbidKeys(flags, (key) => /^authorization-(config|mode|webhook-)/.test(key), "Use KubeAuthorizerConfig.");
  if (flags.has("webhook-kubeconfigs")) forbidKeys(flags, isTokenWebhookFlag, "Use KubeAuthenticationWebhookConfig.");
}

/** Checks for a flag of the API server that a KubeAuthenticationWebhookConfig sets. */
export const isTokenWebhookFlag = (name: string) => name.startsWith("authentication-token-webhook-");

function forbidKeys(map: ConfigValue, isManaged: (key: string) => boolean, hint = "Remove it."): void {
  for (const entry of map.children)
    if (isManaged(entry.key)) entry.error("value_forbidden", "is managed by Talos", hint);
}

function checkAuthorizer(authorizer: ConfigValue): void {
  const webhook = authorizer.at("webhook");
  if (authorizer.at("type").is("webhook")) webhook.require("for the type Webhook");
  else if (webhook.isSet) webhook.warn("value_doubtful", "is only meant for the type Webhook");
}

function checkConnection(authorizer: ConfigValue): void {
  const type = authorizer.at("webhook.connectionInfo.type");
  if (type.text === "KubeConfigFile")
    type.error(
      "value_forbidden",
      "can't be KubeConfigFile",
      "Remove connectionInfo, and put the file's text in kubeconfig.",
    );
}

function checkProxy(proxy: ConfigValue): void {
  if (proxy.at("mode").is("iptables", "ipvs")) proxy.at("mode").warn("value_doubtful", "should be nftables");
  if (proxy.at("extraArgs").isSet) proxy.at("extraArgs").warn("value_doubtful", "may have no effect", "Use config.");
}

function checkFamilies(subnets: ConfigValue): void {
  const families = subnets.children.flatMap(({ text }) => parseCidr(text)?.family ?? []);
  if (new Set(families).size < families.length) subnets.invalid("at most one IPv4 and one IPv6 subnet");
}

const addressFamilies = [
  { family: 4, bits: 32, defaultMask: 24 },
  { family: 6, bits: 128, defaultMask: 64 },
];

/**
 * Checks that each subnet has at least 4 host bits, a service subnet at most 20, and that a pod subnet splits into 1
 * to 2^16 node subnets. See Talos v1.14.0-rc.1, pkg/machinery/config/types/k8s/network.go.
 */
function checkSubnetSizes(network: ConfigValue): void {
  const [pods, services] = [network.all("podSubnets.*"), network.all("serviceSubnets.*")];
  if (pods.length !== services.length) network.at("serviceSubnets").invalid("as long as podSubnets");

  for (const { family, bits, defaultMask } of addressFamilies) {
    const mask = network.at(`nodeCIDRMaskSizeIPv${family}`);
    const nodePrefixLength = mask.number || defaultMask;
    if (nodePrefixLength < 0 || nodePrefixLength > bits) mask.invalid(`between 1 and ${bits}`);
    else
      for (const subnet of pods)
        subnet.expect(subnetSize(family, nodePrefixLength - 16, Math.min(nodePrefixLength, bits - 4)));
    for (const subnet of services) subnet.expect(subnetSize(family, bits - 20, bits - 4));
  }
}

/** Builds a format that limits the prefix length. Invalid subnets and those of the other family pass. */
function subnetSize(family: number, shortest: number, longest: number): Format {
  return {
    name: `a subnet between /${Math.max(shortest, 0)} and /${longest}`,
    test(text) {
      const subnet = parseCidr(text);
      return subnet?.family !== family || (subnet.length >= shortest && subnet.length <= longest);
    },
  };
}
