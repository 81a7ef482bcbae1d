export const live = `version: v1alpha1
machine:
  type: controlplane
  sysctls:
    vm.max_map_count: "1"
cluster:
  clusterName: main
`;
export const sysctl = live.replace('"1"', '"2"');
/** Needs a reboot: simulated nodes see that from the marker, the plan from the path. */
export const files = live.replace("  sysctls:", "  env:\n    MARK: needs-reboot\n  sysctls:");

export const text = (config: Uint8Array) => Buffer.from(config).toString();
