import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { apiServerFlag, at, type ConfigRule, changed, lost } from "./config-rule.ts";
import { textBelow, valuesAt, valuesBelow, type WatchedValue } from "./watched-value.ts";

const authorityIn = (kind: string) => [`${kind}:issuingCA.cert`, `${kind}:issuingCA.key`, `${kind}:acceptedCAs.*`];

export const keyRules: readonly ConfigRule[] = [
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
    reason: "An API server can read a Secret only with the key that wrote it, under the same name.",
    isControlPlaneOnly: true,
    find: changed(encryptionKeys, at(apiServerFlag("encryption-provider-config"))),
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

/**
 * Reads each encryption key with its name and resources. Talos gives the root document's keys fixed names.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/apiserver.go.
 *
 * Both forms must give the same text, `<resources> <provider> <name> <secret>`, so that moving a key isn't a change.
 */
function encryptionKeys(config: MachineConfig): readonly WatchedValue[] {
  const inRoot = Object.entries({ secretbox: "key2", aescbc: "key1" }).flatMap(([provider, name]) =>
    valuesAt(config, `cluster.${provider}EncryptionSecret`).map((secret) => {
      return { ...secret, text: `secrets ${provider} ${name} ${secret.text}` };
    }),
  );

  const inDocument = valuesAt(config, "KubeEtcdEncryptionConfig:config.resources.*").flatMap((entry) => {
    const keys = ["secretbox", "aescbc", "aesgcm"].flatMap((provider) =>
      valuesBelow(entry, `providers.*.${provider}.keys.*`).map(
        (key) => `${provider} ${textBelow(key, "name")} ${textBelow(key, "secret")}`,
      ),
    );
    const plugins = valuesBelow(entry, "providers.*.kms.name").map(({ text }) => `kms ${text}`);
    return [...keys, ...plugins].map((key) => ({ ...entry, text: `${textBelow(entry, "resources")} ${key}` }));
  });
  return [...inRoot, ...inDocument];
}
