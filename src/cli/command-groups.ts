/** The commands that `--help` shows first, each with its summary. */
export const commonCommands = [
  "setup",
  "doctor",
  "status",
  "diff",
  "sync",
  "apply",
  "upgrade",
  "reboot",
  "continue",
  "abort",
];

/** The remaining commands, which `--help` lists by name only. */
export const commandGroups: Readonly<Record<string, readonly string[]>> = {
  Repository: ["init", "migrate", "uninstall"],
  Configs: ["render", "validate", "schematic", "redact"],
  Cluster: ["health", "history", "upgrade-k8s", "lock", "unlock"],
  Nodes: ["join", "replace", "rollback", "reset", "shutdown"],
  Provisioning: ["bootstrap", "restore", "reset-cluster", "shutdown-cluster", "download-image"],
  etcd: ["etcd status", "etcd snapshot", "etcd snapshots", "etcd defrag"],
  Credentials: ["kubeconfig", "talosconfig", "renew"],
  Other: ["completion", "help"],
};
