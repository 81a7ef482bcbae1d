/** Rules for changes that grant access to a node or the cluster. For exposed secrets, see secret-rules.ts. */
import { posix } from "node:path";
import { effectiveSettings } from "../../talos/forms/effective-config.ts";
import { opensToAnonymous } from "../../talos/forms/kubernetes-forms.ts";
import { type ConfigNode, nodeAt } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { Secret } from "../../talos/tree/secret.ts";
import {
  added,
  apiServerFlag,
  at,
  type ConfigRule,
  compareValues,
  kubeletFlag,
  kubeletSetting,
  type Read,
  readMatching,
} from "./config-rule.ts";
import { type ImageRule, installerPlace } from "./image-rules.ts";
import { type HostOf, hostOfImage, hostOfUrl, maskedText, officialHosts } from "./read-host.ts";
import { textBelow, valuesAt, type WatchedValue } from "./watched-value.ts";

/** The places of kernel arguments in a machine config and in a schematic file, which is compared as written. */
const kernelArguments = ["machine.install.extraKernelArgs.*", "customization.extraKernelArgs.*"];
/**
 * Captures the name and value of an argument that tells the node where to get its config or commands, such as
 * `siderolink.api=URL`, `talos.config=URL` or `ds=nocloud;s=URL`. `talos.config=none` doesn't match.
 */
const remoteArgument =
  /(?:^|[\s"'])(?!talos\.config=none(?!\S))((?:siderolink\.|talos\.config)[\w.-]*|ds=nocloud\S*;s)=?(\S*)/;
/** Like `remoteArgument`, for `talos.logging.kernel=URL` and `talos.events.sink=HOST:PORT`. */
const logArgument = /(?:^|[\s"'])(talos\.(?:logging\.kernel|events\.sink))=(\S*)/;

const pods = ["machine.pods.*", "KubeStaticPodConfig:pod"];

const images = [
  ...["machine.kubelet", "cluster.apiServer", "cluster.controllerManager", "cluster.scheduler"],
  ...["cluster.proxy", "cluster.etcd", "cluster.coreDNS"],
  ...pods.flatMap((pod) => [`${pod}.spec.containers.*`, `${pod}.spec.initContainers.*`]),
].map((section) => `${section}.image`);

const loginFlags = [
  ...["oidc-issuer-url", "oidc-client-id", "oidc-ca-file", "authentication-config", "token-auth-file"],
  ...["authentication-token-webhook-config-file", "client-ca-file", "requestheader-client-ca-file"],
  ...["service-account-key-file", "authorization-mode"],
];

export const installerHostRule: ConfigRule & ImageRule = {
  consent: "access",
  change: "An installer from another host",
  reason: "The installer replaces the operating system, and can read all of the node's secrets and data.",
  find: newHosts(hostOfImage, at(installerPlace, "machine.install.extensions.*.image")),
  findInUpgrade: ({ live, image, factory }) => {
    const liveHosts = valuesAt(live.config, installerPlace).map(({ text }) => hostOfImage(text));
    const host = hostOfImage(image.reference);
    return [...liveHosts, ...officialHosts, factory].includes(host) ? undefined : host;
  },
};

/** The access rules that apply to both config changes and upgrades. `findInUpgrade` returns the subject to show. */
export const imageAccessRules: readonly (ConfigRule & ImageRule)[] = [
  installerHostRule,
  {
    consent: "access",
    change: "Remote control through a kernel argument",
    reason: "The node takes its config or its commands from the address in this argument.",
    ...kernelArgument(remoteArgument),
  },
  {
    consent: "access",
    change: "A config embedded in the image",
    reason: "Talos applies it without a diff. An unreadable schematic is treated the same way.",
    find: added(at("customization.embeddedMachineConfiguration")),
    findInUpgrade: ({ live, schematic, isUnreadable }) => {
      if (isUnreadable) return "a schematic that can't be read";
      const config = schematic?.embeddedMachineConfiguration;
      const isNew = config && config !== live.schematic?.embeddedMachineConfiguration;
      return isNew ? "embeddedMachineConfiguration" : undefined;
    },
  },
  {
    change: "A kernel argument that sends logs",
    reason: "Logs can contain secrets.",
    ...kernelArgument(logArgument),
  },
];

export const accessRules: readonly ConfigRule[] = [
  ...imageAccessRules,
  {
    consent: "access",
    change: "Remote control through SideroLink",
    reason: "That server manages the node.",
    find: withSubject(added(at("SideroLinkConfig:apiUrl")), (node) => hostOfUrl(maskedText(node))),
  },
  {
    change: "A new host for images",
    reason: "Its images run on the node, most of them with admin privileges.",
    find: newHosts(hostOfImage, at(...images, "ContainerConfig:image")),
  },
  {
    change: "A new registry mirror",
    reason: "A mirror can replace any image from that registry.",
    find: newHosts(hostOfUrl, at("machine.registries.mirrors.*.endpoints.*", "RegistryMirrorConfig:endpoints.*.url")),
  },
  {
    // Report known hosts too, because GitHub serves the commits of any fork under the parent repository's name.
    change: "A new or changed manifest URL",
    reason: "Talos applies the manifest with admin privileges.",
    find: withSubject(
      added(
        at("cluster.extraManifests.*", "cluster.network.cni.urls.*", "KubeExternalManifestConfig:url"),
        at("cluster.externalCloudProvider.manifests.*", kubeletSetting("staticPodURL"), kubeletFlag("manifest-url")),
      ),
      (node) => hostOfUrl(maskedText(node)),
    ),
  },
  {
    change: "A new host for logs",
    reason: "Logs can contain secrets.",
    find: newHosts(
      hostOfUrl,
      at("machine.logging.destinations.*.endpoint", "KmsgLogConfig:url", "EventSinkConfig:endpoint"),
    ),
  },
  {
    change: "A new trusted root",
    reason: "The holder of its key can impersonate a registry, a server or an admin.",
    find: added(
      at("TrustedRootsConfig:certificates"),
      at("machine.registries.config.*.tls.ca", "RegistryTLSConfig:ca"),
      at("machine.acceptedCAs.*.crt"),
      kubernetesRoots,
      at("EtcdCAConfig:acceptedCAs.*"),
      filesMatching(/^\/etc\/(ssl|pki|ca-certificates)\/|\.(crt|pem)$/),
    ),
  },
  {
    change: "A registry without TLS verification",
    reason: "Anyone on the network can impersonate the registry.",
    find: added(uncheckedRegistries),
  },
  {
    change: "A new Kubernetes authentication method",
    reason: "It can authenticate anyone as an admin.",
    find: added(
      ...loginFlags.map((flag) => at(apiServerFlag(flag))),
      at("KubeAuthenticationConfig:configuration.jwt.*"),
      at("cluster.apiServer.authorizationConfig.*.webhook", "KubeAuthorizerConfig:webhook"),
      at("KubeAuthenticationWebhookConfig:kubeconfig"),
      at("KubeAuthorizerConfig:kubeconfig"),
      anonymousLogins,
    ),
  },
  {
    change: "New access to the Talos API",
    reason: "Pods in the listed namespaces are granted the listed roles.",
    find: withSubject(added(talosApiAccess("allowedRoles"), talosApiAccess("allowedKubernetesNamespaces")), maskedText),
  },
  {
    change: "RBAC is disabled for the Talos API",
    reason: "Every client with a certificate is an admin.",
    find: added(rbacTurnedOff),
  },
  {
    change: "A new or changed manifest",
    reason: "Talos applies it with admin privileges.",
    find: withSubject(added(inlineManifests), (node) => maskedText(nodeAt(node, "name"))),
  },
  {
    change: "A new or changed static pod",
    reason: "It can run as root on the node, and no admission policy checks it.",
    find: withSubject(
      added(
        at(...pods, "ContainerConfig:"),
        at(kubeletSetting("staticPodPath"), kubeletFlag("pod-manifest-path")),
        filesMatching(/^\/etc\/kubernetes\/manifests\//),
      ),
      (node) => maskedText(nodeAt(node, "metadata.name") ?? nodeAt(node, "path")),
    ),
  },
];

/** Wraps `find` so that each value gets a `subject` to display, computed by `show`. */
function withSubject(find: ConfigRule["find"], show: (node: ConfigNode | undefined) => string): ConfigRule["find"] {
  return (pair) => find(pair).map((value) => ({ ...value, subject: show(value.node) }));
}

/**
 * Finds the new values whose host the node doesn't use for this purpose yet.
 *
 * For example, a new tag for `registry.example.net/kubelet` grants nothing, because the value that it replaces has the
 * same host. Nor does a second image from that host. The first image from `ghcr.io/mallory` is reported.
 *
 * Of the values that stay, only the text in Git counts. If their resolved secrets counted too, a missing warning would
 * confirm a guess at a secret host.
 */
function newHosts(hostOf: HostOf, read: Read): ConfigRule["find"] {
  const writtenHost = ({ node }: WatchedValue) => hostOf(maskedText(node));
  const withResolvedHost = (value: WatchedValue) => {
    // Don't parse a secret that precedes an `@`, because the result would reveal whether it contains a slash.
    const isResolved = value.node?.kind === "scalar" && value.node.value instanceof Secret;
    const host = writtenHost(value);
    return { ...value, text: isResolved && !host.includes("@") ? hostOf(value.text) : host };
  };

  return ({ live, desired }) => {
    const values = read(desired);
    const { onlyLive, onlyDesired } = compareValues(read(live), values);
    const withOtherHost = compareValues(onlyLive.map(withResolvedHost), onlyDesired.map(withResolvedHost)).onlyDesired;

    const nodesWithOtherHost = new Set(withOtherHost.map(({ node }) => node));
    const hostsInUse = new Set([
      ...officialHosts,
      ...values.filter(({ node }) => !nodesWithOtherHost.has(node)).map(writtenHost),
    ]);
    return withOtherHost
      .filter((value) => !hostsInUse.has(writtenHost(value)))
      .map((value) => ({ ...value, subject: writtenHost(value) }));
  };
}

/**
 * The arguments whose value is never shown, because it can be a config or a credential: `talos.config.inline`,
 * `talos.config.early` and `talos.config.oauth.*`. See Talos v1.13.9, pkg/machinery/constants/constants.go.
 */
const secretArgument = /inline|early|auth/;

function kernelArgument(pattern: RegExp): Pick<ConfigRule & ImageRule, "find" | "findInUpgrade"> {
  // One item can hold several arguments. Show only their hosts, because a value can contain a token or a config.
  const show = (text: string) =>
    [...text.matchAll(new RegExp(pattern, "g"))]
      .map(([, name = "", value = ""]) => (secretArgument.test(name) ? name : `${name}=${hostOfUrl(value)}`))
      .join(" ");

  return {
    find: withSubject(added(readMatching(pattern, ...kernelArguments)), (node) => show(maskedText(node))),
    findInUpgrade: ({ live, schematic }) => {
      const newArguments = schematic?.extraKernelArgs.filter((text) => !live.schematic?.extraKernelArgs.includes(text));
      return show(newArguments?.join(" ") ?? "") || undefined;
    },
  };
}

/**
 * Reads all trusted Kubernetes CAs. Issuing CAs are included, because the cluster's own CA moves from `cluster.ca.crt`
 * to `acceptedCAs` when a worker switches to the newer document.
 */
function kubernetesRoots(config: MachineConfig): readonly WatchedValue[] {
  const issuers = ["KubeAPIServerCAConfig", "KubeAggregatorCAConfig"].flatMap((kind) => [
    `${kind}:acceptedCAs.*`,
    `${kind}:issuingCA.cert`,
  ]);
  return valuesAt(config, "cluster.acceptedCAs.*.crt", "cluster.ca.crt", "cluster.aggregatorCA.crt", ...issuers);
}

/** Reads the files whose path matches. */
function filesMatching(pattern: RegExp): Read {
  const read = (config: MachineConfig, place: string, folder: string, key: string) =>
    valuesAt(config, place).filter((file) => pattern.test(posix.join(folder, textBelow(file, key) ?? "")));
  return (config) => [
    ...read(config, "machine.files.*", "/", "path"),
    ...read(config, "EtcFileConfig:", "/etc", "name"),
  ];
}

/** Reads the name of each registry whose certificate isn't checked. */
function uncheckedRegistries(config: MachineConfig): readonly WatchedValue[] {
  const inRoot = readMatching(/^true$/, "machine.registries.config.*.tls.insecureSkipVerify")(config);
  const documents = valuesAt(config, "RegistryTLSConfig:").filter(
    (tls) => textBelow(tls, "insecureSkipVerify") === "true",
  );
  return [
    // The path ends in `<registry>.tls.insecureSkipVerify`.
    ...inRoot.map((value) => ({ ...value, text: String(value.at?.path.at(-3)) })),
    ...documents.map((tls) => ({ ...tls, text: textBelow(tls, "name") ?? "" })),
  ];
}

/**
 * Reads the settings that allow anonymous requests to the API server.
 * The flag is taken as written, because a single file doesn't show which form configures the API server.
 */
function anonymousLogins(config: MachineConfig): readonly WatchedValue[] {
  const flags = valuesAt(config, apiServerFlag("anonymous-auth")).filter(({ text }) => text !== "false");
  const documents = valuesAt(config, "KubeAuthenticationConfig:").filter(({ node }) => opensToAnonymous(node));
  return [...flags, ...documents].map((value) => ({ ...value, text: "allowed" }));
}

function talosApiAccess(list: string): Read {
  const section = "machine.features.kubernetesTalosAPIAccess";
  return (config) =>
    effectiveSettings(config, "KubeTalosAPIAccessConfig") ? valuesAt(config, `${section}.${list}.*`) : [];
}

/**
 * Returns a value if RBAC is disabled. Up to Talos 1.11, that includes a complete config that omits the field.
 * See Talos v1.11.5, pkg/machinery/config/types/v1alpha1/v1alpha1_features.go.
 */
function rbacTurnedOff(config: MachineConfig): readonly WatchedValue[] {
  const place = "machine.features.rbac";
  const values = valuesAt(config, place);
  if (values.length > 0) return values.filter(({ text }) => text === "false");

  const oldTalosTag = /:v(0\.\d+|1\.(\d|10|11))\./;
  const isOffByDefault = valuesAt(config, installerPlace).some(({ node }) => oldTalosTag.test(maskedText(node)));
  if (!isOffByDefault) return [];

  const isCompleteConfig = valuesAt(config, "machine.token").length > 0;
  return isCompleteConfig ? [{ text: "false", place }] : [];
}

function inlineManifests(config: MachineConfig): readonly WatchedValue[] {
  return valuesAt(config, "cluster.inlineManifests.*", "KubeInlineManifestConfig:").map((manifest) => ({
    ...manifest,
    text: (textBelow(manifest, "contents") ?? textBelow(manifest, "manifest") ?? "").trim(),
  }));
}
