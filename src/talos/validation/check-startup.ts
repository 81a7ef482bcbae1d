/**
 * Finds missing settings that keep Kubernetes from starting on Talos 1.14 and later. Talos accepts such a config
 * without a warning.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/{k8s/control_plane,k8s/kubelet_config,secrets/root}.go.
 */
import { probePaths } from "../fields/kubernetes-fields.ts";
import type { ConfigValue } from "./config-value.ts";
import { controllerCode } from "./finding.ts";
import { isControlPlane } from "./root-rules.ts";

type Find = (kind: string) => ConfigValue | undefined;

/** Checks that Kubernetes can start. Skipped if the Talos version is unknown, as it is for a standalone patch. */
export function checkStartup(documents: readonly ConfigValue[]): void {
  const find: Find = (kind) => documents.find((document) => document.kind === kind);
  const root = find("v1alpha1");
  if (root === undefined || !root.has("kubernetes-documents")) return;

  checkEssentials(root, find);
  if (!isControlPlane(root)) return;
  checkServiceAccount(root, find);
  checkEtcdMember(find);
  checkKubePrism(root, find);

  const apiServer = find("KubeAPIServerConfig");
  if (apiServer !== undefined) checkApiServer(apiServer, find);
}

/** The settings that Kubernetes needs, either as a document `kind` or as a root `field`. `isKey` marks CAs and keys. */
const essentials = [
  { kind: "KubeClusterConfig", field: "cluster.controlPlane.endpoint" },
  { kind: "KubeNetworkConfig", field: "cluster.network" },
  { kind: "KubeAPIServerCAConfig", field: "cluster.ca", isKey: true },
  { kind: "KubeAggregatorCAConfig", field: "cluster.aggregatorCA", isKey: true, isControlPlaneOnly: true },
  { kind: "KubeServiceAccountConfig", field: "cluster.serviceAccount", isKey: true, isControlPlaneOnly: true },
];

/**
 * Reports essential settings that are in neither the root document nor a typed document.
 *
 * A config without any Kubernetes key isn't meant to run Kubernetes, and is skipped. A config without any of the typed
 * documents gets only warnings, because the cause can't be an incomplete migration.
 */
function checkEssentials(root: ConfigValue, find: Find): void {
  const needed = essentials.filter(({ isControlPlaneOnly }) => !isControlPlaneOnly || isControlPlane(root));
  const missing = needed.filter(({ kind, field }) => find(kind) === undefined && !root.at(field).isSet);
  const hasKubernetesKey = needed.some((one) => one.isKey && !missing.includes(one));
  if (!hasKubernetesKey) return;

  const severity = needed.some(({ kind }) => find(kind)) ? "error" : "warn";
  for (const { kind, field } of missing) {
    const problem = `is missing, and so is a ${kind}. Talos would accept the config, but not start Kubernetes`;
    root.at(field)[severity](controllerCode, problem, `Add a ${kind}.`);
  }
}

/**
 * Rejects `cluster.serviceAccount` next to a KubeClusterConfig, because its issuer is the root document's endpoint.
 * See Talos v1.14.0-rc.1, pkg/machinery/config/types/v1alpha1/v1alpha1_k8s_bridge.go.
 */
function checkServiceAccount(root: ConfigValue, find: Find): void {
  const key = root.at("cluster.serviceAccount");
  if (!key.isSet || find("KubeClusterConfig") === undefined) return;

  const problem = "doesn't work together with a KubeClusterConfig. The API server can't start";
  key.error(controllerCode, problem, "Move the key to a KubeServiceAccountConfig, with the endpoint as its issuerURL.");
}

/** Requires an EtcdMemberConfig next to an EtcdCAConfig. Source: `controllers/etcd/config.go` of Talos 1.15. */
function checkEtcdMember(find: Find): void {
  if (find("EtcdMemberConfig") !== undefined) return;
  const problem = "needs an EtcdMemberConfig. Talos would accept the config, but not start etcd";
  find("EtcdCAConfig")?.error(controllerCode, problem, "Add an EtcdMemberConfig. It needs no fields.");
}

/**
 * Requires anonymous access to `/readyz` if KubePrism's readiness check is enabled, because that check sends no
 * credentials. Source: `types/k8s/kubeprism.go` of Talos 1.15.
 */
function checkKubePrism(root: ConfigValue, find: Find): void {
  const check = find("KubePrismConfig")?.at("readinessCheck");
  if (check?.flag !== true) return;

  const allowsReadyz = find("KubeAPIServerConfig")
    ? allowsAnonymous(findAnonymous(find), ["/readyz"])
    : root.at("cluster.apiServer.extraArgs.anonymous-auth").is("true");
  if (allowsReadyz) return;
  check.error(
    controllerCode,
    "needs an API server that allows anonymous access to /readyz. KubePrism would treat every API server as unhealthy",
    "Set it to false. Or use a KubeAPIServerConfig, and allow that path in the KubeAuthenticationConfig.",
  );
}

function checkApiServer(apiServer: ConfigValue, find: Find): void {
  const needs = (kind: string, hint: string) => {
    const problem = `needs a ${kind}. Talos adds no default beside this document, so the API server can't start`;
    if (find(kind) === undefined) apiServer.error(controllerCode, problem, hint);
  };
  needs("KubeAuthorizerConfig", "Add one with `type: Node`, and one with `type: RBAC`.");
  needs("KubeAuthenticationConfig", "Add the one that `talosctl gen config` writes.");

  const anonymous = findAnonymous(find);
  if (apiServer.at("startupProbes").flag === false || allowsAnonymous(anonymous, probePaths)) return;
  anonymous?.error(
    controllerCode,
    "rejects the API server's probes, so the API server never becomes ready",
    `Enable it for the paths ${probePaths.join(" and ")}, or set \`startupProbes: false\` in KubeAPIServerConfig.`,
  );
}

const findAnonymous = (find: Find) => find("KubeAuthenticationConfig")?.at("configuration.anonymous");

/** Checks whether anonymous requests are allowed for all of the paths. Secret values are assumed to allow them. */
function allowsAnonymous(anonymous: ConfigValue | undefined, neededPaths: readonly string[]): boolean {
  // Kubernetes allows them by default, and on every path if there are no conditions.
  if (anonymous?.node === undefined) return true;
  const paths = anonymous.all("conditions.*.path");
  const isListed = (needed: string) => paths.some((path) => path.isSecret || path.text === needed);
  const coversPaths = paths.length === 0 || neededPaths.every(isListed);
  return coversPaths && (anonymous.at("enabled").flag === true || anonymous.at("enabled").isSecret);
}
