import { isAboutFiles, UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import { pickBundleValues, type SecretsBundle } from "../../talos/generate/secrets-bundle.ts";
import { buildScalar } from "../../talos/tree/build-map.ts";
import { type ConfigNode, type ScalarNode, scalarAt } from "../../talos/tree/config-node.ts";
import { standIn } from "../../talos/tree/placeholder.ts";
import type { RenderContext } from "../config/open-render-context.ts";
import type { ReferenceBase } from "../sops/adapt-references.ts";
import { readWithReferences } from "../sops/read-with-references.ts";

/**
 * Reads a secrets bundle from the repository without decrypting it. Encrypted values become references.
 *
 * If the context allows placeholders, they stand in for a bundle that is missing or unreadable.
 */
export async function readSecretsBundle(
  file: string,
  base: ReferenceBase,
  { allowsPlaceholders }: Pick<RenderContext, "allowsPlaceholders"> = {},
): Promise<SecretsBundle> {
  const hint = `Commit the cluster's secrets bundle, encrypted with SOPS or with secret references as its values. ${movedFileHint}`;
  try {
    const [root] = await readWithReferences(file, base, hint);
    return parseSecretsBundle(root, file);
  } catch (error) {
    if (allowsPlaceholders && isAboutFiles(error)) return standInBundle(file);
    throw error;
  }
}

/** Returns a bundle of placeholders, which is the same for every revision. `file` is only the origin of its values. */
export function standInBundle(file: string): SecretsBundle {
  const need = (path: string) => buildScalar(standIn(path), { file });
  return pickBundleValues(need, () => undefined);
}

/** Picks the values of a secrets bundle from its YAML. Throws `config_invalid` if a required one is missing. */
export function parseSecretsBundle(root: ConfigNode | undefined, file: string): SecretsBundle {
  const need = (path: string): ScalarNode => {
    const node = scalarAt(root, path);
    if (node !== undefined) return node;
    throw new UserError(`Cannot use the secrets bundle ${file}: it has no ${path}`, {
      code: "config_invalid",
      hint: "Recover it with talosctl gen secrets --from-controlplane-config.",
      location: { file },
    });
  };

  return pickBundleValues(need, (path) => scalarAt(root, path));
}
