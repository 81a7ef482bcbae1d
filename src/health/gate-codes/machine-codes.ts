import type { GateRow } from "./gate-row.ts";

/** The gate codes about new machines and recovery. */
export const machineCodes = {
  machine_not_found: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "no machine is reachable at a node's address, or it has the config of another cluster",
    fix: "Boot it from the Talos ISO. Set `maintenanceAddresses` if DHCP gave it another address.",
  },
  machine_too_old: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "a machine in maintenance mode has booted a Talos version that is too old for its config",
    fix: "Boot it from the ISO that `download-image` provides.",
  },
  machine_unverified: {
    isSurprise: true,
    isAdvice: true,
    areas: [],
    severity: "warning",
    when: "a machine in maintenance mode will receive the cluster's secrets",
    fix: "Compare the address and the fingerprint with its console.",
  },
  disk_not_found: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "the config selects none of the machine's disks, or Talos hasn't read the disk yet",
    fix: "Select one of the listed disks in `UnattendedInstallConfig` or `machine.install`.",
  },
  disk_ambiguous: {
    isSurprise: true,
    areas: [],
    severity: "warning",
    when: "the config selects several disks",
    fix: "Select the disk by its serial number.",
  },
  disk_not_empty: {
    isSurprise: true,
    areas: [],
    severity: "error",
    when: "`join` finds partitions on the install disk. It is a warning if old etcd data may be left there",
    fix: "Add `--confirm <node>`, or wipe the disk.",
  },
  node_still_running: {
    isSurprise: false,
    areas: ["nodes"],
    severity: "error",
    when: "the machine to replace is still reachable, or Kubernetes reports it as Ready",
    fix: "Power it off and wait a minute, or use `reset`.",
  },
  etcd_old_member: {
    isSurprise: false,
    areas: ["etcd"],
    severity: "error",
    when: "`join` finds an etcd member of an earlier machine",
    fix: "Use `replace`.",
  },
  etcd_has_quorum: {
    isSurprise: false,
    areas: ["etcd"],
    severity: "error",
    when: "`restore` finds a working etcd",
    fix: "Use `replace` for a dead node. See [Recovery](../guides/recovery.md).",
  },
  runner_in_cluster: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "`restore` or `reset-cluster` would wipe the runner's node. It is a warning if another command would take down the only node, with the runner on it",
    fix: "Use a terminal, or a runner outside the cluster.",
  },
} satisfies Record<string, GateRow>;
