import type { ScalarNode } from "../tree/config-node.ts";

/** The output of `talosctl gen secrets`. Each value is plain text or a secret reference. */
export type SecretsBundle = ReturnType<typeof pickBundleValues>;

/** Picks a bundle's values by their paths in its YAML. `need` reads a required value, and `find` an optional one. */
export function pickBundleValues(need: (path: string) => ScalarNode, find: (path: string) => ScalarNode | undefined) {
  const authority = (name: string) => ({ crt: need(`certs.${name}.crt`), key: need(`certs.${name}.key`) });
  const aescbc = find("secrets.aescbcencryptionsecret");
  const secretboxPath = "secrets.secretboxencryptionsecret";
  return {
    clusterId: need("cluster.id"),
    clusterSecret: need("cluster.secret"),
    bootstrapToken: need("secrets.bootstraptoken"),
    // A bundle needs one of these two. See Talos v1.13.9, pkg/machinery/config/generate/secrets/bundle.go.
    secretbox: aescbc === undefined ? need(secretboxPath) : find(secretboxPath),
    aescbc,
    machineToken: need("trustdinfo.token"),
    os: authority("os"),
    etcd: authority("etcd"),
    kubernetes: authority("k8s"),
    aggregator: authority("k8saggregator"),
    serviceAccountKey: need("certs.k8sserviceaccount.key"),
  };
}
