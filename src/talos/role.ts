/** A node's machine type, as Talos spells it. */
export type Role = "controlplane" | "worker";

/** Returns the role for a `machine.type`, including the old names `init` and `join`. Undefined for any other text. */
export function roleOfType(type: string | undefined): Role | undefined {
  if (type === "controlplane" || type === "init") return "controlplane";
  return type === "worker" || type === "join" ? "worker" : undefined;
}
