/**
 * The form pairs (see form.ts) for Kubernetes settings. They follow the accessors in `config/types/k8s` and
 * `config/types/v1alpha1` of Talos 1.14 and 1.15, and the controllers that call them.
 *
 * A pair lists where each root field goes in the typed document: `keep` keeps its name, `same` renames it, `enabled`
 * negates `disabled`, and `implied` marks a field whose value follows from having the document.
 */

import { probePaths } from "../fields/kubernetes-fields.ts";
import type { MapData } from "../tree/build-map.ts";
import { type ConfigNode, itemsAt, type MapNode, mapScalars, nodeAt, scalarAt } from "../tree/config-node.ts";
import {
  enabled,
  type FormPair,
  implicitBehavior,
  implied,
  keep,
  namedDocumentsPair,
  type Source,
  same,
  singleDocumentPair,
} from "./form.ts";
import {
  asKey,
  asSet,
  build,
  derive,
  flagOf,
  nameComparedBy,
  overlay,
  revealText,
  update,
  updateItems,
  without,
  withSets,
  withValue,
  writtenAt,
} from "./values.ts";

export const controlPlaneRole = "node-role.kubernetes.io/control-plane";

const isControlPlaneOnly = true;
const componentFields = ["image", "extraArgs", "env", "resources"];
const prism = "machine.features.kubePrism";
const access = "machine.features.kubernetesTalosAPIAccess";
/** In order of precedence: the first flag that is set decides. */
const schedulingFlags = ["cluster.allowSchedulingOnControlPlanes", "cluster.allowSchedulingOnMasters"];
const encryptionSecrets = ["cluster.secretboxEncryptionSecret", "cluster.aescbcEncryptionSecret"];

const has = (path: string) => (root: MapNode | undefined) => nodeAt(root, path) !== undefined;
const isEnabled = (path: string) => (root: MapNode | undefined) => flagOf(root, `${path}.enabled`) === true;
/**
 * Drops `apiVersion` and `kind` below a path. Either Talos sets them, or Kubernetes accepts only one value.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane.go and control_plane_final.go.
 */
const withoutType = (path: string) => (settings: MapNode) => without(settings, `${path}.apiVersion`, `${path}.kind`);

const nodeForms: readonly FormPair[] = [
  singleDocumentPair("KubeClusterConfig", [
    ...keep("cluster", "clusterName"),
    ...keep("cluster.controlPlane", "endpoint"),
  ]),
  singleDocumentPair("KubePrismConfig", [implied(`${prism}.enabled`), ...keep(prism, "port")], {
    isEnabledInRoot: isEnabled(prism),
    defaults: { port: 7445, readinessCheck: false },
  }),
  singleDocumentPair(
    "KubeNetworkConfig",
    [
      implied("cluster.network.cni.name", "none"),
      ...keep("cluster.network", "dnsDomain", "podSubnets", "serviceSubnets"),
    ],
    {
      defaults: {
        dnsDomain: "cluster.local",
        podSubnets: ["10.244.0.0/16"],
        serviceSubnets: ["10.96.0.0/12"],
        nodeCIDRMaskSizeIPv4: 24,
        nodeCIDRMaskSizeIPv6: 64,
      },
      isEnabledInRoot: has("cluster.network"),
    },
  ),
  singleDocumentPair(
    "KubeletConfig",
    [
      ...keep("machine.kubelet", "image", "clusterDNS", "extraArgs", "defaultRuntimeSeccompProfileEnabled"),
      same("machine.kubelet.extraConfig", "config"),
    ],
    { defaults: { defaultRuntimeSeccompProfileEnabled: false } },
  ),
  implicitBehavior(
    "static pods from /etc/kubernetes/manifests",
    { affectedByKinds: ["KubeletConfig"], fields: ["machine.kubelet.disableManifestsDirectory"] },
    ({ root, documents }) =>
      documents("KubeletConfig").length === 0 && !flagOf(root, "machine.kubelet.disableManifestsDirectory"),
  ),
  singleDocumentPair("KubeCredentialProviderConfig", [
    same("machine.kubelet.credentialProviderConfig", "configuration"),
  ]),
  singleDocumentPair(
    "KubeNodeConfig",
    [
      ...keep("machine.kubelet", "skipNodeRegistration", "registerWithFQDN", "nodeIP"),
      same("machine.nodeLabels", "labels"),
      same("machine.nodeAnnotations", "annotations"),
      same("machine.nodeTaints", "taints"),
    ],
    {
      alsoReads: schedulingFlags,
      defaults: { skipNodeRegistration: false, registerWithFQDN: false },
      normalize: (settings, source) => {
        const complete = overlay(settings, build(implicitLabelAndTaint(source)));
        return update(complete, "taints", (taints) => mapScalars(taints, normalizeTaint));
      },
    },
  ),
  namedDocumentsPair("KubeStaticPodConfig", ["machine.pods"], {
    fromRoot: (root) => itemsAt(root, "machine.pods").map((pod) => ({ pod })),
    normalize: (settings) => comparedBy(settings, "(a pod)", nodeAt(settings, "pod.metadata.name")),
  }),
];

/**
 * Returns the label and taint that a control plane node gets implicitly, unless it has a KubeNodeConfig.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/v1alpha1/v1alpha1_k8s_bridge.go.
 */
function implicitLabelAndTaint({ root, documents, isControlPlane }: Source): MapData {
  if (!isControlPlane || documents("KubeNodeConfig").length > 0) return {};
  const runsPods = schedulingFlags.map((path) => flagOf(root, path)).find((flag) => flag !== undefined);
  return { labels: { [controlPlaneRole]: "" }, taints: runsPods ? undefined : { [controlPlaneRole]: "NoSchedule" } };
}

/** `:NoSchedule` equals `NoSchedule`. */
const normalizeTaint = (taint: ConfigNode) => derive([taint], (text) => text.replace(/^:/, ""));

/**
 * Makes a document compare by `key` instead of its name. `fallback` is shown if it has no name.
 *
 * Talos uses the name as an ID. It also applies manifests in the order of their IDs, which isn't compared here.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/extra_manifest.go and manifest_apply.go.
 */
function comparedBy(settings: MapNode, fallback: string, key: ConfigNode | undefined): MapNode {
  return withValue(settings, "name", nameComparedBy(scalarAt(settings, "name")?.text ?? fallback, key));
}

const componentForms: readonly FormPair[] = [
  singleDocumentPair(
    "KubeAPIServerConfig",
    [
      ...keep("cluster.apiServer", ...componentFields),
      same("cluster.apiServer.certSANs", "certExtraSANs"),
      same("cluster.controlPlane.localAPIServerPort", "apiPort"),
    ],
    {
      isControlPlaneOnly,
      defaults: { apiPort: 6443 },
      // The document adds probes, but they don't affect the API server's behavior. `anonymous-auth` is compared below.
      normalize: (settings) =>
        without(withSets("certExtraSANs")(settings), "startupProbes", "extraArgs.anonymous-auth"),
    },
  ),
  implicitBehavior(
    "anonymous requests to the API server",
    { affectedByKinds: ["KubeAPIServerConfig", "KubeAuthenticationConfig"], isControlPlaneOnly },
    allowsAnonymous,
  ),
  { kinds: ["KubeAuthenticationConfig"], fields: [], isControlPlaneOnly, read: readAuthentication },
  {
    kinds: ["KubeAuthorizerConfig"],
    affectedByKinds: ["KubeAPIServerConfig"],
    fields: ["cluster.apiServer.authorizationConfig"],
    isControlPlaneOnly,
    read: readAuthorizers,
  },
  namedDocumentsPair("KubeAdmissionControlConfig", ["cluster.apiServer.admissionControl"], {
    isControlPlaneOnly,
    fromRoot: (root) => itemsAt(root, "cluster.apiServer.admissionControl").map(pick("name", "configuration")),
  }),
  singleDocumentPair("KubeAuditPolicyConfig", [same("cluster.apiServer.auditPolicy", "configuration")], {
    isControlPlaneOnly,
    rootDefaults: () => ({
      configuration: { apiVersion: "audit.k8s.io/v1", kind: "Policy", rules: [{ level: "Metadata" }] },
    }),
  }),
  singleDocumentPair(
    "KubeControllerManagerConfig",
    [...keep("cluster.controllerManager", ...componentFields), enabled("machine.controlPlane.controllerManager")],
    { isControlPlaneOnly, defaults: { enabled: true } },
  ),
  singleDocumentPair(
    "KubeSchedulerConfig",
    [...keep("cluster.scheduler", ...componentFields, "config"), enabled("machine.controlPlane.scheduler")],
    { isControlPlaneOnly, defaults: { enabled: true }, normalize: withoutType("config") },
  ),
  singleDocumentPair(
    "KubeTalosAPIAccessConfig",
    [implied(`${access}.enabled`), ...keep(access, "allowedRoles", "allowedKubernetesNamespaces")],
    {
      isControlPlaneOnly,
      isEnabledInRoot: isEnabled(access),
      normalize: withSets("allowedRoles", "allowedKubernetesNamespaces"),
    },
  ),
];

function pick(...keys: readonly string[]): (parent: ConfigNode) => MapData {
  return (parent) => Object.fromEntries(keys.map((key) => [key, nodeAt(parent, key)]));
}

const hasApiServerDocument = ({ documents }: Source) => documents("KubeAPIServerConfig").length > 0;

function allowsAnonymous(source: Source): boolean {
  if (!hasApiServerDocument(source)) return flagOf(source.root, "cluster.apiServer.extraArgs.anonymous-auth") === true;

  return source.documents("KubeAuthenticationConfig").some(opensToAnonymous);
}

/**
 * Checks whether a KubeAuthenticationConfig allows anonymous requests beyond the health endpoints. Kubernetes allows
 * them by default.
 */
export function opensToAnonymous(document: ConfigNode): boolean {
  const anonymous = nodeAt(document, "configuration.anonymous");
  if (anonymous === undefined) return true;

  const paths = itemsAt(anonymous, "conditions").map((condition) => revealText(nodeAt(condition, "path")));
  const isLimited = paths.length > 0 && paths.every((path) => [...probePaths, "/healthz"].includes(path));
  return flagOf(anonymous, "enabled") === true && !isLimited;
}

/**
 * Reads the JWT authenticators. Talos ignores a KubeAuthenticationConfig unless there is a KubeAPIServerConfig.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/k8s/apiserver.go (`UseAuthenticationConfig`).
 */
function readAuthentication(source: Source): readonly MapNode[] {
  const kind = "KubeAuthenticationConfig";
  if (!hasApiServerDocument(source)) return [build({ kind })];

  return source.documents(kind).map((document) => {
    const jwt = itemsAt(document, "configuration.jwt");
    return build({ kind, configuration: jwt.length === 0 ? undefined : { jwt } });
  });
}

/**
 * Lists the effective authorizers. Only webhooks record their position, because only their position matters.
 *
 * Without a KubeAPIServerConfig, Talos adds Node and RBAC if they are missing.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/control_plane.go.
 */
function readAuthorizers(source: Source): readonly MapNode[] {
  const kind = "KubeAuthorizerConfig";
  const documents = source.documents(kind);
  const all = [...(documents.length > 0 ? documents : itemsAt(source.root, "cluster.apiServer.authorizationConfig"))];
  const typeOf = (authorizer: ConfigNode) => revealText(nodeAt(authorizer, "type"));

  for (const [position, type] of ["Node", "RBAC"].entries()) {
    const isAdded = !hasApiServerDocument(source) && !all.some((one) => typeOf(one) === type);
    if (isAdded) all.splice(position, 0, build({ type }));
  }
  return all.map((one, position) =>
    typeOf(one) === "Webhook"
      ? build({ kind, ...pick("name", "webhook", "kubeconfig")(one), position })
      : build({ kind, name: nodeAt(one, "type") }),
  );
}

const manifestForms: readonly FormPair[] = [
  singleDocumentPair("KubeCoreDNSConfig", [enabled("cluster.coreDNS"), ...keep("cluster.coreDNS", "image")], {
    isControlPlaneOnly,
    defaults: { enabled: true },
  }),
  singleDocumentPair(
    "KubeProxyConfig",
    [enabled("cluster.proxy"), ...keep("cluster.proxy", "image", "mode", "extraArgs")],
    {
      isControlPlaneOnly,
      defaults: { enabled: true, mode: "nftables" },
      normalize: withoutType("config"),
    },
  ),
  implicitBehavior(
    "a config file for kube-proxy, which then ignores most flags",
    { affectedByKinds: ["KubeProxyConfig"], isControlPlaneOnly },
    ({ documents }) =>
      documents("KubeProxyConfig").some((proxy) => flagOf(proxy, "enabled") !== false && has("extraArgs")(proxy)),
  ),
  singleDocumentPair(
    "KubeFlannelCNIConfig",
    keep("cluster.network.cni.flannel", "extraArgs", "kubeNetworkPoliciesEnabled"),
    {
      isControlPlaneOnly,
      affectedByKinds: ["KubeNetworkConfig"],
      alsoReads: ["cluster.network.cni.name"],
      isEnabledInRoot: (root) => has("cluster.network")(root) && ["", "flannel"].includes(cniOf(root)),
      rootDefaults: () => ({ backendType: "vxlan", backendPort: 4789 }),
      defaults: { kubeNetworkPoliciesEnabled: false },
    },
  ),
  namedDocumentsPair("KubeInlineManifestConfig", ["cluster.inlineManifests"], {
    isControlPlaneOnly,
    fromRoot: (root) =>
      itemsAt(root, "cluster.inlineManifests").map((one) => ({
        ...pick("name")(one),
        manifest: nodeAt(one, "contents"),
      })),
    normalize: (settings) => update(settings, "manifest", (text) => derive([text], (manifest) => manifest.trim())),
  }),
  namedDocumentsPair(
    "KubeExternalManifestConfig",
    ["cluster.extraManifests", "cluster.extraManifestHeaders", "cluster.network.cni.urls"],
    {
      isControlPlaneOnly,
      fromRoot: (root) =>
        [
          ...(cniOf(root) === "custom" ? itemsAt(root, "cluster.network.cni.urls") : []),
          ...itemsAt(root, "cluster.extraManifests"),
        ].map((url) => ({
          url,
          headers: nodeAt(root, "cluster.extraManifestHeaders"),
        })),
      normalize: (settings) => comparedBy(settings, "(a URL)", nodeAt(settings, "url")),
    },
  ),
];

const cniOf = (root: MapNode | undefined) => revealText(nodeAt(root, "cluster.network.cni.name"));

const keyForms: readonly FormPair[] = [
  authorityPair("KubeAPIServerCAConfig", "cluster.ca", "cluster.acceptedCAs"),
  { ...authorityPair("KubeAggregatorCAConfig", "cluster.aggregatorCA"), isControlPlaneOnly },
  singleDocumentPair("KubeServiceAccountConfig", [same("cluster.serviceAccount.key", "issuer.privateKey")], {
    isControlPlaneOnly,
    isEnabledInRoot: has("cluster.serviceAccount"),
    rootDefaults: ({ root }) => ({ issuer: { issuerURL: nodeAt(root, "cluster.controlPlane.endpoint") } }),
    normalize: (settings) => withoutDefaultAudience(update(settings, "issuer.privateKey", asKey)),
  }),
  singleDocumentPair("KubeEtcdEncryptionConfig", [], {
    isControlPlaneOnly,
    alsoReads: encryptionSecrets,
    isEnabledInRoot: (root) => encryptionSecrets.some((path) => writtenAt(root, path) !== ""),
    rootDefaults: ({ root }) => ({ config: { resources: [{ resources: ["secrets"], providers: providersOf(root) }] } }),
    normalize: (settings) => updateItems(withoutType("config")(settings), "config.resources", withoutFallback),
  }),
  implicitBehavior(
    "reading of Secrets that were stored without encryption",
    { affectedByKinds: ["KubeEtcdEncryptionConfig"], isControlPlaneOnly },
    // Also true without a document, because Talos adds `identity` to the root document's providers.
    // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/apiserver.go.
    ({ documents }) =>
      documents("KubeEtcdEncryptionConfig")
        .flatMap((document) => itemsAt(document, "config.resources"))
        .every((entry) => itemsAt(entry, "providers").some(isIdentity)),
  ),
];

const isIdentity = (provider: ConfigNode) => nodeAt(provider, "identity") !== undefined;

/**
 * Removes `identity` providers, except in the first position, which is used for writing. A later `identity` only allows
 * reading unencrypted Secrets, and `keyForms` compares that separately.
 */
function withoutFallback(entry: MapNode): MapNode {
  const items = itemsAt(entry, "providers").filter((provider, index) => index === 0 || !isIdentity(provider));
  return update(entry, "providers", ({ origin }) => ({ kind: "list", items, origin }));
}

/**
 * Declares the pair for a CA. Both paths are in the root document.
 *
 * The CA's own certificate is always accepted. Workers have no key, so they get no `issuingCA`.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/k8s/apiserver_ca.go (`AcceptedCAs`).
 */
function authorityPair(kind: string, issuingPath: string, acceptedPath?: string): FormPair {
  const read = ({ root, documents, isControlPlane }: Source) => {
    const [document] = documents(kind);
    const cert = scalarAt(document, "issuingCA.cert") ?? scalarAt(root, `${issuingPath}.crt`);
    const key = scalarAt(document, "issuingCA.key") ?? scalarAt(root, `${issuingPath}.key`);
    const acceptedInRoot =
      acceptedPath === undefined ? [] : itemsAt(root, acceptedPath).map((one) => nodeAt(one, "crt"));
    const certs = [cert, ...(document ? itemsAt(document, "acceptedCAs") : acceptedInRoot)].filter(
      (one) => one !== undefined,
    );
    if (certs.length === 0) return [];

    const issuingCA = isControlPlane && key ? { cert: asKey(cert), key: asKey(key) } : undefined;
    return [build({ kind, issuingCA, acceptedCAs: asSet(certs.map(asKey)) })];
  };
  return { kinds: [kind], fields: acceptedPath === undefined ? [issuingPath] : [issuingPath, acceptedPath], read };
}

/** Removes `accepted.audiences` if it only repeats the default, which is the issuer URL. */
function withoutDefaultAudience(settings: MapNode): MapNode {
  const [only, ...others] = itemsAt(settings, "accepted.audiences");
  const isDefault =
    only?.kind === "scalar" && others.length === 0 && only.text === writtenAt(settings, "issuer.issuerURL");
  return isDefault ? without(settings, "accepted.audiences") : settings;
}

/**
 * Converts the root document's encryption secrets to providers. The key names are stored with each encrypted Secret, so
 * an equivalent document must use the same names.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/apiserver.go.
 */
function providersOf(root: MapNode | undefined): readonly MapData[] {
  return Object.entries({ secretbox: "key2", aescbc: "key1" }).flatMap(([provider, name]) => {
    const secret = scalarAt(root, `cluster.${provider}EncryptionSecret`);
    return secret === undefined ? [] : [{ [provider]: { keys: [{ name, secret }] } }];
  });
}

/**
 * The pairs for etcd. `cluster.etcd.subnet` isn't mapped, because `advertisedSubnets` also restricts the listen
 * addresses. See Talos v1.14.0-rc.1, pkg/machinery/config/types/v1alpha1/v1alpha1_etcdconfig.go.
 */
export const etcdForms: readonly FormPair[] = [
  { ...authorityPair("EtcdCAConfig", "cluster.etcd.ca"), isControlPlaneOnly },
  singleDocumentPair(
    "EtcdMemberConfig",
    keep("cluster.etcd", "image", "extraArgs", "advertisedSubnets", "listenSubnets"),
    { isControlPlaneOnly },
  ),
];

const usesRegistry = (root: MapNode | undefined, registry: string) =>
  isEnabled("cluster.discovery")(root) && !flagOf(root, `cluster.discovery.registries.${registry}.disabled`);

const discoveryForms: readonly FormPair[] = [
  singleDocumentPair(
    "DiscoveryIdentityConfig",
    [same("cluster.id", "clusterID"), same("cluster.secret", "clusterSecret")],
    { isEnabledInRoot: has("cluster.id") },
  ),
  namedDocumentsPair("DiscoveryServiceConfig", ["cluster.discovery"], {
    fromRoot: (root) =>
      usesRegistry(root, "service")
        ? [{ endpoint: scalarAt(root, "cluster.discovery.registries.service.endpoint") }]
        : [],
    defaults: { endpoint: "https://discovery.talos.dev/" },
    normalize: (settings) => {
      const endpoint = derive([nodeAt(settings, "endpoint")], (url) => url.replace(/\/$/, ""));
      return without(comparedBy(settings, "(of cluster.discovery)", endpoint), "endpoint");
    },
  }),
  implicitBehavior("discovery through Kubernetes", {}, ({ root }) => usesRegistry(root, "kubernetes")),
];

export const kubernetesForms = [
  ...nodeForms,
  ...componentForms,
  ...manifestForms,
  ...keyForms,
  ...etcdForms,
  ...discoveryForms,
];
