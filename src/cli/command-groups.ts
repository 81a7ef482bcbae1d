/** The headings of `--help`, each with its commands in the order shown. */
export const commandGroups: Readonly<Record<string, readonly string[]>> = {
  "Set up": ["setup", "init", "migrate", "doctor", "uninstall"],
  "Work with configs": ["render", "validate", "schematic", "redact"],
  "Inspect a cluster": ["diff", "status", "health", "history", "etcd status"],
  "Change a cluster": ["sync", "apply", "reboot", "upgrade", "upgrade-k8s", "rollback", "reset", "shutdown"],
  "Control operations": ["continue", "abort", "lock", "unlock"],
  "Build or recover a cluster": ["bootstrap", "join", "replace", "restore", "reset-cluster"],
  "Look after etcd": ["etcd snapshot", "etcd snapshots", "etcd defrag"],
  "Get credentials and images": ["kubeconfig", "talosconfig", "renew", "download-image"],
};
