import { resolveSecrets } from "../../../desired/secrets/resolve-secrets.ts";
import type { ConfigNode } from "../../../talos/tree/config-node.ts";
import { documentId } from "../../../talos/tree/machine-config.ts";
import type { StageSource } from "../stage.ts";

/** Resolves the secret references in YAML maps, by the same rules as in a machine config. */
export async function resolveDocuments(roots: readonly ConfigNode[], { stores, context: { signal } }: StageSource) {
  const documents = roots.filter((root) => root.kind === "map").map((root) => ({ id: documentId(root), root }));
  return (await resolveSecrets([{ documents }], { stores, signal })).flatMap((result) => {
    if (result.kind === "failed") throw result.error;
    return result.config.documents.map(({ root }) => root);
  });
}
