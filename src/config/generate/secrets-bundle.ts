import { UserError } from "../../shared/errors.ts";
import type { ReferenceBase } from "../sops/adapt-references.ts";
import { readWithReferences } from "../sops/read-with-references.ts";
import { type ConfigNode, type ScalarNode, scalarAt } from "../tree/config-node.ts";

/** What `talosctl gen secrets` writes. Each value is plain text or a secret reference. */
export type SecretsBundle = ReturnType<typeof parseSecretsBundle>;

/** Reads a secrets bundle from the repository without decrypting it. Encrypted values become references. */
export async function readSecretsBundle(file: string, base: ReferenceBase): Promise<SecretsBundle> {
  const hint = "Commit the cluster's secrets bundle, encrypted with SOPS or with secret references as its values.";
  const [root] = await readWithReferences(file, base, hint);
  return parseSecretsBundle(root, file);
}

/** Picks the values of a secrets bundle from its YAML. Throws `config_invalid` if a required one is missing. */
export function parseSecretsBundle(root: ConfigNode | undefined, file: string) {
  const need = (path: string): ScalarNode => {
    const node = scalarAt(root, path);
    if (node !== undefined) return node;
    throw new UserError(`Cannot use the secrets bundle ${file}: it has no ${path}`, {
      code: "config_invalid",
      hint: "Recover it with talosctl gen secrets --from-controlplane-config.",
      location: { file },
    });
  };

  const authority = (name: string) => ({ crt: need(`certs.${name}.crt`), key: need(`certs.${name}.key`) });
  const aescbc = scalarAt(root, "secrets.aescbcencryptionsecret");
  const secretbox = "secrets.secretboxencryptionsecret";
  return {
    clusterId: need("cluster.id"),
    clusterSecret: need("cluster.secret"),
    bootstrapToken: need("secrets.bootstraptoken"),
    secretbox: aescbc === undefined ? need(secretbox) : scalarAt(root, secretbox),
    aescbc,
    machineToken: need("trustdinfo.token"),
    os: authority("os"),
    etcd: authority("etcd"),
    kubernetes: authority("k8s"),
    aggregator: authority("k8saggregator"),
    serviceAccountKey: need("certs.k8sserviceaccount.key"),
  };
}
