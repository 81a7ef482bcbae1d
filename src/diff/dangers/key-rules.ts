import { apiServerFlag, at, type ConfigRule, changed, lost } from "./config-rule.ts";
import { findLostWriteKeys, readEncryptionKeys } from "./encryption-keys.ts";
import { findOlderAuthority } from "./find-older-authority.ts";

const authorityIn = (kind: string) => [`${kind}:issuingCA.cert`, `${kind}:issuingCA.key`, `${kind}:acceptedCAs.*`];

const guide = "docs/guides/rotate-keys.md";

/** Refuses a CA from before a rotation. `section` has the CA in the root document, and `kind` in a document of its own. */
function refuseOlder(name: string, section: string, kind?: string): ConfigRule {
  return {
    isRefused: true,
    change: `The repository has an older ${name} than the nodes`,
    reason: `The old CA may have leaked, so it is never put back. Store the nodes' CA in Git or your secret store, as described in ${guide}.`,
    find: findOlderAuthority(section, kind),
  };
}

export const keyRules: readonly ConfigRule[] = [
  refuseOlder("Talos CA", "machine"),
  refuseOlder("Kubernetes CA", "cluster", "KubeAPIServerCAConfig"),
  {
    isRefused: true,
    isSafeToRevert: true,
    change: "The repository lacks the key that encrypts Kubernetes Secrets on the nodes",
    reason: `Without that key, every Secret becomes unreadable. Keep the nodes' key in the config, and replace it in steps, as described in ${guide}.`,
    isControlPlaneOnly: true,
    find: findLostWriteKeys,
  },
  {
    consent: "keys",
    change: "The Talos CA changes",
    strandsWorkers: true,
    reason:
      "This CA determines which talosconfigs are accepted. If a node rejects the runner's talosconfig, the change can't be rolled back.",
    find: changed(at("machine.ca.crt", "machine.ca.key", "machine.acceptedCAs.*.crt")),
  },
  {
    consent: "keys",
    change: "The Kubernetes CA changes",
    strandsWorkers: true,
    reason: "This CA determines which kubelets, pods and kubeconfigs can connect.",
    find: changed(
      at("cluster.ca.crt", "cluster.ca.key", "cluster.acceptedCAs.*.crt", ...authorityIn("KubeAPIServerCAConfig")),
    ),
  },
  {
    consent: "keys",
    change: "The etcd CA changes",
    reason: "Members with different CAs reject each other, and etcd loses its quorum.",
    isControlPlaneOnly: true,
    find: changed(at("cluster.etcd.ca.crt", "cluster.etcd.ca.key", ...authorityIn("EtcdCAConfig"))),
  },
  {
    consent: "keys",
    change: "The aggregator CA changes",
    reason: "Extension APIs such as metrics-server can reject the API server.",
    isControlPlaneOnly: true,
    find: changed(at("cluster.aggregatorCA.crt", "cluster.aggregatorCA.key", ...authorityIn("KubeAggregatorCAConfig"))),
  },
  {
    consent: "keys",
    change: "The service account key changes",
    reason: "The tokens of running pods become invalid.",
    isControlPlaneOnly: true,
    find: changed(at("cluster.serviceAccount.key"), at("KubeServiceAccountConfig:accepted.publicKeys.*")),
  },
  {
    consent: "keys",
    change: "The encryption of Kubernetes Secrets changes",
    reason: `An API server can read a Secret only with the key that wrote it, under the same name. See ${guide}.`,
    isControlPlaneOnly: true,
    find: changed(readEncryptionKeys, at(apiServerFlag("encryption-provider-config"))),
  },
  {
    consent: "keys",
    change: "A join token changes",
    strandsWorkers: true,
    reason: "A node with the wrong token can't obtain certificates. The failure may not appear until its next boot.",
    find: lost(at("machine.token"), at("cluster.token")),
  },
  {
    consent: "keys",
    change: "The cluster's ID or secret changes",
    strandsWorkers: true,
    reason: "Nodes with different values don't discover each other, and KubeSpan disconnects them.",
    find: lost(at("cluster.id"), at("cluster.secret")),
  },
];
