/**
 * Finds component settings that Talos accepts and stores, but then fails to apply. The old process keeps running, so
 * such a mistake would otherwise go unnoticed until the next boot.
 *
 * For the managed flags, see Talos v1.14.0-rc.1: `MergeDenied` in internal/app/machined/pkg/controllers/k8s/, and
 * `denyListArgs` in internal/app/machined/pkg/system/services/etcd.go.
 */
import { auditPolicyType, kubeletKeysSince, kubeletType, schedulerType } from "../fields/component-types.ts";
import { checkNodeRestriction } from "./check-node-restriction.ts";
import type { ConfigValue } from "./config-value.ts";
import { convertsTo, refuse } from "./converts-to.ts";
import { writtenRole } from "./root-rules.ts";
import { each, isEnabled, type Rule, type Rules, when, withFeature } from "./rule.ts";

/** Checks the flags and configs of the kubelet, the control plane, kube-proxy and etcd, and what a worker may set. */
export function checkComponents(documents: readonly ConfigValue[]): void {
  const root = documents.find(({ kind }) => kind === "v1alpha1");
  // A patch on its own has no machine.type, and may be for either role.
  const isWorker = root !== undefined && writtenRole(root) === "worker";

  for (const document of documents.filter(({ field }) => field !== undefined)) {
    for (const rule of kubeletRules[document.kind] ?? []) rule(document);
    if (!isWorker) for (const rule of controlPlaneRules[document.kind] ?? []) rule(document);
  }
  if (isWorker) checkNodeRestriction(documents);
}

/** Builds a rule that rejects Talos-managed flags in `extraArgs`. `names` is separated by whitespace. */
function managedFlags(names: string, hint = "Remove it."): Rule {
  const flags = new Set(names.split(/\s+/));
  return each("extraArgs", ({ children }) => {
    for (const flag of children) if (flags.has(flag.key)) refuse(flag, "is a flag that Talos manages", hint);
  });
}

const kubelet = (configKey: string) => [
  managedFlags("bootstrap-kubeconfig cert-dir container-runtime container-runtime-endpoint kubeconfig"),
  managedFlags("config", `Remove it, and put the settings into ${configKey}.`),
  each(configKey, convertsTo(kubeletType, { keysSince: kubeletKeysSince })),
];

const apiServer = [
  managedFlags(`client-ca-file encryption-provider-config etcd-cafile etcd-certfile etcd-keyfile etcd-servers
    kubelet-client-certificate kubelet-client-key proxy-client-cert-file proxy-client-key-file
    requestheader-client-ca-file service-account-key-file service-account-signing-key-file`),
  managedFlags("tls-cert-file tls-private-key-file", "Remove it. To serve another certificate, use tls-sni-cert-key."),
  withFeature("manages-tls-version", managedFlags("tls-min-version")),
];

const controllerManager = managedFlags(`authentication-kubeconfig authorization-kubeconfig cluster-signing-cert-file
  cluster-signing-key-file root-ca-file service-account-private-key-file`);

const configFlag = managedFlags("config", "Remove it, and put the settings into config, next to extraArgs.");

const scheduler = [
  managedFlags("authentication-kubeconfig authorization-kubeconfig kubeconfig"),
  configFlag,
  each("config", convertsTo(schedulerType, { allowsUnknownKeys: true })),
];

const etcd = [
  managedFlags(`auto-tls cert-file client-cert-auth data-dir key-file name peer-auto-tls peer-cert-file
    peer-client-cert-auth peer-key-file peer-trusted-ca-file trusted-ca-file`),
  managedFlags("listen-client-urls listen-peer-urls", "Remove it, and use listenSubnets, next to extraArgs."),
  withFeature(
    "manages-etcd-gates",
    managedFlags("feature-gates listen-client-http-urls tls-min-version watch-progress-notify-interval"),
  ),
  when(
    (section) => section.lacks("manages-etcd-gates"),
    managedFlags(`experimental-compact-hash-check-enabled experimental-initial-corrupt-check
      experimental-watch-progress-notify-interval`),
  ),
];

const kubeletRules: Rules = {
  v1alpha1: [each("machine.kubelet", ...kubelet("extraConfig"))],
  KubeletConfig: kubelet("config"),
};

const unlessDisabled = (section: string, rule: Rule) => when((root) => !root.at(`${section}.disabled`).flag, rule);

const controlPlaneRules: Rules = {
  v1alpha1: [
    each(
      "cluster.apiServer",
      ...apiServer,
      managedFlags("authorization-config", "Remove it, and use cluster.apiServer.authorizationConfig."),
      each("auditPolicy", convertsTo(auditPolicyType)),
    ),
    unlessDisabled("machine.controlPlane.controllerManager", each("cluster.controllerManager", controllerManager)),
    unlessDisabled("machine.controlPlane.scheduler", each("cluster.scheduler", ...scheduler)),
    unlessDisabled("cluster.proxy", each("cluster.proxy", managedFlags("kubeconfig"))),
    each("cluster.etcd", ...etcd),
  ],
  EtcdMemberConfig: etcd,
  KubeAPIServerConfig: apiServer,
  KubeAuditPolicyConfig: [each("configuration", convertsTo(auditPolicyType))],
  KubeControllerManagerConfig: [when(isEnabled, controllerManager)],
  KubeProxyConfig: [when(isEnabled, configFlag)],
  KubeSchedulerConfig: [when(isEnabled, ...scheduler)],
};
