import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/chatops/command.ts
var rebootModes = ["default", "powercycle"];
var stageNames = [
  "talos",
  "kubernetes",
  "kubeconfig",
  "wait",
  "namespaces",
  "resources",
  "crds",
  "apps",
  "flux"
];

// src/chatops/control-commands.ts
var sources = ["comment", "cli", "dispatch"];
var lockCommands = {
  lock: {
    name: "lock",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [
      {
        name: "reason",
        field: "reason",
        value: { kind: "text" },
        description: "reason, shown to others while the cluster is locked"
      }
    ],
    summary: "lock the cluster against changes",
    description: "The cluster stays locked until you unlock it. The lock is a Lease in the cluster.",
    examples: [{ line: 'lock --reason "switch is being replaced"', does: "with a reason" }]
  },
  unlock: {
    name: "unlock",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [],
    summary: "release the cluster lock",
    description: "Releases a manual lock, or the lock of an interrupted operation.",
    examples: [{ line: "unlock", does: "allow changes again" }]
  },
  continue: {
    name: "continue",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [],
    summary: "resume an interrupted operation",
    description: "Checks the state of each node and executes the rest of the approved plan.",
    examples: [{ line: "continue", does: "the rest of the last operation" }]
  },
  abort: {
    name: "abort",
    aliases: ["cancel"],
    risk: "change",
    usesCommit: false,
    sources,
    args: [],
    flags: [],
    summary: "stop after the current node",
    description: "The current node finishes. Use continue to resume the rest later.",
    examples: [{ line: "abort", does: "stop after this node" }]
  }
};
var plan = {
  field: "plan",
  kind: "plan",
  required: true,
  description: "its digest, copied from the plan's comment"
};
var approvalCommands = {
  approve: {
    name: "approve",
    aliases: [],
    risk: "approval",
    usesCommit: false,
    sources: ["comment"],
    args: [plan],
    flags: [],
    summary: "approve another person's plan",
    description: "Approves a plan that needs approval by comment. You need permission to run the command yourself. You can't approve your own request.",
    examples: [{ line: "approve 3f9a1c2e77b04d58a6e1c90b52d7f843", does: "the plan with this digest, and no other" }]
  },
  reject: {
    name: "reject",
    aliases: [],
    risk: "approval",
    usesCommit: false,
    sources: ["comment"],
    args: [{ ...plan, required: false, description: `${plan.description} (default: the only pending plan)` }],
    flags: [
      { name: "reason", field: "reason", value: { kind: "text" }, description: "reason, shown to the requester" }
    ],
    summary: "reject a pending plan",
    description: "You need permission to run the command yourself. You can always reject your own request.",
    examples: [
      { line: 'reject 3f9a1c2e77b04d58a6e1c90b52d7f843 --reason "not before the backup"', does: "with a reason" }
    ]
  }
};

// src/chatops/credential-commands.ts
var credentialCommands = {
  kubeconfig: {
    name: "kubeconfig",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources: ["cli"],
    args: [],
    flags: [],
    summary: "add the cluster to your kubeconfig, as an admin",
    description: "Keeps your other clusters and a backup. Uses a node's address while the cluster's endpoint doesn't answer.",
    examples: [{ line: "kubeconfig", does: "merge into $KUBECONFIG or ~/.kube/config" }]
  },
  talosconfig: {
    name: "talosconfig",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources: ["cli"],
    args: [],
    flags: [
      {
        name: "role",
        field: "roles",
        value: { kind: "roles" },
        description: "os:reader, os:operator, os:etcd:backup or os:admin, separated by commas (default: os:reader)"
      },
      { name: "hours", field: "hours", value: { kind: "hours" }, description: "how long it is valid (default: 12)" }
    ],
    summary: "issue a talosconfig with limited roles and lifetime",
    description: "A control plane node signs a new certificate. You need the role os:admin. Talos can't revoke it.",
    examples: [
      { line: "talosconfig --role os:reader --hours 12", does: "read-only access for today" },
      { line: "talosconfig --role os:reader,os:etcd:backup --hours 8760", does: "a year of scheduled snapshots" }
    ]
  }
};

// src/chatops/maintenance-commands.ts
var nodes = {
  field: "nodes",
  kind: "nodes",
  required: true,
  description: "names, globs, all, controlplane, workers, <cluster>/<node>"
};
var node = {
  field: "node",
  kind: "node",
  required: true,
  description: "the name of one node, or <cluster>/<node>"
};
var dryRun = {
  name: "dry-run",
  field: "dryRun",
  value: { kind: "switch", sets: true },
  description: "show the plan without changing anything"
};
var acceptDowntime = {
  name: "accept-downtime",
  field: "acceptDowntime",
  value: { kind: "switch", sets: true },
  description: "proceed even if the Kubernetes API goes down with the only control plane node"
};
var allowExtensionChange = {
  name: "allow-extension-change",
  field: "allowExtensionChange",
  value: { kind: "switch", sets: true },
  description: "proceed even if the new image lacks extensions that the node has now"
};
var withoutLock = {
  name: "without-lock",
  field: "withoutLock",
  value: { kind: "switch", sets: true },
  description: "proceed without the cluster lock if the Kubernetes API is down"
};
var rebootMode = {
  name: "mode",
  field: "mode",
  value: { kind: "choice", choices: rebootModes },
  description: "powercycle reboots through the firmware, not with kexec (default: rebootMode in the settings)"
};
var confirm = {
  name: "confirm",
  field: "confirm",
  value: { kind: "node" },
  description: "repeat the node's name to confirm"
};
var confirmCluster = {
  ...confirm,
  value: { kind: "cluster" },
  description: "type the cluster's name to confirm"
};
var everywhere = ["comment", "label", "cli", "dispatch"];
var typed = ["comment", "cli", "dispatch"];
var maintenanceCommands = {
  sync: {
    name: "sync",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [{ ...nodes, required: false, description: `${nodes.description} (default: all)` }],
    flags: [
      {
        name: "canary",
        field: "canary",
        value: { kind: "node" },
        description: "change this node first, and undo that if a health check fails"
      },
      {
        name: "now",
        field: "now",
        value: { kind: "switch", sets: true },
        description: "ignore the maintenance windows"
      },
      rebootMode,
      dryRun,
      acceptDowntime,
      allowExtensionChange
    ],
    summary: "make nodes match the repository: Talos, config, Kubernetes",
    description: "Gives each node what it lacks, with one drain and one reboot where possible. Takes minor versions one at a time.",
    examples: [
      { line: "sync", does: "the whole cluster" },
      { line: "sync --canary talos-w01", does: "one node first, then the others if it stays healthy" }
    ]
  },
  apply: {
    name: "apply",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [nodes],
    flags: [
      {
        name: "mode",
        field: "mode",
        value: { kind: "choice", choices: ["auto", "powercycle", "no-reboot", "staged", "try"], fallback: "auto" },
        description: "auto drains and reboots nodes that need it; powercycle does the same without kexec; staged waits for the next reboot; try reverts by itself"
      },
      {
        name: "for",
        field: "revertAfterSeconds",
        value: { kind: "seconds" },
        description: "time until a try reverts, such as 90s or 5m",
        onlyWith: { flag: "mode", value: "try" }
      },
      {
        name: "allow-kubernetes-change",
        field: "allowKubernetesChange",
        value: { kind: "switch", sets: true },
        description: "proceed even if the config changes Kubernetes versions; for repairs that upgrade-k8s refuses"
      },
      dryRun,
      acceptDowntime,
      withoutLock
    ],
    summary: "apply the desired config to nodes",
    description: "Changes one node at a time. If a change needs a reboot, drains the node first and waits for it to return.",
    examples: [
      { line: "apply all", does: "every node that differs" },
      { line: "apply talos-m01 --mode try --for 5m", does: "try a change that reverts unless it is confirmed" },
      { line: "apply workers --dry-run", does: "show only the plan" }
    ]
  },
  reboot: {
    name: "reboot",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [nodes],
    flags: [rebootMode, dryRun, acceptDowntime, withoutLock],
    summary: "drain and reboot nodes",
    description: "Reboots one node at a time. The next node waits until the previous one is healthy.",
    examples: [{ line: "reboot talos-w01 talos-w02", does: "two nodes, one after the other" }]
  },
  upgrade: {
    name: "upgrade",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [nodes],
    flags: [
      {
        name: "version",
        field: "version",
        value: { kind: "version" },
        description: "Talos version (default: the version in the repository)",
        excludes: "image"
      },
      {
        name: "image",
        field: "image",
        value: { kind: "image" },
        description: "installer image with a tag or digest (default: the image in the repository)"
      },
      {
        name: "stage",
        field: "stage",
        value: { kind: "switch", sets: true },
        description: "install now, reboot later (before Talos 1.13: reboots now)"
      },
      rebootMode,
      dryRun,
      acceptDowntime,
      allowExtensionChange,
      withoutLock
    ],
    summary: "upgrade nodes to the desired Talos version and schematic",
    description: "Upgrades workers first and the etcd leader last. Stops if a node doesn't boot the desired version and schematic.",
    examples: [
      { line: "upgrade all", does: "every node, to the version in the repository" },
      { line: "upgrade talos-m02 --version v1.13.9", does: "one node, to a specific version" }
    ]
  },
  "upgrade-k8s": {
    name: "upgrade-k8s",
    aliases: ["upgrade-kubernetes"],
    risk: "change",
    usesCommit: true,
    sources: typed,
    args: [
      {
        field: "version",
        kind: "version",
        required: false,
        description: "Kubernetes version (default: the version in the repository)"
      }
    ],
    flags: [dryRun, acceptDowntime, withoutLock],
    summary: "upgrade Kubernetes",
    description: "Upgrades the control plane components, then the kubelets, one node at a time. If it is interrupted, run it again.",
    examples: [
      { line: "upgrade-k8s", does: "to the version in the repository" },
      { line: "upgrade-k8s v1.34.1 --dry-run", does: "show only the plan" }
    ]
  },
  rollback: {
    name: "rollback",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [node],
    flags: [dryRun, acceptDowntime, withoutLock],
    summary: "roll a node back to its previous Talos version",
    description: "Drains the node, switches to the other boot entry, reboots and waits for it.",
    examples: [{ line: "rollback talos-m02", does: "undo the last upgrade" }]
  },
  "etcd snapshot": {
    name: "etcd snapshot",
    aliases: ["snapshot"],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [],
    flags: [dryRun],
    summary: "take a snapshot of etcd",
    description: "Verifies the snapshot's length and hash, then encrypts and saves it as set in the settings.",
    examples: [{ line: "etcd snapshot", does: "one snapshot, from a healthy member" }]
  },
  bootstrap: {
    name: "bootstrap",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: typed,
    args: [
      { field: "stages", kind: "stages", required: false, description: `${stageNames.join(", ")} (default: all)` }
    ],
    flags: [confirmCluster, dryRun],
    summary: "build the cluster from machines in maintenance mode",
    description: "Installs Talos, starts etcd and installs the core apps. Skips stages that are done. If it is interrupted, run it again.",
    examples: [
      { line: "bootstrap --dry-run", does: "show the stages and the disks" },
      { line: "bootstrap --confirm main", does: "all stages" },
      { line: "bootstrap crds apps --confirm main", does: "two stages" }
    ]
  },
  join: {
    name: "join",
    aliases: [],
    risk: "change",
    usesCommit: true,
    sources: everywhere,
    args: [node],
    flags: [{ ...confirm, description: "repeat the node's name to allow a disk that has partitions" }, dryRun],
    summary: "add a new or wiped machine to the cluster",
    description: "Sends a machine in maintenance mode its config, and waits until it is Ready. With --confirm it is destructive, and also needs permission for replace.",
    examples: [
      { line: "join talos-w02", does: "install on an empty disk" },
      { line: "join talos-w02 --confirm talos-w02", does: "overwrite a disk that has partitions" }
    ]
  },
  replace: {
    name: "replace",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: typed,
    args: [node],
    flags: [confirm, dryRun],
    summary: "replace a dead node with a new machine",
    description: "Removes the node's etcd member and its Node object, then joins the new machine. The old machine must be off.",
    examples: [
      { line: "replace talos-m02 --confirm talos-m02", does: "after you booted the new machine from the ISO" }
    ]
  },
  restore: {
    name: "restore",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: typed,
    args: [
      {
        field: "snapshot",
        kind: "snapshot",
        required: true,
        description: "a name from etcd snapshots, latest, or in the CLI a path"
      }
    ],
    flags: [confirmCluster, dryRun],
    summary: "restore etcd from a snapshot after it lost its quorum",
    description: "Verifies the snapshot, sets up machines in maintenance mode, and wipes EPHEMERAL on nodes with old etcd data. If it is interrupted, run it again.",
    examples: [
      { line: "restore latest --dry-run", does: "show what would be lost" },
      { line: "restore main-20261123T084026Z --confirm main", does: "restore this snapshot" }
    ]
  },
  reset: {
    name: "reset",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: typed,
    args: [node],
    flags: [
      {
        name: "partitions",
        field: "partitions",
        value: { kind: "partitions", fallback: ["STATE", "EPHEMERAL"] },
        description: "partitions to wipe: STATE, EPHEMERAL, META, user volumes as u-<name>"
      },
      {
        name: "no-graceful",
        field: "graceful",
        value: { kind: "switch", sets: false },
        description: "skip Talos' own drain and etcd leave"
      },
      {
        name: "no-reboot",
        field: "reboot",
        value: { kind: "switch", sets: false },
        description: "halt after the reset instead of rebooting"
      },
      confirm,
      dryRun,
      acceptDowntime,
      withoutLock
    ],
    summary: "wipe a node's state and data",
    description: "The node leaves etcd and boots without a config. Only the listed partitions are wiped, so Talos stays installed.",
    examples: [
      { line: "reset talos-w01 --confirm talos-w01", does: "wipe STATE and EPHEMERAL" },
      { line: "reset talos-w01 --partitions EPHEMERAL,u-local --confirm talos-w01", does: "keep the node's config" }
    ]
  },
  "reset-cluster": {
    name: "reset-cluster",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: typed,
    args: [],
    flags: [confirmCluster, dryRun],
    summary: "wipe all nodes",
    description: "Wipes STATE and EPHEMERAL, workers first. All nodes reboot into maintenance mode. If it is interrupted, run it again.",
    examples: [
      { line: "reset-cluster --dry-run", does: "list what would be lost" },
      { line: "reset-cluster --confirm main", does: "wipe the cluster" }
    ]
  },
  shutdown: {
    name: "shutdown",
    aliases: [],
    risk: "destroy",
    usesCommit: true,
    sources: typed,
    args: [node],
    flags: [
      {
        name: "force",
        field: "force",
        value: { kind: "switch", sets: true },
        description: "skip the drain"
      },
      confirm,
      dryRun,
      acceptDowntime,
      withoutLock
    ],
    summary: "power a node off",
    description: "Drains the node first. You have to power it on again yourself.",
    examples: [{ line: "shutdown talos-w01 --confirm talos-w01", does: "power it off" }]
  }
};

// src/chatops/read-commands.ts
var someNodes = {
  field: "nodes",
  kind: "nodes",
  required: false,
  description: "names, globs, all, controlplane, workers, <cluster>/<node> (default: all)"
};
var oneNode = {
  field: "node",
  kind: "node",
  required: true,
  description: "a node's name, or <cluster>/<node>"
};
var everywhere2 = ["comment", "label", "cli", "dispatch"];
var readCommands = {
  help: {
    name: "help",
    aliases: [],
    risk: "none",
    usesCommit: false,
    sources: ["comment"],
    args: [{ field: "topic", kind: "command", required: false, description: "a command" }],
    flags: [],
    summary: "list the commands, or describe one",
    description: "Without an argument, lists all commands.",
    examples: [{ line: "help upgrade", does: "everything about one command" }]
  },
  whoami: {
    name: "whoami",
    aliases: [],
    risk: "none",
    usesCommit: false,
    sources: ["comment"],
    args: [],
    flags: [],
    summary: "show your role and permissions",
    description: "Shows your repository role and the commands that you can run on each cluster.",
    examples: [{ line: "whoami", does: "your role and permissions" }]
  },
  can: {
    name: "can",
    aliases: [],
    risk: "none",
    usesCommit: false,
    sources: ["comment"],
    args: [{ field: "line", kind: "line", required: true, description: "the command to check, with its arguments" }],
    flags: [],
    summary: "check whether you can run a command",
    description: "Shows the matching rule, who else it allows, and the required approval. The command doesn't run.",
    examples: [
      { line: "can upgrade all", does: "check an upgrade of every node" },
      { line: "can reset talos-w01", does: "check a destructive command; needs no --confirm" }
    ]
  },
  status: {
    name: "status",
    aliases: [],
    risk: "read",
    usesCommit: true,
    sources: everywhere2,
    args: [someNodes],
    flags: [],
    summary: "show the version and state of nodes",
    description: "Shows each node's version, schematic, state, services and etcd membership, and the cluster lock.",
    examples: [
      { line: "status", does: "every node" },
      { line: "status workers", does: "only the workers" }
    ]
  },
  health: {
    name: "health",
    aliases: [],
    risk: "read",
    usesCommit: true,
    sources: everywhere2,
    args: [],
    flags: [],
    summary: "check whether the cluster is ready for changes",
    description: "Runs all gates, and the health checks from the settings.",
    examples: [{ line: "health", does: "all gates and checks" }]
  },
  diff: {
    name: "diff",
    aliases: ["plan"],
    risk: "read",
    usesCommit: true,
    sources: everywhere2,
    args: [someNodes],
    flags: [],
    summary: "compare the desired config with the live nodes",
    description: "Ignores formatting, redacts secrets, and shows which changes need a reboot.",
    examples: [
      { line: "diff", does: "every node" },
      { line: "diff talos-m01 workers", does: "some nodes" }
    ]
  },
  render: {
    name: "render",
    aliases: [],
    risk: "read",
    usesCommit: true,
    sources: ["comment", "label", "cli"],
    args: [oneNode],
    flags: [],
    summary: "show a node's desired config, with secrets redacted",
    description: "Renders the templates in the repository and merges the patches.",
    examples: [{ line: "render talos-m01", does: "the whole configuration" }]
  },
  schematic: {
    name: "schematic",
    aliases: [],
    risk: "read",
    usesCommit: true,
    sources: ["comment", "label", "cli"],
    args: [oneNode],
    flags: [],
    summary: "show a node's schematic ID and installer image",
    description: "Computes the ID from the schematic template. Contacts the Image Factory only if needed.",
    examples: [{ line: "schematic talos-m01", does: "id and image" }]
  },
  "etcd status": {
    name: "etcd status",
    aliases: [],
    risk: "read",
    usesCommit: true,
    sources: everywhere2,
    args: [],
    flags: [],
    summary: "show etcd's members, leader, alarms and lag",
    description: "Queries every control plane node and reports members that disagree.",
    examples: [{ line: "etcd status", does: "every member" }]
  },
  "etcd snapshots": {
    name: "etcd snapshots",
    aliases: ["snapshots"],
    risk: "read",
    usesCommit: false,
    sources: everywhere2,
    args: [],
    flags: [],
    summary: "list the saved etcd snapshots",
    description: "Reads the destination in the settings, so it also works while the cluster is down.",
    examples: [{ line: "etcd snapshots", does: "all snapshots, newest first" }]
  },
  "download-image": {
    name: "download-image",
    aliases: [],
    risk: "read",
    usesCommit: true,
    sources: everywhere2,
    args: [{ ...oneNode, required: false, description: `${oneNode.description} (default: all nodes)` }],
    flags: [
      {
        name: "version",
        field: "version",
        value: { kind: "version" },
        description: "Talos version (default: from the install image)"
      },
      {
        name: "arch",
        field: "arch",
        value: { kind: "choice", choices: ["amd64", "arm64"] },
        description: "CPU architecture (default: amd64, or arm64 if the schematic has an overlay)"
      }
    ],
    summary: "get the ISO for a node's schematic",
    description: "The CLI downloads it from the Image Factory. On GitHub, the reply links to it.",
    examples: [{ line: "download-image talos-m01", does: "the ISO with this node's extensions and version" }]
  }
};

// src/chatops/command-table.ts
var entries = {
  ...readCommands,
  ...maintenanceCommands,
  ...credentialCommands,
  ...lockCommands,
  ...approvalCommands
};
var commandTable = Object.values(entries);
var commandNames = commandTable.map(({ name }) => name);
var clusterFlag = {
  name: "cluster",
  field: "cluster",
  value: { kind: "cluster" },
  description: "cluster name (default: the only cluster, or the one in <cluster>/<node>)"
};
function flagsOf({ args, flags }) {
  return args.some(({ kind }) => kind === "line") ? flags : [...flags, clusterFlag];
}
function findCommand(name) {
  return commandTable.find((spec) => namesOf(spec).includes(name));
}
function namesOf({ name, aliases }) {
  return [name, ...aliases];
}
var risks = new Map(commandTable.map(({ name, risk }) => [name, risk]));
function riskOf(command) {
  if ("dryRun" in command && command.dryRun) return "read";
  if ("confirm" in command && command.confirm !== void 0) return "destroy";
  return risks.get(command.name) ?? "destroy";
}
function isApprovable(command) {
  const risk = riskOf(command);
  return (risk === "change" || risk === "destroy") && command.name !== "lock" && command.name !== "abort";
}
function isCredentialCommand(command) {
  return command.name in credentialCommands;
}
function isRecovery(command) {
  return ["join", "replace", "restore", "reset-cluster"].includes(command.name);
}
function selectorsOf(command) {
  if ("nodes" in command) return command.nodes;
  return "node" in command ? [command.node] : [];
}

export {
  rebootModes,
  stageNames,
  commandTable,
  commandNames,
  clusterFlag,
  flagsOf,
  findCommand,
  namesOf,
  riskOf,
  isApprovable,
  isCredentialCommand,
  isRecovery,
  selectorsOf
};
