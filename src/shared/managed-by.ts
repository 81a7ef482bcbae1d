/** The label of everything that talos-chatops creates in Kubernetes for itself. `uninstall` deletes what has it. */
export const managedBy = { "app.kubernetes.io/managed-by": "talos-chatops" } as const;
