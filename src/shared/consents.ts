/**
 * The values of `--allow`, each with the risk that it accepts. Passing such a value is called giving consent.
 *
 * Only a command can give consent, never a merge or a setting, so the approver sees it and the plan's digest covers it.
 * To add a value, add a row here, call `requireConsent` in the gate, and run `npm run generate:docs`.
 */
export const consentReasons = {
  keys: "A CA, key or token changes. Nodes, pods and stored data depend on the old one.",
  access: "A cluster key is exposed in a new place, or another host gains control of a node.",
  identity: "The name, endpoint or role of the cluster or a node changes.",
  network: "A network setting changes in a way that can't be tested first, so nodes or pods can lose their connection.",
  "control-plane": "etcd or a control plane component can become unavailable.",
  disks: "Data on a disk can be lost, or become unreadable.",
  boot: "The node keeps running, but its next boot can fail.",
  hardware: "The image may not match the node's platform, architecture, board or Secure Boot mode.",
  downgrade:
    "Talos, Kubernetes or etcd is downgraded. The older version may be unable to read the current config or data.",
  extensions:
    "The new image is missing extensions that the node currently uses. Storage, network or GPU drivers can stop working.",
  "kubernetes-version": "The Kubernetes version changes without the ordered rollout and checks of `upgrade-k8s`.",
  "unhealthy-nodes":
    "A config is applied to healthy nodes while another node is unhealthy. If the config is the cause, they fail too.",
  "no-effect":
    "Talos may reject or ignore part of the config, and no probe or test pod runs. Every node may lose functionality, or fail at its next boot.",
  "failing-checks":
    "The operation doesn't wait for the check failures that its plan lists, and skips the check Jobs. This can lose data if one of them protects storage that the storage rule doesn't know. Any other failure pauses the operation, without a rollback.",
  "last-copy":
    "A node goes down or is wiped although it may have the last healthy copy of the volumes that the plan lists. Those volumes become unavailable, and their data can be lost. Your own checks of that storage are skipped.",
  "no-hooks":
    "Your Jobs before and after the operation don't run. The cluster isn't prepared for the operation, and isn't cleaned up afterwards.",
  "lose-fallback":
    "The node boots a Talos version that isn't known to work, without a working fallback. If that version fails, you need console access to recover.",
  "manifest-delete":
    "Kubernetes objects that are no longer in any bootstrap manifest are deleted, along with everything they contain.",
  "manifest-overwrite": "A bootstrap manifest overwrites fields set by another manager, such as Flux, Helm or kubectl.",
} as const;

export type ConsentName = keyof typeof consentReasons;

/** Checks whether `--allow` takes this name. */
export function isConsentName(text: string): text is ConsentName {
  return Object.hasOwn(consentReasons, text);
}

/** Checks whether a consent only accepts the problems that its plan lists, which depend on when the plan is made. */
export function acceptsList(name: ConsentName | undefined): boolean {
  return name === "failing-checks" || name === "last-copy";
}
