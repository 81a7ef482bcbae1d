/** Commands that change nodes, under the cluster's lock. */
import { type OperationCommand, rebootModes, stageNames } from "./command.ts";
import type { ArgumentSpec, CommandSource, CommandTable, FlagSpec } from "./command-spec.ts";

const nodes = {
  field: "nodes",
  kind: "nodes",
  required: true,
  description: "names, globs, all, controlplane, workers, <cluster>/<node>",
} as const satisfies ArgumentSpec;

const node = {
  field: "node",
  kind: "node",
  required: true,
  description: "the name of one node, or <cluster>/<node>",
} as const satisfies ArgumentSpec;

const dryRun = {
  name: "dry-run",
  field: "dryRun",
  value: { kind: "switch", sets: true },
  description: "show the plan without changing anything",
} as const satisfies FlagSpec;

const acceptDowntime = {
  name: "accept-downtime",
  field: "acceptDowntime",
  value: { kind: "switch", sets: true },
  description: "accept Kubernetes API downtime while the only control plane node is down",
} as const satisfies FlagSpec;

const allow = {
  name: "allow",
  field: "allow",
  value: { kind: "risks" },
  description: "accept the risks listed in the plan, separated by commas",
} as const satisfies FlagSpec;

const withoutLock = {
  name: "without-lock",
  field: "withoutLock",
  value: { kind: "switch", sets: true },
  description: "proceed without the cluster lock if the Kubernetes API is down",
} as const satisfies FlagSpec;

const exclude = {
  name: "exclude",
  field: "exclude",
  value: { kind: "workers" },
  description: "skip these workers and don't wait for them: names or globs, separated by commas",
} as const satisfies FlagSpec;

const drainFlags = [
  {
    name: "no-drain",
    field: "noDrain",
    value: { kind: "switch", sets: true, optional: true },
    description: "skip the drain: pods stop with their node, regardless of disruption budgets",
  },
  {
    name: "drain-exclude",
    field: "drainExclude",
    value: { kind: "selector" },
    description: "don't evict the pods with these labels, such as app=postgres",
  },
  {
    name: "drain-delete",
    field: "drainDelete",
    value: { kind: "selector" },
    description: "delete the pods with these labels if a disruption budget still blocks them after the drain's timeout",
  },
] as const satisfies readonly FlagSpec[];

const rebootMode = {
  name: "mode",
  field: "mode",
  value: { kind: "choice", choices: rebootModes },
  description: "powercycle reboots through the firmware, not with kexec (default: rebootMode in the settings)",
} as const satisfies FlagSpec;

const confirm = {
  name: "confirm",
  field: "confirm",
  value: { kind: "node" },
  description: "repeat the node's name to confirm",
} as const satisfies FlagSpec;

const confirmCluster = {
  ...confirm,
  value: { kind: "cluster" },
  description: "type the cluster's name to confirm",
} as const satisfies FlagSpec;

const allSources: readonly CommandSource[] = ["comment", "label", "cli", "dispatch"];
const sourcesExceptLabels: readonly CommandSource[] = ["comment", "cli", "dispatch"];

export const maintenanceCommands: Pick<CommandTable, OperationCommand["name"]> = {
  sync: {
    name: "sync",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: allSources,
    args: [{ ...nodes, required: false, description: `${nodes.description} (default: all)` }],
    flags: [
      {
        name: "canary",
        field: "canary",
        value: { kind: "node" },
        description: "change this node first (default: the first node of the plan)",
      },
      {
        name: "now",
        field: "now",
        value: { kind: "switch", sets: true },
        description: "ignore the maintenance windows",
      },
      rebootMode,
      ...drainFlags,
      exclude,
      dryRun,
      acceptDowntime,
      allow,
      withoutLock,
    ],
    summary: "make nodes match the repository: Talos, config, Kubernetes",
    description:
      "Upgrades Talos, applies the config and upgrades Kubernetes as needed, with one drain and one reboot where possible. Upgrades one minor version at a time.",
    examples: [
      { line: "sync", does: "the whole cluster" },
      { line: "sync --canary talos-w01", does: "one node first, then the others if it stays healthy" },
    ],
  },
  apply: {
    name: "apply",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: allSources,
    args: [nodes],
    flags: [
      {
        name: "mode",
        field: "mode",
        value: { kind: "choice", choices: ["auto", "powercycle", "no-reboot", "staged", "try"], fallback: "auto" },
        description:
          "auto drains and reboots nodes that need it; powercycle does the same without kexec; staged waits for the next reboot; try rolls back automatically",
      },
      {
        name: "for",
        field: "revertAfterSeconds",
        value: { kind: "seconds" },
        description: "time until Talos restores the previous config in try mode, such as 90s or 5m",
        onlyWith: { flag: "mode", value: "try" },
      },
      ...drainFlags,
      exclude,
      dryRun,
      acceptDowntime,
      allow,
      withoutLock,
    ],
    summary: "apply the desired config to nodes",
    description:
      "Changes one node or batch at a time. If a change needs a reboot, drains the node first and waits for it to return.",
    examples: [
      { line: "apply all", does: "every node that differs" },
      { line: "apply talos-m01 --mode try --for 5m", does: "try a change that is rolled back unless it is confirmed" },
      { line: "apply workers --dry-run", does: "show only the plan" },
    ],
  },
  reboot: {
    name: "reboot",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: allSources,
    args: [nodes],
    flags: [rebootMode, ...drainFlags, exclude, dryRun, acceptDowntime, allow, withoutLock],
    summary: "drain and reboot nodes",
    description: "Reboots one node or batch at a time. Waits for each to become healthy before starting the next.",
    examples: [{ line: "reboot talos-w01 talos-w02", does: "two nodes, one after the other" }],
  },
  upgrade: {
    name: "upgrade",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: allSources,
    args: [nodes],
    flags: [
      {
        name: "version",
        field: "version",
        value: { kind: "version" },
        description: "Talos version (default: the version in the repository)",
        excludes: "image",
      },
      {
        name: "image",
        field: "image",
        value: { kind: "image" },
        description: "installer image with a tag or digest (default: the image in the repository)",
      },
      {
        name: "stage",
        field: "stage",
        value: { kind: "switch", sets: true },
        description: "install now, reboot later (before Talos 1.13: reboots now)",
      },
      rebootMode,
      ...drainFlags,
      exclude,
      dryRun,
      acceptDowntime,
      allow,
      withoutLock,
    ],
    summary: "upgrade nodes to the desired Talos version and schematic",
    description:
      "Upgrades workers first and the etcd leader last. Stops if a node doesn't boot the desired version and schematic.",
    examples: [
      { line: "upgrade all", does: "every node, to the version in the repository" },
      { line: "upgrade talos-m02 --version v1.13.9", does: "one node, to a specific version" },
    ],
  },
  "upgrade-k8s": {
    name: "upgrade-k8s",
    aliases: ["upgrade-kubernetes"],
    risk: "change",
    usesCommit: true,
    changesAllNodes: true,
    sources: sourcesExceptLabels,
    args: [
      {
        field: "version",
        kind: "version",
        required: false,
        description: "Kubernetes version (default: the version in the repository)",
      },
    ],
    flags: [exclude, dryRun, acceptDowntime, allow, withoutLock],
    summary: "upgrade Kubernetes",
    description:
      "Upgrades the control plane components, then the kubelets, one node or batch at a time. If it is interrupted, run it again.",
    examples: [
      { line: "upgrade-k8s", does: "to the version in the repository" },
      { line: "upgrade-k8s v1.34.1 --dry-run", does: "show only the plan" },
    ],
  },
  rollback: {
    name: "rollback",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: allSources,
    args: [node],
    flags: [...drainFlags, exclude, dryRun, acceptDowntime, allow, withoutLock],
    summary: "roll a node back to its previous Talos version",
    description:
      "Drains the node, switches to the other boot entry, reboots and waits for it. A rollback has no fallback, so it requires `--allow lose-fallback` unless that entry is known to have booted.",
    examples: [{ line: "rollback talos-m02", does: "undo the last upgrade" }],
  },
  "etcd snapshot": {
    name: "etcd snapshot",
    aliases: ["snapshot"],
    risk: "change",
    usesCommit: true,
    resumesByRerun: "always",
    sources: allSources,
    args: [],
    flags: [dryRun],
    summary: "take a snapshot of etcd",
    description: "Verifies the snapshot's length and hash, then encrypts and saves it to the configured destination.",
    examples: [{ line: "etcd snapshot", does: "one snapshot, from a healthy member" }],
  },
  "etcd defrag": {
    name: "etcd defrag",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: allSources,
    args: [],
    flags: [
      dryRun,
      acceptDowntime,
      { ...withoutLock, description: "proceed without the cluster lock if etcd is out of space" },
    ],
    summary: "free the unused space in etcd's database",
    description: "Defragments one member at a time, and the leader last. Then disarms a NOSPACE alarm.",
    examples: [{ line: "etcd defrag", does: "all members, with their sizes before and after" }],
  },
  bootstrap: {
    name: "bootstrap",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    changesAllNodes: true,
    installsMachines: true,
    resumesByRerun: "always",
    sources: sourcesExceptLabels,
    args: [
      { field: "stages", kind: "stages", required: false, description: `${stageNames.join(", ")} (default: all)` },
    ],
    flags: [confirmCluster, dryRun],
    summary: "build the cluster from machines in maintenance mode",
    description:
      "Installs Talos, starts etcd and installs the core apps. Skips completed stages. If it is interrupted, run it again.",
    examples: [
      { line: "bootstrap --dry-run", does: "show the stages and the disks" },
      { line: "bootstrap --confirm main", does: "all stages" },
      { line: "bootstrap crds apps --confirm main", does: "two stages" },
    ],
  },
  join: {
    name: "join",
    aliases: [],
    risk: "change",
    usesCommit: true,
    installsMachines: true,
    isRecovery: true,
    sources: allSources,
    args: [node],
    flags: [{ ...confirm, description: "repeat the node's name to allow a disk that has partitions" }, dryRun, allow],
    summary: "add a new or wiped machine to the cluster",
    description:
      "Applies the config to a machine in maintenance mode and waits until the node is Ready. With --confirm, the command is destructive and also requires permission to run replace.",
    examples: [
      { line: "join talos-w02", does: "install on an empty disk" },
      { line: "join talos-w02 --confirm talos-w02", does: "overwrite a disk that has partitions" },
    ],
  },
  replace: {
    name: "replace",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    installsMachines: true,
    isRecovery: true,
    sources: sourcesExceptLabels,
    args: [node],
    flags: [confirm, dryRun, allow],
    summary: "replace a dead node with a new machine",
    description:
      "Removes the node's etcd member and its Node object, then joins the new machine. The old machine must be powered off.",
    examples: [
      { line: "replace talos-m02 --confirm talos-m02", does: "after you booted the new machine from the ISO" },
    ],
  },
  restore: {
    name: "restore",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    changesAllNodes: true,
    installsMachines: true,
    isRecovery: true,
    resumesByRerun: "until-etcd-runs",
    sources: sourcesExceptLabels,
    args: [
      {
        field: "snapshot",
        kind: "snapshot",
        required: true,
        description: "a name listed by etcd snapshots, latest, or a file path (CLI only)",
      },
    ],
    flags: [confirmCluster, dryRun, allow],
    summary: "restore etcd from a snapshot after quorum loss",
    description:
      "Verifies the snapshot, sets up machines in maintenance mode, and wipes the partition with old etcd data on the others. If it is interrupted, run it again.",
    examples: [
      { line: "restore latest --dry-run", does: "show what would be lost" },
      { line: "restore main-20261123T084026Z --confirm main", does: "restore this snapshot" },
    ],
  },
  reset: {
    name: "reset",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: sourcesExceptLabels,
    args: [node],
    flags: [
      {
        name: "partitions",
        field: "partitions",
        value: { kind: "partitions", fallback: ["STATE", "EPHEMERAL"] },
        description: "partitions to wipe: STATE, EPHEMERAL, META, ETCD, CRI, KUBELET, LOG, user volumes as u-<name>",
      },
      {
        name: "no-graceful",
        field: "graceful",
        value: { kind: "switch", sets: false },
        description: "skip Talos' own drain and etcd leave",
      },
      {
        name: "no-reboot",
        field: "reboot",
        value: { kind: "switch", sets: false },
        description: "halt after the reset instead of rebooting",
      },
      confirm,
      ...drainFlags,
      exclude,
      dryRun,
      acceptDowntime,
      allow,
      withoutLock,
    ],
    summary: "wipe a node's state and data",
    description:
      "The node leaves etcd and boots without a config. Only the partitions in the plan are wiped, so Talos stays installed.",
    examples: [
      { line: "reset talos-w01 --confirm talos-w01", does: "wipe STATE and EPHEMERAL" },
      { line: "reset talos-w01 --partitions EPHEMERAL,u-local --confirm talos-w01", does: "keep the node's config" },
    ],
  },
  "reset-cluster": {
    name: "reset-cluster",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    changesAllNodes: true,
    isRecovery: true,
    resumesByRerun: "always",
    sources: sourcesExceptLabels,
    args: [],
    flags: [confirmCluster, dryRun],
    summary: "wipe all nodes",
    description:
      "Wipes STATE and EPHEMERAL, workers first. All nodes reboot into maintenance mode. If it is interrupted, run it again.",
    examples: [
      { line: "reset-cluster --dry-run", does: "list what would be lost" },
      { line: "reset-cluster --confirm main", does: "wipe the cluster" },
    ],
  },
  shutdown: {
    name: "shutdown",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: sourcesExceptLabels,
    args: [node],
    flags: [
      {
        name: "force",
        field: "force",
        value: { kind: "switch", sets: true },
        description: "skip the drain",
      },
      confirm,
      ...drainFlags,
      exclude,
      dryRun,
      acceptDowntime,
      allow,
      withoutLock,
    ],
    summary: "power a node off",
    description: "Drains the node first. You have to power it back on manually.",
    examples: [{ line: "shutdown talos-w01 --confirm talos-w01", does: "power it off" }],
  },
};
