/** The label on talos-chatops' own Kubernetes objects. `uninstall` deletes the objects with this label. */
export const managedBy = { "app.kubernetes.io/managed-by": "talos-chatops" } as const;
