/** A node's machine type, as Talos spells it. */
export type Role = "controlplane" | "worker";
