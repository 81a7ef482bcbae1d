interface ConfigValues {
  readonly talos?: string;
  readonly kubernetes?: string;
  /** Lines below `machine`. */
  readonly machine?: string;
  readonly documents?: string;
}

/** What a new world runs. */
export const firstVersions = { talos: "v1.13.8", kubernetes: "v1.34.1" };

/** A config that names all versions. */
export function versionedConfig({
  talos = firstVersions.talos,
  kubernetes = firstVersions.kubernetes,
  machine = "",
  documents = "",
}: ConfigValues = {}) {
  return `machine:
  kubelet:
    image: ghcr.io/siderolabs/kubelet:${kubernetes}
  install:
    image: factory.talos.dev/metal-installer/${"a".repeat(64)}:${talos}
${machine}cluster:
  apiServer:
    image: registry.k8s.io/kube-apiserver:${kubernetes}
  controllerManager:
    image: registry.k8s.io/kube-controller-manager:${kubernetes}
  scheduler:
    image: registry.k8s.io/kube-scheduler:${kubernetes}
  proxy:
    image: registry.k8s.io/kube-proxy:${kubernetes}
${documents}`;
}

/** Scene options for nodes that run `live`, and a repository that differs from it by `desired`. */
export function syncing(live: ConfigValues, desired: ConfigValues) {
  return {
    version: live.talos ?? firstVersions.talos,
    config: versionedConfig(live),
    desired: versionedConfig({ ...live, ...desired }),
  };
}

/** Gives the cluster a key, without which the journal can't keep the previous network settings. */
export const machineToken = "  token: abcdef.0123456789abcdef\n";
export const needsReboot = "  env:\n    MARK: needs-reboot\n";
export const needsNoReboot = '  sysctls:\n    vm.max_map_count: "2"\n';
export const since112 = "---\napiVersion: v1alpha1\nkind: ResolverConfig\nnameservers:\n  - address: 10.0.0.53\n";
export const routingRule =
  '---\napiVersion: v1alpha1\nkind: RoutingRuleConfig\nname: "1000"\nsrc: 198.51.100.0/24\ntable: "100"\n';
