/** Commands that issue credentials. They are CLI-only, because a credential bypasses permissions and approvals. */
import type { CredentialCommand } from "./command.ts";
import type { CommandTable } from "./command-spec.ts";

export const credentialCommands: Pick<CommandTable, CredentialCommand["name"]> = {
  kubeconfig: {
    name: "kubeconfig",
    aliases: [],
    risk: "change",
    usesCommit: false,
    sources: ["cli"],
    args: [],
    flags: [],
    summary: "add the cluster to your kubeconfig, as an admin",
    description:
      "Keeps your other clusters and backs up the existing file. Uses a node's address if the cluster endpoint is unreachable.",
    examples: [{ line: "kubeconfig", does: "merge into $KUBECONFIG or ~/.kube/config" }],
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
        description: "os:reader, os:operator, os:etcd:backup or os:admin, separated by commas (default: os:reader)",
      },
      {
        name: "hours",
        field: "hours",
        value: { kind: "hours" },
        description: "certificate lifetime in hours (default: 12)",
      },
    ],
    summary: "issue a talosconfig with limited roles and lifetime",
    description:
      "A control plane node signs a new certificate. Requires the os:admin role. Talos can't revoke the certificate once it is issued.",
    examples: [
      { line: "talosconfig --role os:reader --hours 12", does: "read-only access for today" },
      { line: "talosconfig --role os:reader,os:etcd:backup --hours 8760", does: "a year of scheduled snapshots" },
    ],
  },
};
