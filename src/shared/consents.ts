/**
 * The names that `--allow` takes, each with the risk that it accepts.
 *
 * Only a command gives consent, so the approver sees it and the digest covers it. A merge or a setting never does.
 * To add a name, add a row here, call `requireConsent` in the gate, and run `npm run generate:docs`.
 */
export const consentReasons = {
  keys: "A CA, key or token changes. Nodes, pods and stored data depend on the old one.",
  access: "A key of the cluster, or the control of a node, goes to another place or host.",
  identity: "The cluster or a node gets another name, endpoint or role.",
  network: "A network setting changes that the whole cluster depends on.",
  "control-plane": "etcd or a control plane component can stop serving the cluster.",
  disks: "Data on a disk can be lost, or become unreadable.",
  boot: "The node keeps running, but its next boot can fail.",
  hardware: "The image may not fit the node's platform, architecture, board or Secure Boot mode.",
  downgrade: "Talos, Kubernetes or etcd gets an older version. It may not read the config or data of the newer one.",
  extensions: "The new image lacks extensions that the node runs. Storage, network or GPU drivers can stop working.",
  "kubernetes-version": "Kubernetes changes its version without the order and the checks of `upgrade-k8s`.",
  "unhealthy-nodes":
    "Healthy nodes get a config while another node is unhealthy. If the config is the cause, they fail too.",
  "no-effect":
    "Talos may refuse or ignore a part of the config, the node may lose something that it could do, and it can fail at its next boot.",
  "failing-checks":
    "The operation doesn't wait for your checks. If a check is failing, a reboot can make the problem worse.",
  "no-hooks":
    "Your Jobs before and after the operation don't run. The cluster isn't prepared for the operation, and isn't cleaned up afterwards.",
  "lose-fallback":
    "The install deletes the last Talos that worked on the node. If the new one fails, you need its console.",
  "manifest-delete":
    "Kubernetes objects that are no longer in any bootstrap manifest are deleted, with all that they hold.",
  "manifest-overwrite": "A bootstrap manifest replaces what another manager, such as Flux, Helm or kubectl, has set.",
} as const;

export type ConsentName = keyof typeof consentReasons;

/** Checks whether `--allow` takes this name. */
export function isConsentName(text: string): text is ConsentName {
  return Object.hasOwn(consentReasons, text);
}
