/**
 * Talos 1.14 starts Kubernetes only from settings that are there, in one of their two forms. It accepts a config that
 * lacks some, and says nothing. Source: the control plane and kubelet controllers of Talos 1.14.
 */
import { probePaths } from "../fields/kubernetes-fields.ts";
import type { ConfigValue } from "./config-value.ts";
import { controllerCode } from "./finding.ts";
import { isControlPlane } from "./root-rules.ts";

type Find = (kind: string) => ConfigValue | undefined;

/** Checks that Kubernetes can start. A patch has no Talos version, and is never checked. */
export function checkStartup(documents: readonly ConfigValue[]): void {
  const find: Find = (kind) => documents.find((document) => document.kind === kind);
  const root = find("v1alpha1");
  if (root === undefined || !root.has("kubernetes-documents")) return;

  checkForgotten(root, find);
  if (!isControlPlane(root)) return;
  checkServiceAccount(root, find);
  checkEtcdMember(find);
  checkKubePrism(root, find);

  const apiServer = find("KubeAPIServerConfig");
  if (apiServer !== undefined) checkApiServer(apiServer, find);
}

const essentials = [
  { kind: "KubeClusterConfig", field: "cluster.controlPlane.endpoint" },
  { kind: "KubeNetworkConfig", field: "cluster.network" },
  { kind: "KubeAPIServerCAConfig", field: "cluster.ca", isKey: true },
  { kind: "KubeAggregatorCAConfig", field: "cluster.aggregatorCA", isKey: true, isControlPlaneOnly: true },
  { kind: "KubeServiceAccountConfig", field: "cluster.serviceAccount", isKey: true, isControlPlaneOnly: true },
];

/**
 * A config without any of Kubernetes' keys isn't meant to start it. In one that has none of these documents, nothing was
 * forgotten in a move, so it gets only a warning.
 */
function checkForgotten(root: ConfigValue, find: Find): void {
  const needed = essentials.filter(({ isControlPlaneOnly }) => !isControlPlaneOnly || isControlPlane(root));
  const missing = needed.filter(({ kind, field }) => find(kind) === undefined && !root.at(field).isSet);
  if (!needed.some((one) => one.isKey && !missing.includes(one))) return;

  const severity = needed.some(({ kind }) => find(kind)) ? "error" : "warn";
  for (const { kind, field } of missing) {
    const problem = `is missing, and so is a ${kind}. Talos would accept the config, but not start Kubernetes`;
    root.at(field)[severity](controllerCode, problem, `Add a ${kind}.`);
  }
}

/** The root document's key takes its issuer from the root document's endpoint. */
function checkServiceAccount(root: ConfigValue, find: Find): void {
  const key = root.at("cluster.serviceAccount");
  if (!key.isSet || find("KubeClusterConfig") === undefined) return;

  const problem = "doesn't work together with a KubeClusterConfig. The API server can't start";
  key.error(controllerCode, problem, "Move the key to a KubeServiceAccountConfig, with the endpoint as its issuerURL.");
}

/** Source: `controllers/etcd/config.go` of Talos 1.15. */
function checkEtcdMember(find: Find): void {
  if (find("EtcdMemberConfig") !== undefined) return;
  const problem = "needs an EtcdMemberConfig. Talos would accept the config, but not start etcd";
  find("EtcdCAConfig")?.error(controllerCode, problem, "Add an EtcdMemberConfig. It needs no fields.");
}

/** KubePrism asks without a login, and uses no API server that refuses that. Source: `types/k8s/kubeprism.go`. */
function checkKubePrism(root: ConfigValue, find: Find): void {
  const check = find("KubePrismConfig")?.at("readinessCheck");
  if (check?.flag !== true) return;

  const anonymous = find("KubeAuthenticationConfig")?.at("configuration.anonymous");
  const isOpen = find("KubeAPIServerConfig")
    ? anonymous?.node === undefined || allows(anonymous, ["/readyz"])
    : root.at("cluster.apiServer.extraArgs.anonymous-auth").is("true");
  if (isOpen) return;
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

  const anonymous = find("KubeAuthenticationConfig")?.at("configuration.anonymous");
  if (anonymous?.node === undefined || apiServer.at("startupProbes").flag === false || allows(anonymous, probePaths))
    return;
  anonymous.error(
    controllerCode,
    "rejects the API server's probes, so the API server never becomes ready",
    `Enable it for the paths ${probePaths.join(" and ")}, or set \`startupProbes: false\` in KubeAPIServerConfig.`,
  );
}

function allows(anonymous: ConfigValue, probes: readonly string[]): boolean {
  const paths = anonymous.all("conditions.*.path");
  const isOpen =
    paths.length === 0 || probes.every((probe) => paths.some((path) => path.isSecret || path.text === probe));
  return isOpen && (anonymous.at("enabled").flag === true || anonymous.at("enabled").isSecret);
}
